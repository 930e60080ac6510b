package traces_test

import (
	"runtime"
	"strings"
	"testing"

	"mc/traces"
)

func TestEmptyStepsAreRefusedInBoundedMemory(t *testing.T) {
	text := []byte(`{"schema":"mc.trace/1","steps":[` + strings.Repeat("{},", 1_000_000) + "{}]}")
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := traces.Parse(text)
	runtime.ReadMemStats(&after)
	if err == nil || !strings.Contains(err.Error(), `key "steps" has too many empty`) {
		t.Errorf("got error %v", err)
	}
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > uint64(len(text)) {
		t.Errorf("refusing %d bytes allocated %d", len(text), allocated)
	}
}
