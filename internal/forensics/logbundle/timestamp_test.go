package logbundle

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"mc/internal/test/proptest"
)

func TestTimestampsAgreeWithTimePackage(t *testing.T) {
	formats := []string{
		time.RFC3339, "2006-01-02T15:04:05.000000000Z07:00", "[2006-01-02 15:04:05,000]", "[2006-01-02 15:04:05]",
		"[2006-01-02 15:04:05,000 -0700]", "2006-01-02T15:04:05,000-07", "2006/01/02 15:04:05.0",
		"02 Jan 2006 15:04:05,000", "[02/Jan/2006:15:04:05 -0700]", "2006-01-02 15:04:05 UTC",
	}
	proptest.Check(t, func(t *rapid.T) {
		zone := time.FixedZone("", rapid.IntRange(-48, 56).Draw(t, "zone")*15*60)
		at := time.UnixMilli(rapid.Int64Range(1e12, 4e12).Draw(t, "time")).In(zone)
		for _, format := range formats {
			text := at.Format(format)
			want, err := time.Parse(format, text)
			must(err)
			zoned := strings.Contains(format, "07") || strings.Contains(format, "UTC")
			l := ParseLine(text + " INFO x")
			if l.Time != want.UnixMilli() || (l.Clock == UTC) != zoned || l.Coarse == strings.ContainsAny(format, ".,") || string(l.Message) != "x" {
				t.Fatalf("%s: line = %+v, want time %d", text, l, want.UnixMilli())
			}
		}
	})
}

func TestAmbiguousOrInvalidDateGivesNoTime(t *testing.T) {
	for _, date := range []string{"01/02/2026", "2026-02-30", "2026-13-01"} {
		if l := ParseLine("[" + date + " 01:02:03,004] INFO x"); l.Clock != NoClock || string(l.Message) != "x" {
			t.Errorf("%s: line = %+v", date, l)
		}
	}
}

func TestTimeline(t *testing.T) {
	for name, c := range map[string]struct {
		stamps []string
		clock  Clock
		want   string
	}{
		"midnight": {[]string{"23:59:59", "00:00:00", "23:59:59", "00:00:01", "15:00:00"}, TimeOfDay, "01 23:59, 02 00:00, 01 23:59, 02 00:00, 02 15:00"},
		"end of daylight saving time": {[]string{
			"2026-10-25T00:59:00Z [2026-10-25 02:59:00]", "2026-10-25T01:00:00Z [2026-10-25 02:00:00]", "2026-10-25T01:14:00Z [2026-10-25 02:01:00]",
		}, UTC, "25 00:59, 25 01:00, 25 01:01"},
		"late collection":     {[]string{"2026-10-25T09:00:00Z [2026-10-25 02:59:00]", "2026-10-25T09:00:01Z [2026-10-25 03:00:00]"}, Local, "25 02:59, 25 03:00"},
		"date from collector": {[]string{"2026-10-25T09:00:00Z 04:00:00.000"}, UTC, "25 09:00"},
	} {
		lines, _ := readText(t, strings.Join(c.stamps, " INFO x\n")+" INFO x\n")
		var got []string
		for _, l := range lines {
			if got = append(got, time.UnixMilli(l.Time).UTC().Format("02 15:04")); l.Clock != c.clock {
				t.Errorf("%s: clock = %d, want %d", name, l.Clock, c.clock)
			}
		}
		if s := strings.Join(got, ", "); s != c.want {
			t.Errorf("%s: times = %s, want %s", name, s, c.want)
		}
	}
}
