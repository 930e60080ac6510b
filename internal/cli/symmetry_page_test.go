package cli

import (
	"regexp"
	"strings"
	"testing"

	"mc/internal/report/judge"
)

// TestTieExample runs the example of a tie in docs/reference/tla.md, before and after its edit.
func TestTieExample(t *testing.T) {
	page := strings.ReplaceAll(readText(t, "../../docs/reference/tla.md"), "\r\n", "\n")
	_, section, _ := strings.Cut(page, "### Ties in an action")
	blocks := regexp.MustCompile("(?s)```tla\n(.*?)```").FindAllStringSubmatch(section, 2)
	counts := regexp.MustCompile(`has (\d+) states instead of (\d+)`).FindStringSubmatch(section)
	module, edit := blocks[0][1], blocks[1][1]
	workspace(t, map[string]string{
		"Donor.cfg":        "CONSTANT Nodes = {a, b, c} INIT Init NEXT Next SYMMETRY Swap CHECK_DEADLOCK FALSE",
		"Donor.tla":        module,
		"edited/Donor.tla": regexp.MustCompile(`Copy == .*\n`).ReplaceAllLiteralString(module, edit),
	})
	stdout, stderr := runLine(t, judge.OK, "check Donor.tla")
	wantText(t, flat(stderr), `the action can choose with \E instead`)
	wantText(t, flat(stdout), "Symmetry: not used", counts[2]+" distinct")
	stdout, _ = runLine(t, judge.OK, "check edited/Donor.tla --config Donor.cfg")
	wantText(t, stdout, "Symmetry: Swap\n", counts[1]+" distinct")
}
