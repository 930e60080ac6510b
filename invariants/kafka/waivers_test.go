package kafka

import (
	"regexp"
	"strings"
	"testing"

	"mc/model/kafka"
)

// TestWaiversMatchDescriptions checks that a property reports exactly the waivers that it documents.
func TestWaiversMatchDescriptions(t *testing.T) {
	m, _, err := Template.Build(nil)
	if err != nil {
		t.Fatal(err)
	}
	for used, event := range map[kafka.Used]string{
		{LossyCrashes: 1}: "power failure", {DiskReplacements: 1}: "power failure",
		{UncleanElections: 1}: "unclean election", {AdminElections: 1}: "unclean election", {Kills: 1}: "process crash",
	} {
		documented := regexp.MustCompile(`(does not apply after|does not require this after|stops checking this property once) [^.]*` + strings.Replace(event, "power failure", "(power failure|loses power)", 1))
		for _, p := range m.Properties {
			if waived := p.Waived != nil && p.Waived(&State{Used: used}) != ""; waived != documented.MatchString(p.Doc) {
				t.Errorf("%s: waived after %s is %v, but the description is: %s", p.Name, event, waived, p.Doc)
			}
		}
	}
}
