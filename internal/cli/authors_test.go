package cli

// These tests make the mistakes that authors of specifications often make.

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"mc/internal/report/document"
	"mc/internal/report/judge"
)

// wantInOrder requires parts in a text, whose lines may be wrapped anywhere.
func wantInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := strings.Join(strings.Fields(text), " ")
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Errorf("want %q, after the earlier parts, in:\n%.4000s", part, text)
			return
		}
	}
}

func replaceIn(t *testing.T, file, old, replacement string) {
	t.Helper()
	text := readText(t, file)
	wantText(t, text, old)
	if err := os.WriteFile(file, []byte(strings.Replace(text, old, replacement, 1)), 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestDeadlockNamesFalseConjuncts(t *testing.T) {
	copyOf(t, "testdata/authors/missing-prime")
	for _, c := range []struct {
		code judge.Code
		line string
	}{{judge.Deadlock, "check Lease.tla -o t.json"}, {judge.Deadlock, "simulate Lease.tla"}, {judge.OK, "show t.json"}} {
		out, _ := runLine(t, c.code, c.line)
		wantInOrder(t, out, "nearest misses first", "Acquire(a): token = token + 1 is false, where token = 0, token + 1 = 1 (Lease.tla:27)",
			`Send(a): pc[c] = "holding" is false, where c = a, pc[c] = "idle"`, "Write:", "msgs = {}", "Expire: holder # None is false", "Finished:")
	}
	out, _ := runLine(t, judge.Deadlock, "check Lease.tla --coverage")
	wantInOrder(t, out, `2 2 Lease.tla:26 holder' = c`, "2 0 Lease.tla:27 token = token + 1 <- never true", "0 0 Lease.tla:28", "<- never evaluated", "and the deadlock")
	out, _ = runLine(t, judge.Liveness, "check Lease.tla --coverage --continue")
	wantInOrder(t, out, "2 0 Lease.tla:27 token = token + 1 <- never true")
}

func TestMisalignedBullet(t *testing.T) {
	copyOf(t, "testdata/authors/misaligned-bullet")
	out, errors := runLine(t, judge.Deadlock, "check Lease.tla")
	wantText(t, errors, `mc: warning: Lease.tla:54:10: this \/ is not aligned with the bullet in line 53`)
	wantInOrder(t, out, `Expire: \E m \in msgs : Write(m) \/ Expire is false, where msgs = {}`)
	replaceIn(t, "Lease.tla", ` \/ Expire`, `\/ Expire`)
	if _, errors = runLine(t, judge.OK, "check Lease.tla"); errors != "" {
		t.Errorf("the aligned module has the warning %s", errors)
	}
}

func TestCounterexampleNamesUnfairActions(t *testing.T) {
	copyOf(t, "testdata/authors/missing-fairness")
	out, _ := runLine(t, judge.Liveness, "check Lease.tla")
	wantInOrder(t, out, "the system stutters", "no weak fairness condition", "Expire (Lease.tla:32)")

	module := `---- MODULE M ----
VARIABLES x, y
Flip == x' = ~x /\ y' = y
Always == ~y /\ y' = TRUE /\ x' = x
Spec == x = FALSE /\ y = FALSE /\ [][Flip \/ Always \/ (x /\ ~y /\ y' = TRUE /\ x' = FALSE)]_<<x, y>> /\ WF_x(Flip)
Done == <>y
Stays == [](x => []x)
====`
	if err := os.WriteFile("M.tla", []byte(module), 0o666); err != nil {
		t.Fatal(err)
	}
	out, _ = runLine(t, judge.Liveness, "check M.tla --check Done")
	wantInOrder(t, out, "throughout the cycle", "weak fairness", "Always (M.tla:4)", "part of the cycle", "strong fairness", "(M.tla:5)")
	if _, reasons, _ := strings.Cut(out, "These actions"); strings.Contains(reasons, "Flip") {
		t.Errorf("the cycle takes Flip:\n%s", out)
	}
	if out, _ = runLine(t, judge.Liveness, "check M.tla --check Stays"); strings.Contains(out, "These actions") {
		t.Errorf("fairness cannot prevent a finite violation:\n%s", out)
	}
}

func TestAllSemanticErrors(t *testing.T) {
	copyOf(t, "testdata/authors/three-errors")
	out, errors := runLine(t, judge.BadModule, "check Lease.tla --json")
	wantInOrder(t, errors, "Lease.tla:26:18: semantic error: hodler", "Lease.tla:44:33: semantic error: Stal", "Lease.tla:57:78: semantic error: Send takes")
	var document document.Error
	if err := json.Unmarshal([]byte(out), &document); err != nil || len(document.Causes) != 3 || document.Causes[2].Line != 57 {
		t.Errorf("error %v, causes %+v", err, document.Causes)
	}
	out, _ = runLine(t, judge.BadModule, "tlc Lease")
	wantInOrder(t, out, "*** Errors: 3", "line 26, col 18", "Unknown operator: `hodler'.", "line 44, col 33", "line 57, col 78")
}

func TestModuleWithoutConfiguration(t *testing.T) {
	copyOf(t, "testdata/authors/missing-fairness")
	if err := os.Remove("Lease.cfg"); err != nil {
		t.Fatal(err)
	}
	const check = "check Lease.tla --set Clients={a,b} --set MaxToken=2 --set None=None"
	_, errors := runLine(t, judge.BadConfig, check)
	wantText(t, errors, "the constant Fencing has no value")
	incomplete, _ := runLine(t, judge.Inconclusive, check+" --set Fencing=FALSE")
	wantText(t, incomplete, "no invariant was checked")
	runLine(t, judge.Safety, check+" --set Fencing=FALSE --check Ordered -o t.json")
	out, _ := runLine(t, judge.OK, "show t.json --format sequence")
	wantInOrder(t, out, "p0 as a", "p1 as b", "p2 as system", "p3 as store", "over p0: 1. Acquire(a)", "over p2: 3. Expire", "p1->>p3: 6. Write(")
	runLine(t, judge.BadConfig, "check Lease.tla")

	replaceIn(t, "Lease.tla", "Spec ==", "Whole ==") // Init and Next remain.
	runLine(t, judge.OK, check+" --set Fencing=TRUE --check Ordered")
}

func TestBrokenLinkIsNotAnAbsentFile(t *testing.T) {
	workspace(t, map[string]string{"M.tla": "---- MODULE M ----\nEXTENDS Naturals\nCONSTANT N\nVARIABLE x\nInit == x = N\nNext == x' = x\n====\n"})
	const check = "check M.tla --set N=1 --check deadlock"
	runLine(t, judge.OK, check)
	for _, c := range []struct {
		link string
		code judge.Code
	}{{"M.cfg", judge.BadConfig}, {"Naturals.tla", judge.BadModule}} {
		if err := os.Symlink("moved", c.link); err != nil {
			t.Skipf("this system does not let the test create a symbolic link: %v", err)
		}
		_, errors := runLine(t, c.code, check)
		wantText(t, errors, c.link+": it is a broken symbolic link to moved")
	}
}

func TestCycleStartsAtOneStep(t *testing.T) {
	copyOf(t, "testdata/authors/cycle")
	out, _ := runLine(t, judge.Liveness, "check Outbox.tla -o t.json")
	wantInOrder(t, out, "7 Ack at Outbox.tla:37 <- cycle starts", "10 Consume at Outbox.tla:48 <- cycle ends", "another outcome", "Ack (Outbox.tla:37)")
	out, _ = runLine(t, judge.OK, "show t.json --format html")
	wantInOrder(t, out, `{"title":"Ack","ref":"Outbox.tla:37","mark":"cycle starts"`, `{"title":"Consume","ref":"Outbox.tla:48","mark":"cycle ends"`)
	out, _ = runLine(t, judge.OK, "show t.json --format plantuml")
	wantInOrder(t, out, `"app" as p0`, `"relay" as p1`, `"consumer" as p2`, "p0 : 1. Commit", "p2 : 6. Consume", "group Cycle", "p1 : 7. Ack", "p2 : 10. Consume end")
}

func TestScriptsOfStableTLC(t *testing.T) {
	t.Run("liveness", func(t *testing.T) {
		copyOf(t, "testdata/authors/StableLivenessLine")
		out, _ := runLine(t, judge.Liveness, "tlc StableLivenessLine")
		wantText(t, out, "\nError: Temporal property Lights was violated.\n", "\nError: Temporal properties were violated.\n", "2 distinct states found",
			"\nImplied-temporal checking--satisfiability problem has 1 branches.\n", "\nFinished checking temporal properties in ", " s/min), 2 distinct")
	})
	t.Run("recursion", func(t *testing.T) {
		copyOf(t, "testdata/authors/RecursiveProperty")
		out, _ := runLine(t, judge.OK, "tlc RecursiveProperty")
		wantText(t, out, "3 distinct states found")
		out, _ = runLine(t, judge.Liveness, "check RecursiveProperty.tla --check Bad")
		wantInOrder(t, out, "`[]<>(n = k)` is false for k = 3")
	})
	t.Run("files", func(t *testing.T) {
		copyOf(t, "testdata/authors/SimulateToFiles")
		runLine(t, judge.OK, "tlc -simulate file=out/walk,num=2 -depth 4 -workers 2 SimulateToFiles")
		if files, err := os.ReadDir("out"); len(files) != 4 {
			t.Errorf("files %v, error %v", files, err)
		}
		for _, name := range []string{"out/walk_0_0", "out/walk_0_1", "out/walk_1_0", "out/walk_1_1"} {
			text := readText(t, name)
			wantText(t, text, "---------------- MODULE "+name+" -----------------\n\\* <Init line 4, col 9 to line 4, col 13 of module SimulateToFiles>\nSTATE_1 == \nn = 0\n\n\n\\* <Next line 5,",
				"\nSTATE_5 == \nn = ", "\n\n\n=================================================\n")
		}
	})
	t.Run("jar", func(t *testing.T) {
		t.Chdir(t.TempDir())
		out, _ := runLine(t, judge.OK, "tlc --launcher home")
		wantText(t, out, "tla2tools.jar")
		wantText(t, readText(t, "home/tla2tools.jar"), "META-INF/MANIFEST.MF")
		replaceIn(t, "home/tla2tools.jar", "PK", "a real jar")
		runLine(t, judge.OK, "tlc --launcher home")
		wantText(t, readText(t, "home/tla2tools.jar"), "a real jar")
	})
}
