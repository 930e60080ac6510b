package catalog

import (
	"cmp"
	"slices"
	"strconv"

	"mc/model"
)

// branches lists Kafka's release branches with the last patch release that History
// covers. A branch that names a generation is a preset. Every other branch names the
// preset that it is compared with.
var branches = []struct {
	name               string
	lastPatch          int
	generation, preset string
}{
	{"0.10.2", 2, "hw-truncation", ""},
	{"0.11", 3, "kip-101", ""},
	{"1.0", 2, "", "0.11"},
	{"1.1", 1, "", "0.11"},
	{"2.0", 1, "kip-279", ""},
	{"2.1", 1, "kip-320", ""},
	{"2.2", 2, "", "2.1"},
	{"2.3", 1, "", "2.1"},
	{"2.4", 1, "", "2.1"},
	{"2.5", 1, "", "2.1"},
	{"2.6", 3, "", "2.1"},
	{"2.7", 2, "", "2.8"},
	{"2.8", 2, "kip-497", ""},
	{"3.0", 2, "", "2.8"},
	{"3.1", 2, "kip-497", ""},
	{"3.2", 3, "", "3.1"},
	{"3.3", 2, "kip-497", ""},
	{"3.4", 1, "", "3.3"},
	{"3.5", 2, "kip-497", ""},
	{"3.6", 2, "kip-903", ""},
	{"3.7", 2, "kip-903", ""},
	{"3.8", 1, "", "3.7"},
	{"3.9", 2, "", "3.7"},
	{"4.0", 2, "kip-903", ""},
	{"4.1", 2, "kip-966", ""},
	{"4.2", 1, "", "4.1"},
	{"4.3", 1, "kip-966", ""},
	{"4.4", 0, "", "4.3"},
}

// elrPreset is Kafka 4.0 with ELR enabled, and elrDefaults is what the feature changes.
const elrPreset = "4.0-elr"

var elrDefaults = map[string]string{"elr": "on", "recovery": "last-leader", "clean_shutdown_detection": "on"}

// kafkaRelease is one published version of Kafka.
type kafkaRelease struct {
	name     string // "3.4" for the first release of a branch, otherwise fullName
	fullName string // "3.4.0"
	number   releaseNumber
	preset   string
	row      int // of the preset's generation
}

// kafkaReleases lists every release of every branch, in ascending order.
var kafkaReleases = func() (all []kafkaRelease) {
	rows := map[string]int{}
	for _, b := range branches {
		rows[b.name] = generationRow(b.generation)
	}
	for _, b := range branches {
		prefix, preset := b.name+".", cmp.Or(b.preset, b.name)
		if b.name == "0.11" {
			prefix = "0.11.0."
		}
		for patch := range b.lastPatch + 1 {
			full := prefix + strconv.Itoa(patch)
			r := kafkaRelease{full, full, numberOf(full), preset, rows[preset]}
			if patch == 0 {
				r.name = b.name
			}
			all = append(all, r)
		}
	}
	return all
}()

// releaseNamed returns the release with that name, or nil.
func releaseNamed(name string) *kafkaRelease {
	for i := range kafkaReleases {
		if kafkaReleases[i].name == name {
			return &kafkaReleases[i]
		}
	}
	return nil
}

// controllers returns the controller modes of the release, the default first.
func (r *kafkaRelease) controllers() []string {
	switch {
	case r.number < numberOf("2.8"):
		return []string{ZooKeeper}
	case r.number < numberOf("3.1"):
		return []string{ZooKeeper, KRaft}
	case r.number < numberOf("4.0"):
		return []string{KRaft, ZooKeeper}
	}
	return []string{KRaft}
}

// Controllers returns the controller modes of a release or generation, the default
// first. It returns nil for an unknown name.
func Controllers(release string) []string {
	meant, err := Variants.Resolve(release)
	if err != nil {
		return nil
	}
	s, _ := presetNamed(meant.Name)
	s.release = cmp.Or(releaseNamed(meant.Set[versionKey]), s.release)
	return s.controllers()
}

// Releases are the presets: Kafka versions as variations of a generation, in their
// default controller mode. History determines their constants.
var Releases = func() (presets []model.Variant) {
	add := func(name, generation, doc string) {
		s, _ := presetNamed(name)
		base, _ := presetNamed(generation)
		presets = append(presets, model.Variant{Name: name, Of: generation, Doc: cmp.Or(doc, s.modeRemark()),
			Set: changedCells(base.cells(), s.cells())})
	}
	for _, b := range branches {
		if b.generation != "" {
			add(b.name, b.generation, "")
		}
		if b.name == "4.0" {
			add(elrPreset, b.generation, "4.0 with eligible.leader.replicas.version=1")
		}
	}
	return presets
}()

// otherReleases describes each release that is not a preset by its differences from one.
func otherReleases() (others []model.Variant) {
	presets := map[string][]string{}
	var cells []string
	var previous *kafkaRelease // the release that cells describes
	for i := range kafkaReleases {
		r := &kafkaReleases[i]
		s, _ := presetNamed(r.preset)
		if presets[r.preset] == nil {
			presets[r.preset] = s.cells()
		}
		if s.release = r; r.name != r.preset {
			if previous == nil || previous.preset != r.preset || !sameHistory(previous.number, r.number, s.controller) {
				previous, cells = r, s.cells()
			}
			others = append(others, model.Variant{Name: r.name, Of: r.preset, Doc: s.modeRemark(),
				Set: changedCells(presets[r.preset], cells)})
		}
	}
	return others
}

// sameHistory reports whether the same rows of History affect two releases.
func sameHistory(a, b releaseNumber, controller string) bool {
	for i := range History {
		if History[i].affects(a, controller) != History[i].affects(b, controller) {
			return false
		}
	}
	return true
}

// changedCells returns the values of Switches that differ from base.
func changedCells(base, cells []string) map[string]string {
	changed := map[string]string{}
	for i, value := range cells {
		if value != base[i] {
			changed[Switches[i].Name] = value
		}
	}
	return changed
}

// firstRelease returns the index in kafkaReleases of the selected release, or of a generation's first release.
func (s selection) firstRelease() int {
	return slices.IndexFunc(kafkaReleases, func(r kafkaRelease) bool {
		if s.release != nil {
			return r.number == s.release.number
		}
		return r.row == s.row && r.name == r.preset && r.controllers()[0] == s.controller
	})
}

// fixedIn implements model.Variants.FixedIn. A generation counts as its first release.
func fixedIn(constant, value string, set map[string]string) (fixes []string) {
	s, err := selectionOf(set)
	if err != nil {
		return nil
	}
	e := Named(constant)
	if e == nil {
		return nil
	}
	var seen, previous bool // whether any release so far, and the previous release, had the value
	for _, r := range kafkaReleases[s.firstRelease():] {
		controller := s.controller
		if !slices.Contains(r.controllers(), controller) {
			controller = KRaft
		}
		has, _ := e.valueIn(r.number, controller)
		switch {
		case has == value:
			seen = true
		case seen && r.number == r.number.branch():
			return append(fixes, r.fullName)
		case previous:
			fixes = append(fixes, r.fullName)
		}
		previous = has == value
	}
	return fixes
}
