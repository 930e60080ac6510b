package cli

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/report/judge"
)

func TestStateDoesNotDependOnSelectedProperty(t *testing.T) {
	environmentWorkspace(t, "IOEnv", "x < 2")
	stdout, _ := runLine(t, judge.Safety, "check Env.tla")
	wantText(t, stdout, "MC_LIMIT") // Only the unused operator Below names it.
}

// environmentWorkspace writes a module whose variable x counts up, and whose variable env starts with a given value.
func environmentWorkspace(t *testing.T, start, invariant string) {
	workspace(t, map[string]string{
		"Env.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\nCONSTANT Name = \"MC_SETTING\"\n",
		"Env.tla": `---- MODULE Env ----
EXTENDS Integers, Sequences, SequencesExt, FiniteSets, IOUtils, TLC, Json
CONSTANT Name
VARIABLES x, env
\* A comment names nothing: IOEnv.UNREAD_TOKEN or "UNREAD_TOKEN".
UNREAD_TOKEN == 0
Init == x = 0 /\ env = ` + start + `
Next == x' = (x + 1) % 4 /\ UNCHANGED env
Below(e, n) == n < atoi(e.MC_LIMIT)
Inv == ` + invariant + "\n====\n",
	})
	for name, text := range map[string]string{"UNREAD_TOKEN": "dummy-secret", "MC_LIMIT": "2", "MC_SETTING": "2", "MC_NODE_12": "2", "OPT_any": "2", "MC_POINTER": "OPT_any"} {
		t.Setenv(name, text)
	}
}

func TestNoOutputShowsUnreadVariable(t *testing.T) {
	for _, test := range []struct {
		start, invariant string
		code             judge.Code
	}{
		{`0`, `Below(IOEnv, x)`, judge.Safety},
		{`IOEnv`, `PrintT(env) /\ Below(env, x)`, judge.Safety},
		{`<<ToString(IOEnv), ToJson(IOEnv), {k \o IOEnv[k] : k \in DOMAIN IOEnv}>>`, `x < 2`, judge.Safety},
		{`IOEnv @@ [a |-> "1"]`, `env.missing = x`, 76},
	} {
		environmentWorkspace(t, test.start, test.invariant)
		stdout, stderr := runLine(t, test.code, "check Env.tla -o out/ --report markdown=r.md --report sarif=r.sarif --report junit=r.xml")
		outputs := stdout + stderr
		_ = filepath.WalkDir(".", func(file string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && file != "Env.tla" {
				outputs += readText(t, file)
			}
			return err
		})
		if strings.Contains(outputs, "dummy-secret") {
			t.Errorf("with env = %s, an output shows the variable", test.start)
		}
	}
}

func TestModuleSeesVariablesThatItNames(t *testing.T) {
	for _, limit := range []string{
		`env.MC_LIMIT`,
		`env[Name]`,
		`IF "MC_LIMIT" \in DOMAIN env /\ "MC_UNSET" \notin DOMAIN env THEN env["MC_LIMIT"] ELSE "9"`,
		`env["MC_" \o "NODE_" \o ToString(3 * 4)]`,
		`env[CHOOSE k \in DOMAIN env : IsPrefix("OPT_", k)]`,
		`env[CHOOSE k \in DOMAIN [MC_NODE_12 |-> 0] : TRUE]`,
		`IF IOEnv.MC_POINTER \notin DOMAIN IOEnv THEN "9" ELSE IOEnv[IOEnv.MC_POINTER]`,
	} {
		environmentWorkspace(t, "IOEnv", "x < atoi("+limit+")")
		runLine(t, judge.Safety, "check Env.tla -o t.json")
		t.Setenv("UNREAD_TOKEN", "another")
		if stdout, stderr := runLine(t, judge.OK, "replay t.json"); strings.Contains(stdout+stderr, "the environment") {
			t.Errorf("with %s, the replay depends on an unread variable:\n%s%s", limit, stdout, stderr)
		}
	}
}
