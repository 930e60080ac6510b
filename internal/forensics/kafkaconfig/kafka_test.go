package kafkaconfig

// This file has a reference implementation of the way Kafka applies settings. Recordings
// of real clusters check it, and it checks the resolution and the advice.

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"pgregory.net/rapid"

	"mc/internal/forensics/procedure"
	"mc/internal/test/proptest"
)

type config = map[string]string

// kafka is a running KRaft cluster.
type kafka struct {
	release string
	nodes   []config
	dynamic config // the cluster-wide configuration
	elr     string
}

// behavior holds the least safe values that a new topic can get.
type behavior struct{ factor, minISR, unclean, flush, elr string }

func (k *kafka) withRole(role string) []config {
	return slices.DeleteFunc(slices.Clone(k.nodes), func(n config) bool { return !strings.Contains(n["process.roles"], role) })
}

// values returns a setting of each node with a role. Any controller can become the active one.
func (k *kafka) values(role, name, fallback string) (all []string) {
	for _, n := range k.withRole(role) {
		all = append(all, cmp.Or(k.dynamic[name], n[name], fallback))
	}
	return all
}

func (k *kafka) behavior() behavior {
	factors := k.values("controller", "default.replication.factor", "1")
	for _, broker := range k.withRole("broker") {
		factor := broker["default.replication.factor"]
		if broker["auto.create.topics.enable"] != "false" && (factor != "" || k.release < "4.3") {
			factors = append(factors, cmp.Or(factor, "1"))
		}
	}
	return behavior{
		factor:  slices.Min(factors),
		minISR:  slices.Min(k.values("broker", "min.insync.replicas", "1")),
		unclean: slices.Max(k.values("controller", "unclean.leader.election.enable", "false")),
		flush:   slices.Min(k.values("broker", "log.flush.interval.messages", "")),
		elr:     k.elr,
	}
}

func (k *kafka) enableELR() {
	k.elr, k.dynamic["min.insync.replicas"] = "1", slices.Min(k.values("controller", "min.insync.replicas", "1"))
}

var (
	editStep = regexp.MustCompile(`^Set (.+) in the configuration of every (.*?)\.`)
	// The reference has no partitions and no metadata version; see TestStepsHarmNoPartition.
	preparation  = regexp.MustCompile(`^(Wait until|Reassign|Repeat|Restart|If the cluster.s metadata version)|topic`)
	alterStep    = regexp.MustCompile(`^kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type brokers --entity-default --add-config (\S+)=(\S+)$`)
	adviceInSpec = regexp.MustCompile(`name: ([a-z.]+=\w+(?: with \S+)?)`)
)

// follow carries out a step as it is written.
func (k *kafka) follow(step procedure.Step) error {
	edit, alter := editStep.FindStringSubmatch(step.Text), alterStep.FindStringSubmatch(step.Command)
	switch {
	case preparation.MatchString(step.Text):
	case edit != nil:
		for role := range strings.SplitSeq(edit[2], " and ") {
			for _, n := range k.withRole(role) {
				for _, m := range adviceAssignment.FindAllStringSubmatch(edit[1], -1) {
					n[m[1]] = m[2]
				}
			}
		}
	case alter != nil && alter[1] != "default.replication.factor":
		k.dynamic[alter[1]] = alter[2]
	case step.Command == "kafka-features.sh --bootstrap-server HOST:PORT upgrade --feature eligible.leader.replicas.version=1":
		k.enableELR()
	default:
		return fmt.Errorf("cannot follow %v", step)
	}
	return nil
}

// files returns what an operator gives to mc. withDynamic adds the output of kafka-configs.
func (k *kafka) files(withDynamic bool) (files []File) {
	for i, n := range k.nodes {
		text := fmt.Sprintf("node.id=%d\n", i)
		for _, name := range slices.Sorted(maps.Keys(n)) {
			text += name + "=" + n[name] + "\n"
		}
		files = append(files, File{fmt.Sprint(i, ".properties"), []byte(text)})
	}
	text := "Feature: eligible.leader.replicas.version\tSupportedMaxVersion: 1\tFinalizedVersionLevel: " + k.elr + "\n"
	if withDynamic {
		text += "Default configs for brokers in the cluster are:\n"
		for _, name := range slices.Sorted(maps.Keys(k.dynamic)) {
			text += "  " + name + "=" + k.dynamic[name] + " sensitive=false synonyms={}\n"
		}
	}
	return append(files, File{"tools.txt", []byte(text)})
}

type fataler interface{ Fatalf(string, ...any) }

// resolved returns the settings on which mc bases its verdict.
func resolved(t fataler, release string, files []File) (behavior, Group) {
	c, err := Read(Request{Release: release, Files: files})
	if err != nil || len(c.Groups) != 1 {
		t.Fatalf("got %v, %v; want one group", c, err)
	}
	s := c.Groups[0].Settings
	return behavior{s[Factor].Text, s[MinISR].Text, s[Unclean].Text, s[Flush].Text, s[ELR].Text}, c.Groups[0]
}

func stepsFor(k *kafka, g Group, advice string) []procedure.Step {
	return Steps(Deployment{parsed(k.release), true, k.elr}, Advice{Target: g.Target, Topics: advice})
}

func drawCluster(t *rapid.T) *kafka {
	pick := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "value") }
	k := &kafka{release: pick("4.0", "4.2", "4.3", "4.4"), dynamic: config{}, elr: "0"}
	for roles := range strings.FieldsSeq(pick("broker controller", "broker,controller", "broker broker,controller", "broker broker controller")) {
		n := config{"process.roles": roles, defaultFactor: pick("", "2", "3"), MinISR: pick("", "1", "2"),
			Unclean: pick("", "true", "false"), Flush: pick("", "1"), autoCreate: pick("", "false")}
		maps.DeleteFunc(n, func(_, value string) bool { return value == "" })
		k.nodes = append(k.nodes, n)
	}
	if pick("0", "1") == "1" {
		k.enableELR()
	}
	return k
}

// shippedAdvice returns every setting that mc assess recommends.
func shippedAdvice(t *testing.T) (advice []string) {
	for _, name := range []string{"configuration.yml", "harms.yml"} {
		data, err := os.ReadFile("../../../specs/assess/" + name)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range adviceInSpec.FindAllStringSubmatch(string(data), -1) {
			advice = append(advice, m[1])
		}
	}
	if !slices.Contains(advice, ELR+"=1") {
		t.Fatalf("the advice is incomplete: %v", advice)
	}
	return advice
}

func TestFilesGiveKafkasValues(t *testing.T) {
	proptest.Check(t, func(t *rapid.T) {
		k := drawCluster(t)
		if got, _ := resolved(t, k.release, k.files(false)); got != k.behavior() {
			t.Fatalf("%v: mc has %v, and Kafka has %v", k, got, k.behavior())
		}
	})
}

// TestPastedAdvice adds a recommended setting to the files of some nodes. The
// settings behind mc's verdict may change only as Kafka's behavior does.
func TestPastedAdvice(t *testing.T) {
	advice := shippedAdvice(t)
	proptest.Check(t, func(t *rapid.T) {
		k, line := drawCluster(t), rapid.SampledFrom(advice).Draw(t, "advice")
		for _, n := range k.withRole(rapid.SampledFrom([]string{"broker", "controller", ""}).Draw(t, "role")) {
			maps.Copy(n, assignments(line))
		}
		got, g := resolved(t, k.release, k.files(true))
		if got != k.behavior() || !g.Settings[Acks].Assumed {
			t.Fatalf("%v: mc has %v, and Kafka has %v", k, g.Settings, k.behavior())
		}
	})
}

// TestFollowedAdvice carries out mc's steps. They must give Kafka the recommended
// values without making another setting less safe, and mc must see the result.
func TestFollowedAdvice(t *testing.T) {
	advice := shippedAdvice(t)
	proptest.Check(t, func(t *rapid.T) {
		k, line := drawCluster(t), rapid.SampledFrom(advice).Draw(t, "advice")
		if rapid.Bool().Draw(t, "dynamic") {
			k.dynamic[Unclean] = "true"
		}
		before, g := resolved(t, k.release, k.files(true))
		for _, step := range stepsFor(k, g, line) {
			if err := k.follow(step); err != nil {
				t.Fatal(err)
			}
		}
		after, asked := k.behavior(), assignments(line)
		want := behavior{cmp.Or(asked[Factor], before.factor), cmp.Or(asked[MinISR], max(before.minISR, after.minISR)),
			cmp.Or(asked[Unclean], min(before.unclean, after.unclean)), cmp.Or(asked[Flush], before.flush), cmp.Or(asked[ELR], before.elr)}
		if got, _ := resolved(t, k.release, k.files(true)); after != want || got != want {
			t.Fatalf("%s in %v: Kafka has %v and mc has %v; want %v", line, k, after, got, want)
		}
	})
}

// recording is a directory of an archive that testdata/RecordClusters.java wrote.
type recording struct {
	files    []File
	reported behavior
	commands []string
}

func readRecordings(t *testing.T, release string) map[string]*recording {
	archive, err := txtar.ParseFile("testdata/cluster-" + release + ".txtar")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]*recording{}
	for _, f := range archive.Files {
		r := cmp.Or(all[path.Dir(f.Name)], &recording{})
		all[path.Dir(f.Name)] = r
		switch lines := strings.Split(strings.TrimSpace(string(f.Data)), "\n"); path.Base(f.Name) {
		case "commands":
			r.commands = lines
		case "reported":
			for _, line := range lines {
				var topic, factor string
				r.reported.unclean = "false"
				if _, err := fmt.Sscanf(line, "%s factor=%s min-isr=%s elr=%s", &topic, &factor, &r.reported.minISR, &r.reported.elr); err != nil {
					t.Fatal(err)
				}
				r.reported.factor = min(factor, cmp.Or(r.reported.factor, factor))
			}
		default:
			r.files = append(r.files, File(f))
		}
	}
	return all
}

// cluster starts the reference implementation with the files of a recording.
func (r *recording) cluster(release string) *kafka {
	k := &kafka{release: release, dynamic: config{}, elr: "0"}
	for _, f := range r.files {
		if path.Ext(f.Name) == ".properties" {
			n := config{}
			for line := range strings.FieldsSeq(string(f.Data)) {
				name, value, _ := strings.Cut(line, "=")
				n[name] = value
			}
			k.nodes = append(k.nodes, n)
		}
	}
	if r.reported.elr == "1" {
		k.enableELR()
	}
	return k
}

// TestRecordedClusters compares mc, its commands and the reference implementation with real clusters.
func TestRecordedClusters(t *testing.T) {
	for _, release := range []string{"4.1.1", "4.4.0"} {
		all := readRecordings(t, release)
		if len(all) != 10 {
			t.Fatalf("%s has %d recordings, want 10", release, len(all))
		}
		for name, r := range all {
			if got, _ := resolved(t, release, r.files); got != r.reported {
				t.Errorf("%s %s: mc has %v, and Kafka reported %v", release, name, got, r.reported)
			}
			start := all[strings.TrimSuffix(name, "-changed")]
			k := start.cluster(release)
			if r != start {
				advice := ELR + "=1"
				if k.elr == "1" {
					advice = MinISR + "=2"
				}
				_, g := resolved(t, release, start.files)
				var commands []string
				for _, step := range stepsFor(k, g, advice) {
					if !preparation.MatchString(step.Text) {
						commands = append(commands, step.Command)
					}
					if err := k.follow(step); err != nil {
						t.Fatal(err)
					}
				}
				if !slices.Equal(commands, r.commands) {
					t.Errorf("%s %s: mc prints %q, but the recording ran %q", release, name, commands, r.commands)
				}
			}
			if k.behavior() != r.reported {
				t.Errorf("%s %s: the reference has %v, and Kafka reported %v", release, name, k.behavior(), r.reported)
			}
		}
	}
}
