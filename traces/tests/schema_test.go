package traces_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"io/fs"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mc/internal/test/testtier"
	"mc/model"
	"mc/model/former"
	"mc/traces"
)

// releasedTraces returns the text of each trace that a release has written, by path.
func releasedTraces(t *testing.T) map[string][]byte {
	t.Helper()
	root, texts := os.DirFS("../../internal/testdata/released"), map[string][]byte{}
	err := fs.WalkDir(root, ".", func(path string, _ fs.DirEntry, err error) error {
		name, isCompressed := strings.CutSuffix(path, ".gz")
		if err != nil || !strings.HasSuffix(name, ".json") {
			return err
		}
		text, err := fs.ReadFile(root, path)
		if err == nil && isCompressed {
			text, err = gunzip(text)
		}
		if bytes.HasPrefix(text, []byte("{\n"+`"schema":"mc.trace/`)) {
			texts[path] = text
		}
		return err
	})
	if err != nil || len(texts) < 100 {
		t.Fatalf("found %d traces: %v", len(texts), err)
	}
	return texts
}

func gunzip(data []byte) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(reader)
}

// content returns everything that a trace says, without its version and its checksums.
func content(t *testing.T, f *traces.File) string {
	t.Helper()
	bare := *f
	bare.Schema, bare.Checksum, bare.Steps = "", "", nil
	for i, step := range f.Steps {
		step.Sum, step.Frame = "", *f.Frame(i + 1)
		bare.Steps = append(bare.Steps, step)
	}
	text, err := json.Marshal(bare)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestReleasedTracesAreWrittenInTheNewestFormat(t *testing.T) {
	testtier.Long(t)
	for path, text := range releasedTraces(t) {
		t.Run(path, func(t *testing.T) {
			stored := read(t, text)
			want := content(t, stored)
			again := read(t, rendered(t, stored, "json"))
			if again.Schema != "mc.trace/21" && again.Schema != "mc.trace/22" {
				t.Errorf("the format is %s", again.Schema)
			}
			if got := content(t, again); got != want {
				t.Errorf("the content has changed (-stored +written):\n%.2000s", cmp.Diff(want, got))
			}
		})
	}
}

func init() {
	former.Register("renamed", former.Table{Constants: map[string]string{"kills": "crashes"}})
}

// A program that lacks the model of an earlier trace writes the former names in the newest format.
func TestFormerNamesInTheNewestFormat(t *testing.T) {
	f := &traces.File{MC: "test", Model: "renamed", Constants: map[string]string{"kills": "1"}, Verdict: model.Violated,
		Closed: &traces.Fix{Rules: "kills=0"}, Start: traces.Frame{State: []byte("0")}, Steps: []traces.Event{}}
	var text bytes.Buffer
	if err := f.Write(&text); err != nil {
		t.Fatal(err)
	}
	got := read(t, text.Bytes())
	if !maps.Equal(got.Constants, map[string]string{"crashes": "1"}) || got.Closed.Rules != "crashes=0" {
		t.Errorf("got the constants %v and the fix %s", got.Constants, got.Closed.Rules)
	}
	if err := got.Verify(); err != nil {
		t.Error(err)
	}
}
