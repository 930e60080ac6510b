package starter_test

import (
	"os"
	"strings"
	"testing"

	"mc/internal/report/judge"
	"mc/internal/test/testtier"
)

func TestInitNamesTheFilesThatTheCheckRejects(t *testing.T) {
	testtier.Long(t)
	t.Setenv("MC_CACHE", "off")
	for _, flags := range []string{"--mode epoch --replicas 2", "--module"} {
		t.Chdir(t.TempDir())
		if err := os.MkdirAll("specs/orders", 0o700); err != nil {
			t.Fatal(err)
		}
		for name, text := range map[string]string{"specs/orders/api.yaml": "openapi: 3.0.3\npaths: {}\n", "specs/list.yml": "- a\n"} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		mc(t, "mc init "+flags, judge.OK, `not valid specs: specs.orders.api\.yaml Repair or move them`, "mc init DIR")
		mc(t, "mc check -q specs", judge.Usage, `api\.yaml`)
		if out := mc(t, "mc init own "+flags, judge.OK); strings.Contains(out, "will fail") {
			t.Errorf("a new directory has no other files:\n%s", out)
		}
	}
}
