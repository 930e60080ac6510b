package dataloss

import (
	"bytes"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mc/internal/forensics/procedure"
	"testing/fstest"
	"time"

	"mc/internal/test/testtier"
)

func TestStrandedOnARealCluster(t *testing.T) {
	testtier.Long(t)
	all := unpack(t, "min-isr-outage-4.4.0.tar.gz")
	maps.Copy(all, unpack(t, "min-isr-same-value-4.4.0.tar.gz"))
	const stranded = "at risk, risk 1-1, preserve [1 2], offline"
	for _, c := range []struct{ dir, topic, omitted, want, advice string }{
		{"returned", "lowered", "", stranded, "Elect broker 1, which has every committed record"},
		{"returned", "lowered", "Removed ELRs", stranded, "Elect broker 1"},
		{"returned", "lowered", "Removed ELRs|Updating topic", stranded, "Elect broker 1"},
		{"returned", "lowered", "Removed ELRs|Skipped the become", stranded, "Elect broker 1"},
		{"returned", "control", "", "no loss seen", ""},
		{"changed", "lowered", "", stranded, "The restart does not end the outage"},
		{"changed", "control", "", stranded, "Do not replace the disk or force an unclean election"},
		{"same-value", "overrides", "", "at risk, preserve [1 2], offline", "Elect broker 1"},
		{"same-value", "single", "", "at risk, preserve [1], offline", "Elect broker 1"},
		{"same-value", "online", "", "no loss seen", ""},
		{"same-value", "overrides", "Removed ELRs", "unknown, offline", ""},
		{"same-value", "overrides", "QuorumController|Kafka Server started", "unknown, offline", ""},
		{"same-value", "overrides", "QuorumController|Skipped the become", "unknown, offline", ""},
		{"same-value", "online", "QuorumController", "no loss seen", ""},
	} {
		files := maps.Clone(all)
		if c.omitted != "" {
			lines := regexp.MustCompile(`(?m)^.*(` + c.omitted + `).*\n`)
			for name, f := range files {
				if strings.HasPrefix(name, c.dir) {
					files[name] = &fstest.MapFile{Data: lines.ReplaceAll(f.Data, nil)}
				}
			}
		}
		_, r := uncleared(t, files, c.dir)
		for _, p := range r.Partitions {
			if p.Topic != c.topic {
				continue
			}
			isHidden := strings.HasPrefix(c.want, "unknown")
			if slices.Contains(p.Gaps, gapErasure) != isHidden {
				t.Errorf("%+v: got the gaps %q", c, p.Gaps)
			}
			isErased := c.topic != "control" && c.topic != "online" && !isHidden
			cause := causeErasedELR
			if c.omitted == "Removed ELRs|Updating topic" {
				cause = causeNoCandidate // No line shows the request.
			}
			if state(p) != c.want || !strings.Contains(strings.Join(p.Actions, " "), c.advice) || (p.Cause == cause) != isErased {
				t.Errorf("%+v: got %s; %q %q", c, state(p), p.Cause, p.Actions)
			}
		}
	}
}

func TestELRDisabledOnARealCluster(t *testing.T) {
	all := unpack(t, "elr-disabled-4.4.0.tar.gz")
	const (
		stranded = "at risk, risk 1-1, preserve [1 2], offline"
		enabled  = "[2027-01-05 09:46:05,000] INFO [QuorumController id=100] Replayed a FeatureLevelRecord setting feature " + elrFeature + " to 1 (a.b.C)\n"
	)
	for _, c := range []struct{ dir, omitted, added, want, says string }{
		{"disabled", "", "", stranded, "elects the last known leader, broker 1"},
		{"disabled", "Skipped the become", "", stranded, causeDisabledELR},
		{"disabled", "FeatureLevelRecord setting", "", stranded, causeDisabledELR},
		{"disabled", "FeatureLevelRecord", "", "unknown, offline", gapErasure.Reason},
		{"disabled", "QuorumController", "", "unknown, offline", gapErasure.Reason},
		{"disabled", "", enabled, "unknown, offline", gapEnabledAgain.Reason},
		{"control", "", "", "no loss seen", ""},
	} {
		files := fstest.MapFS{}
		for name, f := range all {
			data := slices.Clone(f.Data)
			if c.omitted != "" {
				lines := slices.Collect(bytes.Lines(data))
				data = bytes.Join(slices.DeleteFunc(lines, func(l []byte) bool { return bytes.Contains(l, []byte(c.omitted)) }), nil)
			}
			if strings.Contains(name, "node100") {
				data = append(data, c.added...)
			}
			files[name] = &fstest.MapFile{Data: data}
		}
		_, r := uncleared(t, files, c.dir)
		p := r.Partitions[slices.IndexFunc(r.Partitions, func(p *Partition) bool { return p.Topic == "t" })]
		if text := fmt.Sprint(p.Cause, p.Actions, p.Gaps); state(p) != c.want || !strings.Contains(text, c.says) {
			t.Errorf("%+v: got %s; %s", c, state(p), text)
		}
	}
}

func TestTheStateDecidesWhetherAPartitionIsStranded(t *testing.T) {
	const outage = "stop2 stop3 write stop1 "
	for _, c := range []struct{ script, cause, action string }{
		{"on " + outage + "off boot1", causeDisabledELR, "--election-type preferred"},
		{"on " + outage + "off", causeDisabledELR, "before you start any broker"},
		{"on " + outage + "off", causeDisabledELR, "KAFKA-21982"},
		{"on " + outage + "off wipe1 boot1", causeDisabledELR, procedure.HowToElect},
		{"on " + outage + "erase off boot1", causeErasedELR, "Elect broker 1"},
		{"on " + outage + "erase off on boot1", causeErasedELR, "Elect broker 1"},
		{"on " + outage + "boot1", "", ""},
		{"on " + outage + "off on boot1", "", ""},
		{"on off " + outage + "boot1", "", ""},
		{"on off " + outage + "on erase boot1", "", ""},
		{"on off " + outage + "on off boot1", "", ""}, // A restarted controller repeats both records.
	} {
		sim := newCluster(style{life: true}).run(replicated)
		lines := map[string]string{
			"on":    "Replayed a FeatureLevelRecord setting feature " + elrFeature + " to 1",
			"off":   "Replayed a FeatureLevelRecord removing feature " + elrFeature,
			"erase": "Removed ELRs from 1 partitions of topic t.",
		}
		for step := range strings.FieldsSeq(c.script) {
			if lines[step] == "" {
				sim.run(step)
			} else {
				sim.log(simController, "controller", "[QuorumController id=9] %s", lines[step])
			}
		}
		_, p := sim.analyze(t)
		isRight := strings.HasSuffix(p.Cause, c.cause) && strings.Contains(fmt.Sprint(p.Actions), c.action)
		if !isRight || (p.Risk != nil) != (c.cause != "") {
			t.Errorf("%s: got %s; %q %q", c.script, state(p), p.Cause, p.Actions)
		}
	}
}

func TestOnlyAnErasureDuringTheOutageStrands(t *testing.T) {
	const outage = "stop2 stop3 write stop1 "
	for _, c := range []struct {
		name, script string
		stranded     bool
	}{
		{"during the outage", outage + "erase boot1", true},
		{"for all topics", outage + "erase-all boot1", true},
		{"before any broker returns", outage + "erase", true},
		{"after crashes", "crash2 crash3 write crash1 erase", true},
		{"before a crashed leader returns", "stop2 stop3 write crash1 erase boot1", true},
		{"after the leader lost its disk", outage + "erase wipe1 boot1", true},
		{"before the outage", "erase " + outage + "boot1", false},
		{"for another topic", outage + "erase-other boot1", false},
		{"of no partition", outage + "erase-none boot1", false},
		{"repeated by a starting controller", outage + "controller erase active boot1", false},
		{"after the controller became active", outage + "controller active erase boot1", true},
		{"logged by a standby controller", outage + "controller wait erase boot1", true},
	} {
		sim := newCluster(style{life: true}).run(replicated)
		lines := map[string]string{
			"erase":       "[QuorumController id=9] Removed ELRs from 1 partitions of topic t.",
			"erase-other": "[QuorumController id=9] Removed ELRs from 1 partitions of topic u.",
			"erase-none":  "[QuorumController id=9] Removed ELRs from 0 partitions of topic t.",
			"erase-all":   "[QuorumController id=9] Removed ELRs from 1 partitions in all topics.",
			"controller":  "[ControllerServer id=9] Starting controller",
			"active":      "[QuorumController id=9] Becoming the active controller at epoch 2, next write offset 9.",
		}
		for step := range strings.FieldsSeq(c.script) {
			switch {
			case lines[step] != "":
				sim.log(simController, "controller", "%s", lines[step])
			case step == "wait":
				sim.now = sim.now.Add(2 * time.Minute)
			default:
				sim.run(step)
			}
		}
		_, p := sim.analyze(t)
		if strings.Contains(p.Cause, causeErasedELR) != c.stranded || c.stranded && (p.Risk == nil || !p.Offline) {
			t.Errorf("%s: got %s; %q %q", c.name, state(p), p.Cause, p.Actions)
		}
	}
}
