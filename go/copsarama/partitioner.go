// Package copsarama lets Sarama place records like any other Kafka client.
package copsarama

import (
	"github.com/IBM/sarama"

	copartition "github.com/copartition/copartition/go"
)

// Partitioner returns the value for config.Producer.Partitioner.
//
// An unassigned record goes to a random partition that has a leader, as with Sarama's default,
// unless [copartition.WithUnassigned] says otherwise. A record that the partitioner refuses fails
// with a [copartition.Error].
//
// It panics if [copartition.Partitioner.CheckHashesKey] fails.
func Partitioner(p *copartition.Partitioner) sarama.PartitionerConstructor {
	if err := p.CheckHashesKey(); err != nil {
		panic(err)
	}
	return func(topic string) sarama.Partitioner {
		if assigner := p.NewAssigner(); assigner != nil {
			return &topicPartitioner{keyed: p, assigner: assigner}
		}
		return &topicPartitioner{keyed: p, random: sarama.NewRandomPartitioner(topic)}
	}
}

type topicPartitioner struct {
	keyed *copartition.Partitioner
	// One of these two places the unassigned records.
	assigner *copartition.Assigner
	random   sarama.Partitioner
}

var _ sarama.DynamicConsistencyPartitioner = (*topicPartitioner)(nil)

func (*topicPartitioner) RequiresConsistency() bool {
	return true
}

// MessageRequiresConsistency makes Sarama count all partitions, not only those with a leader.
func (t *topicPartitioner) MessageRequiresConsistency(message *sarama.ProducerMessage) bool {
	// Only Sarama's own encoders are sure to know their length without encoding.
	switch key := message.Key.(type) {
	case sarama.StringEncoder:
		return !t.keyed.IsUnassigned([]byte(key))
	case sarama.ByteEncoder:
		return !t.keyed.IsUnassigned(key)
	}
	key, err := encode(message.Key)
	return err != nil || !t.keyed.IsUnassigned(key)
}

func (t *topicPartitioner) Partition(message *sarama.ProducerMessage, partitions int32) (int32, error) {
	var partition int
	var err error
	// Encoding a string would allocate, and for a short key every further call is measurable.
	switch key := message.Key.(type) {
	case sarama.StringEncoder:
		partition, err = t.keyed.PartitionString(string(key), int(partitions))
	case sarama.ByteEncoder:
		partition, err = t.keyed.Partition(key, int(partitions))
	default:
		partition, err = t.encodeAndPlace(key, int(partitions))
	}
	if partition == copartition.Unassigned && err == nil {
		if t.assigner == nil {
			return t.random.Partition(message, partitions)
		}
		partition, err = t.assigner.Next(int(partitions))
	}
	return int32(partition), err
}

func (t *topicPartitioner) encodeAndPlace(encoder sarama.Encoder, partitions int) (int, error) {
	key, err := encode(encoder)
	if err != nil {
		return copartition.Unassigned, err
	}
	return t.keyed.Partition(key, partitions)
}

// encode returns the bytes that Sarama sends. For ByteEncoder(nil) that is a null key.
func encode(encoder sarama.Encoder) ([]byte, error) {
	if encoder == nil {
		return nil, nil
	}
	return encoder.Encode()
}
