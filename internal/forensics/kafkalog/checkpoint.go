package kafkalog

import (
	"bytes"
	"errors"
	"fmt"
)

// Checkpoint is the content of a checkpoint file. A leader-epoch-checkpoint has
// Epochs. The other files have Offsets, and only the file's name says whether
// they are high watermarks, recovery points or log start offsets.
type Checkpoint struct {
	Offsets []PartitionOffset
	Epochs  []EpochStart
}

// PartitionOffset is one entry of an offset checkpoint.
type PartitionOffset struct {
	Topic     string
	Partition int32
	Offset    int64
}

// EpochStart is the first offset of a leader epoch.
type EpochStart struct {
	Epoch  int32
	Offset int64
}

// ParseCheckpoint reads a version, a count and that number of entries. Like
// Kafka, it accepts an empty file.
func ParseCheckpoint(data []byte) (Checkpoint, error) {
	var c Checkpoint
	var lines, count int64
	for i, line := range splitLines(data) {
		if line = trim(line); len(line) == 0 {
			continue
		}
		var ok bool
		var want string
		switch lines++; lines {
		case 1:
			ok, want = string(line) == "0", "checkpoint version 0"
		case 2:
			count, ok = wholeNumber[int64](line)
			want = "the number of entries"
		default:
			ok, want = c.add(bytes.Fields(line)), `"TOPIC PARTITION OFFSET" or "EPOCH OFFSET"`
		}
		if !ok {
			return Checkpoint{}, fmt.Errorf("line %d: expected %s; copy the file again", i+1, want)
		}
	}
	if lines == 1 {
		return Checkpoint{}, errors.New("the checkpoint ends after its version; copy the file again")
	}
	if lines > 0 && lines-2 != count {
		return Checkpoint{}, fmt.Errorf("the checkpoint declares %d entries but has %d; copy the file again", count, lines-2)
	}
	return c, nil
}

func (c *Checkpoint) add(fields [][]byte) bool {
	n := len(fields)
	if n != 2 && n != 3 {
		return false
	}
	id, validID := wholeNumber[int32](fields[n-2])
	offset, validOffset := wholeNumber[int64](fields[n-1])
	if n == 2 {
		c.Epochs = append(c.Epochs, EpochStart{id, offset})
	} else {
		c.Offsets = append(c.Offsets, PartitionOffset{string(fields[0]), id, offset})
	}
	return validID && validOffset && isTopic(fields[0]) && (c.Epochs == nil || c.Offsets == nil)
}
