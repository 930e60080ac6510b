package kafkaconfig

import (
	"slices"
	"strings"

	"mc/internal/base/lazyregexp"
)

// Only a file's structure identifies a platform: the readers pass the values of
// particular fields to identify. The audit reports any other mention as a warning.

// A field is a kind of value that can identify a platform.
type field int

const (
	resourceType  field = iota // of Terraform, CloudFormation, Pulumi or Azure, or a Kubernetes API group and kind
	artifact                   // the name of an image, a chart or a Terraform module
	cloudValue                 // an ARN or an instance type
	brokerAddress              // an address in the brokers' own configuration
	clientAddress              // an address that a client connects to
)

// signatures match the lower-case value of each field. The first match counts.
var signatures = []struct {
	platform string
	field    field
	pattern  *lazyregexp.Regexp
}{
	{mskServerless.name, resourceType, lazyregexp.New(`^(aws(cc)?_msk_|aws::?msk[:/]+|kafka\.aws\.\S+ )serverless`)},
	{mskServerless.name, clientAddress, lazyregexp.New(`\.kafka-serverless\.[\w-]+\.amazonaws\.com\b`)},
	{amazonMSK.name, resourceType, lazyregexp.New(`^(aws(cc)?_msk_|aws::?msk[:/]+|kafka\.(aws\.|services\.k8s\.aws)\S+ )(cluster|configuration|topic)\b`)},
	{amazonMSK.name, artifact, lazyregexp.New(`(^|/)((terraform|tf|aws|amazon)[_-])*msk([_-](apache|kafka|cluster|module))*(/|$|\.git|\?)`)},
	{amazonMSK.name, cloudValue, lazyregexp.New(`^(arn:aws[\w-]*:kafka:\S+|(kafka|express)\.[a-z]\d\w*\.\w+)$`)},
	{amazonMSK.name, clientAddress, lazyregexp.New(`\.kafka\.[\w-]+\.amazonaws\.com\b`)},
	{"Confluent Cloud", resourceType, lazyregexp.New(`^confluent(cloud)?[_:]kafka`)},
	{"Confluent Cloud", clientAddress, lazyregexp.New(`\.confluent\.cloud\b`)},
	{"Aiven", resourceType, lazyregexp.New(`^(aiven[_:]|aiven\.io/\S+ )kafka_?(topic)?$`)},
	{"Aiven", clientAddress, lazyregexp.New(`\.aivencloud\.com\b`)},
	{"Google Cloud Managed Service for Apache Kafka", resourceType, lazyregexp.New(`^(google_managed_kafka_(cluster|topic)|managedkafka\.)`)},
	{"Google Cloud Managed Service for Apache Kafka", clientAddress, lazyregexp.New(`\.managedkafka\.`)},
	{"Azure HDInsight", resourceType, lazyregexp.New(`^(azurerm_hdinsight_kafka|microsoft\.hdinsight/)`)},
	{"Azure HDInsight", clientAddress, lazyregexp.New(`\.azurehdinsight\.net\b`)},
	{"Cloudera", artifact, lazyregexp.New(`cloudera\S*/\S*kafka(:|@|$)`)},
	{"Cloudera", clientAddress, lazyregexp.New(`\.cloudera\.site\b`)},
	{"DigitalOcean", resourceType, lazyregexp.New(`^digitalocean_database_(kafka_(topic|config)|cluster kafka)$`)},
	{"Heroku", resourceType, lazyregexp.New(`^heroku_addon heroku-kafka\b`)},
	{"IBM Event Streams", resourceType, lazyregexp.New(`^(ibm_event_streams_|eventstreams\.ibm\.com/)`)},
	{"IBM Event Streams", clientAddress, lazyregexp.New(`\.eventstreams\.cloud\.ibm\.com\b`)},
	{"Instaclustr", resourceType, lazyregexp.New(`^(instaclustr_kafka_(cluster|topic)|\w+\.instaclustr\.com/\S+ (kafka|topic)$)`)},
	{"Yandex Cloud", resourceType, lazyregexp.New(`^yandex_mdb_kafka_(cluster|topic)`)},
	{"Alibaba Cloud", resourceType, lazyregexp.New(`^alicloud_alikafka_`)},
	{"Alibaba Cloud", clientAddress, lazyregexp.New(`\.alikafka\.aliyuncs\.com\b`)},
	{"Azure Event Hubs", resourceType, lazyregexp.New(`^(azurerm_eventhub|microsoft\.eventhub/)`)},
	{"Azure Event Hubs", clientAddress, lazyregexp.New(`\.servicebus\.windows\.net\b`)},
	{"Redpanda", resourceType, lazyregexp.New(`^(redpanda_(cluster|topic)$|cluster\.redpanda\.com/\S+ (redpanda|topic)$)`)},
	{"Redpanda", artifact, lazyregexp.New(`(^|/)redpanda(:|@|$)`)},
	{"WarpStream", resourceType, lazyregexp.New(`^warpstream_`)},
	{"WarpStream", artifact, lazyregexp.New(`(^|/)warpstream([_-]agent)?(:|@|$)`)},
	{"WarpStream", clientAddress, lazyregexp.New(`\.warpstream\.com\b`)},
	{"AutoMQ", resourceType, lazyregexp.New(`^automq_kafka_`)},
	{"AutoMQ", artifact, lazyregexp.New(`(^|/)automq(:|@|$)`)},
}

// An identification is a field that names a platform.
type identification struct {
	platform *platform
	field    field
	place    string
}

// identify records the platform that the value of a field names, if any.
func (r *reader) identify(f field, value, at string) {
	value = strings.ToLower(unquote(value))
	for _, s := range signatures {
		if (s.field == f || s.field == clientAddress && f == brokerAddress) && s.pattern.MatchString(value) {
			i := slices.IndexFunc(platforms, func(p *platform) bool { return p.name == s.platform })
			r.identified = append(r.identified, identification{platforms[i], f, at})
			return
		}
	}
}

// identifyByKey passes a value to identify if its key is one of the fields.
func (r *reader) identifyByKey(key, value, at string) {
	switch key = squash(key); {
	case key == "type":
		r.identify(resourceType, value, at)
	case key == "chart":
		r.identify(artifact, value, at)
	case key == "arn", key == "clusterarn", strings.HasSuffix(key, "instancetype"):
		r.identify(cloudValue, value, at)
	case key == "advertisedlisteners", key == "zookeeperconnect":
		r.identify(brokerAddress, value, at)
	case strings.HasSuffix(key, "bootstrapservers"), key == "bootstrapbrokers", key == "brokers":
		r.identify(clientAddress, value, at)
	}
}

// identifyNode applies identifyByKey to a scalar, or to each item of a list.
func (r *reader) identifyNode(n *node) {
	for _, item := range n.items() {
		if item == n || item.key == "" {
			r.identifyByKey(n.key, item.text, item.place())
		}
	}
}

// identifyMSK records that the name of a setting, or of the section with the settings, assigns them to Amazon MSK.
func (r *reader) identifyMSK(n *node) {
	r.identified = append(r.identified, identification{amazonMSK, resourceType, n.place()})
}

// choosePlatform selects the first platform that the files identify, unless they deploy brokers themselves.
func (r *reader) choosePlatform() {
	if r.selfManaged {
		return
	}
	for _, id := range r.identified {
		switch {
		case id.field == clientAddress && r.sawBroker: // The client may belong to another cluster.
		case r.platform == nil, r.platform == amazonMSK && id.platform == mskServerless && !r.recorded[software]: // A serverless cluster has no version.
			r.platform, r.platformPlace = id.platform, id.place
		}
	}
	if r.platform == nil && r.mskVersion != "" {
		r.platform, r.platformPlace = amazonMSK, r.mskVersion
	}
}

// identifiesPlatform reports whether a file has a field that names the chosen platform.
func (r *reader) identifiesPlatform(file string) bool {
	return slices.ContainsFunc(r.identified, func(id identification) bool {
		return id.platform == r.platform && strings.HasPrefix(id.place, file+":")
	})
}

var (
	// proseWords end the keys of text that is written for people or for monitoring.
	proseWords = strings.Fields(`annotations labels tags description descriptions comment comments note notes summary message readme
		documentation docs help title alert alerts alerting alarms rule rules expr dashboard dashboards runbook prometheus grafana alertmanager`)
	fileExtension = lazyregexp.New(`\.(ya?ml|json|txt|md)$`)
	// proseCommand matches a line of a script or Dockerfile that only prints or labels.
	proseCommand = lazyregexp.New(`^(RUN\s+)?(echo|printf)\s[^>|&;]*$|^LABEL\s`)
	// runsImage matches a line that starts a container or a build stage.
	runsImage = lazyregexp.New(`(?i)^FROM\s|\b(docker|podman|nerdctl|kubectl)\b.*\s(run|create)\s`)
)

// isProse reports whether a key holds free text, from which no reader takes anything.
func isProse(key string) bool {
	all := words(fileExtension.ReplaceAllString(key, ""))
	return len(all) > 0 && slices.Contains(proseWords, all[len(all)-1]) && !brokerOnly(key)
}
