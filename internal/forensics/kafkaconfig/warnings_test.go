package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"
)

func TestEqualBrokersShareOneMessage(t *testing.T) {
	for _, storage := range []string{"restart: always", "tmpfs: /var/lib/kafka/data", "environment: {KAFKA_LOG_DIRS: /data}", "environment: {KAFKA_LOG_DIRS: /tmp/k}"} {
		for brokers, want := range map[int]string{1: "a.yml:2", 2: "a.yml:2, a.yml:3", 30: " and 22 more"} {
			text := "services:\n"
			for i := range brokers {
				text += fmt.Sprintf("  b%d: {image: 'confluentinc/cp-kafka:7.4.0', %s}\n", i, storage)
			}
			cluster, err := Read(Request{Newest: "4.3", Files: []File{{"a.yml", []byte(text)}}})
			if err != nil {
				t.Fatal(err)
			}
			if got := fmt.Sprint(cluster.Warnings, cluster.Problems); strings.Count(got, "not persistent") != 1 || !strings.Contains(got, want) {
				t.Errorf("%d brokers with %s: want one message with %q, got %s", brokers, storage, want, got)
			}
		}
	}
}
