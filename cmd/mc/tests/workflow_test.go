package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"mc/internal/test/testtier"
)

// TestGuideWorkflow runs the commands of the workflow of mc init on the spec of docs/ci.md, in an empty repository.
// The script .ci/lint runs actionlint on that workflow.
func TestGuideWorkflow(t *testing.T) {
	testtier.Long(t)
	if _, err := exec.LookPath("git"); err != nil || runtime.GOOS == "windows" {
		t.Skip("the workflow needs git and a Unix shell")
	}
	blocks := yamlBlocks("ci.md")
	var workflow struct {
		Env  map[string]string
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	if err := yaml.Unmarshal([]byte(contents("../../../internal/cli/starter/workflow.yml")), &workflow); err != nil {
		t.Fatal(err)
	}
	var commands []string
	for _, step := range workflow.Jobs["check"].Steps {
		if step.Run != "" {
			commands = append(commands, step.Run)
		}
	}
	if len(commands) != 3 || workflow.Env["MC_REPOSITORY"] == "" || workflow.Env["MC_REVISION"] != "main" {
		t.Fatalf("want two settings, and steps that install and run mc; got %+v", workflow)
	}
	for part := range strings.FieldsSeq(regexp.MustCompile(`for part in (.*);`).FindStringSubmatch(commands[1])[1]) {
		if _, err := os.Stat("../../../internal/" + part); err != nil { // Go ignores a pattern that matches no package.
			t.Errorf("the workflow has compiler flags for a missing directory: %v", err)
		}
	}
	repository, temp := t.TempDir(), t.TempDir()
	pathFile, summary := filepath.Join(temp, "path"), filepath.Join(temp, "summary")
	shell := func(dir, script string, env ...string) (string, int) {
		cmd := exec.Command("bash", "-ec", script)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
		out, _ := cmd.CombinedOutput() // The exit code is -1 if the command did not start.
		return string(out), cmd.ProcessState.ExitCode()
	}
	source, revision := mcRepository(t)
	if out, code := shell(repository, "git init -q && mkdir specs\n"+commands[0]+commands[1],
		"MC_REPOSITORY="+source, "MC_REVISION="+revision, "RUNNER_TEMP="+temp, "GITHUB_PATH="+pathFile, "GITHUB_OUTPUT="+filepath.Join(temp, "output")); code != 0 {
		t.Fatalf("the installation has exit code %d:\n%s", code, out)
	}
	bin := strings.TrimSpace(contents(pathFile))
	if _, err := os.Stat(filepath.Join(bin, "mc")); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		old, new string
		code     int
		output   string
		trace    bool
	}{
		{"", "", 0, "::notice::one-crash: 1 of 1 guarantee holds", false},
		{"generation: kip-101", "generation: hw-truncation", 12, "::error file=specs/one-crash.yaml", true},
		{"session_expirations: 2", "session_expirations: 1", 1, "the bounds are too small", false},
	} {
		if err := os.WriteFile(filepath.Join(repository, "specs", "one-crash.yaml"), []byte(strings.Replace(blocks[0], c.old, c.new, 1)), 0o666); err != nil {
			t.Fatal(err)
		}
		if err := os.RemoveAll(filepath.Join(repository, "mc-traces")); err != nil { // Each job has a new checkout.
			t.Fatal(err)
		}
		out, code := shell(repository, commands[2], "PATH="+bin+":"+os.Getenv("PATH"), "GITHUB_WORKSPACE="+repository, "GITHUB_STEP_SUMMARY="+summary)
		_, err := os.Stat(filepath.Join(repository, "mc-traces", "one-crash.html"))
		if code != c.code || !strings.Contains(out, c.output) || (err == nil) != c.trace {
			t.Errorf("with %q: exit code %d, want %d and %q; saved trace: %v\n%s", c.new, code, c.code, c.output, err, out)
		}
	}
	if !strings.Contains(commands[2], "--timeout 20m") {
		t.Errorf("the check lacks the time limit that the guide states: %s", commands[2])
	}
	if !strings.Contains(contents(summary), "control/without-kip-101") {
		t.Errorf("the job summary lacks the control:\n%s", contents(summary))
	}
}

// mcRepository returns a Git repository and a revision from which to install mc. The full
// tier builds this checkout's last commit. Otherwise a small program starts the mc under test.
func mcRepository(t *testing.T) (url, revision string) {
	if _, err := os.Stat("../../../.git"); err == nil && testtier.Full() {
		root, err := filepath.Abs("../../..")
		if err != nil {
			t.Fatal(err)
		}
		return root, "HEAD"
	}
	self, err := exec.LookPath("mc")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	cmd := exec.Command("bash", "-ec", `mkdir -p cmd/mc
echo 'module mc' >go.mod
cat >cmd/mc/main.go <<END
package main
import ("os"; "syscall")
func main() { panic(syscall.Exec("$1", os.Args, os.Environ())) }
END
git init -q -b main
git add .
git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -q -m Start`, "bash", self)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return dir, "main"
}

// yamlBlocks returns the YAML code blocks of a page in docs.
func yamlBlocks(page string) (blocks []string) {
	for _, rest := range strings.Split(contents("../../../docs/"+page), "```yaml\n")[1:] {
		block, _, _ := strings.Cut(rest, "```")
		blocks = append(blocks, block)
	}
	return blocks
}
