package catalog

import (
	"strings"
	"testing"
)

func TestAffectedReleases(t *testing.T) {
	for _, c := range []struct{ ref, releases, in, notIn string }{
		{"KAFKA-7164", "The problem affects Kafka 2.0.0 and earlier. The fix is in 2.0.1 and 2.1.0.", "0.10.2 1.1.1 2.0 hw-truncation kip-279", "2.0.1 2.1 4.3 kip-320"},
		{"KAFKA-7414", "The problem affects Kafka 2.0.0 and earlier. The fix is in 2.0.1 and 2.1.0.", "2.0.0", "2.0.1"},
		{"KAFKA-18991", "The problem affects Kafka 2.8.0 to 3.9.0 and 4.0.0. The fix is in 3.9.1, 4.0.1 and 4.1.0.", "2.8 3.9.0 4.0-elr", "0.10.2 2.7 3.9.1 4.0.1"},
		{"KAFKA-14010", "The problem affects Kafka 2.7.0 to 3.2.0. The fix is in 3.2.1 and 3.3.0.", "2.8 3.1 3.2.0", "3.2.1"},
		{"KAFKA-13173", "The problem affects Kafka 2.8.0 to 2.8.2 in KRaft mode. The fix is in 3.0.0.", "", "2.8 3.1"},
		{"KAFKA-6604", "The problem affects Kafka 3.9.2 and earlier in ZooKeeper mode. No release has a fix in ZooKeeper mode.", "2.8", "3.1 4.0"},
		{"KAFKA-15608", "The problem affects Kafka 2.0.1 and later. No release has a fix.", "2.1 4.3", "2.0"},
		{"KAFKA-1382", "The problem affects Kafka releases before 0.8.2.0. The fix is in 0.8.2.0.", "", "0.10.2"},
		{"KAFKA-15109", "No Kafka release has this problem.", "", "3.5 3.6"},
		{"KIP-966", "The problem affects Kafka 4.0.2 and earlier. The fix is in 4.1.0.", "3.9 4.0", "4.0-elr 4.1"},
	} {
		bug := releaseHistory{}.Bug([]string{"KAFKA-1", c.ref}, func(_, _ string) bool { return true })
		if bug == nil || bug.Releases != c.releases {
			t.Errorf("%s: got %+v, want %q", c.ref, bug, c.releases)
			continue
		}
		for want, versions := range map[bool]string{true: c.in, false: c.notIn} {
			for version := range strings.FieldsSeq(versions) {
				if bug.Affects(version) != want {
					t.Errorf("%s affects %s: got %t", c.ref, version, !want)
				}
			}
		}
	}
	if bug := (releaseHistory{}).Bug([]string{"KAFKA-7164"}, func(_, _ string) bool { return false }); bug != nil {
		t.Errorf("a spec that enables the fix has the bug %+v", bug)
	}
}

func TestUndoes(t *testing.T) {
	for change, want := range map[string]string{
		"strict_min_isr_hw on off":               "KAFKA-15583",
		"strict_min_isr_hw off on":               "",
		"truncation high-watermark epoch-offset": "",
		"truncation on-fetch high-watermark":     "KIP-101",
		"reapply_same_partition_epoch on off":    "",
		"fsync_each_write off on":                "",
		"no_such_constant a b":                   "",
	} {
		f := strings.Fields(change)
		if got := strings.Join(releaseHistory{}.Undoes(f[0], f[1], f[2]), ","); got != want {
			t.Errorf("%s: got %q, want %q", change, got, want)
		}
	}
}
