package repotest

import (
	"slices"
	"testing"

	"mc/internal/testtier"
)

// The parts of the map in DEVELOPING.md. A part may depend only on those before it.
const (
	checker = iota
	kafkaModel
	operatorTools
	commands
)

var partNames = []string{"the checker", "the Kafka model", "the tools for operators", "the commands"}

func partOf(path string) int {
	switch {
	case slices.Contains([]string{"mc/cmd/mc", "mc/kafkatest", "mc/run", "mc/run/cli", "mc/run/explain", "mc/run/explore"}, path):
		return commands
	case atHome(path, []string{"mc/internal/kafka", "mc/run/assess", "mc/model/kafka/recording", "mc/model/kafka/windows",
		"mc/cmd/mc/internal/kafkalogs", "mc/brokers"}):
		return operatorTools
	case atHome(path, []string{"mc/model/kafka", "mc/model/kafkaspec", "mc/invariants/kafka", "mc/specs"}):
		return kafkaModel
	}
	return checker
}

func crossesParts(from, to string) bool { return ours(from) && ours(to) && partOf(to) > partOf(from) }

func TestPartsStayApart(t *testing.T) {
	testtier.Long(t)
	for path, p := range list(t) {
		for _, dep := range p.Deps {
			if crossesParts(path, dep) {
				t.Errorf("%s, in %s, depends on %s, in %s", path, partNames[partOf(path)], dep, partNames[partOf(dep)])
			}
		}
	}
}

func TestCrossingIsDetected(t *testing.T) {
	for _, pair := range [][2]string{
		{"mc/explorer", "mc/model/kafka"},
		{"mc/model/tla", "mc/internal/kafka/kafkalog"},
		{"mc/run/internal/check", "mc/run/assess"},
		{"mc/model/kafka/internal/protocol", "mc/internal/kafka/kafkaconfig"},
		{"mc/invariants/kafka", "mc/model/kafka/windows"},
		{"mc/run/assess", "mc/run/cli"},
	} {
		if !crossesParts(pair[0], pair[1]) || crossesParts(pair[1], pair[0]) {
			t.Errorf("only %s may depend on %s", pair[1], pair[0])
		}
	}
}
