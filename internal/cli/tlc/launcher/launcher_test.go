package launcher

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestParse(t *testing.T) {
	t.Chdir(t.TempDir())
	var jar bytes.Buffer
	archive := zip.NewWriter(&jar)
	entry, err := archive.Create("META-INF/MANIFEST.MF")
	must(t, err)
	_, err = entry.Write([]byte("Manifest-Version: 1.0\r\nMain-Class: tlc2.TLC\r\n"))
	must(t, err)
	must(t, archive.Close())
	must(t, os.WriteFile("renamed.jar", jar.Bytes(), 0o666))
	for _, c := range []struct {
		line string
		env  map[string]string
		want Call
	}{
		{"-Xmx8G -cp lib --add-opens a/b=c tlc2.TLC -cp x", nil, Call{[]string{"-Xmx8G"}, []string{"lib"}, "tlc2.TLC", []string{"-cp", "x"}}},
		{"-jar /absent/tla2tools-1.8.jar Spec", nil, Call{Class: "tlc2.TLC", Args: []string{"Spec"}}},
		{"-jar renamed.jar Spec", nil, Call{Class: "tlc2.TLC", Args: []string{"Spec"}}},
		{"-jar other.jar tlc2.TLC", nil, Call{Args: []string{"tlc2.TLC"}}},
		{"Other tlc2.TLC", nil, Call{Class: "Other", Args: []string{"tlc2.TLC"}}},
		{"-Db tla2sany.SANY", map[string]string{"CLASSPATH": "lib", "JAVA_TOOL_OPTIONS": `-Da="x y"`},
			Call{Options: []string{"-Da=x y", "-Db"}, ClassPath: []string{"lib"}, Class: "tla2sany.SANY"}},
	} {
		got := Parse(strings.Fields(c.line), func(name string) string { return c.env[name] })
		if diff := cmp.Diff(c.want, got, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s: %s", c.line, diff)
		}
	}
}

func TestInstallKeepsOtherPrograms(t *testing.T) {
	home := t.TempDir()
	must(t, os.Mkdir(filepath.Join(home, "bin"), 0o777))
	must(t, os.WriteFile(Path(home), []byte("a real JVM"), 0o777))
	_, err := Install(home, nil)
	if text, _ := os.ReadFile(Path(home)); err == nil || string(text) != "a real JVM" {
		t.Errorf("error %v, content %q", err, text)
	}
}

func TestForward(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the stand-in for a JVM is a shell script")
	}
	home, jvm := t.TempDir(), t.TempDir()
	for range 2 {
		_, err := Install(home, nil)
		must(t, err)
	}
	t.Setenv("JAVA_HOME", home)
	t.Setenv("PATH", filepath.Join(home, "bin")+":"+jvm)
	expect := func(line string, exit int, part string) {
		t.Helper()
		var out strings.Builder
		args := strings.Fields(line)
		if got := Forward(Parse(args, os.Getenv), args, &out, &out); got != exit || !strings.Contains(out.String(), part) {
			t.Errorf("java %s: exit code %d and %q, want %d and %q", line, got, &out, exit, part)
		}
	}
	expect("-version", 0, `version "17"`)
	expect("tlc2.REPL", 1, `"tlc2.REPL" needs a real JVM`)
	must(t, os.WriteFile(filepath.Join(jvm, "java"), []byte("#!/bin/sh\necho \"$* [$JAVA_HOME] $PATH\"\nexit 7\n"), 0o777))
	expect("-cp x tlc2.REPL -y", 7, "-cp x tlc2.REPL -y [] "+jvm+"\n")
	expect("-version", 0, `version "17"`)
}
