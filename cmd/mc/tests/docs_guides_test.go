package main

import (
	"bufio"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/test/testtier"
)

// firstGuides are the pages that show only whole outputs. TestDocs runs every mc command in them.
var firstGuides = []string{"../../../README.md", "../../../docs/getting-started.md", "../../../docs/counterexamples.md"}

var (
	// mentioned matches a command in a code span, or a line of a shell block. Such a line has no full stop at its end.
	mentioned = regexp.MustCompile("`(mc [^`]+)`|^(mc [^`]*[^`.:])$")
	quotation = regexp.MustCompile(`'[^']*'`)
)

func mentionedCommands(line string) (commands []string) {
	for _, m := range mentioned.FindAllStringSubmatch(line, -1) {
		commands = append(commands, m[1]+m[2])
	}
	return commands
}

// trimsOutput reports whether a line has a command with a pipe or a redirection.
func trimsOutput(line string) bool {
	if !strings.HasPrefix(line, "$ ") {
		line = strings.Join(mentionedCommands(line), "\n")
	}
	return strings.ContainsAny(quotation.ReplaceAllString(line, ""), "|>")
}

func TestGuidesShowWholeOutputs(t *testing.T) {
	for _, line := range []string{"$ mc list | head", "mc list >/dev/null", "Run `mc list | grep 'a'`."} {
		if !trimsOutput(line) {
			t.Errorf("the test accepts %q", line)
		}
	}
	for _, page := range firstGuides {
		for line := range strings.SplitSeq(contents(page), "\n") {
			if trimsOutput(line) {
				t.Errorf("%s hides output: %s", page, line)
			}
		}
	}
}

// slowCommands each need more than ten seconds of CPU time, so only the full tier runs them.
var slowCommands = []string{"mc check specs", "mc check --release 3.9"}

// readersModule stands for the reader's own Spec.tla, which the README names but does not show.
var readersModule = map[string]string{
	"Spec.tla": "---- MODULE Spec ----\nVARIABLE x\nInit == x = TRUE\nNext == x' = ~x\nTypeOK == x \\in BOOLEAN\n====\n",
	"Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT TypeOK\n",
}

// runMentioned runs the commands in a line of a guide. Each must succeed, but a check may find a violation.
func runMentioned(t *testing.T, line, dir string) {
	for _, command := range mentionedCommands(line) {
		if strings.HasSuffix(command, " Spec.tla") {
			for name, text := range readersModule {
				(&fileBlock{name: filepath.Join(dir, name), after: text}).write(t)
			}
		}
		switch args := strings.Fields(command)[1:]; {
		case slices.Contains(slowCommands, command) && !testtier.Full():
		case args[0] == "explore":
			startsServer(t, args, dir)
		default:
			cmd := exec.Command("sh", "-c", command)
			cmd.Dir = dir
			if out, err := cmd.CombinedOutput(); err != nil && (args[0] != "check" || cmd.ProcessState.ExitCode() != 12) {
				t.Errorf("%s: %v\n%s", command, err, out)
			}
		}
	}
}

// startsServer runs mc until it prints the address of its page.
func startsServer(t *testing.T, args []string, dir string) {
	cmd := exec.Command("mc", append(args, "--no-open", "--port", "0")...)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Dir, cmd.Stderr = dir, cmd.Stdout
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Wait()
	defer cmd.Process.Kill()
	var printed []string
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if printed = append(printed, lines.Text()); strings.Contains(lines.Text(), "http://") {
			return
		}
	}
	t.Errorf("mc %v printed no address: %q", args, printed)
}
