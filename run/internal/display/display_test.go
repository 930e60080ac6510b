package display

import "testing"

func TestDisplay(t *testing.T) {
	for _, c := range [][2]string{
		{Scenario("r05-kafka-7128-broken", nil), "KAFKA-7128"},
		{Scenario("r36-kafka-7414-power-broken", nil), "KAFKA-7414-power"},
		{Scenario("r34-fsync-broken", []string{"R34", "KIP-966"}), "KIP-966-fsync"},
		{Scenario("mine-broken", []string{"KIP-966"}), "mine-broken"},
		{Steps("a violated 10, b holds"), "a violated after 9 steps, b holds"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
