package assess_test

import (
	"encoding/json"
	"strings"
	"testing"

	"mc/internal/check/registry"
	"mc/internal/check/suite"
	"mc/internal/forensics/assess"
	"mc/invariants/kafka"
	"mc/model/kafka/script"
	"mc/specs"
)

func shippedKnow(t *testing.T) *assess.Know {
	t.Helper()
	k, err := assess.Read(&suite.Suite{Models: registry.Models{registry.OfLanguage(*kafka.Template, script.Language())}, Specs: suite.Specs{Files: specs.Files}})
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// inputsOf builds inputs from space-separated arguments and lines of a file.
func inputsOf(release, arguments, file string) assess.Inputs {
	in := assess.Inputs{Release: release}
	for word := range strings.FieldsSeq(arguments) {
		name, value, _ := strings.Cut(word, "=")
		in.Settings = append(in.Settings, assess.Given{Name: name, Value: value})
	}
	if file != "" {
		in.Files = []assess.File{{Name: "f", Data: []byte(strings.ReplaceAll(file, " ", "\n"))}}
	}
	return in
}

// checkSetup looks for each part of want in the error or in the result's JSON without quotes.
func checkSetup(t *testing.T, result any, err error, want string) {
	t.Helper()
	data, _ := json.Marshal(result)
	got := strings.ReplaceAll(string(data), `"`, "")
	if err != nil {
		got = "error: " + err.Error()
	}
	for part := range strings.SplitSeq(want, "|") {
		if !strings.Contains(got, part) || strings.Contains(got, "hunter2") {
			t.Errorf("want %s in %s", part, got)
		}
	}
}

func TestSetups(t *testing.T) {
	k := shippedKnow(t)
	const three = "node.id=1 default.replication.factor=3 ssl.key.password=hunter2 "
	for _, test := range []struct{ release, arguments, file, want string }{
		{"", "", "", "release:{from:assumed,assumed:true}|min_insync_replicas:2|assumed by mc; Kafka's own default is 1"},
		{"0.10.2", "", "", "unclean_elections:1|controller:zookeeper"},
		{"4.3", "", three, "min_insync_replicas:1|min.insync.replicas:{from:Kafka default,assumed:true}|{from:f:2,assumed:false}"},
		{"", "min.insync.replicas=2", three + "min.insync.replicas=1", "min_insync_replicas:2|min.insync.replicas:{from:command line"},
		{"", "offsets.topic.replication.factor=1 replication.factor=2", "", ",replicas:2|__consumer_offsets has one replica"},
		{"3.2.3", "", "", "controller:zookeeper,|not ready for production"},
		{"3.3", "", "", "controller:kraft|controller:{from:assumed,assumed:true}"},
		{"3.8", "unclean.leader.election.enable=true", "", "controller:zookeeper,|KRaft would ignore"},
		{"", "replication.factor=1", "", ",replicas:1|min_insync_replicas:1"},
		{"", "", "node.id=1 min.insync.replicas=2", ",replicas:1|f:2, lowered from 2|exceeds the replication factor"},
		{"", "", "default.replication.factor=6", ",replicas:5|did not search replication factor 6"},
		{"7.6.1-ccs", "", "", "release:3.6,|Confluent Platform 7.6.1"},
		{"2.8.2.tiered", "", "", "release:2.8.2,|Amazon MSK"},
		{"3.7.x", "", "", "controller:zookeeper,|without the suffix .kraft,assumed:true}"},
		{"3.9", "", three + "zookeeper.connect=zk", "controller:zookeeper,|controller:{from:f:4"},
		{"3.9", "controller=KRaft", three + "zookeeper.connect=zk", "controller:kraft,"},
		{"", "controller=zookeeper", "", "release:3.9,"},
		{"3.7", "", three + "process.roles=broker unclean.leader.election.enable=true", "KAFKA-12670"},
		{"4.1", "", three + "zookeeper.connect=zk", "controller:kraft|no zookeeper mode (f:4)"},
		{"4.1", "metadata.version=3.9-IV0", "", "elr:off"},
		{"4.0.1", "eligible.leader.replicas.version=1", "", "generation:4.0-elr"},
		{"3.9", "eligible.leader.replicas.version=0", "", "release:3.9,"},
		{"4.1", "controller=zookeeper", "", "error: Kafka 4.1 has no zookeeper mode"},
		{"3.9", "controller=raft", "", "error: |zookeeper or kraft"},
		{"3.9", "min.insync.replica=2", three, "error: |did you mean"},
	} {
		setups, err := k.Setups(inputsOf(test.release, test.arguments, test.file))
		checkSetup(t, setups, err, test.want)
	}
}

func TestDerivedSetups(t *testing.T) {
	k := shippedKnow(t)
	setups, err := k.Setups(inputsOf("0.10.2", "", "zookeeper.connect=zk default.replication.factor=3"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := assess.SetupWith(k, setups[0], "", assess.Given{Name: "min.insync.replicas", Value: "2"})
	checkSetup(t, s, err, "min_insync_replicas:2|unclean_elections:1|replication.factor:{from:f:2")
	s, err = assess.SetupWith(k, setups[0], "3.9")
	checkSetup(t, s, err, "controller:zookeeper,|enable,value:false|min.insync.replicas:{from:Kafka default,assumed:true}")
	s, err = assess.SetupWith(k, setups[0], "4.1")
	checkSetup(t, s, err, "controller:kraft|no zookeeper mode")
	old, _ := k.Setup("3.2", nil)
	upgraded, err := assess.SetupWith(k, old, "3.5")
	checkSetup(t, upgraded, err, "controller:zookeeper,|not ready for production before 3.3,assumed:true")
	both, err := assess.EitherSetup(k, s)
	checkSetup(t, both, err, "version,value:1|version,value:0|no zookeeper mode")
}
