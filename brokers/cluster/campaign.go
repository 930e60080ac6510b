package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"mc/brokers/cluster/driver"
	"mc/brokers/cluster/internal/campaign"
)

//go:embed log4j2-stock.xml
var stockLogging []byte

// A trial is the run of one schedule on a new cluster.
type trial struct {
	*cluster
	schedule  campaign.Schedule
	random    *rand.Rand // draws the reassignments and the lengths of cut tails
	faults    map[int]campaign.Fault
	topicIDs  map[string][16]byte
	ledgers   map[string]*campaign.Ledger
	producers *producers
	recording campaign.Recording

	backupIDs    map[string][16]byte // the topics in the controller's backup
	deleted      map[string]bool     // the topics that a step has deleted and no step has created since
	staleBrokers bool                // the brokers still have the metadata that the controller lost
}

// parseSeeds adds a seed or a range of seeds.
func (o *options) parseSeeds(text string) error {
	const most = 1000
	from, to, isRange := strings.Cut(text, "-")
	if !isRange {
		to = from
	}
	first, errFirst := strconv.ParseUint(from, 10, 63)
	last, errLast := strconv.ParseUint(to, 10, 63)
	if errFirst != nil || errLast != nil || last < first || last-first >= most {
		return fmt.Errorf("give a number or a range of at most %d numbers, such as 1-10", most)
	}
	for seed := first; seed <= last; seed++ {
		o.seeds = append(o.seeds, seed)
	}
	return nil
}

// runCampaign records and judges as the flags ask, and returns the exit code.
func (o *options) runCampaign(ctx context.Context, stdout, stderr io.Writer) (int, error) {
	if len(o.seeds) > 0 {
		if err := o.recordCampaign(ctx, stderr); err != nil {
			return exitFault, err
		}
	}
	if o.judge == "" {
		return exitOK, nil
	}
	report, err := campaign.Judge(ctx, o.campaign, o.scratch, campaign.Command(o.judge))
	if err != nil {
		return exitUsage, err
	}
	if err := report.Print(stdout); err != nil {
		return exitFault, err
	}
	if !report.Passed() {
		return exitBroken, nil
	}
	return exitOK, nil
}

// recordCampaign runs the schedule of each seed that has no recording yet.
func (o *options) recordCampaign(ctx context.Context, stderr io.Writer) error {
	k, err := o.releaseOf()
	if err != nil {
		return err
	}
	draw, prefix := campaign.Draw, k.version
	if o.controllerFaults {
		draw, prefix = campaign.DrawControllerFault, k.version+"-controller"
	}
	for _, seed := range o.seeds {
		out := filepath.Join(o.campaign, fmt.Sprintf("%s-seed%d", prefix, seed))
		if _, err := os.Stat(filepath.Join(out, campaign.TruthFile)); err == nil {
			o.progress(stderr, "%s is already recorded", out)
			continue
		}
		o.progress(stderr, "recording %s", out)
		if err := o.recordSchedule(ctx, k, draw(seed), out, stderr); err != nil {
			return fmt.Errorf("%s: %w", out, err)
		}
	}
	return nil
}

func (o *options) recordSchedule(ctx context.Context, k kafka, s campaign.Schedule, out string, stderr io.Writer) error {
	dir, err := os.MkdirTemp(o.scratch, "cluster")
	if err != nil {
		return err
	}
	t, err := newTrial(k, s, dir)
	if err != nil {
		return err
	}
	err = t.run(ctx, o.teller(stderr))
	if err == nil {
		t.saveArchives()
	}
	t.down()
	if err == nil {
		err = t.save(out)
	}
	if err != nil {
		return fmt.Errorf("%w (the cluster's files are in %s)", err, dir)
	}
	return os.RemoveAll(dir)
}

func newTrial(k kafka, s campaign.Schedule, dir string) (*trial, error) {
	settings := driver.Settings{MinIsr: 1, Session: 6 * time.Second, Lag: 10 * time.Second, TwoLogDirs: true}
	for b := 1; b <= campaign.Brokers; b++ {
		settings.Brokers = append(settings.Brokers, b)
	}
	c, err := newCluster(k, settings, dir)
	if err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(dir, "log4j2.xml"), stockLogging, 0o666); err != nil {
		return nil, err
	}
	for _, n := range c.all() {
		n.settings = map[string]string{
			"metric.reporters":                       "", // Kafka 4 reports to JMX by default
			"auto.include.jmx.reporter":              "false",
			"broker.heartbeat.interval.ms":           "1000",
			"initial.broker.registration.timeout.ms": "180000",
			"log.retention.check.interval.ms":        "5000",
			"log.initial.task.delay.ms":              "5000",
			"num.io.threads":                         "2",
			"num.network.threads":                    "1",
		}
		n.flags = append([]string{"-XX:+DisableAttachMechanism"}, k.archiveFlags(n)...)
		if err := c.configure(n); err != nil {
			return nil, err
		}
	}
	return &trial{
		cluster: c, schedule: s, random: rand.New(rand.NewPCG(s.Seed, 1)), faults: map[int]campaign.Fault{},
		deleted: map[string]bool{}, topicIDs: map[string][16]byte{}, ledgers: map[string]*campaign.Ledger{},
		recording: campaign.Recording{Release: k.version, Seed: s.Seed, Mild: s.Mild},
	}, nil
}

func (t *trial) run(ctx context.Context, say func(string, ...any)) error {
	if err := t.boot(ctx); err != nil {
		return err
	}
	t.producers = startProducers(ctx, t.cluster)
	defer t.producers.stop()
	if err := t.awaitRecords(ctx); err != nil {
		return fmt.Errorf("some partition acknowledged no record: %w", err)
	}
	for _, step := range t.schedule.Steps {
		line := clock(time.Now()) + " " + step.String()
		say("%s", line)
		t.recording.Steps = append(t.recording.Steps, line)
		if err := t.apply(ctx, step); err != nil {
			return fmt.Errorf("%s: %w", step, err)
		}
		if err := t.settle(ctx, step.Healthy); err != nil {
			return fmt.Errorf("after %s: %w", step, err)
		}
		point, err := t.observe(ctx)
		if err != nil {
			return fmt.Errorf("after %s: %w", step, err)
		}
		if step.Judged {
			point.After, point.Recovered = step.String(), step.Healthy
			t.recording.Points = append(t.recording.Points, point)
		}
	}
	return nil
}

// boot formats and starts every node, and creates the topics.
func (t *trial) boot(ctx context.Context) error {
	if err := t.formatController(); err != nil {
		return err
	}
	for _, n := range t.all() {
		if n != t.controller {
			if err := errors.Join(n.formatDir(n.metadataDir()), n.formatDir(n.disk(0)), n.formatDir(n.disk(1))); err != nil {
				return err
			}
		}
		if err := t.start(n); err != nil {
			return err
		}
	}
	t.clients = newClients(t.cluster)
	for _, n := range t.all() {
		if err := n.ready(startTimeout); err != nil {
			return err
		}
		if _, err := t.clients.line(n); err != nil { // afterwards, goroutines only read the map of clients
			return err
		}
	}
	return t.createMissing(ctx, campaign.LateTopic)
}

// save copies the logs of the stopped cluster to out, and then writes the truth.
func (t *trial) save(out string) error {
	for name, path := range t.logFiles() {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		to := filepath.Join(out, campaign.LogsDir, name)
		if err := os.MkdirAll(filepath.Dir(to), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(to, text, 0o666); err != nil {
			return err
		}
	}
	return t.recording.Save(out)
}

// logFiles maps the name of each log in a recording to its path in the cluster.
func (t *trial) logFiles() map[string]string {
	files := map[string]string{}
	for _, n := range t.all() {
		dir := fmt.Sprintf("broker-%d", n.id)
		if n == t.controller {
			dir = fmt.Sprintf("controller-%d", n.id)
		}
		for _, name := range []string{"server.log", "state-change.log", "controller.log"} {
			files[dir+"/"+name] = filepath.Join(n.dir, name)
		}
	}
	return files
}
