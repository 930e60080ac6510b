package cli

import (
	"runtime/metrics"
	"testing"
)

func TestCollectOften(t *testing.T) {
	t.Setenv("GOGC", "")
	percent := func() uint64 {
		sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	before := percent()
	defer collectOften(0)()
	defer collectOften(1 << 30)()
	if got := percent(); got != before {
		t.Errorf("without a small limit, GOGC is %d, want %d", got, before)
	}
	first, second := collectOften(32<<20), collectOften(32<<20)
	first()
	if got := percent(); got != 25 {
		t.Errorf("while one command runs, GOGC is %d, want 25", got)
	}
	second()
	if got := percent(); got != before {
		t.Errorf("after both commands, GOGC is %d, want %d", got, before)
	}
}
