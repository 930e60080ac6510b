package tlc

import (
	"path/filepath"
	"strings"
	"testing"
)

const filmModule = `---- MODULE Film ----
EXTENDS Naturals, Sequences, TLC, CSV, IOUtils, Json
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Small == x < 2
Started == x > 0
Faulty == <<TRUE, TRUE>>[x + 1]
Settles == <>[](x = 0)
Options == [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<>>]
Frame == [x |-> x, logged |-> CSVWrite("%s %s %s", <<TLCGet("level"), x, x'>>, "log.csv"),
          drawn |-> Serialize(ToString(x), "frame" \o ToString(TLCGet("level")), Options).stdout]
Hook == [x |-> x, written |-> JsonSerialize(".git/hook", <<x>>)]
====
`

func TestAliasWritesOnceForEachPrintedState(t *testing.T) {
	for _, c := range []struct {
		sections, args string
		exit           int
		log            string
	}{
		{"INVARIANT Small", "-dumpTrace json t.json", 12, "1 0 1\n2 1 2\n3 2 2\n"},
		{"INVARIANT Small", "-simulate num=1", 12, "1 0 1\n2 1 2\n3 2 2\n"},
		{"INVARIANT Started", "", 12, "1 0 0\n"},
		{"INVARIANT Faulty", "", 76, "1 0 1\n2 1 2\n3 2 2\n"},
		{"PROPERTY Settles", "", 13, "1 0 1\n2 1 2\n3 2 0\n"},
		{"", "-dump dot g.dot", 0, ""},
	} {
		t.Chdir(t.TempDir())
		write(t, "Film.tla", filmModule)
		write(t, "Film.cfg", "SPECIFICATION Spec ALIAS Frame "+c.sections)
		output := expect(t, Checker, "Film "+c.args, c.exit, "!does not write", "!logged = FALSE")
		frames, _ := filepath.Glob("frame*") // The pattern is valid.
		if states := strings.Count(c.log, "\n"); len(frames) != states || strings.Count(output, "with success") != states {
			t.Errorf("%s %s: got the files %v for %d states:\n%s", c.sections, c.args, frames, states, output)
		} else if states > 0 && strings.ReplaceAll(read(t, "log.csv"), "\r", "") != c.log {
			t.Errorf("%s %s: the log is %q, want %q", c.sections, c.args, read(t, "log.csv"), c.log)
		}
	}
}

func TestAliasCannotWriteCode(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "Film.tla", filmModule)
	write(t, "Film.cfg", "SPECIFICATION Spec ALIAS Hook INVARIANT Small")
	expect(t, Checker, "Film", 12, "ALIAS_error", "writing there is not allowed")
	if written, _ := filepath.Glob(".git"); written != nil {
		t.Error("the ALIAS has created .git")
	}
}
