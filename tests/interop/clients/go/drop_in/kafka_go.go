package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/protocol"

	"github.com/copartition/copartition/go/copkafka"
)

const queueSize = 1000

// kafkaGoProducer writes the waiting records together, and tries them again by itself: a Writer
// fails at once while it cannot get a topic's metadata.
type kafkaGoProducer struct {
	writer *kafka.Writer
	queue  chan kafka.Message
	done   chan struct{}
}

func newKafkaGo(given settings) producer {
	writer := &kafka.Writer{
		Addr:                   kafka.TCP(given.bootstrap),
		Transport:              &kafka.Transport{MetadataTTL: time.Second},
		AllowAutoTopicCreation: true,
		BatchSize:              queueSize,
		BatchTimeout:           time.Millisecond,
		MaxAttempts:            1,
		RequiredAcks:           kafka.RequireAll,
		// A write that is given up can still arrive, and would then be there twice.
		WriteTimeout: 2 * time.Minute,
		Completion: func(messages []kafka.Message, err error) {
			if err != nil {
				return
			}
			for _, message := range messages {
				report(string(message.Value), int32(message.Partition), message.Offset, nil)
			}
		},
	}
	if given.isManual {
		writer.Balancer = kafka.BalancerFunc(func(message kafka.Message, _ ...int) int {
			return int(*message.WriterData.(*int32))
		})
	} else if given.listedTopic != "" {
		setKafkaGoTopic(writer, given.listedTopic, given.partitioner)
	} else if given.partitioner != nil {
		writer.Balancer = copkafka.Balancer(given.partitioner)
	}
	p := &kafkaGoProducer{writer, make(chan kafka.Message, queueSize), make(chan struct{})}
	go func() {
		defer close(p.done)
		for first := range p.queue {
			messages := []kafka.Message{first}
			for range len(p.queue) {
				messages = append(messages, <-p.queue)
			}
			deadline := time.Now().Add(given.giveUp)
			for messages = p.write(messages, deadline); len(messages) > 0; messages = p.write(messages, deadline) {
				time.Sleep(500 * time.Millisecond)
			}
		}
	}()
	return p
}

// write returns the messages to try again.
func (p *kafkaGoProducer) write(messages []kafka.Message, deadline time.Time) (again []kafka.Message) {
	failure := p.writer.WriteMessages(context.Background(), messages...)
	each, isOfEach := failure.(kafka.WriteErrors)
	for i, message := range messages {
		err := failure
		if isOfEach {
			err = each[i]
		}
		if errors.Is(err, protocol.ErrNoPartition) || err != nil && time.Now().After(deadline) {
			report(string(message.Value), 0, 0, err)
		} else if err != nil {
			again = append(again, message)
		}
	}
	if again != nil {
		fmt.Fprintln(os.Stderr, failure)
	}
	return again
}

func (p *kafkaGoProducer) send(record line) {
	p.queue <- kafka.Message{
		Topic:      record.Topic,
		Key:        record.key(),
		Value:      []byte(record.Value),
		WriterData: record.Partition,
	}
}

func (p *kafkaGoProducer) transact(string) error {
	return errors.New("kafka-go's Writer has no transactions")
}

func (p *kafkaGoProducer) close() {
	close(p.queue)
	<-p.done
	if err := p.writer.Close(); err != nil {
		panic(err)
	}
}
