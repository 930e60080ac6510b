//go:build unix

package fileguard

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCodePlace(t *testing.T) {
	root := t.TempDir()
	t.Chdir(root)
	var errs []error
	for name, mode := range map[string]os.FileMode{
		"home/.profile": 0o644, "home/.config/tool/rc": 0o644, "home/dotfiles/zshrc": 0o644, "home/dotfiles/notes": 0o644,
		"home/work/run.sh": 0o755, "home/work/group.sh": 0o654, "home/work/out.csv": 0o644, "home/work/sub/.git/config": 0o644,
		"home/work/store/config": 0o644, "home/work/L/bin/" + LauncherMarker: 0o644, "home/work/bin/" + LauncherMarker: 0o644,
	} {
		errs = append(errs, os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, nil, mode), os.Chmod(name, mode))
	}
	for name, target := range map[string]string{
		"homelink": "home", "home/.zshrc": "dotfiles/zshrc", "home/.vimrc": "dotfiles/absent", "home/.history": os.DevNull,
		"home/.config/linked": "../dotfiles", "home/work/.git": "store", "home/work/script": "run.sh", "home/work/tool": "../.config/tool",
		"home/work/dangling": filepath.Join(root, "home/.new"), "home/work/chain": "dangling", "home/work/cycle": "cycle",
		"home/work/plain": "out.csv", "home/work/java": "L/bin/java",
	} {
		errs = append(errs, os.Symlink(target, name))
	}
	if err := errors.Join(append(errs, os.Link("home/.profile", "home/work/hard"))...); err != nil {
		t.Fatal(err)
	}
	t.Setenv("HOME", filepath.Join(root, "homelink"))
	t.Chdir(filepath.Join(root, "homelink/work"))
	for want, paths := range map[string][]string{
		"executable": {"run.sh", "group.sh", "script", "sub/../run.sh", "absent/../run.sh", "./run.sh"},
		"launcher":   {"L/bin/java", "L/bin/new", "L/lib/new", "java", "bin/java", "sub/" + LauncherMarker},
		".git":       {"sub/.git/config", "sub/.git/hooks/new", "new/.git", "new/.GIT/config", "store/config", "new/.git/../file"},
		"dotfile": {"../.profile", "../.new", "../.new/a/b", "../.config/tool/rc", "tool/new", "tool/../new", "dangling", "chain", "hard",
			"../.zshrc", "../dotfiles/zshrc", "../dotfiles/absent", "../.config/linked/notes", "a/b/../../../.new",
			filepath.Join(root, "home/.new"), filepath.Join(root, "homelink/.new")},
		"symbolic links": {"cycle"},
		"": {"out.csv", "new.sh", "plain", "a/b/c", ".hidden", ".gitignore", "x.git/a", "../visible", "../dotfiles/notes",
			"sub/.git/../file", "tool/../../visible", "../../.outside", os.DevNull},
	} {
		for _, path := range paths {
			if got := CodePlace(path); !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("%s: got %q, want %q", path, got, want)
			}
		}
	}
}
