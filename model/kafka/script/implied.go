package script

import (
	"slices"

	"mc/model"
	"mc/model/kafka"
	"mc/model/schedule"
)

// secondHalves lists the races that split one action into two in some releases.
var secondHalves = []struct{ constant, value, rule string }{
	{"two_step_isr_expansion", "on", "SendExpand"},
	{"consumer_read_atomic", "off", "FinishRead"},
}

// impliedActions returns the second halves that the selected release has and the
// script never mentions. The player takes them after each step, so that a script
// that is not about these races runs unchanged on every release.
func impliedActions(v model.Values, sc schedule.Script) (rules []string) {
	constants, _ := kafka.Template.Constants(nil) // the defaults are valid
	version := constants[slices.IndexFunc(constants, func(c model.Constant) bool { return c.Name == kafka.Variants.VersionKey() })]
	for _, half := range secondHalves {
		value, _ := kafka.Variants.Cell(version.Text(v[version.Name]), half.constant)
		mentions := func(step schedule.Step) bool { return meant(step.Command).Name == hyphened(half.rule) }
		if value == half.value && !slices.ContainsFunc(sc.Steps, mentions) {
			rules = append(rules, half.rule)
		}
	}
	return rules
}

// takeImplied takes each implied action that is enabled.
func (x *Player) takeImplied() {
	for _, rule := range x.implied {
		for b := range x.p.Brokers {
			x.take(rule, uint8(b))
		}
	}
}
