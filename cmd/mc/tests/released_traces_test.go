package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"mc/internal/test/testtier"
)

// traceCommand runs mc, requires an exit code, and returns both outputs.
func traceCommand(t *testing.T, want int, args ...string) string {
	t.Helper()
	var out strings.Builder
	if code := mc(args, &out, &out); int(code) != want {
		t.Errorf("mc %s: exit code %d, want %d\n%.1500s", strings.Join(args, " "), code, want, out.String())
	}
	return out.String()
}

// reformatted returns the forms that editors, formatters and Windows give a JSON file.
func reformatted(t *testing.T, text []byte) map[string][]byte {
	t.Helper()
	var indented bytes.Buffer
	var value any
	if err := errors.Join(json.Indent(&indented, text, "", "\t"), json.Unmarshal(text, &value)); err != nil {
		t.Fatal(err)
	}
	sorted, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	wide, err := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+string(text))))
	if err != nil {
		t.Fatal(err)
	}
	windows := "\ufeff" + strings.ReplaceAll(strings.TrimSpace(indented.String()), "\n", "\r\n")
	return map[string][]byte{"windows": []byte(windows), "sorted": sorted, "utf-16": wide}
}

func TestReleasedTracesReplay(t *testing.T) {
	testtier.Long(t)
	files, err := filepath.Glob("../../../internal/testdata/released/*/traces/*.json")
	if err != nil || len(files) < 13 {
		t.Fatalf("%d traces: %v", len(files), err)
	}
	for _, file := range files {
		traceCommand(t, 0, "replay", file)
		if !testtier.Full() && filepath.Base(file) != "kafka-search.json" {
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for form, text := range reformatted(t, text) {
			variant := filepath.Join(t.TempDir(), form+"-"+filepath.Base(file))
			if err := os.WriteFile(variant, text, 0o666); err != nil {
				t.Fatal(err)
			}
			traceCommand(t, 0, "replay", variant)
		}
	}
	const first = "../../../internal/testdata/released/c89cdd8/"
	traceCommand(t, 0, "replay", first+"traces/kafka-search.json", "--as", "kip-101")
	traceCommand(t, 0, "replay", first+"traces/kafka-alter-partition.json", "--as", "kip-966")
	traceCommand(t, 0, "show", first+"traces/kafka-alter-partition.json", "--format", "itf")
	traceCommand(t, 0, "check", "-q", first+"specs/exported-script.yaml")
	traceCommand(t, 0, "check", "-q", first+"specs/lag-shrink-by-the-leader.yaml")
}

// correctedTraces lists the traces of release c89cdd8 that a model correction
// changes, with the step and a part of the correction.
var correctedTraces = map[string][2]string{
	"min-isr-refuses-before-the-append": {"step 26", "min.insync.replicas does not move"},
	"r05-kafka-7128-proposed-broken":    {"step 9", "KAFKA-18991"},
	"r07-kafka-7415-broken":             {"step 10", "members of the ISR and the ELR"},
	"r08-kafka-7897-half":               {"step 6", "members of the ISR and the ELR"},
	"r14-kafka-13141-broken":            {"step 8", "KAFKA-18991"},
	"r20-kafka-15221-broken":            {"step 16", "KAFKA-18991"},
	"r26-kafka-19522-broken":            {"step 1", "epoch cache on every restart"},
	"v05-sender-epoch-not-checked":      {"step 5", "epoch cache on every restart"},
	"v08-diverging-fetch-counted":       {"step 8", "KAFKA-18991"},
	"v18-expand-below-epoch-start":      {"step 9", "KAFKA-18991"},
}

// TestFirstReleaseTraces replays the trace, and checks the exported script, of
// every spec that release c89cdd8 shipped.
func TestFirstReleaseTraces(t *testing.T) {
	testtier.Long(t)
	files, err := filepath.Glob(filepath.Join(unpackTraces(t), "*.json"))
	if err != nil || len(files) != 133 {
		t.Fatalf("%d traces: %v", len(files), err)
	}
	for i, file := range files {
		base := strings.TrimSuffix(file, ".json")
		if want, corrected := correctedTraces[filepath.Base(base)]; corrected {
			if got := traceCommand(t, 75, "replay", file); !strings.Contains(got, want[0]+" ") || !strings.Contains(got, want[1]) {
				t.Errorf("%s: want %q in:\n%s", file, want, got)
			}
			for _, format := range testtier.Sample([]string{"text", "html", "itf", "markdown", "dot", "sequence"}, 1) {
				traceCommand(t, 0, "show", file, "--format", format)
			}
		} else if testtier.Full() || i%40 == 0 {
			traceCommand(t, 0, "replay", file)
			traceCommand(t, 0, "show", file, "--format", "itf")
			if filepath.Base(base) == "r30-kafka-15510-broken" { // the corrected model has no violation here
				traceCommand(t, 12, "check", "-q", base+".yaml", "--set", "kafka_version=mc-f4025b4")
				continue
			}
			traceCommand(t, 0, "check", "-q", base+".yaml")
		}
	}
}

func unpackTraces(t *testing.T) string {
	t.Helper()
	packed, err := os.ReadFile("../../../internal/testdata/released/c89cdd8/shipped-traces.tar.gz")
	if err != nil {
		t.Fatal(err)
	}
	plain, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for archive := tar.NewReader(plain); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return dir
		} else if err != nil {
			t.Fatal(err)
		}
		if header.Typeflag != tar.TypeReg {
			continue
		}
		text, err := io.ReadAll(archive)
		if err := errors.Join(err, os.WriteFile(filepath.Join(dir, filepath.Base(header.Name)), text, 0o666)); err != nil {
			t.Fatal(err)
		}
	}
}
