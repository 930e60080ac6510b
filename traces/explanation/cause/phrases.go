package cause

// This file has the phrases that several kinds of decision share.

import (
	"fmt"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/model/view"
)

// paragraph joins the sentences that are not empty.
func paragraph(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(sentences), func(s string) bool { return s == "" }), " ")
}

// names lists records, as in "r1 and r2".
func names(records ...record) string {
	var all []string
	for _, x := range records {
		all = append(all, english.RecordName(x.Text))
	}
	return view.RecordList(all)
}

// cacheSentence lists a replica's epoch cache. It returns "" if the protocol has none.
func cacheSentence(r replica) string {
	entries, ok := r.epochCache()
	switch {
	case !ok:
		return ""
	case entries == nil && r.records() != nil:
		return fmt.Sprintf("%s's epoch cache is empty, although its log has %s.", r.name, names(r.records()...))
	case entries == nil:
		return r.name + "'s epoch cache is empty."
	}
	var items []string
	for _, e := range entries {
		items = append(items, fmt.Sprintf("epoch %d from offset %d", e.epoch, e.start))
	}
	return fmt.Sprintf("%s's epoch cache has only %s.", r.name, english.List(items, "and"))
}

// progressClause says what a leader knows of a follower's log.
func progressClause(leader, follower replica) string {
	switch leo := leader.recordedLEO(follower.name); {
	case leo != unknown:
		return fmt.Sprintf("%s last fetched from offset %d", follower.name, leo)
	case leader.showsRecordedLEO(follower.name):
		return fmt.Sprintf("%s has recorded no fetch from %s", leader.name, follower.name)
	}
	return fmt.Sprintf("%s's LEO is %d", follower.name, follower.leo())
}
