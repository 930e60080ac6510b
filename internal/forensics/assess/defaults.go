package assess

// This file decides whether a verdict depends on settings that the input does not state.

import (
	"slices"

	"mc/internal/forensics/kafkaconfig"
)

// decidingDefaults returns the assumed settings on which the verdict depends, as NAME=VALUE.
func (k *Know) decidingDefaults(a *Answer) (defaults []string) {
	s := a.Setup
	var names []string
	switch {
	case a.Verdict == WritesFail && s.tooFewReplicas:
		names = []string{kafkaconfig.Factor}
	case len(s.Problems) > 0: // The other problems concern the brokers, so no topic's setting removes them.
	case a.Verdict == AvoidableLoss:
		names = k.defaultsBehindLosses(a)
	case !a.Expired:
		names = []string{kafkaconfig.Factor, kafkaconfig.MinISR}
	}
	for _, g := range s.Settled {
		if slices.Contains(names, g.Name) && s.Sources[g.Name].Assumed {
			defaults = append(defaults, g.Name+"="+g.Value)
		}
	}
	return defaults
}

// defaultsBehindLosses names the settings that allow the avoidable losses.
// It returns nil if the input states one of them, because the verdict then stands without any default.
func (k *Know) defaultsBehindLosses(a *Answer) (names []string) {
	singleReplica := a.Setup.Value(kafkaconfig.Factor) == "1"
	for _, f := range a.Found {
		for _, setting := range k.Settings {
			switch name := setting.Names[0]; {
			case !f.Loss || !setting.controls(f.avoidedBy):
			case name == kafkaconfig.MinISR && singleReplica: // Its value makes no difference.
			case a.Setup.Sources[name].Assumed:
				names = append(names, name)
			default:
				return nil
			}
		}
	}
	return names
}

// controls reports whether the setting determines one of the model's constants in set.
func (s Setting) controls(set map[string]string) bool {
	for _, constants := range s.Values {
		for name := range constants {
			if set[name] != "" {
				return true
			}
		}
	}
	return set[s.Sets] != ""
}
