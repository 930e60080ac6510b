package main

// This file follows the steps of mc assess on real clusters, with Kafka's own tools.

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"mc/brokers/cluster/driver"
)

// operator runs Kafka's tools against a cluster.
type operator struct {
	*testing.T
	c *cluster
}

// TestFollowedAdvice needs MC_BINARY, the path of mc, and MC_RELEASES, such as "4.0.0 4.4.0".
func TestFollowedAdvice(t *testing.T) {
	if os.Getenv("MC_BINARY") == "" {
		t.Skip("set MC_BINARY and MC_RELEASES to run this test")
	}
	for release := range strings.FieldsSeq(os.Getenv("MC_RELEASES")) {
		t.Run(release+"/one_replica", func(t *testing.T) {
			elr := " elr=on"
			if release < "4" {
				elr = ""
			}
			o := startCluster(t, release, "min-isr=1"+elr, func(c *cluster) { c.settings.Brokers = []int{1} })
			o.followAdvice(o.nodeFiles()...)
		})
		if release < "4" {
			continue
		}
		t.Run(release+"/offline", func(t *testing.T) {
			o := startCluster(t, release, "min-isr=1 elr=on", func(*cluster) {})
			for _, id := range []int{3, 2, 1} {
				o.stop(o.c.brokers[id])
			}
			o.start(o.c.brokers[3])
			description := o.run("kafka-topics.sh --bootstrap-server HOST:PORT --describe")
			if !regexp.MustCompile(`Leader: none.*\sElr: 1`).MatchString(description) {
				t.Fatalf("the partition does not wait for broker 1:\n%s", description)
			}
			o.followAdvice(o.save("topics.txt", description))
		})
		t.Run(release+"/old_metadata", func(t *testing.T) {
			o := startCluster(t, release, "min-isr=2", func(c *cluster) { c.metadataVersion = "3.9" })
			o.followAdvice(o.nodeFiles()...)
			if features := o.features(); !regexp.MustCompile(`eligible.*FinalizedVersionLevel: 1`).MatchString(features) {
				t.Errorf("ELR is not enabled:\n%s", features)
			}
		})
	}
}

// startCluster starts a controller and three brokers, and writes one record.
func startCluster(t *testing.T, release, settings string, prepare func(*cluster)) operator {
	t.Parallel()
	o := operator{T: t}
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
	client, err := o.c.clients.client(o.c.clients.seeds(), kgo.RequiredAcks(kgo.AllISRAcks()), kgo.DisableIdempotentWrite(), kgo.RecordDeliveryTimeout(time.Minute))
	o.check(err)
	defer client.Close()
	o.check(client.ProduceSync(o.Context(), &kgo.Record{Topic: topic, Value: []byte("v")}).FirstErr())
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
	assignment := o.save("assignment.json", `{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2,3]}]}`)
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

// followAdvice carries out the steps for some files. The topic must then be safe, complete and writable.
func (o operator) followAdvice(files ...string) {
	args := append([]string{"assess", "-q", "--json", "--max-states", "1000", o.save("features.txt", o.features())}, files...)
	out, err := exec.Command(os.Getenv("MC_BINARY"), args...).Output()
	var answer struct {
		Steps []struct{ Text, Command string }
	}
	if json.Unmarshal(out, &answer) != nil || len(answer.Steps) == 0 {
		o.Fatalf("mc gave no steps: %v\n%s", err, out)
	}
	edited := map[*node]bool{}
	for i, step := range answer.Steps {
		o.Logf("%d. %s %s", i+1, step.Text, step.Command)
		o.follow(step.Text, step.Command, edited)
	}
	o.produce()
	description := o.run("kafka-topics.sh --bootstrap-server HOST:PORT --describe")
	if !regexp.MustCompile(`(?s)min.insync.replicas=2.*Leader: \d.*Isr: \d,\d,\d`).MatchString(description) {
		o.Errorf("the topic lacks a leader, three in-sync replicas or min ISR 2:\n%s", description)
	}
	if records, _, err := o.c.clients.readAll(o.Context()); err != nil || len(records) < 2 {
		o.Errorf("got %d of 2 records: %v", len(records), err)
	}
}

var (
	editStep = regexp.MustCompile(`^Set (.*) in the configuration of every (.*)\.$`)
	setting  = regexp.MustCompile(`(\S+)=(\w+)`)
)

// follow carries out one step as it is written. edited collects the nodes whose files have changed.
func (o operator) follow(text, command string, edited map[*node]bool) {
	for id, n := range o.c.brokers {
		if strings.Contains(text, fmt.Sprint("start broker ", id)) || strings.Contains(text, "every broker is running") {
			o.start(n)
		}
	}
	switch edit := editStep.FindStringSubmatch(text); {
	case strings.HasPrefix(text, "Wait until"):
		o.repeat(command, "Partition:")
	case strings.HasPrefix(text, "Repeat this command"):
		o.repeat(command, "still in progress")
	case command != "":
		o.run(command)
	case edit != nil:
		for _, n := range o.c.all() {
			if strings.Contains(edit[2], map[bool]string{true: "controller", false: "broker"}[n == o.c.controller]) {
				for _, m := range setting.FindAllStringSubmatch(edit[1], -1) {
					n.settings[m[1]], edited[n] = m[2], true
				}
				o.check(o.c.configure(n))
			}
		}
	case strings.HasPrefix(text, "Restart those nodes"):
		for _, n := range o.c.all() {
			if edited[n] {
				o.stop(n)
				o.start(n)
				o.repeat("kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions", "Partition:")
			}
		}
	default:
		o.Fatalf("cannot follow %q", text)
	}
}
