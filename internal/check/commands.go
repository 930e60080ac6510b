package check

import (
	"mc/internal/check/modes"
	"mc/internal/check/widen"
	"mc/internal/report"
)

// Commands builds the command lines that a report suggests. This package knows no flags.
type Commands interface {
	// Raised repeats the check of one property with higher bounds.
	Raised(raised []widen.Raise, property string) string
	// Lowered repeats the whole check with lower bounds.
	Lowered(bounds map[string]int) string
	// Scenario repeats a known scenario that a widening ran after the search first.
	Scenario(first *report.Outcome, t *widen.Tried) string
	// Question checks some properties of a scenario with further constants.
	Question(s *modes.Scenario, set map[string]string, properties []string) string
}

type noCommands struct{}

func (noCommands) Question(*modes.Scenario, map[string]string, []string) string { return "" }

func (noCommands) Lowered(map[string]int) string                 { return "" }
func (noCommands) Raised([]widen.Raise, string) string           { return "" }
func (noCommands) Scenario(*report.Outcome, *widen.Tried) string { return "" }
