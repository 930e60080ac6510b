package logbundle

import (
	"bytes"
	"strings"
	"time"
)

// Durations in milliseconds.
const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

type timestamp struct {
	millis int64
	clock  Clock
	coarse bool
}

// ParseTime reads a timestamp in any form that a log entry may have. The result
// is like Line.Time, and the clock is NoClock if s is not a timestamp.
func ParseTime(s string) (millis int64, clock Clock) {
	t, _, _ := cutTimestamp([]byte(s))
	return t.millis, t.clock
}

// cutTimestamp reads a timestamp, which may be in brackets, from the start of b.
func cutTimestamp(b []byte) (t timestamp, rest []byte, ok bool) {
	rest = b
	inBrackets := byteAt(b, 0) == '['
	if inBrackets {
		rest = b[1:]
	}
	date, clock, rest := cutDate(rest)
	h, m, s := digits(rest, 0, 2), digits(rest, 3, 2), digits(rest, 6, 2)
	if h|m|s < 0 || h > 23 || m > 59 || s > 60 || rest[2] != ':' || rest[5] != ':' {
		return timestamp{}, b, false
	}
	t = timestamp{date + h*hour + m*minute + s*second, clock, true}
	rest = t.cutFraction(rest[8:])
	if clock == Local {
		rest = t.cutZone(rest)
	}
	if inBrackets {
		if byteAt(rest, 0) != ']' {
			return timestamp{}, b, false
		}
		rest = rest[1:]
	}
	return t, rest, true
}

// cutDate reads "2026-12-25 ", "25 Dec 2026 " or "Dec 25 ", after an optional
// weekday. It does not read 01/02/2026, whose order is ambiguous.
func cutDate(b []byte) (millis int64, clock Clock, rest []byte) {
	if byteAt(b, 3) == ' ' && position(weekdays, b) > 0 {
		b = b[4:]
	}
	var y, m, d int64
	switch {
	case len(b) < 12:
		return 0, TimeOfDay, b
	case (b[4] == '-' || b[4] == '/') && b[7] == b[4] && (b[10] == ' ' || b[10] == 'T' || b[10] == '_' || b[10] == '\t'):
		y, m, d, rest = digits(b, 0, 4), digits(b, 5, 2), digits(b, 8, 2), b[11:]
	case (b[2] == ' ' || b[2] == '-' || b[2] == '/') && b[6] == b[2]:
		y, m, d, rest = digits(b, 7, 4), position(months, b[3:]), digits(b, 0, 2), b[12:]
	case b[3] == ' ' && span(b, letter) == 3: // journalctl translates the month.
		rest = trimLeft(b[3:])
		if n := span(rest, digit); n > 0 && n <= 2 && is(rest, n, space) {
			return 0, TimeOfDay, rest[n+1:]
		}
	}
	if y < 1970 || m < 1 || m > 12 || d < 1 {
		return 0, TimeOfDay, b
	}
	date := time.Date(int(y), time.Month(m), int(d), 0, 0, 0, 0, time.UTC)
	if d > 28 && date.Day() != int(d) {
		return 0, TimeOfDay, b
	}
	return date.UnixMilli(), Local, trimLeft(rest)
}

const (
	months   = "JanFebMarAprMayJunJulAugSepOctNovDec"
	weekdays = "MonTueWedThuFriSatSun"
)

// position returns the number of the three-letter name with which b starts, or zero.
func position(names string, b []byte) int64 {
	if len(b) < 3 || !is(b, 0, upper) {
		return 0
	}
	return int64(strings.Index(names, string(b[:3]))+3) / 3
}

func (t *timestamp) cutFraction(b []byte) []byte {
	if c := byteAt(b, 0); c != '.' && c != ',' && c != ':' || !is(b, 1, digit) {
		return b
	}
	n := span(b[1:], digit)
	t.millis += digits(b, 1, min(n, 3)) * [...]int64{1: 100, 2: 10, 3: 1}[min(n, 3)]
	t.coarse = false
	return b[1+n:]
}

// cutZone reads a UTC offset. It skips an abbreviation such as CST, which
// several zones share.
func (t *timestamp) cutZone(b []byte) []byte {
	zone := skipSeparator(b)
	if n := span(zone, upper); n > 0 && (!is(zone, n, hostName) || zone[n] == '-' && is(zone, n+1, digit)) {
		switch name := zone[:n]; {
		case string(name) == "Z", string(name) == "UTC", string(name) == "GMT":
			t.clock, b, zone = UTC, zone[n:], zone[n:]
		case (n == 3 || n == 4) && name[n-1] == 'T', string(name) == "MSK":
			return zone[n:]
		}
	}
	sign, h := byteAt(zone, 0), digits(zone, 1, 2)
	if sign != '+' && sign != '-' || h < 0 || h > 18 {
		return b
	}
	offset, rest := h*hour, zone[3:]
	minutes := bytes.TrimPrefix(rest, []byte(":"))
	if m := digits(minutes, 0, 2); m >= 0 {
		offset, rest = offset+m*minute, minutes[2:]
	}
	if sign == '-' {
		offset = -offset
	}
	t.millis, t.clock = t.millis-offset, UTC
	return rest
}

// cutUnixTime reads a Unix time. The number of digits determines the unit, from
// seconds to nanoseconds.
func cutUnixTime(b []byte) (t timestamp, rest []byte, ok bool) {
	switch n := span(b, digit); n {
	case 10:
		t = timestamp{digits(b, 0, n) * second, UTC, true}
		rest = t.cutFraction(b[n:])
		return t, rest, true
	case 13, 16, 19:
		return timestamp{digits(b, 0, 13), UTC, false}, b[n:], true
	}
	return t, b, false
}

// timeline completes the timestamps of one source.
type timeline struct {
	last      timestamp
	collected int64 // the collector's time of the last entry
	zone      int64 // local time minus UTC, if last.clock is UTC
}

// advance sets last from an entry's own timestamp and the collector's.
func (l *timeline) advance(own, collected timestamp) {
	if own.clock < Local && collected.clock > own.clock {
		own = own.datedBy(collected)
	}
	switch {
	case own.clock == TimeOfDay && l.last.clock == TimeOfDay:
		// Threads write slightly out of order, also around midnight, and the
		// end of daylight saving time repeats an hour.
		own.millis += nearest(l.last.millis+10*hour-own.millis, day)
	case own.clock == Local && collected.clock == UTC && l.last.clock != Local:
		// A collector that stamps lines at once reveals the zone. The first
		// entry decides, so that a source does not mix two kinds of clock.
		zone := nearest(own.millis-collected.millis, 15*minute)
		delay := collected.millis - (own.millis - zone)
		prompt := -second < delay && delay < 10*second && max(zone, -zone) <= 14*hour && collected.millis != l.collected
		if prompt {
			l.zone = zone
		}
		if prompt || l.last.clock == UTC {
			own.millis, own.clock = own.millis-l.zone, UTC
		}
	}
	if own.clock != NoClock {
		l.last, l.collected = own, collected.millis
	}
}

// datedBy returns the collector's time of an entry that has no date. It keeps the
// entry's more exact time of day if the collector stamped the entry promptly.
func (t timestamp) datedBy(collected timestamp) timestamp {
	dated := t.millis + nearest(collected.millis-t.millis, 15*minute)
	if delay := collected.millis - dated; t.clock == TimeOfDay && !t.coarse && -second < delay && delay < 10*second {
		return timestamp{dated, collected.clock, false}
	}
	return collected
}

// nearest rounds x to a multiple of unit.
func nearest(x, unit int64) int64 {
	if x < 0 {
		return -nearest(-x, unit)
	}
	return (x + unit/2) / unit * unit
}
