package cli

import (
	"errors"
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/report/judge"
	"mc/internal/test/testtier"
	"mc/invariants/kafka"
	"mc/model"
	"mc/model/profile"
)

type kafkaTemplate = model.Template[kafka.State]

// aggressiveSpec loses a record only if the profile turns on the switch that recovery=aggressive implies.
const aggressiveSpec = `name: aggressive
model: kafka
generation: kip-966
set: {replicas: 3, min_insync_replicas: 2, records: 1, recovery: aggressive, keep_last_known_elr: on,
  reapply_same_partition_epoch: off, reelection_resets_follower_state: on,
  session_expirations: 2, session_recoveries: 0, lag_timeouts: 1, max_leader_epoch: 2}
check: [committed-on-leader]
`

func forwardFields(t *kafkaTemplate) kafkaTemplate {
	return kafkaTemplate{Name: t.Name, Doc: t.Doc, Constants: t.Constants, New: t.New, Variants: t.Variants, Terms: t.Terms, Impacts: t.Impacts}
}

// rebuildModels returns a copy of the Kafka template whose models have only exported fields.
func rebuildModels() kafkaTemplate {
	own := *kafka.Template
	own.New = func(v model.Values) (*model.Model[kafka.State], error) {
		m, err := kafka.Template.New(v)
		if err != nil {
			return nil, err
		}
		return &model.Model[kafka.State]{Name: m.Name, Init: m.Init, Rules: m.Rules, Budgets: m.Budgets, Properties: m.Properties, View: m.View}, nil
	}
	return own
}

func rejectDefaults() kafkaTemplate {
	own := forwardFields(kafka.Template)
	own.New = func(v model.Values) (*model.Model[kafka.State], error) {
		if v["lag_timeouts"] != 1 || v["records"] != 1 || v["elr"] == 0 {
			return nil, errors.New("this program needs one lag timeout, one record and the ELR")
		}
		return kafka.Template.New(v)
	}
	return own
}

func TestWrappersKeepTheProfile(t *testing.T) {
	testtier.Long(t)
	workspace(t, map[string]string{"aggressive.yaml": aggressiveSpec})
	for name, entry := range map[string]*registry.Entry{
		"copied template":  registry.Of(*kafka.Template),
		"forwarded fields": registry.Of(forwardFields(kafka.Template)),
		"rebuilt models":   registry.Of(rebuildModels()),
		"rejected default": registry.Of(rejectDefaults()),
	} {
		for line, want := range map[string]judge.Code{
			"check -q --no-cache aggressive.yaml":                               judge.Safety,
			"check -q --no-cache aggressive.yaml --set aggressive_asks_all=off": judge.OK,
		} {
			var out strings.Builder
			if code := Main(suite.Suite{Models: registry.Models{entry}}, strings.Fields(line), &out, &out); code != want {
				t.Errorf("%s: mc %s exits with %d, want %d:\n%s", name, line, code, want, &out)
			}
		}
	}
}

func TestNameGivesNoProfile(t *testing.T) {
	entry := registry.Of(model.Template[uint8]{Name: "kafka", New: func(model.Values) (*model.Model[uint8], error) {
		return &model.Model[uint8]{Name: "kafka", Init: func(add func(uint8)) { add(0) }}, nil
	}})
	if entry.Profile(nil) != profile.None {
		t.Error("a model that only has the name kafka has Kafka's profile")
	}
}

func TestUnresolvedModelHasNoProfile(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("a nil entry has a profile")
		}
	}()
	var unresolved *registry.Entry
	unresolved.Profile(nil)
}

// The terms of run.Of are the fields of the state, which take the index of a broker.
func TestFieldTermsRefuseSymmetry(t *testing.T) {
	workspace(t, map[string]string{"own.yaml": "name: own\nmodel: kafka\nset: {next_leader: any}\nnever: {first: brokers_log_end(0) > 0}\n"})
	var out strings.Builder
	program := suite.Suite{Models: registry.Models{registry.Of(*kafka.Template)}}
	code := Main(program, strings.Fields("check -q --no-cache own.yaml --symmetry on"), &out, &out)
	if code != judge.Usage || !strings.Contains(out.String(), "may refer to a specific participant") {
		t.Errorf("exit code %d:\n%s", code, &out)
	}
}
