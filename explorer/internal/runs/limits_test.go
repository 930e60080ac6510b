package runs_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"mc/explorer/internal/runs"
	"mc/explorer/internal/runs/runstest"
)

func TestLargeManifests(t *testing.T) {
	file := filepath.Join(t.TempDir(), "run.json")
	want, got := progress{Spec: strings.Repeat("x", 1<<20)}, progress{}
	if err := runs.WriteManifest(runs.OS{}, file, want); err != nil {
		t.Fatal(err)
	}
	if err := runs.ReadManifest(runs.OS{}, file, &got); err != nil || got.Spec != want.Spec {
		t.Fatalf("a large manifest is not read back: %v", err)
	}
	for _, size := range []int64{16 << 20, 256<<20 + 1} {
		if err := os.Truncate(file, size); err != nil {
			t.Fatal(err)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		err := runs.ReadManifest(runs.OS{}, file, &got)
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; !refused(err) || used > 4<<20 {
			t.Errorf("%d bytes: %v after allocating %d bytes", size, err, used)
		}
	}
}

func TestDenseManifestIsRefused(t *testing.T) {
	d := runstest.NewMemory()
	objects := make([]struct{}, 100_000)
	mustWrite(t, d, objects)
	if err := runs.ReadSummary(d, path, &objects); !refused(err) {
		t.Errorf("got %v, want a refusal", err)
	}
}
