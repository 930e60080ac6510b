package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"
)

func TestStorageThatDoesNotPersist(t *testing.T) {
	const (
		broker  = "process.roles=broker\nnode.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n"
		service = "services:\n  k:\n    image: confluentinc/cp-kafka:7.6.1\n"
		inTmp   = service + "    environment: {KAFKA_LOG_DIRS: /tmp/k}\n"
		pod     = "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: k\n      image: bitnami/kafka:3.7\n      volumeMounts: [{name: d, mountPath: /bitnami/kafka}, {name: t, mountPath: /tmp}]\n"
		chart   = "defaultReplicationFactor: 3\n"
		tool    = "All configs for broker 1 are:\n  log.dir=/tmp/kafka-logs sensitive=false synonyms={}\n"
		run     = "docker run -e KAFKA_LOG_DIRS=/data %s apache/kafka:4.0.0\n"
	)
	for _, c := range []struct{ file, text, want string }{
		{"a.properties", broker + "log.dirs=/tmp/kraft-broker-logs", "problem"},
		{"a.properties", broker + "log.dirs=/data, /dev/shm/k", "problem"},
		{"a.properties", broker + `log.dir=C:\\Temp\\k`, "problem"},
		{"a.properties", broker + "log.dirs=/data\nmetadata.log.dir=/var/tmp", "problem"},
		{"a.properties", broker + "log.dirs=/tmpdata,/data/tmp\nlog.dir=/tmp/k", ""},
		{"a.properties", broker + "listeners=PLAINTEXT://:9092", "warning"},
		{"a.env", "KAFKA_LOG_DIRS=/tmp/k", "problem"},
		{"a.sh", fmt.Sprintf(run, ""), "warning"},
		{"a.sh", fmt.Sprintf(run, "--tmpfs /data"), "problem"},
		{"a.sh", fmt.Sprintf(run, "-v k:/data"), ""},
		{"a.sh", fmt.Sprintf(run, "--mount type=volume,src=k,dst=/data"), ""},
		{"a.yml", service, "warning"},
		{"a.yml", service + "    volumes: [/var/lib/kafka/data]", "warning"},
		{"a.yml", service + "    volumes: ['k:/var/lib/kafka/data:rw']", ""},
		{"a.yml", service + "    volumes: ['/tmp/k:/var/lib/kafka/data']", "problem"},
		{"a.yml", service + "    tmpfs: /var/lib/kafka/data", "problem"},
		{"a.yml", inTmp + "    volumes: ['k:/var/lib/kafka/data']", "problem"},
		{"a.yml", inTmp + "    volumes: [{type: volume, source: k, target: /tmp/k/}]", ""},
		{"a.yml", inTmp + "    volumes: ['k:/tmp/k']\nvolumes:\n  k: {driver_opts: {type: tmpfs}}", "problem"},
		{"a.yml", pod + "  volumes: [{name: d, emptyDir: {}}]", "problem"},
		{"a.yml", pod + "  volumes: [{name: t, emptyDir: {}}]", ""},
		{"a.yml", chart + "logsDirs: [/tmp/k]", "problem"},
		{"a.yml", chart + "logsDirs: /tmp/k\npersistence: {mountPath: /tmp/k}", ""},
		{"a.yml", chart + "zookeeper: {persistence: {enabled: false}}", "problem"},
		{"a.yml", chart + "zookeeper: {enabled: false, persistence: {enabled: false}}", ""},
		{"a.yml", chart + "storageConfigs: [{mountPath: /k, emptyDir: {}}]", "problem"},
		{"a.tfvars", "min_insync_replicas = 2\nkafka_log_dirs = \"/tmp/k\"", "problem"},
		{"a.tf", "module \"kafka\" {\n  min_insync_replicas = 2\n  persistence_enabled = false\n}", "problem"},
		{"a.tf", "module \"kafka\" {\n  min_insync_replicas = 2\n}\nmodule \"cache\" {\n  persistence_enabled = false\n}", ""},
		{"a.tf", "resource \"helm_release\" \"kafka\" {\n  chart = \"kafka\"\n  set {\n    name = \"defaultReplicationFactor\"\n    value = 3\n  }\n  set {\n    name = \"controller.persistence.enabled\"\n    value = false\n  }\n}", "problem"},
		{"a.txt", tool + "  log.dirs=null sensitive=false synonyms={}", "problem"},
		{"a.txt", tool + "  log.dirs=/data sensitive=false synonyms={}", ""},
	} {
		for name, encode := range encodings {
			cluster, err := Read(Request{Newest: "4.3", Files: []File{{c.file, encode(c.text + "\n")}}})
			if err != nil {
				t.Errorf("%s: %v", c.text, err)
				break
			}
			got := ""
			if strings.Contains(fmt.Sprint(cluster.Problems), "not persistent") {
				got = "problem"
			}
			if strings.Contains(fmt.Sprint(cluster.Warnings), "not persistent") {
				got += "warning"
			}
			if got != c.want {
				t.Errorf("%s: got %q, want %q for\n%s", name, got, c.want, c.text)
				break
			}
		}
	}
}
