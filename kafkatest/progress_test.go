package kafkatest_test

import (
	"os"
	"path/filepath"
	"testing"

	"mc/internal/test/testtier"
	kt "mc/kafkatest"
)

func TestProgressHasRecoveries(t *testing.T) {
	testtier.Long(t)
	spec := func(keys string) kt.Option {
		file := filepath.Join(t.TempDir(), "progress.yaml")
		if err := os.WriteFile(file, []byte("name: progress\nmodel: kafka\nmode: elr\nset: {replicas: 2}\n"+keys), 0o600); err != nil {
			t.Fatal(err)
		}
		return kt.Spec(file)
	}
	expect(t, options{spec("check: [broker-recovers]\neventually_always: isr = brokers")}, passes, `2 of 2 liveness properties hold`)
	expect(t, options{spec("fairness: gone\neventually_always: isr = brokers")}, fails, `stays fenced`)
}
