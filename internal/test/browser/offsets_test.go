package browser

import (
	"net/url"
	"testing"
)

// TestReplicaShowsOwnView checks the step in which the leader commits a record and the follower does not know.
func TestReplicaShowsOwnView(t *testing.T) {
	h := explore(t)
	p := laptop(t, h, "start", url.Values{"tab": {"kip-101"}, "step": {"4"}})
	p.wantText(`[data-world="0"] [data-lane="b1"] [data-log]`, "offset 0", "committed", "high watermark 1", "LEO 1")
	const follower = `[data-world="0"] [data-lane="b2"] [data-log]`
	p.wantText(follower, "offset 0", "beyond HW", "high watermark 0", "LEO 1")
	p.refuseText(follower, "committed")
	p.quiet(h)
}
