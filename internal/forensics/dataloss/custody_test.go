package dataloss

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"mc/internal/test/testtier"
)

func TestMissingLinks(t *testing.T) {
	for _, c := range []struct {
		input   string
		offline bool
		cause   []string
	}{
		{"every-replica-lost-its-tail", false, []string{"crashed", "last known leader", "unclean.leader.election.enable=false does not prevent"}},
		{"only-copy-on-failed-disk", true, []string{"Broker 1", "/data/b", "no leader"}},
	} {
		r, err := Analyze(t.Context(), []string{"testdata/" + c.input}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		p := r.Partitions[0]
		if p.Verdict != Unknown || p.Offline != c.offline || len(p.Custody) != 2 || p.Custody[0].Broken || !p.Custody[1].Broken {
			t.Errorf("%s: got %s %+v", c.input, state(p), p.Custody)
		}
		for _, text := range c.cause {
			if !strings.Contains(p.Cause, text) {
				t.Errorf("%s: the cause %q lacks %q", c.input, p.Cause, text)
			}
		}
	}
}

// chain gives the leader of each link, with a mark after a broken one.
func chain(p *Partition) string {
	var links []string
	for _, l := range p.Custody {
		links = append(links, fmt.Sprint(l.Broker)+map[bool]string{true: "!"}[l.Broken])
	}
	return strings.Join(links, " ")
}

func TestChainOfCustody(t *testing.T) {
	const rejoin = " start1 start2 start3 fetch1 fetch2 fetch3"
	for _, c := range []struct {
		name, script string
		minISR2      bool
		want         string
	}{
		{"a crashed replica catches up", "crash1 cut1 start1 fetch1 move1", false, "1 2 1"},
		{"a replaced disk catches up", "fail1 wipe1 start1 fetch1 move1", false, "1 2 1"},
		{"the last holder shuts down", "stop2 stop3 write stop1" + rejoin, false, "1 1"},
		{"the last holder crashes", "stop2 stop3 crash1" + rejoin, false, "1 1!"},
		{"a later clean restart hides no crash", "stop2 stop3 crash1 boot1 stop1" + rejoin, false, "1 1!"},
		{"the last holder's directory fails", "stop2 stop3 fail1", false, "1 1!"},
		{"a stopped follower vouches", "stop2 stop3 crash1" + rejoin, true, "1 1"},
		{"it has not rejoined", "stop2 stop3 crash1 start1 start2 start3 fetch2", true, "1 1!"},
		{"a crashed follower cannot vouch", "stop2 crash3 crash1" + rejoin, true, "1 1!"},
		{"an ELR member leads", "stop2 stop3 crash1 start3 elr3", true, "1 3"},
		{"a replica outside the ELR leads", "stop2 stop3 crash1 start2 unclean2", true, "1 2!"},
		{"the previous leader vouches", "stop2 stop3 stop1 start2 unclean2" + rejoin, false, "1 2"},
	} {
		for _, s := range []style{{life: true}, {life: true, zones: true}} {
			s.minISR2 = c.minISR2
			_, p := newCluster(s).run(replicated + c.script).analyze(t)
			if chain(p) != c.want || (p.Verdict == NoLossSeen) == strings.Contains(c.want, "!") {
				t.Errorf("%s, %+v: got %s with chain %s, want %s; %v", c.name, s, p.Verdict, chain(p), c.want, p.Gaps)
			}
		}
	}
}

// A period that ends while the last holder is down has the verdict of logs that end there.
func TestPeriodEndsDuringACrash(t *testing.T) {
	c := newCluster(style{life: true}).run(replicated + "stop2 stop3 write crash1")
	until := c.now.Add(time.Second).Format(time.DateTime)
	_, during := c.analyze(t)
	r, err := AnalyzeFS(t.Context(), c.run("cut1 start1").files, Options{Until: until})
	if err != nil {
		t.Fatal(err)
	}
	if p := r.Partitions[0]; p.Verdict == NoLossSeen || p.Verdict != during.Verdict {
		t.Errorf("got %s, want %s", state(p), state(during))
	}
}

// Operators often raise min.insync.replicas after an incident.
func TestLaterMinISRDoesNotClear(t *testing.T) {
	for _, setting := range []string{
		"Updating topic t with new configuration : min.insync.replicas -> %d",
		"Updating cluster configuration : min.insync.replicas -> %d",
		"KafkaConfig values:\n\tmin.insync.replicas = %d\n",
	} {
		for before, want := range map[int]Verdict{1: Unknown, 2: NoLossSeen} {
			c := newCluster(style{})
			c.log(1, "server", setting, before)
			c.run(replicated+"stop2 stop3 crash1 start1 start2 start3 fetch2 fetch3").log(1, "server", setting, 3)
			if _, p := c.analyze(t); p.Verdict != want {
				t.Errorf("%q from %d: got %s %v", setting, before, p.Verdict, p.Gaps)
			}
		}
	}
}

// falseClear runs seeded fault schedules and judges each after every step. It
// returns the first schedule that the ledger contradicts, or "". The function
// edit changes the logs before the analysis.
func falseClear(t *testing.T, schedules int, edit func([]byte) []byte) string {
	steps := strings.Split("write,write fetch1 fetch2 fetch3,write fetch1 fetch2 fetch3,fetch#,stop#,crash#,crash# cut#,crash# cut# start#,fail#,wipe#,"+
		"start#,start# fetch#,boot#,elect#,elr#,unclean#,move#,lag#,checkpoint#,crash1 crash2 crash3 cut1 cut2 cut3", ",")
	for seed := range uint64(schedules) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := newCluster(style{life: true, minISR2: seed%2 == 0, old: seed%3 == 0, zones: seed%5 == 0})
		c.log(simController, "controller", "[ControllerServer id=%d] Starting controller", simController)
		script := []string{replicated}
		c.run(replicated)
		for range 20 {
			script = append(script, strings.ReplaceAll(steps[random.IntN(len(steps))], "#", fmt.Sprint(1+random.IntN(3))))
			c.run(script[len(script)-1])
			for _, f := range c.files {
				f.Data = edit(f.Data)
			}
			_, p := c.analyze(t)
			c.checkLosses(t, p)
			if len(c.gone())+len(c.lost) > 0 && p.Verdict == NoLossSeen {
				return fmt.Sprintf("%+v: %s", c.style, strings.Join(script, " "))
			}
		}
	}
	return ""
}

func TestNoScheduleWithALossIsCleared(t *testing.T) {
	testtier.Long(t)
	if script := falseClear(t, testtier.Pick(40, 2000), slices.Clone); script != "" {
		t.Errorf("no loss seen after %s", script)
	}
}

// The schedules must catch an analysis that trusts a crashed broker's log.
func TestSchedulesCatchATrustedCrash(t *testing.T) {
	hide := func(log []byte) []byte {
		return bytes.ReplaceAll(log, []byte("Recovering 1 logs from /d since no clean"), []byte("Skipping recovery of 1 logs from /d since clean"))
	}
	if falseClear(t, 40, hide) == "" {
		t.Error("no schedule gave a false all-clear")
	}
}
