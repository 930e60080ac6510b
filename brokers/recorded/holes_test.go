package recorded

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"mc/internal/test/testtier"
)

// A recording with missing lines must be reported as incomplete, or still match.
func TestHolesAreNotContradictions(t *testing.T) {
	testtier.Long(t)
	for _, dir := range tierFolders(t, "e02", "e11") {
		if !slices.Contains([]string{"e01", "e02", "e04", "e11"}, filepath.Base(dir)[:3]) {
			continue
		}
		logs, _ := filepath.Glob(filepath.Join(dir, "n?.log"))
		for _, file := range logs {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			write := func(lines []string) {
				if err := os.WriteFile(file, []byte(strings.Join(lines, "")), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			lines := slices.Collect(strings.Lines(string(text)))
			half := len(lines) / 2
			without := func(levels ...string) []string {
				return slices.DeleteFunc(slices.Clone(lines[half:]), func(line string) bool {
					return slices.ContainsFunc(levels, func(level string) bool { return strings.Contains(line, level) })
				})
			}
			for name, rest := range map[string][]string{
				"hole": lines[half+half/2:], "level DEBUG": without(" TRACE "), "level INFO": without(" TRACE ", " DEBUG "),
			} {
				write(slices.Concat(lines[:half], rest))
				if !inspect(t, dir).Complete() {
					continue
				}
				// Known limit: this hole removes only one relevant line, a role change just
				// before its end. TestTampered requires a mismatch for one removed line.
				undetected := name == "hole" && strings.HasPrefix(filepath.Base(dir), "e02") && filepath.Base(file) == "n3.log"
				if r, _, out, err := validate(t, dir, nil, 20_000); err != nil || out.Found == undetected {
					t.Errorf("%s/%s, %s after line %d: %v; stuck at %s", filepath.Base(dir), filepath.Base(file), name, half, err, told(r, out))
				}
			}
			write(lines)
		}
	}
}

// A recording that was collected during a restart or a fetch is incomplete.
func TestEndWithinAStep(t *testing.T) {
	plain := loadBundle(t, "e02-acks1-suffix-truncated")
	for _, end := range []string{"23:13:13.249", "23:13:13.938"} {
		b := plain.clone()
		b.drop(func(e logEntry) bool { return e.at.Format("15:04:05.000") > end })
		at, _ := time.Parse(time.DateTime, b.logs["n1.log"][0].at.Format(time.DateOnly)+" "+end)
		splitDumps(at, func(before, _ string) string { return before })(b)
		if gaps := inspect(t, b.write(t)).Gaps; !strings.Contains(strings.Join(gaps, "\n"), "ends in the middle") {
			t.Errorf("until %s: got %q", end, gaps)
		}
	}
}
