package protocol

import "testing"

// Kafka's LeaderEpochFileCache.assign changes nothing for the latest epoch, unless the start offset falls.
func TestAssignToTheLatestEpoch(t *testing.T) {
	// Before KAFKA-7415, two epochs could have the same start offset.
	before := EpochCache{Some[Offset](0), Some[Offset](2), Some[Offset](2)}
	for start, want := range map[Offset]EpochCache{
		3: before,
		2: before,
		1: {0: Some[Offset](0), 2: Some[Offset](1)},
	} {
		got := before
		if got.assign(2, start); got != want {
			t.Errorf("assign(2, %d) gives %v, want %v", start, got, want)
		}
	}
}
