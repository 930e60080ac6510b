package postmortem

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"mc/internal/base/english"
	"mc/internal/forensics/dataloss"
	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/validate"
	"mc/internal/report"
	"mc/model/evidence"
)

// maxListed limits the files or topics in an error message.
const maxListed = 10

const remedy = "collect server.log, state-change.log and controller.log at INFO level from every broker and controller"

// read analyzes the logs. It returns an error unless they mention a selected partition.
func read(ctx context.Context, q evidence.Query) (*dataloss.Report, error) {
	data, err := dataloss.Analyze(ctx, q.Paths, dataloss.Options{Topic: q.Topic, Partition: q.Partition, Since: q.Since, Until: q.Until, Release: q.Release,
		Progress: func(done, total int64) {
			q.Progress(fmt.Sprintf("reading logs: %s of %s", report.Size(done), report.Size(max(done, total))))
		}})
	switch {
	case err != nil || len(data.Partitions) > 0:
		return data, err
	case len(data.Files) == 0:
		return nil, errors.New("the input contains no regular files; " + remedy)
	case len(data.Topics) == 0:
		return nil, nothingReadable(inputOf(data, q).Files)
	case q.Topic != "" && !slices.Contains(data.Topics, q.Topic):
		if topic, index, ok := kafkalog.SplitPartition(q.Topic); ok && slices.Contains(data.Topics, topic) {
			return nil, fmt.Errorf("%q names a partition; use --topic %s --partition %d", q.Topic, topic, index)
		}
		return nil, fmt.Errorf("the logs do not mention topic %q; choose one of: %s", q.Topic, abridged(data.Topics, ", "))
	}
	return nil, fmt.Errorf("the logs do not mention that partition of %s; omit --partition to list the partitions", cmp.Or(q.Topic, "any topic"))
}

func nothingReadable(files []validate.LogFile) error {
	var failed, others []string
	for _, f := range files {
		if f.Error != "" {
			failed = append(failed, f.String())
		} else {
			others = append(others, f.String())
		}
	}
	return fmt.Errorf("no file mentions a Kafka partition; %s, or pass single lines to mc why\n  %s", remedy, abridged(append(failed, others...), "\n  "))
}

func abridged(items []string, separator string) string {
	return strings.Join(english.Abridge(items, maxListed), separator)
}

func inputName(paths []string) string {
	name := filepath.Base(paths[0])
	for _, suffix := range []string{".tar.gz", ".tgz", ".tar", ".zip"} {
		name = strings.TrimSuffix(name, suffix)
	}
	if len(paths) > 1 {
		name += fmt.Sprintf(" and %d more", len(paths)-1)
	}
	return name
}

func inputOf(data *dataloss.Report, q evidence.Query) validate.LogInput {
	in := validate.LogInput{Release: cmp.Or(q.Release, data.Release), Releases: data.Releases, First: data.First, Last: data.Last,
		Since: q.Since, Until: q.Until, DumpCommand: data.DumpCommand}
	for _, n := range data.Nodes {
		in.Nodes = append(in.Nodes, validate.LogNode{ID: n.ID, Broker: n.Broker, Controller: n.Controller,
			Release: n.Release, ClockOffset: n.ClockOffset.Milliseconds()})
	}
	in.Files = slices.Grow(in.Files, len(data.Files))
	for _, f := range data.Files {
		file := validate.LogFile{Name: f.Name, Kind: string(f.Kind), Used: data.Used(f), Bytes: f.Bytes,
			Lines: f.Lines, Entries: f.Entries, Damaged: f.Cut + f.Damaged}
		if f.Err != nil {
			file.Error = f.Err.Error()
		}
		in.Files = append(in.Files, file)
	}
	slices.SortStableFunc(in.Files, func(a, b validate.LogFile) int { return cmp.Compare(a.Name, b.Name) })
	return in
}
