package main

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"mc/brokers/cluster/internal/campaign"
)

func (c *cluster) controllerData() string { return filepath.Join(c.controller.dir, "data") }

func (c *cluster) controllerBackup() string { return filepath.Join(c.controller.dir, "backup") }

// backUp copies the directory of the paused controller, as a volume snapshot does.
func (t *trial) backUp() error {
	if err := t.controller.signal(syscall.SIGSTOP); err != nil {
		return err
	}
	t.backupIDs = maps.Clone(t.topicIDs)
	return errors.Join(os.CopyFS(t.controllerBackup(), os.DirFS(t.controllerData())), t.controller.signal(syscall.SIGCONT))
}

// replaceMetadata kills the controller, and restarts it with the directory that
// fill creates. That directory has the given topics.
func (t *trial) replaceMetadata(ctx context.Context, topicIDs map[string][16]byte, fill func() error) error {
	t.controller.end()
	if err := os.RemoveAll(t.controllerData()); err != nil {
		return err
	}
	if err := fill(); err != nil {
		return err
	}
	t.topicIDs, t.staleBrokers = topicIDs, true
	if err := t.start(t.controller); err != nil {
		return err
	}
	if err := t.controller.ready(startTimeout); err != nil {
		return err
	}
	time.Sleep(t.settings.Session) // Running brokers reach the controller, or their sessions expire.
	// An empty request replaces the connection to the old process.
	return poll(ctx, startTimeout, func() bool {
		_, err := t.admin(ctx, kmsg.NewPtrCreateTopicsRequest())
		return err == nil
	})
}

// rejoin restarts every broker with an empty metadata directory, because a broker
// cannot follow a metadata log that is behind its own copy.
func (t *trial) rejoin() error {
	var all []campaign.Fault
	for _, n := range t.brokers {
		n.end()
		if err := n.formatDir(n.metadataDir()); err != nil {
			return err
		}
		all = append(all, campaign.Fault{Kind: campaign.Kill, Broker: n.id})
	}
	t.staleBrokers = false
	return t.restore(all)
}

// createMissing creates every topic that the controller lacks, except one.
func (t *trial) createMissing(ctx context.Context, except string) error {
	for _, topic := range t.schedule.Topics {
		if _, exists := t.topicIDs[topic.Name]; exists || topic.Name == except {
			continue
		}
		if err := t.createTopic(ctx, topic); err != nil {
			return err
		}
	}
	return nil
}
