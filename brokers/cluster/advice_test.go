package main

// This file follows the steps of mc assess on real clusters, with Kafka's own tools.

import (
	"archive/zip"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"mc/brokers/cluster/driver"
)

// operator runs Kafka's tools against a cluster.
type operator struct {
	*testing.T
	c      *cluster
	writer *writer

	topics  map[string]bool
	lowered map[string]bool // the topics whose min ISR the operator has set to N
	edited  map[*node]bool  // the nodes whose files have changed
}

// A start is the state of a cluster when the operator runs mc assess.
type start struct {
	name, since string // the first release that can have the state
	settings    string // as in a driver file
	prepare     func(*cluster)
	input       func(operator) []string // brings about the state, and returns the files for mc
}

func onBrokers(ids ...int) func(*cluster) { return func(c *cluster) { c.settings.Brokers = ids } }

var starts = []start{
	{"one_replica", "3", "min-isr=1", onBrokers(1), operator.nodeFiles},
	{"offline", "3", "min-isr=1", onBrokers(1, 2, 3), func(o operator) []string {
		for _, id := range []int{3, 2, 1} {
			o.stop(o.c.brokers[id])
		}
		o.start(o.c.brokers[3])
		return o.outage()
	}},
	{"old_metadata", "4", "min-isr=2", func(c *cluster) { c.metadataVersion, c.settings.Elr = "3.9", "" }, operator.nodeFiles},
	{"unclean_topic", "3.9", "min-isr=1 unclean=on", onBrokers(1, 2), operator.staleReplica},
	{"unclean_default", "3.9", "min-isr=1 unclean=on", onBrokers(1, 2), func(o operator) []string {
		o.staleReplica() // The description would show the default as the topic's own value.
		return o.nodeFiles()
	}},
	// A new replica copies one batch in each round trip, so the reassignment takes several seconds.
	{"min_isr_above_replicas", "3.7", "min-isr=2 delay.b1=20ms broker.replica.fetch.max.bytes=1", onBrokers(1), func(o operator) []string {
		for range 200 {
			o.produce()
		}
		return []string{o.save("topics.txt", o.describe())}
	}},
}

// TestFollowedAdvice needs MC_BINARY, the path of mc, and MC_RELEASES, such as "3.9.1 4.4.0".
func TestFollowedAdvice(t *testing.T) {
	if os.Getenv("MC_BINARY") == "" {
		t.Skip("set MC_BINARY and MC_RELEASES to run this test")
	}
	for release := range strings.FieldsSeq(os.Getenv("MC_RELEASES")) {
		for _, s := range starts {
			if release < s.since {
				continue
			}
			t.Run(release+"/"+s.name, func(t *testing.T) {
				hasELR := release >= "4"
				o := startCluster(t, release, s.settings+map[bool]string{true: " elr=on"}[hasELR], s.prepare)
				o.followAdvice(s.input(o)...)
				if features := o.features(); hasELR && !regexp.MustCompile(`eligible.*FinalizedVersionLevel: 1`).MatchString(features) {
					t.Errorf("ELR is not enabled:\n%s", features)
				}
			})
		}
	}
}

// staleReplica takes the topic offline while only broker 1 has its last record. A second topic waits for broker 2.
func (o operator) staleReplica() []string {
	o.run("kafka-topics.sh --bootstrap-server HOST:PORT --create --topic u --replica-assignment 2")
	o.topics["u"] = true
	o.stop(o.c.brokers[2])
	o.produce()
	o.stop(o.c.brokers[1])
	return o.outage()
}

// outage saves the description of a cluster whose topic waits for broker 1.
func (o operator) outage() []string {
	description := o.describe()
	if !regexp.MustCompile(`Topic: t\s.*Leader: none.*\s(Isr|Elr): 1`).MatchString(description) {
		o.Fatalf("the partition does not wait for broker 1:\n%s", description)
	}
	return []string{o.save("topics.txt", description)}
}

// startCluster starts a controller and three brokers, and writes one record.
func startCluster(t *testing.T, release, settings string, prepare func(*cluster)) operator {
	t.Parallel()
	o := operator{T: t, topics: map[string]bool{topic: true}, lowered: map[string]bool{}, edited: map[*node]bool{}}
	k, err := fetched(release)
	o.check(err)
	d, err := driver.Read(strings.NewReader("set brokers=b1,b2,b3 session=30s " + settings + "\n"))
	o.check(err)
	o.c, err = newCluster(k, d.Settings, t.TempDir())
	o.check(err)
	t.Cleanup(o.c.down)
	if deadline, ok := t.Deadline(); ok { // A timeout skips the cleanup, and the nodes would outlive the test.
		timer := time.AfterFunc(time.Until(deadline)-5*time.Second, o.c.down)
		t.Cleanup(func() { timer.Stop() })
	}
	for _, n := range o.c.all() {
		n.settings = map[string]string{"offsets.topic.replication.factor": "3", "default.replication.factor": "3"}
	}
	prepare(o.c)
	for _, n := range o.c.all() {
		o.check(o.c.configure(n))
	}
	o.check(o.c.up(t.Context()))
	o.writer = &writer{c: o.c}
	o.produce()
	return o
}

func (o operator) check(err error) {
	o.Helper()
	if err != nil {
		o.Fatal(err)
	}
}

func (o operator) start(n *node) {
	if !n.up() {
		o.check(o.c.start(n))
		o.check(n.ready(3 * time.Minute))
	}
}

func (o operator) stop(n *node) {
	o.check(n.signal(syscall.SIGTERM))
	if !n.ended(3 * time.Minute) {
		o.Fatalf("%s did not stop", n.name())
	}
}

// produce writes one record with acks=all.
func (o operator) produce() {
	for end := time.Now().Add(time.Minute); !o.writer.write(o.Context()); time.Sleep(writeInterval) {
		if time.Now().After(end) {
			o.Fatal("the topic accepts no write")
		}
	}
}

func (o operator) save(name, text string) string {
	file := filepath.Join(o.c.dir, name)
	write(o.T, file, text)
	return file
}

// nodeFiles returns the nodes' configurations, without the temporary log directories that mc would report.
func (o operator) nodeFiles() (files []string) {
	for _, n := range o.c.all() {
		data, err := os.ReadFile(filepath.Join(n.dir, "server.properties"))
		o.check(err)
		files = append(files, o.save(fmt.Sprint(n.id, ".properties"), strings.ReplaceAll(string(data), n.dir, "/srv")))
	}
	return files
}

func (o operator) features() string {
	return o.run("kafka-features.sh --bootstrap-server HOST:PORT describe")
}

func (o operator) describe() string {
	return o.run("kafka-topics.sh --bootstrap-server HOST:PORT --describe")
}

var toolClasses = map[string]string{
	"kafka-topics.sh": "TopicCommand", "kafka-configs.sh": "ConfigCommand",
	"kafka-features.sh": "FeatureCommand", "kafka-reassign-partitions.sh": "ReassignPartitionsCommand",
}

// classOf returns the main class of a tool, whose package depends on the release.
func (o operator) classOf(tool string) (class string) {
	for _, jar := range o.c.kafka.jars() {
		z, err := zip.OpenReader(jar)
		o.check(err)
		for _, f := range z.File {
			if path.Base(f.Name) == toolClasses[tool]+".class" {
				class = strings.ReplaceAll(strings.TrimSuffix(f.Name, ".class"), "/", ".")
			}
		}
		o.check(z.Close())
	}
	return class
}

// run fills in the placeholders of a command, and fails if Kafka rejects it.
func (o operator) run(command string) string {
	broker := o.c.brokers[3]
	partitions := `{"topic":"t","partition":0,"replicas":[1,2,3]}`
	if o.topics["u"] {
		partitions += `,{"topic":"u","partition":0,"replicas":[2,1,3]}`
	}
	assignment := o.save("assignment.json", `{"version":1,"partitions":[`+partitions+`]}`)
	words := strings.Fields(strings.NewReplacer("HOST:PORT", fmt.Sprint("127.0.0.1:", broker.port), "FILE", assignment).Replace(command))
	words[0] = o.classOf(words[0])
	hosts := []string{"-Djdk.net.hosts.file=" + filepath.Join(broker.dir, "hosts")}
	cmd := o.c.kafka.java(96, filepath.Join(broker.dir, "tool.log"), hosts, words...)
	var errors strings.Builder
	cmd.Stderr = &errors
	out, err := cmd.Output()
	if err != nil {
		o.Fatalf("%s: %v\n%s%s", command, err, out, &errors)
	}
	return string(out)
}

// repeat runs a command until its output lacks a phrase.
func (o operator) repeat(command, phrase string) {
	for tries := 0; strings.Contains(o.run(command), phrase); tries++ {
		if tries == 20 {
			o.Fatalf("%s still prints %q", command, phrase)
		}
		time.Sleep(5 * time.Second)
	}
}

// followAdvice carries out the steps for some files. A producer writes throughout.
func (o operator) followAdvice(files ...string) {
	args := append([]string{"assess", "-q", "--max-states", "1000", o.save("features.txt", o.features())}, files...)
	out, err := exec.Command(os.Getenv("MC_BINARY"), args...).Output()
	how := howField.FindSubmatch(out)
	if how == nil {
		o.Fatalf("mc gave no steps: %v\n%s", err, out)
	}
	stopWriting := o.writer.start(o.Context())
	defer stopWriting()
	for i, step := range stepNumber.Split(string(how[1]), -1)[1:] {
		command := strings.TrimSpace(commandLine.FindString(step))
		text := strings.Join(strings.Fields(commandLine.ReplaceAllString(step, "")), " ")
		o.Logf("%d. %s %s", i+1, text, command)
		o.follow(text, command)
	}
	stopWriting()
	o.produce()
	if description := o.describe(); !regexp.MustCompile(`Topic: t\s.*min.insync.replicas=2.*\n.*Leader: \d.*Isr: \d,\d,\d`).MatchString(description) {
		o.Errorf("the topic lacks a leader, three in-sync replicas or min ISR 2:\n%s", description)
	}
	o.writer.judge(o.T)
}

var (
	howField    = regexp.MustCompile(`(?m)^How:((?: .*\n)+)`)
	stepNumber  = regexp.MustCompile(`(?m)^(?: {10}| {14})\d+\. `)
	commandLine = regexp.MustCompile(`(?m)^ +kafka-\S+\.sh --.*`)

	editStep  = regexp.MustCompile(`^Set (.*) in the configuration of every (.*?)\.`)
	setting   = regexp.MustCompile(`(\S+)=(\w+)`)
	startStep = regexp.MustCompile(`start brokers? (.*) with the existing data`)
	topicList = regexp.MustCompile(`each of the topics ([^.]*)\.`)
	summary   = regexp.MustCompile(`Topic: (\w+)\s.*ReplicationFactor: (\d).*min.insync.replicas=(\d)`)
)

// follow carries out one step as it is written. Of the brokers that a step starts, the stale ones start first.
func (o operator) follow(text, command string) {
	listed := startStep.FindStringSubmatch(text)
	startsAll := listed == nil && strings.HasPrefix(text, "Wait until")
	for _, id := range []int{3, 2, 1} {
		if startsAll || listed != nil && strings.Contains(listed[1], fmt.Sprint(id)) {
			o.start(o.c.brokers[id])
		}
	}
	switch edit := editStep.FindStringSubmatch(text); {
	case strings.HasSuffix(command, "--list"):
		o.repeat(command, "replicas:")
	case strings.HasPrefix(text, "Wait until"):
		o.repeat(command, "Partition:")
	case strings.HasPrefix(text, "Repeat this command"):
		o.repeat(command, "still in progress")
	case strings.Contains(command, "TOPIC"):
		o.runForTopics(text, command)
	case command != "":
		o.run(command)
	case edit != nil:
		for _, n := range o.c.all() {
			if strings.Contains(edit[2], map[bool]string{true: "controller", false: "broker"}[n == o.c.controller]) {
				for _, m := range setting.FindAllStringSubmatch(edit[1], -1) {
					n.settings[m[1]], o.edited[n] = m[2], true
				}
				o.check(o.c.configure(n))
			}
		}
	case strings.HasPrefix(text, "Restart those nodes"):
		for _, n := range o.c.all() {
			if o.edited[n] {
				o.stop(n)
				o.start(n)
				o.repeat("kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions", "Partition:")
			}
		}
	default:
		o.Fatalf("cannot follow %q", text)
	}
}

// runForTopics runs a command for each topic that its step names or describes.
func (o operator) runForTopics(text, command string) {
	var topics []string
	switch listed := topicList.FindStringSubmatch(text); {
	case listed != nil:
		topics = strings.Split(listed[1], ", ")
	case strings.HasSuffix(command, "=N"):
		for _, m := range summary.FindAllStringSubmatch(o.describe(), -1) {
			if name, replicas, minISR := m[1], m[2], m[3]; minISR > replicas {
				o.run(strings.NewReplacer("TOPIC", name, "=N", "="+replicas).Replace(command))
				o.lowered[name] = true
			}
		}
	case strings.Contains(text, "that you have noted"):
		topics = slices.Sorted(maps.Keys(o.lowered))
	default:
		o.Fatalf("cannot follow %q", text)
	}
	for _, name := range topics {
		o.run(strings.Replace(command, "TOPIC", name, 1))
	}
}
