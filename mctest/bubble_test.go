package mctest_test

import (
	"testing"
	"testing/synctest"
	"time"

	"mc/explorer"
	"mc/mctest"
)

func TestCheckInBubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mctest.Check(t, stairs(false, 5000), mctest.With(explorer.Options{Check: []string{"within", "arrives"}}))
	})
	in(t, t.TempDir(), "bubble", false, nil, "within: violated after 3 steps", "counts: golden file", "the test continues", "!panic")
}

func TestDriveInBubble(t *testing.T) {
	type height struct{ Value int }
	synctest.Test(t, func(t *testing.T) {
		var start time.Time
		mctest.Drive(t, stairs(false, 3), func(step mctest.Step) error {
			if step.Action == "init" {
				start = time.Now()
			} else {
				time.Sleep(time.Hour)
			}
			return nil
		}, func() height { return height{int(time.Since(start).Hours())} })
	})
}
