package catalog

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"mc/model"
	"mc/model/profile/wording"
)

// Constants lists every constant with the default that applies under set.
// It rejects a value for a switch that does not apply.
func Constants(set map[string]string) ([]model.Constant, error) {
	if len(set) == 0 {
		list, err := defaultConstants()
		return slices.Clone(list), err
	}
	return constantsUnder(set)
}

// defaultConstants is cached because every build first looks up the names in it.
var defaultConstants = sync.OnceValues(func() ([]model.Constant, error) { return constantsUnder(nil) })

func constantsUnder(set map[string]string) ([]model.Constant, error) {
	name := generationIn(set)
	preset, ok := presetNamed(name)
	if !ok {
		return nil, notAPreset(name)
	}
	selected, err := selectionOf(set)
	if err != nil {
		return nil, err
	}
	list := make([]model.Constant, 0, 3+len(Sizes)+len(Bounds)+len(Options)+len(Switches))
	list = append(list, model.Constant{Name: "generation", Doc: "The protocol version or Kafka release to model.",
		Default: name, Choices: Variants.Names()})
	for _, entries := range [][]Entry{Sizes, Bounds, Options} {
		for i := range entries {
			list = append(list, entries[i].constant)
		}
	}
	fitMinIsr(list, set)
	effective := make(map[string]string, len(Switches))
	own := make(map[string]string, len(Switches))
	var problems []error
	for i := range Switches {
		e := &Switches[i]
		c := e.constant
		own[c.Name], _ = selected.defaultOf(e, own, own)
		c.Default, c.NotThere = selected.defaultOf(e, effective, own)
		effective[c.Name] = c.Default
		if v, overridden := set[c.Name]; overridden {
			effective[c.Name] = normal(c, v)
			// Traces from logs restart brokers in steps, and they must replay on every version.
			if c.Name == "restart" && effective[c.Name] == "in-steps" {
				c.NotThere = false
			}
			if key, ok := e.applies(effective); c.NotThere && !ok {
				problems = append(problems, &wording.Inapplicable{Model: "kafka", Name: c.Name,
					Need: e.OnlyIf, Constant: key, Value: effective[key]})
			}
		}
		list = append(list, c)
	}
	return append(list, preset.selectors()...), errors.Join(problems...)
}

// notAPreset explains why the template does not accept a name.
func notAPreset(name string) error {
	meant, err := Variants.Resolve(name)
	if err == nil {
		err = fmt.Errorf("%s is not a preset; set generation=%s and %s=%s", name, meant.Name, versionKey,
			cmp.Or(meant.Set[versionKey], meant.Name))
	}
	return fmt.Errorf("kafka: %w", err)
}

// fitMinIsr lowers the default min ISR for a single replica. Before Kafka 3.7, that
// replica would otherwise reject every acks=all write, and a check would show nothing.
func fitMinIsr(list []model.Constant, set map[string]string) {
	single := false
	for i := range list {
		switch c := &list[i]; {
		case c.Name == "replicas":
			single = set[c.Name] != "" && normal(*c, set[c.Name]) == "1"
		case c.Name == "min_insync_replicas" && single:
			c.Default = "1"
		}
	}
}

// normal returns the canonical spelling of a value, such as "on" for "true".
func normal(c model.Constant, text string) string {
	if v, err := c.Parse(text); err == nil {
		return c.Text(v)
	}
	return text
}

// applies evaluates OnlyIf, and returns the constant that it names.
func (e *Entry) applies(effective map[string]string) (key string, ok bool) {
	if e.OnlyIf == "" {
		return "", true
	}
	key, values, _ := strings.Cut(e.OnlyIf, "=")
	for value := range strings.SplitSeq(values, "|") {
		if value == effective[key] {
			return key, true
		}
	}
	return key, false
}

// cell returns the default of a switch in a generation, given the earlier switches.
// A switch that does not apply is off, or has its first choice. If an override makes
// it apply, the nearest generation that has the switch supplies the default.
func (e *Entry) cell(row int, effective map[string]string) (value string, absent bool) {
	if _, ok := e.applies(effective); ok {
		for d := range len(e.cells) {
			for _, r := range [2]int{row + d, row - d} {
				if r >= 0 && r < len(e.cells) && e.cells[r] != model.NotApplicable {
					return e.cells[r], false
				}
			}
		}
	}
	if e.Field.onOff {
		return "off", true
	}
	return e.Field.choices[0], true
}
