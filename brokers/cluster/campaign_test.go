package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestCutKeepsFlushedRecords(t *testing.T) {
	disk := t.TempDir()
	partition := filepath.Join(disk, "orders-0")
	var segment []byte
	for offset := uint64(10); offset < 15; offset++ {
		b := batch([]string{fmt.Sprint("v", offset)})
		binary.BigEndian.PutUint64(b, offset)
		segment = append(segment, b...)
	}
	if err := os.Mkdir(partition, 0o777); err != nil {
		t.Fatal(err)
	}
	for path, data := range map[string][]byte{
		filepath.Join(partition, "00000000000000000010.log"):    segment[:len(segment)-3], // the last batch is incomplete
		filepath.Join(disk, "recovery-point-offset-checkpoint"): []byte("0\n1\norders 0 12\n"),
	} {
		if err := os.WriteFile(path, data, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{"map[10:v10 11:v11 12:v12 13:v13]", "map[10:v10 11:v11]"} {
		if r, err := readReplica(partition); err != nil || r.Start != 10 || fmt.Sprint(r.Values) != want {
			t.Fatalf("got %+v, %v; want %s", r, err, want)
		}
		if err := cutTails(disk, func(n int) int { return n }); err != nil {
			t.Fatal(err)
		}
	}
}

func TestCampaignFlags(t *testing.T) {
	o, err := parseFlags(strings.Fields("--campaign d --seeds 2-4 --seeds 9"), io.Discard)
	if err != nil || !slices.Equal(o.seeds, []uint64{2, 3, 4, 9}) {
		t.Errorf("got %+v, %v", o, err)
	}
	for _, args := range []string{"--campaign d", "--seeds 1", "--judge mc", "--campaign d --seeds 1 file",
		"--campaign d --seeds 4-2", "--campaign d --seeds x", "--campaign d --seeds 1-99999"} {
		if _, err := parseFlags(strings.Fields(args), io.Discard); err == nil {
			t.Errorf("%s has no error", args)
		}
	}
}
