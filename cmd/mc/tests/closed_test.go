package main

import (
	"testing"
)

// TestClosed holds what closes known holes, as found by taking their schedules
// to other rules: a generation, or a policy that the spec had turned off. What
// is no bug of the protocol (an election that asks for losses), and what no release
// mends, is closed by no generation, and by a control at most.
func TestClosed(t *testing.T) {
	for name, want := range map[string][2]string{
		"kip-101-data-loss":                    {"KIP-101", "kip-101"},
		"kip-101":                              {"KIP-279", "kip-279"},
		"kip-279":                              {"KIP-320", "kip-320"},
		"leader-broker-epoch-not-checked":      {"KIP-497", "alter_partition_checks_broker_epoch=on"},
		"diverging-fetch-counted":              {"KAFKA-13141", "ignore_diverging_fetch_offset=on"},
		"follower-raises-hw-before-truncating": {"KAFKA-14704", "ignore_hw_on_divergence=on"},
		"empty-replica-joins-isr":              {"KIP-903", "kip-903"},
		"last-replica-standing-without-elr":    {"KIP-966", "kip-966"},
		"isr-expansion-below-epoch-start":      {"KAFKA-7128", "isr_join_needs_epoch_start=on"},
		"end-offset-without-epoch":             {"KIP-279", "truncation=epoch-pair"},
		"restarted-follower-truncates-to-hw":   {"KIP-101", "kip-101"},
		"unclean-election-enabled":             {"", "unclean_elections=0"}, // a dropped ISR expansion still loses a record there
		"unclean-election-by-default-broken":   {"", "unclean_elections=0"},
		"reelected-leader-stale-offsets":       {"", "reelection_resets_follower_state=on"},
		"two-power-failures":                   {"", "fsync_each_write=on"},
	} {
		t.Run(name, func(t *testing.T) {
			longExcept(t, name, "kip-101", "follower-raises-hw-before-truncating", "unclean-election-enabled")
			file, _ := shippedSpecs.Path(name)
			s := embeddedSpec(t, file)
			entry, err := shipped.Resolve(s)
			if err != nil {
				t.Fatal(err)
			}
			onlyTraces(s)
			for _, f := range tracesOf(t, s, entry) {
				if f.Property.Name != s.Check[0] {
					continue
				}
				got := [2]string{}
				if f.Closed != nil {
					got = [2]string{f.Closed.Ref, f.Closed.Rules}
				}
				if got != want {
					t.Errorf("%s is closed by %q, want %q", f.Property.Name, got, want)
				}
				return
			}
			t.Errorf("no trace of %s", s.Check[0])
		})
	}
}
