// Package copfranz lets franz-go place records like any other Kafka client.
package copfranz

import (
	"github.com/twmb/franz-go/pkg/kgo"

	copartition "github.com/copartition/copartition/go"
)

// Partitioner returns the argument of [kgo.RecordPartitioner].
//
// Unassigned records go where franz-go's default sends records without a key, unless
// [copartition.WithUnassigned] says otherwise. franz-go takes no error from a partitioner: a record
// that this one refuses fails with "invalid record partitioning choice of -1".
//
// It panics if [copartition.Partitioner.CheckHashesKey] fails.
func Partitioner(p *copartition.Partitioner) kgo.Partitioner {
	if err := p.CheckHashesKey(); err != nil {
		panic(err)
	}
	return partitioner{p}
}

type partitioner struct {
	keyed *copartition.Partitioner
}

func (p partitioner) ForTopic(topic string) kgo.TopicPartitioner {
	if assigner := p.keyed.NewAssigner(); assigner != nil {
		return &topicPartitioner{keyed: p.keyed, assigner: assigner}
	}
	// This is franz-go's default, except that it ignores keys.
	own := kgo.UniformBytesPartitioner(64<<10, true, false, nil).ForTopic(topic)
	return &topicPartitioner{keyed: p.keyed, own: own.(kgo.TopicBackupPartitioner)}
}

type topicPartitioner struct {
	keyed *copartition.Partitioner
	// One of these two places the unassigned records.
	assigner *copartition.Assigner
	own      kgo.TopicBackupPartitioner
}

// RequiresConsistency makes franz-go count all partitions, not only those with a leader.
func (t *topicPartitioner) RequiresConsistency(record *kgo.Record) bool {
	return !t.keyed.IsUnassigned(record.Key)
}

// Partition is for other callers than franz-go, which calls PartitionByBackup instead.
func (t *topicPartitioner) Partition(record *kgo.Record, partitions int) int {
	return t.PartitionByBackup(record, partitions, &idle{partitions})
}

func (t *topicPartitioner) PartitionByBackup(record *kgo.Record, partitions int, backup kgo.TopicBackupIter) int {
	partition, err := t.keyed.Partition(record.Key, partitions)
	switch {
	case partition != copartition.Unassigned || err != nil:
		// After an error it is -1, and franz-go fails the record.
	case t.assigner == nil:
		partition = t.own.PartitionByBackup(record, partitions, backup)
	default:
		partition, _ = t.assigner.Next(partitions)
	}
	return partition
}

// idle lists partitions for which no records wait.
type idle struct {
	remaining int
}

func (i *idle) Next() (int, int64) {
	i.remaining--
	return i.remaining, 0
}

func (i *idle) Rem() int {
	return i.remaining
}
