package catalog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"mc/model"
)

// The constants that refine "generation".
const (
	versionKey    = "kafka_version"
	controllerKey = "controller"
)

// noVersion is the kafka_version of a generation.
const noVersion = "none"

var versionConstant = model.Constant{Name: versionKey, Choices: versionChoices(),
	Doc: "The exact Kafka release. mc sets this constant automatically when you select a release. With `none`, mc models the protocol version without the bugs and fixes of any specific release. " +
		"The special value `" + uncorrected + "` is only for reproducing the results of older mc builds."}

var controllerConstant = model.Constant{Name: controllerKey, Choices: []string{ZooKeeper, KRaft},
	Spelled: map[string]string{"zk": ZooKeeper, "ZK": ZooKeeper, "ZooKeeper": ZooKeeper, "Zookeeper": ZooKeeper,
		"ZOOKEEPER": ZooKeeper, "KRaft": KRaft, "Kraft": KRaft, "KRAFT": KRaft},
	Doc: "The controller mode. Kafka 2.8 to 3.9 support both modes. If you select a release, the default is `zookeeper` up to Kafka 3.0 and `kraft` from Kafka 3.1."}

func versionChoices() []string {
	choices := []string{noVersion, uncorrected}
	for _, r := range kafkaReleases {
		choices = append(choices, r.name)
	}
	return choices
}

// selection is the generation, release and controller mode that determine the
// defaults of Switches.
type selection struct {
	name        string        // of the generation or preset
	row         int           // of the generation
	release     *kafkaRelease // nil for a generation
	controller  string
	uncorrected bool // formerPresets applies instead of History
}

// generationRow returns the index of a generation, or -1.
func generationRow(name string) int {
	return slices.IndexFunc(Generations, func(g model.Variant) bool { return g.Name == name })
}

// presetNamed selects a generation or preset in its default controller mode.
func presetNamed(name string) (s selection, ok bool) {
	s = selection{name: name, row: generationRow(name)}
	if name == elrPreset {
		name = "4.0"
	}
	if r := releaseNamed(name); r != nil && r.preset == name {
		s.release, s.row = r, r.row
	}
	s.controller = s.controllers()[0]
	return s, s.row >= 0
}

// generationIn returns the value of "generation" in set, or its default.
func generationIn(set map[string]string) string {
	if name, given := set["generation"]; given {
		return name
	}
	return Generations[len(Generations)-1].Name
}

// selectionOf reads the selection from set and refuses impossible combinations.
func selectionOf(set map[string]string) (selection, error) {
	s, ok := presetNamed(generationIn(set))
	if !ok {
		return s, fmt.Errorf("kafka: there is no generation or preset %q", s.name)
	}
	switch version, given := set[versionKey]; {
	case version == uncorrected:
		s.uncorrected = true
	case given && version != s.version():
		r := releaseNamed(version)
		if r == nil || s.release == nil || r.preset != s.release.preset {
			return s, fmt.Errorf("kafka: %s %q does not match generation %s; remove %[1]s and set generation to the release",
				versionKey, version, s.name)
		}
		s.release = r
	}
	mode := normal(controllerConstant, set[controllerKey])
	switch {
	case !slices.Contains(controllerConstant.Choices, mode): // model.Resolve reports an invalid value
	case slices.Contains(s.controllers(), mode):
		s.controller = mode
	case s.uncorrected:
		return s, fmt.Errorf("kafka: controller=%s cannot be used with %s=%s; remove one of them", mode, versionKey, uncorrected)
	default:
		subject := "protocol version " + s.name
		if s.release != nil {
			subject = "Kafka " + s.release.name
		}
		return s, fmt.Errorf("kafka: controller=%s does not apply: %s has only controller=%s; releases 2.8 to 3.9 have both modes",
			mode, subject, s.controller)
	}
	return s, nil
}

func (s selection) version() string {
	if s.release == nil {
		return noVersion
	}
	return s.release.name
}

// controllers returns the possible controller modes, the default first.
func (s selection) controllers() []string {
	switch {
	case s.release != nil && s.uncorrected:
		return s.release.controllers()[:1]
	case s.release != nil:
		return s.release.controllers()
	case s.row < generationRow("kip-497"):
		return []string{ZooKeeper}
	}
	return []string{KRaft}
}

// modeRemark names the default controller mode if there is a choice.
func (s selection) modeRemark() string {
	if modes := s.controllers(); len(modes) > 1 {
		return "the default controller is " + modes[0]
	}
	return ""
}

// selectors returns the constants that refine a preset, with the preset's defaults.
func (s selection) selectors() []model.Constant {
	version, controller := versionConstant, controllerConstant
	version.Default, controller.Default = s.version(), s.controller
	return []model.Constant{version, controller}
}

// cells returns the default of each of Switches, or model.NotApplicable.
func (s selection) cells() []string {
	cells := make([]string, len(Switches))
	effective := make(map[string]string, len(Switches))
	for i := range Switches {
		c := &Switches[i]
		value, absent := s.defaultOf(c, effective, effective)
		if effective[c.Name], cells[i] = value, value; absent {
			cells[i] = model.NotApplicable
		}
	}
	return cells
}

// defaultOf returns the default of a switch, and whether the switch does not apply.
// The maps hold the earlier switches: effective with the user's values, own without.
func (s selection) defaultOf(c *Entry, effective, own map[string]string) (value string, absent bool) {
	value, absent = c.cell(s.row, effective)
	switch {
	case c.Name == "recovery" && effective["elr"] == "off": // the ISR is never empty without ELR
		return "none", false
	case s.release == nil:
		return value, absent
	case s.uncorrected:
		return cmp.Or(assignments(formerPresets[s.name])[c.Name], value), absent
	}
	historical, affected := c.valueIn(s.release.number, s.controller)
	if s.name == elrPreset {
		historical = cmp.Or(elrDefaults[c.Name], historical)
	}
	// The generations introduce read replicas together with truncation on fetch,
	// but Kafka 2.4 to 2.7 have only the former.
	if c.Name == "read_replica_may_lag" && affected {
		absent = false
	}
	// History says nothing about a mechanism that the user adds to a release.
	if _, native := c.applies(own); !absent && (native || affected) {
		value = cmp.Or(historical, value)
	}
	return value, absent
}

// assignments parses a list such as "a=on b=off".
func assignments(list string) map[string]string {
	set := map[string]string{}
	for pair := range strings.FieldsSeq(list) {
		name, value, _ := strings.Cut(pair, "=")
		set[name] = value
	}
	return set
}
