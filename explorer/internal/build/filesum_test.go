package build

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSumDependsOnContentAndLength(t *testing.T) {
	sum := func(data []byte) string {
		path := filepath.Join(t.TempDir(), "program")
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := sumOf(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(got)
	}
	seen := map[string]bool{}
	for _, n := range []int{0, 1, blockSize - 1, blockSize, 2 * blockSize, 2*blockSize + 1} {
		changed := make([]byte, 2*blockSize+2)
		changed[n] = 1
		for _, data := range [][]byte{changed, make([]byte, n)} {
			got := sum(data)
			if seen[got] || got != sum(data) {
				t.Errorf("offset %d, length %d: the sum is not unique or not repeatable", n, len(data))
			}
			seen[got] = true
		}
	}
	if _, err := sumOf(t.TempDir()); err == nil {
		t.Error("reading a directory returned no error")
	}
}
