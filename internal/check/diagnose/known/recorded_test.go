package known

import (
	"encoding/json"
	"flag"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"mc/internal/check/diagnose"
	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
)

var update = flag.Bool("update", false, "rewrite specs/"+diagnose.BugFile)

func TestRecordedBugsAreFresh(t *testing.T) {
	entry := registry.OfLanguage(*kafka.Template, script.Language())
	s := &suite.Suite{Models: registry.Models{entry}, Specs: suite.Specs{Files: specs.Files}}
	want, err := derive(s, entry)
	if err != nil || len(want) == 0 {
		t.Fatalf("found %d bugs: %v", len(want), err)
	}
	if *update {
		data, _ := json.MarshalIndent(map[string][]diagnose.Bug{entry.Name(): want}, "", " ")
		if err := os.WriteFile("../../../../specs/"+diagnose.BugFile, append(data, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(want, diagnose.RecordedBugs(entry.WithFiles(s.Specs.Files))); diff != "" {
		t.Errorf("run go test ./internal/check/diagnose/known -run TestRecordedBugsAreFresh -update\n%s", diff)
	}
}

func TestNoShippedScenarioIsSkipped(t *testing.T) {
	models := registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}
	s := &suite.Suite{Models: models, Specs: suite.Specs{Files: specs.Files}}
	list, err := List(s.Specs)
	if err != nil {
		t.Fatal(err)
	}
	if all, err := Scenarios(s, list); err != nil || len(all) != len(list) {
		t.Errorf("resolved %d of %d scenarios: %v", len(all), len(list), err)
	}
}

func TestInvalidScenarioOfAProgramIsAnError(t *testing.T) {
	for _, c := range []struct{ keys, property string }{{"check: [comitted-on-leader]", "committed-on-leader"}, {"", "comitted-on-leader"}} {
		files := fstest.MapFS{"own.yaml": {Data: []byte("name: own\nmodel: kafka\n" + c.keys)}}
		s := &suite.Suite{Models: registry.Models{registry.Of(*kafka.Template)}, Specs: suite.Specs{Files: files}}
		if _, err := Scenarios(s, []Listed{{Spec: "own", Property: c.property}}); err == nil || !strings.Contains(err.Error(), "comitted-on-leader") {
			t.Errorf("%+v: got %v, want an error for the misspelled property", c, err)
		}
	}
}
