package display

import "testing"

func TestDisplay(t *testing.T) {
	for _, c := range [][2]string{
		{Scenario("kafka-7128-broken", nil), "KAFKA-7128"},
		{Scenario("kafka-7414-power-failure-broken", nil), "KAFKA-7414-power-failure"},
		{Scenario("mine-broken", []string{"KIP-966"}), "mine-broken"},
		{After(10), "after 9 steps"},
		{After(2), "after 1 step"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
