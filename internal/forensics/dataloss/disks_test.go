package dataloss

import (
	"archive/tar"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"
	"mc/internal/test/testtier"
)

// unpack returns the files of an archive in testdata.
func unpack(t *testing.T, name string) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}
	_, err := logbundle.Read(t.Context(), []string{"testdata/" + name}, logbundle.Handler{
		Raw: func(f *logbundle.File, r io.Reader) (bool, error) {
			data, err := io.ReadAll(r)
			files[f.Name] = &fstest.MapFile{Data: data}
			return true, err
		},
		End: func(f *logbundle.File) {
			if f.Kind == logbundle.Empty {
				files[f.Name] = &fstest.MapFile{}
			}
		}})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// uncleared lists the partitions in a folder that are lost or at risk, and counts the unknown ones.
func uncleared(t *testing.T, files fs.FS, dir string) (string, *Report) {
	t.Helper()
	sub, _ := fs.Sub(files, dir)
	r, err := AnalyzeFS(t.Context(), sub, Options{})
	if err != nil {
		t.Fatal(err)
	}
	var list []string
	unknown := 0
	for _, p := range r.Partitions {
		switch p.Verdict {
		case Lost:
			list = append(list, fmt.Sprint(p.Name(), " ", summary(p), " ", p.Preserve))
		case AtRisk:
			list = append(list, fmt.Sprintf("%s at risk %d-%d %v", p.Name(), p.Risk.First, p.Risk.Last, p.Preserve))
		case Unknown:
			unknown++
		}
	}
	return strings.Join(append(list, fmt.Sprint(unknown, " unknown")), "; "), r
}

// testdata/README.md describes the faults.
func TestRealDisks(t *testing.T) {
	files := unpack(t, "damaged-replicas-4.4.0.tar.zst")
	for dir, want := range map[string]string{
		"1-healthy":   "0 unknown",
		"2-reelected": "reelect-0 at risk 101-105 [1]; 5 unknown",
		"3-offline":   "flip-0 at risk 6-8 [1 3]; hole-0 at risk 108-134 [1 3]; nocache-0 at risk 100-159 [1]; reelect-0 lost 101-105@3 []; unclean-0 at risk 100-159 [1]; 0 unknown",
		"5-recovered": "flip-0 lost 6-8 [1 3]; hole-0 lost 108-134 [1 3]; nocache-0 lost 100-159@2 [1]; reelect-0 lost 101-105@3 []; unclean-0 lost 100-159@2 []; 0 unknown",
	} {
		if got, r := uncleared(t, files, dir); got != want || !slices.ContainsFunc(r.Caveats, func(s string) bool { return strings.Contains(s, "do not prove that nothing was lost") }) {
			t.Errorf("%s: got %q, want %q; caveats %q", dir, got, want, r.Caveats)
		}
	}
	if got, r := uncleared(t, files, "1-healthy/logs"); got != "0 unknown" || !strings.HasPrefix(r.Caveats[len(r.Caveats)-1], "No segment was examined") {
		t.Errorf("logs alone: got %q and %q", got, r.Caveats)
	}
	if _, r := uncleared(t, files, "1-healthy/disks"); slices.ContainsFunc(r.Partitions, func(p *Partition) bool { return p.Verdict != Unknown }) {
		t.Error("disks that agree gave a verdict without logs")
	}

	const segment = "1-healthy/disks/data2/hole-0/00000000000000000027.log"
	intact := files[segment]
	files[segment] = &fstest.MapFile{}
	if got, _ := uncleared(t, files, "1-healthy"); got != "hole-0 lost 27-53 [1 3]; 0 unknown" {
		t.Errorf("an emptied segment of the leader gave %q", got)
	}
	files[segment], files["1-healthy/00000000000000000027.log"] = intact, intact
	if got, r := uncleared(t, files, "1-healthy"); got != fmt.Sprint(len(r.Partitions), " unknown") {
		t.Errorf("a segment outside its folder gave %q", got)
	}
}

func TestLogsAndDisksDoNotOverruleEachOther(t *testing.T) {
	testtier.Long(t)
	files := unpack(t, "upgrade-4.3.1.tar.zst")
	if got, _ := uncleared(t, files, "rotated-logs"); got != "0 unknown" {
		t.Errorf("rotated logs with intact disks gave %q", got)
	}
	_, r := uncleared(t, files, "stale-replica")
	differs := false
	for _, p := range r.Partitions {
		differs = differs || p.Topic == "sessions" && len(p.Disks.Findings) > 0
	}
	if !differs {
		t.Error("the disks show no difference in the topic sessions")
	}
}

func TestRealCopies(t *testing.T) {
	testtier.Long(t)
	files := unpack(t, "copies-4.1.0.tar.zst")
	got, r := uncleared(t, files, "late-rejoin")
	for _, p := range r.Partitions {
		if got != "4 unknown" || slices.Equal(p.stale, []int32{3}) != (p.Topic == "deleted" || p.Topic == "aborted") || p.Disks.Findings != nil {
			t.Errorf("%s: got %q, the stale brokers %v and %v", p.Name(), got, p.stale, p.Disks.Findings)
		}
	}
	// Broker 3 logs the local deletion of this segment and of the one after it.
	const deleted = "/tiered-0/00000000000000000063.log"
	files["retention/data/n3/b"+deleted] = files["retention/data/n1/a"+deleted]
	if got, _ := uncleared(t, files, "retention"); got != "0 unknown" {
		t.Errorf("retention during the copy gave %q", got)
	}
	log := files["retention/logs/n3/server.log"]
	original := log.Data
	earlier := regexp.MustCompile(`.*tiered-0.*Incremented local.*\n`).Find(original)
	log.Data = bytes.Replace(original, earlier, bytes.Repeat(earlier, maxListEvents/4), 1)
	if got, r := uncleared(t, files, "retention"); got != "0 unknown" || !slices.ContainsFunc(r.Partitions, func(p *Partition) bool { return p.events.lacksStarts }) {
		t.Errorf("retention after many earlier deletions gave %q", got)
	} else if !strings.Contains(fmt.Sprint(r.Caveats), "The longest tail that was not compared is offsets ") {
		t.Errorf("no tail in %q", r.Caveats)
	}
	log.Data = original
	if _, r := uncleared(t, files, "retention/data"); slices.ContainsFunc(r.Partitions, func(p *Partition) bool { return p.Verdict != Unknown }) {
		t.Error("retention without its log lines gave a verdict")
	}
	for text, want := range map[string]string{"\x00\x00\x00\x00": "1 unknown", "0\n1\n7 0\n": "1 unknown", "0\n2\n0 0\n77 9999\n": "1 unknown", "\ufeff0\r\n1\r\n0  0\r\n": "0 unknown"} {
		files["retention/data/n2/a/orders-0/leader-epoch-checkpoint"].Data = []byte(text)
		if got, _ := uncleared(t, files, "retention"); got != want {
			t.Errorf("the epoch checkpoint %q gave %q", text, got)
		}
	}
}

func TestIgnoredFiles(t *testing.T) {
	const segment = "/00000000000000000000.log"
	files := fstest.MapFS{}
	for _, name := range []string{"t-0" + segment, "t-0/00000000000000000000.index", "other-0" + segment, "other-0/partition.metadata", "kafka-1/server.log"} {
		files[name] = &fstest.MapFile{}
	}
	var archive bytes.Buffer
	if w := tar.NewWriter(&archive); errors.Join(w.AddFS(files), w.Close()) != nil {
		t.Fatal("cannot write the archive")
	}
	dir := t.TempDir()
	files["copy.tar"] = &fstest.MapFile{Data: archive.Bytes()}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	in := newInput(Options{Topic: "t"})
	in.unselected = logbundle.MaxFiles
	read, err := logbundle.Read(t.Context(), []string{dir}, logbundle.Handler{Ignore: in.ignores})
	var got []string
	for _, f := range read {
		got = append(got, f.Name)
	}
	if want := []string{"copy.tar/kafka-1/server.log", "copy.tar/t-0" + segment, "kafka-1/server.log", "t-0" + segment}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestIncompleteDisks(t *testing.T) {
	all := unpack(t, "damaged-replicas-4.4.0.tar.zst")
	// without returns the healthy moment without the files whose names contain part.
	without := func(part string) fstest.MapFS {
		files := fstest.MapFS{}
		for name, f := range all {
			if name, ok := strings.CutPrefix(name, "1-healthy/"); ok && !strings.Contains(name, part) {
				files[name] = f
			}
		}
		return files
	}
	verdict := func(files fstest.MapFS) Verdict {
		r, err := AnalyzeFS(t.Context(), files, Options{Topic: "hole"})
		if err != nil {
			t.Fatal(err)
		}
		return r.Partitions[0].Verdict
	}
	if got := verdict(without("/hole-0/")); got != Unknown {
		t.Errorf("a selected topic without any folder is %v", got)
	}

	// The archive of the leader's disk ends before one of its segments.
	const leader, segment = "disks/data2/", "disks/data2/hole-0/00000000000000000027.log"
	var archive bytes.Buffer
	w, rest := tar.NewWriter(&archive), without(segment)
	maps.DeleteFunc(rest, func(name string, _ *fstest.MapFile) bool { return !strings.HasPrefix(name, leader) })
	if err := w.AddFS(rest); err != nil || w.Flush() != nil {
		t.Fatal(err)
	}
	files := without(leader)
	files["data2.tar"] = &fstest.MapFile{Data: archive.Bytes()}
	if got := verdict(files); got != Unknown {
		t.Errorf("a truncated archive gave %v", got)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if files["data2.tar"].Data = archive.Bytes(); verdict(files) != Lost {
		t.Errorf("a complete archive without the segment gave %v", verdict(files))
	}

	// A segment that mc cannot read is not a missing one.
	archive.Reset()
	w = tar.NewWriter(&archive)
	if err := errors.Join(w.AddFS(rest), w.WriteHeader(&tar.Header{Name: segment, Typeflag: tar.TypeLink, Linkname: "other"}), w.Close()); err != nil {
		t.Fatal(err)
	}
	if files["data2.tar"].Data = archive.Bytes(); verdict(files) != Unknown {
		t.Errorf("a hard link in place of the segment gave %v", verdict(files))
	}
	files = without(segment)
	if files[segment+".xz"] = (&fstest.MapFile{Data: []byte("\xfd7zXZ\x00")}); verdict(files) != Unknown {
		t.Errorf("a segment that is compressed with xz gave %v", verdict(files))
	}

	files = without("disks/")
	files["controller-9/00000000000000000000.log"] = all["1-healthy/disks/data9/__cluster_metadata-0/00000000000000000000.log"]
	if got, r := uncleared(t, files, "."); got != "0 unknown" || !r.Metadata {
		t.Errorf("a metadata log in a folder that is named like a partition gave %q", got)
	}
	batches := files["controller-9/00000000000000000000.log"].Data
	for len(batches) > 0 && (batches[22] != 0 || !kafkalog.IsCertainlyMetadataLog(batches[:min(512, len(batches))])) {
		batches = batches[12+binary.BigEndian.Uint32(batches[8:]):]
	}
	if len(batches) == 0 {
		t.Error("no NoOpRecord of a real metadata log was recognized")
	}
}

// A metadata dump can be older than the disks, and lack a replica that has since been added.
func TestTextLogsReplaceOlderMetadata(t *testing.T) {
	change := func(metadata bool, epoch int32, isr ...int32) *Event {
		e := &Event{Event: kafkalog.NewEvent(kafkalog.ISRUpdated), Metadata: metadata, at: int64(epoch), stream: &stream{}}
		e.PartitionEpoch, e.ISR, e.Replicas = epoch, isr, isr
		return e
	}
	r, p := &Report{in: newInput(Options{})}, &Partition{Topic: "t", Replicas: []int32{1, 3}}
	for dumped, want := range map[int32][]int32{4: {1, 3}, 6: {1, 2}} {
		if s := r.finalState(p, []*Event{change(true, dumped, 1, 2), change(false, 5, 1, 3)}); !slices.Equal(s.ISR, want) || !slices.Equal(s.Replicas, want) {
			t.Errorf("a dump of partition epoch %d gave %+v", dumped, s)
		}
	}
}
