package kafkalog

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	recordings     = "../../../brokers/recorded/testdata/"
	stockRecording = recordings + "stock/p01-unclean-election-stock-logs-4.1.1.tar.gz"
	segmentFile    = "controller-1/data/__cluster_metadata-0/00000000000000000000.log"
	snapshotFile   = "controller-1/data/__cluster_metadata-0/00000000000000000658-0000000001.checkpoint"
	segmentDump    = "cli/kafka-dump-log-metadata.txt"
	snapshotDump   = "cli/kafka-dump-log-snapshot-658.txt"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// unpack returns the files of a recording by their paths below its top folder.
func unpack(t testing.TB, path string) map[string][]byte {
	data, err := os.ReadFile(path)
	check(t, err)
	unzipped, err := gzip.NewReader(bytes.NewReader(data))
	check(t, err)
	files := map[string][]byte{}
	for archive := tar.NewReader(unzipped); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return files
		}
		check(t, err)
		files[header.Name[strings.Index(header.Name, "/")+1:]], err = io.ReadAll(archive)
		check(t, err)
	}
}

func logMessages(files map[string][]byte) (messages [][]byte) {
	layout := regexp.MustCompile(`^(\[[^]]*\] [A-Z]+ |[0-9:.]+ [A-Z]+ +\S+ )`)
	for name, data := range files {
		if strings.HasSuffix(name, ".log") && name != segmentFile {
			for line := range bytes.Lines(data) {
				messages = append(messages, line[len(layout.Find(line)):])
			}
		}
	}
	return messages
}

func readDumps(t *testing.T, dumps ...[]byte) (records []*Record) {
	for _, dump := range dumps {
		var m MetadataReader
		for line := range bytes.Lines(dump) {
			r, err := m.Line(line)
			check(t, err)
			if r != nil {
				records = append(records, r)
			}
		}
	}
	return records
}

func describeRecords(records []*Record) (lines []string) {
	for _, r := range records {
		lines = append(lines, fmt.Sprintln(r.MetadataOffset, r.Time, r.Snapshot, r.Elected, r.Kind, describe(&r.Event)))
	}
	return lines
}

// The states that real nodes logged must equal the states derived from the
// metadata log, and no real message may be unrecognized.
func TestMessagesAgreeWithMetadata(t *testing.T) {
	paths, err := filepath.Glob(recordings + "e*.tar.gz")
	check(t, err)
	for _, path := range append(paths, stockRecording) {
		files := unpack(t, path)
		key := func(e *Event) string { return fmt.Sprintln(e.Topic, e.Partition, e.PartitionEpoch) }
		states := map[string]*Record{}
		for _, r := range ResolveMetadata(readDumps(t, files[segmentDump], files["metadata.dump.txt"])) {
			states[key(&r.Event)] = r
		}
		var p Parser
		compared := 0
		for _, message := range logMessages(files) {
			e := p.Parse(message)
			if e.Kind == Unrecognized {
				t.Errorf("%s: unrecognized: %s", path, message)
			}
			if e.PartitionEpoch == Unknown {
				continue
			}
			compared++
			r := states[key(e)]
			agrees := r != nil && (e.Leader == Unknown || e.Leader == r.Leader) &&
				(e.LeaderEpoch == Unknown || e.LeaderEpoch == r.LeaderEpoch) && (e.Kind != PartitionChanged || e.Unclean == r.Unclean)
			for i, list := range e.lists() {
				agrees = agrees && (*list == nil || slices.Equal(slices.Sorted(slices.Values(*list)), slices.Sorted(slices.Values(*r.lists()[i]))))
			}
			if !agrees {
				t.Errorf("%s: %s disagrees with %+v", path, message, r)
			}
		}
		if compared < 5 {
			t.Errorf("%s: compared only %d messages", path, compared)
		}
	}
}

func TestBinaryAgreesWithKafkaDumpLog(t *testing.T) {
	files := unpack(t, stockRecording)
	for name, dump := range map[string]string{segmentFile: segmentDump, snapshotFile: snapshotDump} {
		var got []*Record
		check(t, new(MetadataReader).ReadBinary(name, bytes.NewReader(files[name]), func(r *Record) { got = append(got, r) }))
		if diff := cmp.Diff(describeRecords(readDumps(t, files[dump])), describeRecords(got)); diff != "" || len(got) < 20 {
			t.Errorf("%s: %d records\n%s", name, len(got), diff)
		}
	}
	for name, data := range files {
		head := data[:min(128, len(data))]
		if IsMetadataLog(head) != strings.Contains(name, "/0000") || IsMetadataDump(head) != strings.Contains(name, "dump-log") {
			t.Errorf("%s is misclassified", name)
		}
	}
	segment := files[segmentFile]
	if !IsMetadataLog(segment[91:]) {
		t.Error("a segment that starts with a data batch is not recognized")
	}
	for want, data := range map[string][]byte{
		"byte 91: unexpected EOF":        segment[:200],
		"byte 91: the checksum is wrong": slices.Concat(segment[:200], segment[201:]),
		"byte 0: the header is invalid":  segment[1:],
	} {
		if err := new(MetadataReader).ReadBinary("", bytes.NewReader(data), func(*Record) {}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestPartialMetadata(t *testing.T) {
	files := unpack(t, stockRecording)
	whole, snapshot := files[segmentDump], files[snapshotDump]
	early, late := index(whole, "baseOffset: 100 "), index(whole, "baseOffset: 658 ")
	middle := index(whole, "baseOffset: 562 ")
	for name, c := range map[string]struct {
		dumps [][]byte
		want  string // topic, epochs and Unclean at offset 853, then the number of gaps
	}{
		"whole":             {[][]byte{whole}, "orders.v1 12 27 true, 0"},
		"copies":            {[][]byte{whole[early:], snapshot, whole, snapshot}, "orders.v1 12 27 true, 0"},
		"reversed segments": {[][]byte{whole[late:], whole[:late]}, "orders.v1 12 27 true, 0"},
		"after a snapshot":  {[][]byte{whole[late:], snapshot}, "orders.v1 12 27 true, 1"},
		"one file":          {[][]byte{slices.Concat(snapshot, []byte("Dumping 658.log\n"), whole[late:])}, "orders.v1 12 27 true, 1"},
		"no file header":    {[][]byte{slices.Concat(snapshot, whole[late:])}, "orders.v1 12 27 true, 1"},
		"missing segment":   {[][]byte{whole[:middle], whole[late:]}, "orders.v1 -2 -2 true, 1"},
		"mid-life":          {[][]byte{whole[late:]}, " -2 -2 true, 1"},
	} {
		got, gaps := "", 0
		for _, r := range ResolveMetadata(readDumps(t, c.dumps...)) {
			if r.MetadataOffset == 853 {
				got += fmt.Sprintf("%s %d %d %v, ", r.Topic, r.LeaderEpoch, r.PartitionEpoch, r.Unclean)
			}
			if r.AfterGap {
				gaps++
			}
		}
		if got += fmt.Sprint(gaps); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestClearedELRAndReplacedRecords(t *testing.T) {
	const start = `baseOffset: 0 partitionLeaderEpoch: 1
| payload: {"type":"TOPIC_RECORD","data":{"name":"t","topicId":"X"}}
| payload: {"type":"PARTITION_RECORD","data":{"partitionId":0,"topicId":"X","isr":[1],"eligibleLeaderReplicas":[2],"leader":1,"leaderEpoch":3,"partitionEpoch":5}}
`
	const change = `| payload: {"type":"PARTITION_CHANGE_RECORD","data":{"partitionId":0,"topicId":"X","isr":[2],"leader":2}}`
	const cleared = `baseOffset: 2 partitionLeaderEpoch: 2
| payload: {"type":"CLEAR_ELR_RECORD","data":{"topicName":"t"}}
`
	records := ResolveMetadata(readDumps(t, []byte(start+change), []byte(start+cleared+change)))
	if r := records[len(records)-1]; len(records) != 4 || r.LeaderEpoch != 4 || r.PartitionEpoch != 7 || !r.Unclean {
		t.Errorf("got %v", describeRecords(records))
	}
	for _, line := range []string{change[:30], change[:70], strings.Replace(change, "topicId", "other", 1), "| payload: Error at 5, skipping. x"} {
		if _, err := new(MetadataReader).Line([]byte(line)); err == nil {
			t.Errorf("no error for %s", line)
		}
	}
}

// Version 3 of PartitionChangeRecord states the leader epoch, which can rise without an election.
func TestPartitionChangeStatesLeaderEpoch(t *testing.T) {
	const start = `baseOffset: 0 partitionLeaderEpoch: 1
| payload: {"type":"PARTITION_RECORD","data":{"partitionId":0,"topicId":"X","isr":[1,2],"leader":1,"leaderEpoch":3,"partitionEpoch":5}}
| payload: {"type":"PARTITION_CHANGE_RECORD","version":3,"data":{"partitionId":0,"topicId":"X",`
	for fields, want := range map[string][2]int32{
		`"leader":2,"leaderEpoch":9`: {2, 9}, `"leaderEpoch":9`: {1, 9}, `"isr":[1],"leaderEpoch":-1`: {1, 3}, `"leader":2`: {2, 4},
	} {
		r := ResolveMetadata(readDumps(t, []byte(start+fields+"}}")))[1]
		if got := [2]int32{r.Leader, r.LeaderEpoch}; got != want {
			t.Errorf("%s: the leader and its epoch are %v, want %v", fields, got, want)
		}
	}
	// The frame, type and version, the partition and topic ID, and the tagged fields 1, 8 and 9.
	value := "\x01\x05\x03" + "\x00\x00\x00\x00" + strings.Repeat("x", uuidSize) +
		"\x03" + "\x01\x04\x00\x00\x00\x02" + "\x08\x01\x01" + "\x09\x04\x00\x00\x00\x09"
	if r, err := new(MetadataReader).decodeRecord([]byte(value)); err != nil || r.Leader != 2 || r.LeaderEpoch != 9 {
		t.Errorf("got %v and %v, want leader 2 in epoch 9", r, err)
	}
}
