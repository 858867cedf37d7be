// Package copkafka lets segmentio's kafka-go place records like any other Kafka client.
package copkafka

import (
	"sync"

	"github.com/segmentio/kafka-go"

	copartition "github.com/copartition/copartition/go"
)

// Balancer returns the value for Writer.Balancer. Make one for each Writer.
//
// Unassigned records go to one partition after the other, as with kafka-go's default, unless
// [copartition.WithUnassigned] says otherwise. kafka-go takes no error from a balancer: a record
// that this one refuses gets the partition -1, and fails because there is no such partition.
//
// It panics if [copartition.Partitioner.CheckHashesKey] fails.
func Balancer(p *copartition.Partitioner) kafka.Balancer {
	if err := p.CheckHashesKey(); err != nil {
		panic(err)
	}
	return &balancer{keyed: p, leavesToClient: p.NewAssigner() == nil}
}

type balancer struct {
	keyed          *copartition.Partitioner
	leavesToClient bool
	own            kafka.RoundRobin
	// assigners has a *copartition.Assigner for each topic. A Writer's own topic is "".
	assigners sync.Map
}

func (b *balancer) Balance(message kafka.Message, partitions ...int) int {
	index, err := b.keyed.Partition(message.Key, len(partitions))
	if index == copartition.Unassigned && err == nil {
		if b.leavesToClient {
			return b.own.Balance(message, partitions...)
		}
		index, err = b.assigner(message.Topic).Next(len(partitions))
	}
	if err != nil {
		return -1
	}
	return partitions[index]
}

func (b *balancer) assigner(topic string) *copartition.Assigner {
	found, ok := b.assigners.Load(topic)
	if !ok {
		found, _ = b.assigners.LoadOrStore(topic, b.keyed.NewAssigner())
	}
	return found.(*copartition.Assigner)
}
