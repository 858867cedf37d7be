package main

import (
	"context"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/copartition/copartition/go/copfranz"
)

type franzGoProducer struct {
	*kgo.Client
}

func newFranzGo(given settings) producer {
	options := []kgo.Opt{
		kgo.SeedBrokers(given.bootstrap),
		kgo.AllowAutoTopicCreation(),
		kgo.MetadataMinAge(500 * time.Millisecond),
		kgo.MetadataMaxAge(time.Second),
		kgo.UnknownTopicRetries(int(given.giveUp / time.Second)),
	}
	if given.transactionalID != "" {
		options = append(options, kgo.TransactionalID(given.transactionalID))
	}
	if given.isManual {
		options = append(options, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	} else if given.listedTopic != "" {
		options = append(options, franzGoTopicOption(given.listedTopic, given.partitioner))
	} else if given.partitioner != nil {
		options = append(options, kgo.RecordPartitioner(copfranz.Partitioner(given.partitioner)))
	}
	return franzGoProducer{must(kgo.NewClient(options...))}
}

func (p franzGoProducer) send(next line) {
	record := &kgo.Record{Topic: next.Topic, Key: next.key(), Value: []byte(next.Value)}
	if next.Partition != nil {
		record.Partition = *next.Partition
	}
	p.Produce(context.Background(), record, func(record *kgo.Record, err error) {
		report(next.Value, record.Partition, record.Offset, err)
	})
}

func (p franzGoProducer) transact(action string) error {
	if action == "begin" {
		return p.BeginTransaction()
	}
	if err := p.Flush(context.Background()); err != nil {
		return err
	}
	return p.EndTransaction(context.Background(), action == "commit")
}

func (p franzGoProducer) close() {
	if err := p.Flush(context.Background()); err != nil {
		panic(err)
	}
	p.Close()
}
