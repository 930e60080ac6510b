package refinement

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/test/testtier"
	"mc/internal/tla"
	"mc/model"
)

// edited copies a file to dir with one piece of text replaced, and returns the copy's path.
func edited(t *testing.T, path, dir, old, replacement string) string {
	t.Helper()
	text := readText(t, path)
	if strings.Count(text, old) != 1 {
		t.Fatalf("%s must contain %q exactly once", path, old)
	}
	copied := filepath.Join(dir, filepath.Base(path))
	if err := os.WriteFile(copied, []byte(strings.Replace(text, old, replacement, 1)), 0o644); err != nil {
		t.Fatal(err)
	}
	return copied
}

// TestBrokenGoRules breaks the Go source, and expects the default tier of TestRandomTransitions to fail.
func TestBrokenGoRules(t *testing.T) {
	testtier.FullOnly(t)
	for _, c := range []struct{ name, file, old, replacement string }{
		{"truncation uses the high watermark", "truncation.go", "case !hasEpoch || p.Truncation == TruncateToHighWatermark:", "case true:"},
		{"truncation deletes a record too many", "truncation.go", "p.truncateTo(follower, min(end, r.End))", "p.truncateTo(follower, max(min(end, r.End), 1)-1)"},
		{"high watermark ignores a joining member", "highwatermark.go", "return leader.Isr | change.Brokers", "return leader.Isr"},
		{"high watermark ignores min ISR", "highwatermark.go", "if p.StrictMinIsrHW &&", "if false &&"},
		{"expansion ignores the epoch start", "isr.go", "leo.AtLeast(leader.HW) && leo.AtLeast(leader.EpochStart)", "leo.AtLeast(leader.HW)"},
		{"expansion ignores the high watermark", "isr.go", "leo.AtLeast(leader.HW) && leo.AtLeast(leader.EpochStart)", "leo.AtLeast(leader.EpochStart)"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			source, err := filepath.Abs(filepath.Join("..", "protocol", c.file))
			if err != nil {
				t.Fatal(err)
			}
			overlay, _ := json.Marshal(map[string]any{"Replace": map[string]string{source: edited(t, source, dir, c.old, c.replacement)}})
			if err := os.WriteFile(filepath.Join(dir, "overlay.json"), overlay, 0o644); err != nil {
				t.Fatal(err)
			}
			cmd := exec.Command("go", "test", "-vet=off", "-failfast", "-overlay", filepath.Join(dir, "overlay.json"), "-run", "TestRandomTransitions", ".")
			cmd.Env = append(os.Environ(), "MC_TEST_TIER=ci")
			if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "is not a step of the module") {
				t.Errorf("the test did not find the mutation (%v):\n%s", err, out)
			}
		})
	}
}

// TestHwWithinIsrNeeds removes each rule that docs/reference/kafka-module.md calls necessary from the
// module, and expects a violation. The unchanged module passes within the same bounds.
func TestHwWithinIsrNeeds(t *testing.T) {
	testtier.Long(t)
	path := filepath.Join(moduleDir, "KafkaReplication.tla")
	for _, c := range []struct{ name, old, replacement, bounds string }{
		{"epoch truncation", "IF EpochTruncation THEN Leo(f) ELSE hw[f]", "hw[f]", "MaxFences=1 MaxLagTimeouts=0"},
		{"maximal ISR", `f \in maximalIsr'[l]`, `f \in isr'[l]`, "MaxFences=0 MaxLagTimeouts=1"},
		{"epoch start", `  /\ Leo(f) >= Len(SelectSeq`, `  /\ 9 >= Len(SelectSeq`, "MinIsr=1 MaxFences=1 MaxLagTimeouts=1"},
		{"partition epoch", `  /\ alterPartition[l].partitionEpoch = controller.partitionEpoch`, "", "MinIsr=1 MaxFences=1 MaxUnfences=1 MaxLagTimeouts=1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := tla.Options{Config: filepath.Join(moduleDir, "KafkaReplication.cfg"), Check: []string{"HwWithinIsr"}, Set: map[string]string{"MaxPowerFailures": "0"}}
			for pair := range strings.FieldsSeq(c.bounds) {
				name, value, _ := strings.Cut(pair, "=")
				o.Set[name] = value
			}
			with, without := verdictsOf(t, path, o), verdictsOf(t, edited(t, path, t.TempDir(), c.old, c.replacement), o)
			if with["HwWithinIsr"] != model.Holds || without["HwWithinIsr"] != model.Violated {
				t.Errorf("got %v with the rule and %v without it", with, without)
			}
		})
	}
}
