//go:build !race

// With the race detector, sync.Pool drops instances at random.

package copsarama_test

import (
	"strings"
	"testing"

	"github.com/IBM/sarama"
)

func TestPlacingARecordAllocatesNothing(t *testing.T) {
	partitioner := forTopic("java", "client")
	for _, key := range []sarama.Encoder{make(sarama.ByteEncoder, 36), sarama.StringEncoder(strings.Repeat("k", 36))} {
		message := &sarama.ProducerMessage{Key: key}
		allocations := testing.AllocsPerRun(1000, func() {
			partitioner.MessageRequiresConsistency(message)
			_, _ = partitioner.Partition(message, 12)
		})
		if allocations != 0 {
			t.Errorf("%T: %v allocations", key, allocations)
		}
	}
}
