package main

import (
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/IBM/sarama"

	"github.com/copartition/copartition/go/copsarama"
)

type saramaProducer struct {
	sarama.AsyncProducer
	reporting sync.WaitGroup
	inFlight  sync.WaitGroup
}

// hexKey is a key with a serializer.
type hexKey line

func (k hexKey) Encode() ([]byte, error) { return line(k).key(), nil }
func (k hexKey) Length() int             { return len(*k.Key) / 2 }

func newSarama(given settings) producer {
	const backoff = 500 * time.Millisecond
	config := sarama.NewConfig()
	config.Version = sarama.V3_6_0_0
	config.Net.MaxOpenRequests = 1
	config.Metadata.Full = false
	config.Metadata.RefreshFrequency = time.Second
	config.Metadata.Retry.Max, config.Metadata.Retry.Backoff = int(given.giveUp/backoff), backoff
	config.Producer.Retry.Max, config.Producer.Retry.Backoff = 600, backoff
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Idempotent = given.transactionalID != ""
	config.Producer.Transaction.ID = given.transactionalID
	config.Producer.Transaction.Retry.Backoff = backoff
	if given.isManual {
		config.Producer.Partitioner = sarama.NewManualPartitioner
	} else if given.listedTopic != "" {
		setSaramaTopic(config, given.listedTopic, given.partitioner)
	} else if given.partitioner != nil {
		config.Producer.Partitioner = copsarama.Partitioner(given.partitioner)
	}
	p := &saramaProducer{}
	for {
		var err error
		if p.AsyncProducer, err = sarama.NewAsyncProducer([]string{given.bootstrap}, config); err == nil {
			break
		}
		fmt.Fprintln(os.Stderr, err)
		time.Sleep(time.Second)
	}
	p.reporting.Go(func() {
		for message := range p.Successes() {
			report(message.Metadata.(string), message.Partition, message.Offset, nil)
			p.inFlight.Done()
		}
	})
	p.reporting.Go(func() {
		for failed := range p.Errors() {
			report(failed.Msg.Metadata.(string), 0, 0, failed.Err)
			p.inFlight.Done()
		}
	})
	return p
}

func (p *saramaProducer) send(record line) {
	message := &sarama.ProducerMessage{
		Topic:    record.Topic,
		Value:    sarama.StringEncoder(record.Value),
		Metadata: record.Value,
	}
	if record.Key != nil {
		message.Key = hexKey(record)
	}
	if record.Partition != nil {
		message.Partition = *record.Partition
	}
	p.inFlight.Add(1)
	p.Input() <- message
}

func (p *saramaProducer) transact(action string) error {
	return map[string]func() error{"begin": p.BeginTxn, "commit": p.CommitTxn, "abort": p.AbortTxn}[action]()
}

func (p *saramaProducer) close() {
	// Once it is closing, Sarama can fail a batch that it would otherwise send again.
	p.inFlight.Wait()
	p.AsyncClose()
	p.reporting.Wait()
}
