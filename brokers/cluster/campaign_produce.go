package main

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func partitionName(topic string, index int32) string { return fmt.Sprintf("%s-%d", topic, index) }

type acknowledgment struct {
	partition string
	offset    int64
	value     string
}

// producers send acks=all records to every partition that a broker believes it
// leads. They never retry, so each value is written at most once.
type producers struct {
	gate   sync.RWMutex // held for reading during each request
	cancel context.CancelFunc
	all    sync.WaitGroup

	mutex        sync.Mutex
	acknowledged []acknowledgment
}

func startProducers(ctx context.Context, c *cluster) *producers {
	ctx, cancel := context.WithCancel(ctx)
	p := &producers{cancel: cancel}
	for _, n := range c.brokers {
		p.all.Go(func() {
			for round := 0; ctx.Err() == nil; round++ {
				p.send(ctx, c.clients, n, fmt.Sprintf("b%d-%d", n.id, round))
				time.Sleep(400 * time.Millisecond)
			}
		})
	}
	return p
}

func (p *producers) stop() {
	p.cancel()
	p.all.Wait()
}

// take returns the acknowledgments since the previous call.
func (p *producers) take() []acknowledgment {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	taken := p.acknowledged
	p.acknowledged = nil
	return taken
}

// send writes the value to the broker's partitions. A failed request promises nothing.
func (p *producers) send(ctx context.Context, x *clients, n *node, value string) {
	p.gate.RLock()
	defer p.gate.RUnlock()
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	topics, err := x.metadata(ctx, n)
	if err != nil {
		return
	}
	r := kmsg.NewPtrProduceRequest()
	r.Acks, r.TimeoutMillis = -1, 1500
	names := map[[16]byte]string{}
	for _, topic := range topics {
		rt := kmsg.ProduceRequestTopic{Topic: *topic.Topic, TopicID: topic.TopicID}
		names[rt.TopicID] = rt.Topic
		for _, part := range topic.Partitions {
			if int(part.Leader) == n.id {
				rt.Partitions = append(rt.Partitions, kmsg.ProduceRequestTopicPartition{Partition: part.Partition, Records: batch([]string{value})})
			}
		}
		if len(rt.Partitions) > 0 {
			r.Topics = append(r.Topics, rt)
		}
	}
	if len(r.Topics) == 0 {
		return
	}
	answer, err := x.ask(ctx, n, r)
	if err != nil {
		return
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for _, topic := range answer.(*kmsg.ProduceResponse).Topics {
		name := cmp.Or(topic.Topic, names[topic.TopicID])
		for _, part := range topic.Partitions {
			if part.ErrorCode == 0 {
				p.acknowledged = append(p.acknowledged, acknowledgment{partitionName(name, part.Partition), part.BaseOffset, value})
			}
		}
	}
}

// metadata returns every topic as one broker sees it.
func (x *clients) metadata(ctx context.Context, n *node) ([]kmsg.MetadataResponseTopic, error) {
	answer, err := x.ask(ctx, n, kmsg.NewPtrMetadataRequest())
	if err != nil {
		return nil, err
	}
	return answer.(*kmsg.MetadataResponse).Topics, nil
}
