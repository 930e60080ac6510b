package validate

import (
	"context"
	"errors"

	"mc/internal/check/registry"
	"mc/model/evidence"
	"mc/traces"
)

// LogChecker checks all partitions that a query selects. It may call detailed,
// which runs Entry.Validate on one partition of the query's only path. The
// result has Logs set.
type LogChecker func(ctx context.Context, q evidence.Query,
	detailed func(o evidence.Options, maxStates int) (*Validation, error)) (*Validation, error)

// CheckLogs answers a query with the entry's LogChecker, or with Validate if the
// entry has none. The query replaces o.Options and o.Places.
func CheckLogs(ctx context.Context, e *registry.Entry, q evidence.Query, o Options) (*Validation, error) {
	if len(q.Paths) == 0 {
		return nil, &evidence.InputError{Err: errors.New("no logs were given")}
	}
	detailed := func(selected evidence.Options, maxStates int) (*Validation, error) {
		o.Options, o.Places = selected, maxStates
		v, err := Validate(ctx, e, q.Paths[0], o)
		if bad := (*BadRecording)(nil); errors.As(err, &bad) {
			err = &evidence.InputError{Err: err}
		}
		return v, err
	}
	own, _ := e.Logs.(*reader)
	if own == nil || own.check == nil {
		selected, err := q.Options()
		if err != nil {
			return nil, err
		}
		return detailed(selected, q.MaxStates)
	}
	v, err := own.check(ctx, q, detailed)
	if err != nil {
		return nil, err
	}
	v.Model, v.Profile = e.Name(), e.Profile(nil)
	if v.Trace == nil || v.Constants != nil {
		return v, nil
	}
	in, err := e.Instantiate(v.Trace.Constants, nil)
	if err != nil {
		return nil, err
	}
	v.Constants = in.Settings
	for _, f := range []*traces.File{v.Course, v.Trace} {
		f.MC, f.Constants = o.Version, registry.Notable(v.Constants)
	}
	return v, nil
}
