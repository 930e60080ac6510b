package kafkaconfig

import (
	"slices"
	"strconv"
	"strings"
)

// A platform is a managed service, or a product that replaces Kafka.
type platform struct {
	name     string
	marks    []string          // lower-case text that the audit reports as a mention of the platform
	defaults map[string]string // nil if mc does not know them
	foreign  bool              // the platform does not run Apache Kafka's replication code unchanged
}

// amazonMSK has the defaults of Standard brokers in three zones without tiered storage.
var amazonMSK = &platform{name: "Amazon MSK", defaults: map[string]string{Factor: "3", MinISR: "2", Unclean: "true"},
	marks: []string{"arn:aws:kafka:", "kafka.m5.", "kafka.m7g.", "kafka.t3.", "express.m7g.", "kafka.aws."}}

var mskServerless = &platform{name: "Amazon MSK Serverless", marks: []string{"msk_serverless", "msk::serverless", "kafka-serverless."}, foreign: true}

// platforms is in order of precedence within a line.
var platforms = []*platform{
	mskServerless,
	amazonMSK,
	{name: "Confluent Cloud", marks: []string{"confluent_kafka_", ".confluent.cloud"}, foreign: true,
		defaults: map[string]string{Factor: "3", MinISR: "2", Unclean: "false"}},
	{name: "Aiven", marks: []string{"aiven_kafka", "aivencloud.com", "aiven.io/"}, defaults: map[string]string{Factor: "3", MinISR: "1"}},
	{name: "Google Cloud Managed Service for Apache Kafka", marks: []string{"google_managed_kafka", "managedkafka."}},
	{name: "Azure HDInsight", marks: []string{"hdinsight"}},
	{name: "Cloudera", marks: []string{"cloudera"}},
	{name: "DigitalOcean", marks: []string{"digitalocean_database"}},
	{name: "Heroku", marks: []string{"heroku-kafka"}},
	{name: "IBM Event Streams", marks: []string{"eventstreams.", "ibm_event_streams"}},
	{name: "Instaclustr", marks: []string{"instaclustr"}},
	{name: "Yandex Cloud", marks: []string{"yandex_mdb_kafka"}},
	{name: "Alibaba Cloud", marks: []string{"alikafka"}},
	{name: "Azure Event Hubs", marks: []string{"azurerm_eventhub", "servicebus.windows.net"}, foreign: true},
	{name: "Redpanda", marks: []string{"redpandadata/redpanda", "vectorized/redpanda", "cluster.redpanda.com", "redpanda_cluster", "redpanda_topic"}, foreign: true},
	{name: "WarpStream", marks: []string{"warpstream"}, foreign: true},
	{name: "AutoMQ", marks: []string{"automq"}, foreign: true},
}

// platformIn returns the platform that a line in lower case mentions, or nil.
func platformIn(line string) *platform {
	for _, p := range platforms {
		if containsAny(line, p.marks) || p == amazonMSK && strings.Contains(line, "msk") && slices.Contains(words(line), "msk") {
			return p
		}
	}
	return nil
}

// mskFacts are the properties of an MSK cluster that change its defaults.
type mskFacts struct {
	zones           int // 0 if unknown
	tiered, express bool
}

// readMSKFact reads a key of Terraform, CloudFormation or the MSK API that describes the brokers.
func (r *reader) readMSKFact(key string, n *node) {
	number, _ := strconv.Atoi(n.text)
	zones := 0
	switch {
	case strings.HasSuffix(key, "numberofbrokernodes") && number > 0:
		r.countBrokers(number, n.place())
		if number%6 != 0 { // The brokers are spread evenly over two or three zones.
			zones = 2 + number%2
		}
	case strings.HasSuffix(key, "clientsubnets"), key == "availabilityzones":
		zones = len(n.children)
	case strings.HasSuffix(key, "storagemode"):
		r.msk.tiered = strings.EqualFold(n.text, "tiered")
	case strings.HasSuffix(key, "instancetype") && strings.HasPrefix(n.text, "express."):
		r.msk.express = true
	}
	if zones == 2 || zones == 3 && r.msk.zones == 0 {
		r.msk.zones = zones
	}
}

// platformDefault returns the platform's default for a setting. The text is empty if there is none.
func (r *reader) platformDefault(name string) Value {
	if r.platform == nil {
		return Value{}
	}
	v := Value{r.platform.defaults[name], r.platform.name + " default", true}
	switch {
	case r.platform != amazonMSK || v.Text == "":
	case r.msk.express:
		if v.From += " for Express brokers"; name == Unclean {
			v.Text = "false"
		}
	case r.msk.tiered && name == Unclean:
		v.Text, v.From = "false", v.From+" with tiered storage"
	case r.msk.zones == 2 && name != Unclean:
		v.Text, v.From = map[string]string{Factor: "2", MinISR: "1"}[name], v.From+" in two zones"
	}
	return v
}

// platformMode returns the controller mode that the platform implies. MSK added KRaft in 3.7,
// and selects it only for versions that end in ".kraft", which the readers have recorded.
func (r *reader) platformMode(release Value) Value {
	switch {
	case r.platform != amazonMSK || r.release.OnlyController() != "" || r.release.Controller != "":
		return Value{}
	case r.release.Before(3, 7):
		return Value{Text: ZooKeeper, From: "Amazon MSK has no KRaft mode before 3.7"}
	}
	return Value{ZooKeeper, "Amazon MSK version without the suffix .kraft", release.Assumed || release.From == CommandLine}
}

// checkPlatform warns of the assumptions that the platform requires.
func (r *reader) checkPlatform(settings map[string]Value) {
	unclean, stated := settings[Unclean]
	switch p := r.platform; {
	case p == nil && r.release.msk && r.overridden[Unclean] == "" && (!stated || unclean.Assumed):
		r.warn("On Amazon MSK without tiered storage, unclean.leader.election.enable defaults to true. Add that setting if it applies.")
	case p == nil:
	case p.foreign:
		r.warn("The input is for %s (%s). mc models only Apache Kafka, so the result may not apply.", p.name, r.platformPlace)
	case p.defaults == nil && (settings[Factor].Assumed || settings[MinISR].Assumed || unclean.Assumed):
		r.warn("The input is for %s (%s), whose defaults mc does not know. Check the assumed values below, or give the describe output of kafka-configs.",
			p.name, r.platformPlace)
	case p == amazonMSK && r.msk.zones == 0 && !r.msk.express && (settings[Factor].Assumed || settings[MinISR].Assumed):
		r.warn("mc assumes that the Amazon MSK cluster spans three zones. In two zones, the defaults are replication.factor=2 and min.insync.replicas=1.")
	}
}

// operatorDefaults records the values that Confluent for Kubernetes derives from the number of brokers.
func operatorDefaults(s *scope, replicas *node) {
	factor, minISR := "3", "2"
	if replicas.text == "1" || replicas.text == "2" {
		factor, minISR = "1", "1"
	}
	for name, value := range map[string]string{Factor: factor, offsetsFactor: factor, transactionFactor: factor, MinISR: minISR, transactionMinISR: minISR} {
		s.put(name, entry{Value: Value{value, "operator default for the broker count at " + replicas.place(), true}, level: inferred})
	}
}
