package cli

import (
	"testing"

	"mc/internal/check/registry"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
)

func TestStrictRejectsKnownViolationsForEverySpecOfARelease(t *testing.T) {
	testtier.Long(t)
	const (
		head   = "name: orders\nmodel: kafka\ncheck: [committed-on-leader]\n"
		bounds = "set: {replicas: 2, records: 1, process_crashes: 0, session_expirations: 0, lag_timeouts: 0, planned_elections: 0"
	)
	models := registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}
	for keys, strict := range map[string]judge.Code{
		"release: \"4.1\"\n" + bounds + "}":                                             judge.Inconclusive,
		"release: \"4.1\"\n" + bounds + ", fetch_response_hw: after, next_leader: any}": judge.Inconclusive,
		"release: \"4.1\"\nderive_bounds: true\n" + bounds + "}":                        judge.Inconclusive,
		"mode: elr\n" + bounds + "}":                                                    judge.OK,
	} {
		workspace(t, map[string]string{"s.yaml": head + keys})
		for flag, want := range map[string]judge.Code{"": judge.OK, " --strict": strict} {
			if code, out := runWithSpecs(models, "check -q --workers 1 s.yaml"+flag); code != want {
				t.Errorf("%s\nwith %q: exit code %d, want %d\n%s", keys, flag, code, want, out)
			}
		}
	}
}
