package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"mc/internal/report/judge"
)

func TestSkippedWriteOfAnAliasIsNoSuccess(t *testing.T) {
	workspace(t, map[string]string{"Film.cfg": "INIT Init NEXT Next INVARIANT Inv ALIAS Frame", "Film.tla": `---- MODULE Film ----
EXTENDS Integers, TLC, SVG, Json
VARIABLE x
Init == x = 0
Next == x' = x + 1
Inv == x < 2
Frame == [level |-> TLCGet("level"), drawn |-> SVGSerialize(Rect(0, 0, x, 1, <<>>), "frame_", x), saved |-> JsonSerialize("frame.json", <<x>>)]
====`})
	stdout, stderr := runLine(t, judge.Safety, "check -q Film.tla --full -o t.json")
	wantText(t, flat(stderr), "does not write the files of an ALIAS (SVGSerialize at Film.tla:7")
	wantText(t, flat(stdout), "exitValue |-> 1", "saved = FALSE")
	replayed, _ := runLine(t, judge.OK, "replay t.json")
	if files, _ := filepath.Glob("frame*"); files != nil || strings.Contains(stdout+replayed, "success") {
		t.Errorf("got the files %v and:\n%s%s", files, stdout, replayed)
	}
}
