package dataloss

import (
	"fmt"
	"strings"
	"time"
)

const day = 24 * time.Hour

// bound is one end of the requested period.
type bound struct {
	text            string
	time            time.Time
	timeOfDay, date bool
}

func parsePeriod(sinceText, untilText string) (since, until bound, err error) {
	if since, err = parseBound(sinceText); err == nil {
		until, err = parseBound(untilText)
	}
	if until.date {
		until.time = until.time.Add(day - time.Millisecond)
	}
	return since, until, err
}

func parseBound(text string) (bound, error) {
	s := strings.ToUpper(strings.Join(strings.Fields(strings.Trim(text, "[] ")), " "))
	if s == "" {
		return bound{}, nil
	}
	if t, err := time.Parse(time.DateOnly, s); err == nil {
		return bound{text: text, time: t, date: true}, nil
	}
	for _, date := range []string{"", "2006-01-02 ", "2006-01-02T"} {
		for _, clock := range []string{"15:04:05", "15:04"} {
			for _, zone := range []string{"", "Z07:00", "Z0700", " Z07:00", " Z0700", " UTC"} {
				if t, err := time.Parse(date+clock+zone, s); err == nil {
					return bound{text: text, time: t.UTC(), timeOfDay: date == ""}, nil
				}
			}
		}
	}
	return bound{}, fmt.Errorf("%q is not a time; use a form such as 14:30:00, 2026-03-01 or 2026-03-01T14:30:00Z", text)
}

// resolve gives a time of day the date that puts it nearest to the logs.
func (b bound) resolve(first, last time.Time) (time.Time, error) {
	if !b.timeOfDay {
		return b.time, nil
	}
	t := first.Truncate(day).Add(b.time.Sub(b.time.Truncate(day)))
	if t.Before(first) {
		t = t.Add(day)
	}
	if !t.Add(day).After(last) {
		return t, fmt.Errorf("the logs contain the time %q on several days; add a date, as in %s", b.text, t.Format("2006-01-02T15:04:05"))
	}
	if before := t.Add(-day); t.Sub(last) > first.Sub(before) {
		return before, nil
	}
	return t, nil
}

func (r *Report) setPeriod(since, until bound) (err error) {
	if r.Since, err = since.resolve(r.First, r.Last); err != nil {
		return err
	}
	if r.Until, err = until.resolve(r.First, r.Last); err != nil {
		return err
	}
	if since.text != "" && until.text != "" && r.Until.Before(r.Since) {
		return fmt.Errorf("the period ends at %q, before it starts at %q; swap the times or add dates", until.text, since.text)
	}
	return nil
}

// overlaps reports whether an interval meets the requested period. An end of 0
// is unknown.
func (r *Report) overlaps(from, to int64) bool {
	return (r.Since.IsZero() || to == 0 || to >= r.Since.UnixMilli()) &&
		(r.Until.IsZero() || from == 0 || from <= r.Until.UnixMilli())
}
