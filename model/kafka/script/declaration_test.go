package script

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/check/specfile"
	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/kafka"
	"mc/model/kafka/internal/catalog"
	"mc/model/predicate"
	"mc/model/schedule"
	"mc/model/transition"
)

type settings = map[string]string

// configured is a model with its terms.
type configured struct {
	*asked
	set    settings
	model  *model.Model[kafka.State]
	values model.Values
}

// configure builds a model with the events of a mode's default check.
func configure(t *testing.T, sets ...settings) configured {
	t.Helper()
	set := settings{"records": "2", "process_crashes": "1", "session_expirations": "3", "session_recoveries": "0", "lag_timeouts": "2", "max_leader_epoch": "7"}
	for _, s := range sets {
		maps.Copy(set, s)
	}
	m, values, err := kafka.Template.Build(set)
	if err != nil {
		t.Fatalf("%v: %v", set, err)
	}
	return configured{newAsked((*kafka.Protocol)(catalog.Configure(values)), false), set, m, values}
}

// walk visits the states of seeded walks until visit returns false. Each walk has its own weights for the actions.
func (c configured) walk(t *testing.T, walks int, visit func(*kafka.State) bool) {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 2))
	stepper := transition.Of(c.model).NewStepper(transition.Exact)
	weights := make([]int, len(c.model.Rules))
	for range walks {
		for i := range weights {
			weights[i] = 1 << random.IntN(8)
		}
		next := c.config.Initial()
		for range 40 {
			s, total := next, 0
			if !visit(&s) {
				return
			}
			err := stepper.Successors(transition.PtrOf(&s), func(step *transition.Step) {
				weight := weights[step.Action.Rule]
				if total += weight; random.IntN(total) < weight {
					next = *transition.As[kafka.State](step.State)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
}

// unchanged returns the terms that keep their initial values in all walks.
func (c configured) unchanged(t *testing.T, walks int, terms ...*term) []*term {
	t.Helper()
	initial := c.config.Initial()
	terms = slices.Clone(terms)
	c.walk(t, walks, func(s *kafka.State) bool {
		terms = slices.DeleteFunc(terms, func(x *term) bool { return c.differs(x, predicate.State(&initial), predicate.State(s)) })
		return len(terms) > 0
	})
	return terms
}

// differs reports whether a term tells two states apart, with any arguments.
func (c configured) differs(x *term, a, b predicate.State) bool {
	n := c.p.Brokers
	for i := range []int{1, n, n * n}[len(x.Params)] {
		args := predicate.Args{i % n, i / n}
		if x.List != nil && x.List(a, args) != x.List(b, args) || x.Num != nil && x.Num(a, args) != x.Num(b, args) {
			return true
		}
	}
	return false
}

// waysToMeet returns a setting for each combination of alternatives in needs.
func waysToMeet(needs []string) (ways []settings) {
	if len(needs) == 0 {
		return []settings{{}}
	}
	for alternative := range strings.SplitSeq(needs[0], " or ") {
		name, values, hasValues := strings.Cut(alternative, "=")
		if !hasValues {
			var above string
			name, above, _ = strings.Cut(alternative, ">")
			n, _ := strconv.Atoi(above) // A bare name means more than 0.
			values = strconv.Itoa(n + 1)
		}
		for value := range strings.SplitSeq(values, "|") {
			for _, rest := range waysToMeet(needs[1:]) {
				way := settings{name: value}
				maps.Copy(way, rest)
				ways = append(ways, way)
			}
		}
	}
	return ways
}

// wrongDeclarations describes each term that does not behave as it declares.
func (c configured) wrongDeclarations(t *testing.T, walks int) (wrong []string) {
	t.Helper()
	var constant, varying []*term
	for i, x := range c.terms {
		switch unmet := x.unmet(c.values); {
		case x.constant:
			constant = append(constant, x)
		case len(unmet) > 0:
			for _, way := range waysToMeet(unmet) {
				met := configure(t, c.set, way)
				y := met.terms[i]
				if y.untracked || len(y.unmet(met.values)) > 0 || len(met.unchanged(t, walks, y)) > 0 {
					wrong = append(wrong, fmt.Sprintf("%s needs more than %v", x.Name, way))
				}
			}
		case x.untracked:
			wrong = append(wrong, x.Name+" is untracked, but has no unmet need")
		case x.Name == "conflict": // It records a violation, so a safe protocol keeps it false.
			unsafe := configure(t, c.set, settings{"replicas": "2", "min_insync_replicas": "1", "admin_unclean_elections": "1", "session_recoveries": "1"})
			if len(unsafe.unchanged(t, walks, unsafe.terms[i])) > 0 {
				wrong = append(wrong, "conflict misses an unclean election")
			}
		default:
			varying = append(varying, x)
		}
	}
	for _, x := range c.unchanged(t, walks, varying...) {
		wrong = append(wrong, x.Name+" never changes; declare its needs, or that it is constant")
	}
	unchanged := c.unchanged(t, 30, constant...)
	for _, x := range constant {
		if !slices.Contains(unchanged, x) {
			wrong = append(wrong, x.Name+" is declared constant, but changes")
		}
	}
	return wrong
}

// modeSettings returns the settings of each mode, by its name.
func modeSettings(t *testing.T) map[string]settings {
	t.Helper()
	type setting struct{ Name, Value string }
	var file struct {
		Version                     string
		Design, Corrections, Search []setting
		Modes                       []struct {
			Name string
			Set  []setting
		}
	}
	text, err := os.ReadFile("../../../specs/help/modes.yml")
	if err != nil {
		t.Fatal(err)
	}
	var catalog map[string]any // The reader refuses the keys that a struct lacks.
	if err := specfile.Beside(text, &catalog); err != nil {
		t.Fatal(err)
	}
	if text, err = json.Marshal(catalog); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &file); err != nil || len(file.Modes) == 0 {
		t.Fatalf("the catalog has no modes: %v", err)
	}
	modes := map[string]settings{}
	for _, mode := range file.Modes {
		modes[mode.Name] = settings{"generation": file.Version}
		for _, s := range slices.Concat(file.Design, file.Corrections, file.Search, mode.Set) {
			modes[mode.Name][s.Name] = s.Value
		}
	}
	return modes
}

func TestEveryTermVariesOrSaysWhyNot(t *testing.T) {
	testtier.Long(t)
	all := modeSettings(t)
	var variants []model.Variant
	for _, family := range catalog.Variants.Families {
		variants = append(variants, family.List...)
		if family.Versions && testtier.Full() { // Every release, not only the presets.
			variants = append(variants, family.Also...)
		}
	}
	for _, v := range variants {
		set := settings{"generation": v.Name}
		if !slices.Contains(catalog.Variants.Names(), v.Name) {
			set = settings{"generation": v.Of, "kafka_version": v.Name}
		}
		all[v.Name] = set
		if controllers := catalog.Controllers(v.Name); len(controllers) > 1 {
			delete(all, v.Name)
			for _, controller := range controllers {
				set["controller"] = controller
				all[v.Name+"-"+controller] = maps.Clone(set)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			for _, wrong := range configure(t, all[name]).wrongDeclarations(t, 5_000) {
				t.Error(wrong)
			}
		})
	}
}

func TestWrongDeclarationsAreCaught(t *testing.T) {
	c := configure(t)
	c.terms = nil
	c.of("recovery_point", aNumber, "", func(b *kafka.Broker) int { return int(b.RecoveryPoint) })
	c.of("leo", aNumber, "", func(b *kafka.Broker) int { return int(b.Log.End) }).constantIf(true)
	want := []string{"recovery_point never changes; declare its needs, or that it is constant", "leo is declared constant, but changes"}
	if diff := cmp.Diff(want, c.wrongDeclarations(t, 20)); diff != "" {
		t.Error(diff)
	}
}

func TestDerivedValuesMatchStoredOnes(t *testing.T) {
	stored := configure(t, settings{"generation": "kip-966", "fsync_each_write": "on", "power_failures": "1", "planned_elections": "2"})
	derived := configure(t, stored.set, settings{"power_failures": "0", "isr_join_needs_epoch_start": "off"}).p
	stored.walk(t, 200, func(s *kafka.State) bool {
		for _, want := range s.Brokers {
			b := want
			b.Flushed, b.EpochStart = 0, 0
			if flushed, start := flushedOffset(derived, &b), epochStart(derived, &b); flushed != want.Flushed || start != want.EpochStart {
				t.Fatalf("flushed=%d and epoch_start=%d for %+v", flushed, start, want)
			}
		}
		return true
	})
}

func TestPredicateInheritsNeeds(t *testing.T) {
	for text, want := range map[string][]string{
		"b in isr and b in elr":                  nil,
		"v in acked and v in waiting(l)":         {withAcks, withAcksAll},
		"once checkpoint(b1) > 0 later up(b1)":   {"checkpoints"},
		"any x in stopping: checkpoint(x) rises": {"checkpoints"},
	} {
		template := predicate.Template(*kafka.Template, Ask, []predicate.Question{{Name: "own", Text: text}})
		m, _, err := template.Build(nil)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, m.Properties[0].Needs); diff != "" {
			t.Errorf("%s: %s", text, diff)
		}
	}
}

func TestScriptNamesTheSettingOfAnUntrackedKey(t *testing.T) {
	for _, c := range []struct {
		key, of string
		set     settings
		want    string // the setting, or "" if the key has its true value
	}{
		{"acked", "", nil, "track_acks=with-hw|separate"},
		{"acked", "", settings{"track_acks": "with-hw"}, ""},
		{"caught_up", "b2", settings{"hw_waits_for_caught_up": "off"}, "hw_waits_for_caught_up=on"},
		{"incarnation", "b2", settings{"generation": "2.1"}, "isr_update=alter-partition"},
		{"checkpoint", "b2", nil, ""},
		{"checkpoint", "b2", settings{"controlled_shutdowns": "1"}, "checkpoints"},
		{"flushed", "b2", settings{"power_failures": "1"}, ""},
		{"flushed", "b2", settings{"controlled_shutdowns": "1"}, "power_failures or power_failures_during_load"},
		{"epoch_start", "b1", settings{"generation": "0.11", "retentions": "1"}, "isr_join_needs_epoch_start=on"},
		{"recovery_point", "b2", settings{"generation": "2.1", "power_failures": "1"}, "torn_writes=on"},
		{"recovery_point", "b2", settings{"generation": "2.1", "power_failures": "1", "torn_writes": "on"}, ""},
		{"sessions", "b2", nil, "fetch_session_omits_epoch=on"},
		{"sessions", "b2", settings{"generation": "2.1"}, ""},
	} {
		built := configure(t, c.set)
		x, err := newPlayer(built.model, built.values, schedule.Script{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if _, _, err := x.look(schedule.Want{Key: c.key, Of: c.of}); err != nil {
			got = strings.TrimPrefix(err.Error(), "this configuration does not track "+c.key+"; set ")
		}
		if got != c.want {
			t.Errorf("%s with %v asks for %q, want %q", c.key, c.set, got, c.want)
		}
	}
}
