package main

import (
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"mc/brokers/cluster/internal/campaign"
)

// failedSuffix marks the content of a failed log directory, which the broker cannot reach.
const failedSuffix = ".failed"

func (n *node) disk(i int) string { return filepath.Join(n.dir, fmt.Sprintf("disk%d", i)) }

func (n *node) metadataDir() string { return filepath.Join(n.dir, "metadata") }

// formatDir replaces dir with an empty directory that has a new directory ID, as
// kafka-storage.sh does for a new disk.
func (n *node) formatDir(dir string) error {
	if err := errors.Join(os.RemoveAll(dir), os.RemoveAll(dir+failedSuffix), os.Mkdir(dir, 0o777)); err != nil {
		return err
	}
	id := base64.RawURLEncoding.EncodeToString([]byte(rand.Text()[:16]))
	text := fmt.Sprintf("version=1\ncluster.id=%s\nnode.id=%d\ndirectory.id=%s\n", clusterID, n.id, id)
	return os.WriteFile(filepath.Join(dir, "meta.properties"), []byte(text), 0o666)
}

// failDir puts a file in the place of dir, so that the broker's next checkpoint fails.
func failDir(dir string) error {
	if err := os.Rename(dir, dir+failedSuffix); err != nil {
		return err
	}
	return os.WriteFile(dir, nil, 0o666)
}

func repairDir(dir string) error {
	if err := os.Remove(dir); err != nil {
		return err
	}
	return os.Rename(dir+failedSuffix, dir)
}

// cutTails simulates a power loss in a log directory. Of the n batches that each
// active segment has above its recovery point, it removes the last lose(n).
func cutTails(dir string, lose func(n int) int) error {
	checkpoint, err := os.ReadFile(filepath.Join(dir, "recovery-point-offset-checkpoint"))
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	flushed := map[string]int64{}
	for line := range strings.Lines(string(checkpoint)) {
		if f := strings.Fields(line); len(f) == 3 {
			flushed[f[0]+"-"+f[1]] = int64(integer(f[2]))
		}
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if all := segments(filepath.Join(dir, e.Name())); len(all) > 0 {
			if err := cutSegment(all[len(all)-1], flushed[e.Name()], lose); err != nil {
				return err
			}
		}
	}
	return nil
}

func cutSegment(path string, flushed int64, lose func(n int) int) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	var positions []int64
	err = batches(f, func(at int64, head []byte) bool {
		if batchBase(head) >= flushed {
			positions = append(positions, at)
		}
		return true
	})
	lost := lose(len(positions))
	if err != nil || lost == 0 {
		return err
	}
	return os.Truncate(path, positions[len(positions)-lost])
}

// segments returns the segment files of a partition's directory, oldest first.
func segments(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // a missing directory has no segments
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".log") {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// strayFolders returns the logs of a partition that a broker has set aside on a disk.
func strayFolders(disk, partition string) (paths []string) {
	entries, _ := os.ReadDir(disk) // a failed disk has no folders
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), partition+".") && strings.HasSuffix(e.Name(), "-stray") {
			paths = append(paths, filepath.Join(disk, e.Name()))
		}
	}
	return paths
}

// hasOtherTopic reports whether a partition's directory names a different topic ID.
func hasOtherTopic(dir string, id [16]byte) bool {
	text, err := os.ReadFile(filepath.Join(dir, "partition.metadata"))
	return err == nil && !strings.Contains(string(text), base64.RawURLEncoding.EncodeToString(id[:]))
}

// readReplica reads the records in a partition's directory, which a broker may be writing.
func readReplica(dir string) (campaign.Replica, error) {
	r := campaign.Replica{Values: map[int64]string{}}
	for i, path := range segments(dir) {
		data, err := os.ReadFile(path)
		if errors.Is(err, os.ErrNotExist) { // the broker has just deleted the segment
			return readReplica(dir)
		}
		if err != nil {
			return r, err
		}
		if i == 0 {
			if r.Start, err = strconv.ParseInt(strings.TrimSuffix(filepath.Base(path), ".log"), 10, 64); err != nil {
				return r, err
			}
		}
		read, _ := kgo.ProcessFetchPartition(kgo.ProcessFetchPartitionOpts{},
			&kmsg.FetchResponseTopicPartition{RecordBatches: data}, kgo.DefaultDecompressor(), nil)
		if read.Err != nil {
			return r, fmt.Errorf("%s: %w", path, read.Err)
		}
		for _, record := range read.Records {
			r.Values[record.Offset] = string(record.Value)
		}
	}
	return r, nil
}
