package catalog

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"mc/model"
)

// releaseSet resolves "3.4.1 controller=kraft" as a spec does.
func releaseSet(t *testing.T, text string) map[string]string {
	t.Helper()
	name, rest, _ := strings.Cut(text, " ")
	meant, err := Variants.Resolve(name)
	if err != nil {
		t.Fatal(err)
	}
	set := assignments(rest)
	set["generation"] = meant.Name
	maps.Copy(set, meant.Set)
	return set
}

// resolvedValues returns every constant of a valid configuration.
func resolvedValues(t *testing.T, set map[string]string) map[string]string {
	t.Helper()
	list, err := Constants(set)
	if err != nil {
		t.Fatalf("%v: %v", set, err)
	}
	values, err := model.Resolve(list, set)
	if err != nil {
		t.Fatalf("%v: %v", set, err)
	}
	texts := map[string]string{}
	for _, c := range list {
		texts[c.Name] = c.Text(values[c.Name])
	}
	return texts
}

// TestReleaseFacts checks values that were read from Kafka's release tags
// independently of History.
func TestReleaseFacts(t *testing.T) {
	for _, c := range []struct{ values, mode, in, notIn string }{
		{"log_dir_move_keeps_epoch=off", "", "4.3.1 4.4.0", ""},
		{"lost_dir_keeps_clean_shutdown=on", "", "4.0-elr 4.1 4.4.0", "3.9 4.0 kip-966"},
		{"ignore_metadata_during_shutdown=on", KRaft, "3.1 3.3 3.3.1", "3.3.2 3.4"},
		{"ignore_metadata_during_shutdown=on", ZooKeeper, "", "3.1 3.3.1"},
		{"consumer_read_atomic=off", "", "2.0.0 2.4 2.5.0", "2.5.1 2.6"},
		{"retry_empties_isr=on", "", "3.5.0 3.5.1", "3.4.1 3.5.2 3.6"},
		{"read_replica_may_lag=on", "", "2.4.0 2.7 3.3.1", "2.3.1 3.3.2 3.4"},
		{"retention_stops_at_hw=on", "", "0.11.0.1 0.11.0.3 1.0", "0.11.0.0"},
		{"hw_stays_above_start=on", "", "1.0.2 1.1.0", "1.0.1"},
		{"fetch_response_log_start=with-records", "", "1.0.2 1.1.1", "1.0.1 1.1.0"},
		{"isr_join_needs_epoch_start=on truncate_every_epoch_bump=on out_of_range=truncate register_epoch_on_election=on", "", "2.0.1 2.1", "2.0.0"},
		{"always_truncate_epoch_cache=on", "", "2.6.1 2.6.3", "2.6.0"},
		{"alter_partition_on_error=again", "", "3.2.1 3.2.3", "3.2.0"},
		{"ignore_hw_on_divergence=on", "", "3.4.1 3.5", "3.4.0"},
		{"append_checks_leader_epoch=on", "", "3.9.1 3.9.2 4.0.1 4.0.2", "3.9.0 4.0.0"},
		{"fetcher_truncates_removed_partition=off", "", "2.7.2 2.8.1 2.8.2 2.8.9", "2.8.0"},
		{"drop_stale_fetches=on", "", "4.0.1 4.0.2", "4.0.0"},
		{"truncation=on-fetch", "", "2.8.0", "2.7 2.7.2"},
		{"last_fetched_epoch_kept=off", "", "3.5.1 3.6.2", "3.7"},
		{"reapply_same_partition_epoch=on isr_join_checks_broker_epoch=on", KRaft, "3.5 3.9", ""},
		{"reapply_same_partition_epoch=on isr_join_checks_broker_epoch=on", ZooKeeper, "", "3.5 3.9"},
		{"unclean_setting_ignored=on", KRaft, "3.3 3.7 3.8.1", "3.9.0 4.0"},
		{"unclean_setting_ignored=on", ZooKeeper, "", "2.1 3.7"},
		{"elr=on recovery=last-leader clean_shutdown_detection=on", "", "4.0-elr 4.1 4.4", "3.9"},
		{"last_known_leader_must_be_alive=on", "", "4.1", "4.0-elr"},
		{"controller=kraft", "", "3.1 3.9.1 4.0 kip-497", "0.10.2 2.8 3.0 kip-320"},
	} {
		for has, releases := range map[bool]string{true: c.in, false: c.notIn} {
			for release := range strings.FieldsSeq(releases) {
				if c.mode != "" {
					release += " controller=" + c.mode
				}
				got := resolvedValues(t, releaseSet(t, release))
				for name, value := range assignments(c.values) {
					if (got[name] == value) != has {
						t.Errorf("%s has %s=%s", release, name, got[name])
					}
				}
			}
		}
	}
	// The 2.7.2 leader has these fixes, although its followers do not use that code.
	for name, want := range assignments("divergence_before_range=off ignore_diverging_fetch_offset=on") {
		if got, _ := Named(name).valueIn(numberOf("2.7.2"), ZooKeeper); got != want {
			t.Errorf("2.7.2 has %s=%s", name, got)
		}
	}
}

func TestHistoryIsWellFormed(t *testing.T) {
	for _, e := range Switches {
		c := e.constant
		varies := slices.ContainsFunc(e.cells, func(cell string) bool { return cell != model.NotApplicable && cell != e.cells[len(e.cells)-1] })
		if c.Role == model.OfVariant && (varies || strings.Contains(c.Ref, "KAFKA-")) && e.History == nil {
			t.Errorf("%s has no row in History", c.Name)
		}
		for _, b := range e.History {
			for _, value := range []string{b.Value, b.Otherwise} {
				if _, err := c.Parse(value); err != nil {
					t.Error(err)
				}
			}
			if b.Otherwise != e.History[0].Otherwise || b.Source+b.Unverified == "" {
				t.Errorf("%s: the rows differ in Otherwise, or one has no source", c.Name)
			}
			var previous releaseNumber
			for _, name := range append([]string{b.Since}, b.Until...) {
				v := numberOf(name)
				known := v < kafkaReleases[0].number || slices.ContainsFunc(kafkaReleases, func(r kafkaRelease) bool { return r.fullName == name })
				if !known || v < previous {
					t.Errorf("%s: release %s is unknown or out of order", c.Name, name)
				}
				previous = v
			}
		}
	}
}

// TestEveryRelease builds each release in each mode. Within a branch, no constant
// may return to a faulty value that an earlier patch removed.
func TestEveryRelease(t *testing.T) {
	for _, mode := range []string{ZooKeeper, KRaft} {
		var previous map[string]string
		fixed := map[string]string{}
		for _, r := range kafkaReleases {
			set := releaseSet(t, r.fullName+" controller="+mode)
			if !slices.Contains(Controllers(r.fullName), mode) {
				if _, err := Constants(set); err == nil {
					t.Errorf("%s accepts controller=%s", r.name, mode)
				}
				continue
			}
			got := resolvedValues(t, set)
			if got[versionKey] != r.name {
				t.Errorf("%s resolves to %s", r.fullName, got[versionKey])
			}
			if r.name != r.fullName {
				previous, fixed = got, map[string]string{}
			}
			for _, e := range Switches {
				c := e.constant
				if fixed[c.Name] == got[c.Name] {
					t.Errorf("%s returns to %s=%s", r.name, c.Name, got[c.Name])
				}
				if previous[c.Name] != got[c.Name] && got[c.Name] == c.Prevents.By {
					fixed[c.Name] = previous[c.Name]
				}
				if cell, _ := Variants.Cell(r.name, c.Name); mode == r.controllers()[0] && cell != model.NotApplicable && cell != got[c.Name] {
					t.Errorf("%s lists %s=%s but has %s", r.name, c.Name, cell, got[c.Name])
				}
			}
			previous = got
		}
	}
}

func TestUnknownVersionsAreAssumed(t *testing.T) {
	for name, like := range map[string]string{"3.9.17": "3.9.2", "0.11.0.9": "0.11.0.3", "4.4.1": "4.4", "4.10": "4.4", "5.0.0": "4.4"} {
		meant, err := Variants.Resolve(name)
		if err != nil || meant.Set[versionKey] != like || !strings.Contains(meant.Said, "so mc treats it as "+like) {
			t.Errorf("%s: %+v, %v", name, meant, err)
		}
	}
	for _, name := range []string{"2.9", "3.10", "0.9", "04.4", "3..1"} {
		if meant, err := Variants.Resolve(name); err == nil {
			t.Errorf("%s resolves to %+v", name, meant)
		}
	}
}

func TestElrOff(t *testing.T) {
	for _, name := range []string{"kip-966", "4.0-elr", "4.1", "4.4"} {
		if got := resolvedValues(t, releaseSet(t, name+" elr=false")); got["recovery"] != "none" {
			t.Errorf("%s without ELR has recovery=%s", name, got["recovery"])
		}
	}
}

func TestFixedIn(t *testing.T) {
	for _, c := range []struct{ release, constant, value, want string }{
		{"3.4", "ignore_hw_on_divergence", "off", "3.4.1 3.5.0"},
		{"kip-497", "ignore_hw_on_divergence", "off", "3.4.1 3.5.0"},
		{"3.4.1", "ignore_hw_on_divergence", "off", ""},
		{"3.9 controller=zookeeper", "append_checks_leader_epoch", "off", "3.9.1 4.0.1 4.1.0"},
		{"4.0", "append_checks_leader_epoch", "off", "4.0.1 4.1.0"},
		{"3.3", "isr_join_checks_broker_epoch", "off", "3.5.0"},
		{"3.3 controller=zookeeper", "isr_join_checks_broker_epoch", "off", "4.0.0"},
		{"4.3", "log_dir_move_keeps_epoch", "off", ""},
	} {
		if got := strings.Join(Variants.FixedIn(c.constant, c.value, releaseSet(t, c.release)), " "); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
