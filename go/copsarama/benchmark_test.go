//go:build benchmark

// This file needs a later Go and Sarama than go.mod requires, so xtask builds it from examples/go.

package copsarama_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"testing"

	"github.com/IBM/sarama"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copsarama"
)

const partitions = 12

var keys = randomKeys()

func randomKeys() (keys [4096]sarama.Encoder) {
	random := rand.NewChaCha8([32]byte{})
	for i := range keys {
		key := make([]byte, 36)
		_, _ = random.Read(key)
		keys[i] = sarama.ByteEncoder(key)
	}
	return keys
}

// compare names its benchmarks KEYS/SIZE/CALL, as `cargo xtask bench embedded` reads them.
func compare(b *testing.B, prefix, name string, own sarama.PartitionerConstructor, run func(*testing.B, sarama.PartitionerConstructor)) {
	adapter := copsarama.Partitioner(copartition.MustNew(name))
	b.Run(prefix+"/Sarama", func(b *testing.B) { run(b, own) })
	b.Run(prefix+"/copsarama", func(b *testing.B) { run(b, adapter) })
}

func BenchmarkPartition(b *testing.B) {
	for _, threads := range []int{1, 8} {
		place := func(b *testing.B, constructor sarama.PartitionerConstructor) {
			b.ReportAllocs()
			var group sync.WaitGroup
			for range threads {
				// Sarama has a partitioner for each topic, and calls it from one goroutine.
				partitioner := constructor("orders").(sarama.DynamicConsistencyPartitioner)
				message := &sarama.ProducerMessage{}
				group.Go(func() {
					for i := range b.N / threads {
						message.Key = keys[i%len(keys)]
						partitioner.MessageRequiresConsistency(message)
						_, _ = partitioner.Partition(message, partitions)
					}
				})
			}
			group.Wait()
		}
		compare(b, fmt.Sprint("murmur2/", threads), "sarama:murmur2", sarama.NewMurmur2Partitioner, place)
		compare(b, fmt.Sprint("FNV-1a/", threads), "sarama:hash", sarama.NewHashPartitioner, place)
	}
}

func BenchmarkProducer(b *testing.B) {
	bootstrap := os.Getenv("KAFKA_BOOTSTRAP_SERVERS")
	if bootstrap == "" {
		b.Skip("needs a broker in KAFKA_BOOTSTRAP_SERVERS")
	}
	admin, err := sarama.NewClusterAdmin([]string{bootstrap}, sarama.NewConfig())
	if err != nil {
		b.Fatal(err)
	}
	defer admin.Close()
	topic := fmt.Sprint("benchmark-", rand.Uint64())
	if err := admin.CreateTopic(topic, &sarama.TopicDetail{NumPartitions: partitions, ReplicationFactor: 1}, false); err != nil {
		b.Fatal(err)
	}
	defer func() { _ = admin.DeleteTopic(topic) }()

	compare(b, "producer/1", "sarama:hash", sarama.NewHashPartitioner, func(b *testing.B, constructor sarama.PartitionerConstructor) {
		config := sarama.NewConfig()
		config.Producer.Partitioner = constructor
		config.Producer.Return.Successes = true
		config.Producer.Retry.Max = 100
		producer, err := sarama.NewAsyncProducer([]string{bootstrap}, config)
		if err != nil {
			b.Fatal(err)
		}
		defer producer.Close()
		// The first records wait for connections and leaders.
		send(b, producer, topic, 1000)
		b.ResetTimer()
		send(b, producer, topic, b.N)
		b.StopTimer()
	})
}

func send(b *testing.B, producer sarama.AsyncProducer, topic string, records int) {
	var value sarama.Encoder = make(sarama.ByteEncoder, 100)
	go func() {
		for i := range records {
			producer.Input() <- &sarama.ProducerMessage{Topic: topic, Key: keys[i%len(keys)], Value: value}
		}
	}()
	for range records {
		select {
		case <-producer.Successes():
		case err := <-producer.Errors():
			b.Fatal(err)
		}
	}
}
