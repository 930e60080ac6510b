package dataloss

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// These real clusters ran with Kafka's default log levels and layout. Each truth
// file compares the records acknowledged with acks=all with those consumed at the
// end. Paths and host details in the logs were replaced.
const (
	stockDir = "../../../brokers/recorded/testdata/stock/"
	// Broker 998 stops, broker 17 is killed, and 998 returns first. The zone is UTC-3:30.
	zooKeeperCluster = "p02-automatic-unclean-election-zookeeper-3.6.2"
	// The operations are min ISR changes, reassignments, a quick restart with a
	// shortened log, clean restarts, elections of all kinds and a frozen broker.
	routineCluster = "p03-routine-operations-4.4.0"
	// Broker 21470 stops and broker 40 is killed. Three of its segment files are
	// then shortened, as in a power failure. Node 5 is broker and controller.
	lostTailCluster = "p04-last-replica-loses-its-tail-4.0.0"
	// Broker 1 stops. Broker 2 stops later and returns with an empty disk. The
	// controller elects broker 2 when broker 1 returns.
	replacedDiskCluster = "p05-replaced-disk-3.8.1"
	// The same incident with ELR enabled, except that broker 2 is killed.
	crashedDiskCluster = "p06-crash-and-replaced-disk-4.1.1"
	// The three brokers stop cleanly. Broker 2 returns first, without one of its two log
	// directories. Each node logs to one file.
	lostLogDirCluster = "p07-lost-log-directory-4.4.0"
)

// Each cluster elects a broker that lost its log, but only one elects it from the ELR.
func TestLostLogDirectoryIsNamed(t *testing.T) {
	for _, name := range []string{lostLogDirCluster, replacedDiskCluster, crashedDiskCluster} {
		partitions := recording(t, "stock/"+name, Options{Partition: new(int32(0))}).Partitions
		isLost := slices.ContainsFunc(partitions, func(p *Partition) bool { return p.Verdict == Lost })
		isNamed := slices.ContainsFunc(partitions, func(p *Partition) bool { return strings.HasSuffix(p.Cause, causeLostLogDir) })
		if !isLost || isNamed != (name == lostLogDirCluster) {
			t.Errorf("%s: a loss is reported: %t; KAFKA-21954 is named: %t", name, isLost, isNamed)
		}
	}
}

func TestStockClustersAgainstGroundTruth(t *testing.T) {
	// The only holder of these partitions crashed. No line shows what it had.
	undecidable := []string{"alone-0", "single-0", "safe.x-0"}
	for _, name := range []string{zooKeeperCluster, routineCluster, lostTailCluster, replacedDiskCluster} {
		truth, err := os.ReadFile(stockDir + name + ".truth.txt")
		if err != nil {
			t.Fatal(err)
		}
		lines, r := slices.Collect(strings.Lines(string(truth))), recording(t, "stock/"+name, Options{})
		if len(r.Partitions) != len(lines) {
			t.Fatalf("%s: got %d partitions, want %d", name, len(r.Partitions), len(lines))
		}
		for i, p := range r.Partitions {
			want := string(NoLossSeen)
			if _, offsets, lost := strings.Cut(strings.TrimSpace(lines[i]), " offsets "); lost {
				want = "lost " + strings.Replace(offsets, " to ", "-", 1)
			}
			if slices.Contains(undecidable, p.Name()) {
				want = string(Unknown)
			}
			if got, _, _ := strings.Cut(summary(p), "@"); got != want || !strings.HasPrefix(lines[i], p.Name()+" ") {
				t.Errorf("%s: got %s %v for %s", p.Name(), summary(p), p.Gaps, lines[i])
			}
		}
	}
}

func TestReplacedDiskDuringTheIncident(t *testing.T) {
	for _, c := range []struct{ cluster, until, audit, orders string }{
		{replacedDiskCluster, "07:26:17", "no loss seen", "no loss seen"},
		{replacedDiskCluster, "07:26:22", "unknown, preserve [2], offline", "at risk, risk 321-541, preserve [2], offline"},
		{replacedDiskCluster, "07:26:36", "lost 0-513, offline", "lost 321-541, risk 0-320, preserve [1], offline"},
		{crashedDiskCluster, "07:28:16", "unknown, offline", "at risk, risk 0-320, preserve [1], offline"},
	} {
		r := recording(t, "stock/"+c.cluster, Options{Until: c.until, Partition: new(int32(0))})
		if audit, orders := state(r.Partitions[0]), state(r.Partitions[1]); audit != c.audit || orders != c.orders {
			t.Errorf("%+v: got %q and %q", c, audit, orders)
		}
	}
}

// Broker 7 has restarted and caught up. It is elected, but has not logged that yet.
func TestElectionThatTheLeaderHasNotLogged(t *testing.T) {
	if p := recording(t, "stock/"+routineCluster, Options{Topic: "admin-unclean", Until: "16:55:08.959"}).Partitions[0]; p.Risk != nil {
		t.Errorf("got %s: %s", state(p), p.Risk.Summary)
	}
}

func TestLostTailCitesTheCrash(t *testing.T) {
	e := recording(t, "stock/"+lostTailCluster, Options{Topic: "ledger"}).Partitions[0].Findings[0].Evidence[0]
	if !strings.HasSuffix(e.File, "b/server.log") || !strings.HasPrefix(e.Text, "Broker 40 restarts after an unclean shutdown") {
		t.Errorf("got %+v", e)
	}
}

func TestTwoClusters(t *testing.T) {
	const message = "the input mixes two clusters"
	_, err := Analyze(t.Context(), []string{stockDir + zooKeeperCluster + ".tar.gz", stockDir + lostTailCluster + ".tar.gz"}, Options{})
	if !strings.HasPrefix(fmt.Sprint(err), message) {
		t.Errorf("got %v", err)
	}
	for id, mixed := range map[string]bool{"first": false, "fir": false, "second": true} {
		c := newCluster(style{})
		c.log(1, "server", "Cluster ID = first")
		c.files["k2/meta.properties"] = &fstest.MapFile{Data: []byte("cluster.id = " + id + "\r\n")}
		if _, err := AnalyzeFS(t.Context(), c.files, Options{}); strings.HasPrefix(fmt.Sprint(err), message) != mixed {
			t.Errorf("%s: got %v", id, err)
		}
	}
}

func TestDumpCommandUsesTheDirectoryOfAController(t *testing.T) {
	c := newCluster(style{})
	c.log(1, "server", "KafkaConfig values:\n\tlog.dirs = /broker\n")
	c.log(9, "server", "KafkaConfig values:\n\tlog.dirs = /controller\n\tmetadata.log.dir = null\n")
	c.log(9, "server", "[ControllerServer id=9] Starting controller")
	if r, _ := c.analyze(t); !strings.Contains(r.DumpCommand, " /controller/") {
		t.Error(r.DumpCommand)
	}
}
