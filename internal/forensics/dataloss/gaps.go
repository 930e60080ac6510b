package dataloss

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mc/internal/forensics/datadir"
	"mc/internal/forensics/kafkalog"
	"mc/internal/forensics/logbundle"

	"mc/internal/forensics/procedure"
)

const (
	maxGaps        = 20 // for one partition
	collectAll     = "Collect server.log and state-change.log from every broker, with their rotated files."
	collectOlder   = "Collect the brokers' older rotated logs, or select a later period."
	compareRecords = "Check whether the partition still has every record that was acknowledged to a producer."
)

var (
	gapPossible = Gap{"Records were removed, and the logs do not show whether they were committed.", compareRecords}
	gapNoLeader = Gap{"The logs do not show the partition's leader or replicas.",
		"Collect state-change.log at INFO level from every broker, and the metadata log if the cluster uses KRaft."}
	gapOffline    = Gap{"The partition has no leader, and the logs do not show which replica was in sync.", collectAll}
	gapAssignment = Gap{"The logs do not show the partition's assignment. A replica that was never in the logged ISR may have some of the records.",
		"Run kafka-topics.sh --describe, and preserve the disk of any other replica."}
	gapErasure = Gap{"The partition has no leader, although a complete replica is running. If min.insync.replicas was set or ELR was disabled during the outage, " +
		"no replica is eligible, and an unclean election can discard records.",
		"Collect controller.log from every controller, with its rotated files, before you force an election."}
	gapEnabledAgain = Gap{"ELR was disabled during the outage. It is enabled again, but that change starts no election.",
		"Run " + procedure.PreferredElection + ", and collect the logs again."}
	gapWarning = Gap{"A broker truncated below its high watermark. That proves a loss, except in Kafka 2.8.0 to 3.4.0 (KAFKA-14704).",
		"Specify the release if it is another one. Otherwise collect state-change.log from every broker."}
	gapUntimed           = Gap{"Some lines have no timestamp, so the logs cannot rule out a loss.", collectAll}
	gapLegacy            = Gap{"The logs come from a release before 3.0, whose messages cannot rule out a loss.", compareRecords}
	gapEpochs            = Gap{"Some leader epochs are missing from the logs.", collectAll}
	gapUncleanNotCovered = Gap{"The brokers' logs do not cover an unclean election.", collectOlder}
	gapEventLimit        = Gap{
		fmt.Sprintf("Events were dropped at the limit of %d for one partition or %d MiB for all.", maxListEvents, maxStoredBytes>>20),
		"Select one topic, or check fewer files at a time."}
	gapInputLimit = Gap{
		fmt.Sprintf("The input exceeds a limit: %d partitions, %d metadata records, %d cluster events or %d log sources.", maxPartitions, maxMetadataRecords, maxListEvents, maxStreams),
		"Check fewer files at a time."}
	gapPeriod = Gap{"The logs have no lines in the selected period.", "Collect the logs of that period, or select another period."}
)

func (p *Partition) addGap(g Gap) {
	if len(p.Gaps) < maxGaps && !slices.Contains(p.Gaps, g) {
		p.Gaps = append(p.Gaps, g)
	}
}

func collectFrom(id int32) string {
	return fmt.Sprintf("Collect server.log and state-change.log from broker %d, with their rotated files.", id)
}

func gapBroker(id int32) Gap {
	return Gap{fmt.Sprintf("mc found no INFO lines from broker %d, or none that name it.", id), collectFrom(id)}
}

func gapServerLog(id int32) Gap {
	return Gap{fmt.Sprintf("The input has only the state changes of broker %d, which do not show truncations.", id), collectFrom(id)}
}

func gapElection(id int32) Gap {
	return Gap{fmt.Sprintf("The logs of broker %d do not show its offsets at an election.", id), collectFrom(id)}
}

func gapTruncation(id int32) Gap {
	return Gap{fmt.Sprintf("Broker %d truncated its log, and its high watermark at that time is not in the logs.", id), collectFrom(id)}
}

func gapDown(ids []int32) Gap {
	return Gap{fmt.Sprintf("No replica with all committed records is known to be running, and the logs cannot show what is on the disk of %s.", brokerList(ids)),
		"Collect the logs again after the restart."}
}

func gapUnrecognized(e *Event) Gap {
	return Gap{fmt.Sprintf("%s:%d resembles a truncation or leader change, but its format is unknown.", e.File, e.Line),
		"Read that line, and use the log files as Kafka wrote them if you have them."}
}

func gapUnattributed(e *Event) Gap {
	return Gap{fmt.Sprintf("%s does not show which broker wrote it.", e.File), "Put the logs of each broker in a separate folder."}
}

// describeInput sets the gaps and caveats that apply to all partitions.
func (r *Report) describeInput() {
	r.checkFiles()
	if r.Legacy = r.in.legacy; r.Legacy {
		r.Gaps = append(r.Gaps, gapLegacy)
	}
	if r.in.overflow {
		r.Gaps = append(r.Gaps, gapInputLimit)
	}
	if !r.First.IsZero() && !r.overlaps(r.First.UnixMilli(), r.Last.UnixMilli()) {
		r.Gaps = append(r.Gaps, gapPeriod)
	}
	for _, e := range r.in.nodeEvents {
		if e.Kind != kafkalog.Unrecognized && !e.isUnclean() || !r.overlaps(e.at, e.at) {
			continue
		}
		g := gapUnrecognized(e)
		if e.Kind != kafkalog.Unrecognized {
			g = Gap{fmt.Sprintf("%s has an unclean election for a topic that no other file names.", e.File), collectAll}
		}
		r.Gaps = append(r.Gaps, g)
		break
	}
	r.Caveats = []string{
		"Broker logs do not show which records were acknowledged. If producers use acks=1, any truncated record may have been acknowledged.",
	}
	if r.clusterStopped {
		r.Caveats = append(r.Caveats, "The logs end with a shutdown of all nodes, and cannot show later changes to their disks.")
	}
	r.hasUnalignedDeletion = slices.ContainsFunc(r.in.nodeEvents, r.in.isUnalignedDeletion)
	if !r.Metadata && !r.ZooKeeper && !r.Legacy {
		r.DumpCommand = `kafka-dump-log.sh --cluster-metadata-decoder --files "$(ls ` + r.metadataDir() + `/__cluster_metadata-0/*.log | paste -sd, -)" > metadata.dump.txt`
	}
}

func (r *Report) checkFiles() {
	const maxNamed = 3
	count := 0
	for _, f := range r.Files {
		var reason string
		switch topic, _, isSegment := datadir.IsSegment(f.Name); {
		case f.Err != nil:
			reason = fmt.Sprintf("%s was not read completely: %v.", f.Name, f.Err)
		case isSegment && topic == "" && f.Bytes > 0 && !r.Used(f):
			reason = fmt.Sprintf("%s is a segment outside a partition's folder, so it was not examined.", f.Name)
		case f.Kind == logbundle.Log && f.Damaged > 0:
			reason = fmt.Sprintf("%s has damaged lines.", f.Name)
		default:
			continue
		}
		if count++; count <= maxNamed {
			r.Gaps = append(r.Gaps, Gap{reason, "Collect the file again, or leave it out if Kafka did not write it."})
		}
	}
	if count > maxNamed {
		r.Gaps = append(r.Gaps, Gap{fmt.Sprintf("In total, %d files were not read completely.", count), "Collect those files again."})
	}
}

// plainPath matches the paths that need no quoting in a shell.
var plainPath = regexp.MustCompile(`^/[\w./-]+$`)

// metadataDir returns a controller's metadata directory, or a placeholder.
func (r *Report) metadataDir() string {
	for _, n := range r.Nodes {
		value := cmp.Or(n.Config["metadata.log.dir"], n.Config["log.dirs"], n.Config["log.dir"])
		if dir, _, _ := strings.Cut(strings.Trim(value, "[]"), ","); n.Controller && plainPath.MatchString(dir) {
			return dir
		}
	}
	return "LOG_DIR"
}
