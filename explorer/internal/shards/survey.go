package shards

import (
	"path/filepath"
	"regexp"
	"strings"

	"mc/explorer/internal/runs"
)

// Summary is the part of a plan that every version writes.
type Summary[T any] struct {
	Run    string
	Number int
	Work   Work
	Level  int
	Tasks  []struct{}
	Search T
}

// LatestSummary reads the latest plan, whichever build wrote it.
func LatestSummary[T any](f Folder) (*Summary[T], error) {
	last, err := f.lastPlan()
	if err != nil {
		return nil, err
	}
	var s Summary[T]
	path := f.path(planName(last))
	if err := runs.ReadSummary(f.Disk, path, &s); err != nil {
		return nil, err
	}
	if s.Number != last {
		return nil, &runs.Damaged{Path: path, What: "the plan number in the file does not match the file name"}
	}
	return &s, nil
}

var (
	recordName = regexp.MustCompile(`^(plan-\d{6,}|(report|failed)-\d{6,}-\d{3,})\.json(\.[0-9a-f]{16}\.tmp)?$`)
	initName   = regexp.MustCompile(`^(\d+-[a-z]+-000000-000\.run(\.tmp)?|plan-000001\.json\.[0-9a-f]{16}\.tmp)$`)
)

// FromInit reports whether a run writes a file of this name before its first plan.
func FromInit(name string) bool { return initName.MatchString(name) }

// Split separates the files of a sharded run from other files. A file needs
// both the name and the first bytes of a run file. Next to the run's manifest,
// a numbered name is enough, so that damaged files are recognized too.
func Split(d runs.Disk, dir string, names []string, manifest bool) (own, other []string) {
	for _, name := range names {
		numbered := ownName.MatchString(name) || recordName.MatchString(name)
		regular, marked := runs.Sniff(d, filepath.Join(dir, name))
		if marked && (numbered || strings.TrimSuffix(name, ".tmp") == "result.json") || regular && numbered && manifest {
			own = append(own, name)
		} else {
			other = append(other, name)
		}
	}
	return own, other
}
