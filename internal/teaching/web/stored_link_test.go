package web_test

import (
	"slices"
	"testing"

	"mc/internal/teaching/web"
)

func TestLinksWithFormerNamesOpen(t *testing.T) {
	type set = map[string]string
	for _, row := range []struct {
		link web.Place
		want set
	}{
		{web.Place{Spec: "r05-kafka-7128-broken"}, set{"isr_join_needs_epoch_start": "off"}},
		{web.Place{Mode: "elr", Set: set{"kills": "2"}}, set{"process_crashes": "2"}},
		{web.Place{Mode: "elr", Set: set{"drop_stale_responses": "off"}}, set{"drop_stale_fetches": "off"}},
		{web.Place{Mode: "elr", Set: set{"drop_stale_responses": "off", "drop_stale_fetches": "on"}}, set{"drop_stale_fetches": "on"}},
		{web.Place{Model: "kafka", Set: set{"release": "kip-320", "drop_stale_responses": "off"}}, set{"drop_stale_fetches": "off"}},
	} {
		got := request[web.Setting](t, web.Question{Op: web.AskPlace, Place: row.link, Brief: true})
		for name, value := range row.want {
			if !slices.ContainsFunc(got.Settings, func(c web.Constant) bool { return c.Name == name && c.Value == value }) {
				t.Errorf("the link %+v does not give %s=%s", row.link, name, value)
			}
		}
	}
}
