package dataloss_test

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"mc/internal/forensics/dataloss"
)

// BenchmarkAnalyze compares the analysis of a tar.gz archive with "gzip -dc".
// The flag -artifacts of go test keeps the archive.
func BenchmarkAnalyze(b *testing.B) {
	const partitions = 10_000
	for _, megabytes := range []int64{100, 1000} {
		b.Run(fmt.Sprintf("%dMB", megabytes), func(b *testing.B) {
			dir, archive := b.TempDir(), filepath.Join(b.ArtifactDir(), "logs.tar.gz")
			b.SetBytes(writeWorkload(b, dir, partitions, megabytes*1e6))
			archiveWorkload(b, dir, archive)
			for b.Loop() {
				analyzeWorkload(b, archive, partitions)
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys>>20), "peak-MiB")
			start := time.Now()
			if err := exec.Command("gzip", "-dc", archive).Run(); err != nil {
				b.Log("no comparison with gzip:", err)
				return
			}
			b.ReportMetric(b.Elapsed().Seconds()/float64(b.N)/time.Since(start).Seconds(), "x-gzip")
		})
	}
}

func TestBenchmarkWorkload(t *testing.T) {
	dir := t.TempDir()
	writeWorkload(t, dir, 30, 3e6)
	analyzeWorkload(t, dir, 30)
}

// analyzeWorkload checks that only the first partition lost records.
func analyzeWorkload(t testing.TB, path string, partitions int) {
	report, err := dataloss.Analyze(t.Context(), []string{path}, dataloss.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if len(report.Partitions) != partitions {
		t.Fatalf("%d partitions, want %d", len(report.Partitions), partitions)
	}
	if p := report.Partitions[0]; p.Verdict != dataloss.Lost || p.Findings[0].Last-p.Findings[0].First+1 != workloadLoss {
		t.Fatalf("want %d lost records: %+v", workloadLoss, p)
	}
	for _, p := range report.Partitions[1:] {
		if p.Verdict != dataloss.NoLossSeen {
			t.Fatalf("want no loss: %+v", p)
		}
	}
}

func archiveWorkload(t testing.TB, dir, archive string) {
	f, err := os.Create(archive)
	if err != nil {
		t.Fatal(err)
	}
	z := gzip.NewWriter(f)
	w := tar.NewWriter(z)
	if err := errors.Join(w.AddFS(os.DirFS(dir)), w.Close(), z.Close(), f.Close()); err != nil {
		t.Fatal(err)
	}
}
