// The recipes of docs/drop-in/go.md, which give one topic a drop-in and leave the others unchanged.

package main

import (
	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copfranz"
	"github.com/copartition/copartition/go/copkafka"
	"github.com/copartition/copartition/go/copsarama"
)

func setSaramaTopic(config *sarama.Config, orders string, p *copartition.Partitioner) {
	others := config.Producer.Partitioner
	config.Producer.Partitioner = func(topic string) sarama.Partitioner {
		if topic == orders {
			return copsarama.Partitioner(p)(topic)
		}
		return others(topic)
	}
}

type byTopic map[string]kgo.Partitioner

func (b byTopic) ForTopic(topic string) kgo.TopicPartitioner {
	if partitioner, ok := b[topic]; ok {
		return partitioner.ForTopic(topic)
	}
	// This is franz-go's default.
	return kgo.UniformBytesPartitioner(64<<10, true, true, nil).ForTopic(topic)
}

func franzGoTopicOption(orders string, p *copartition.Partitioner) kgo.Opt {
	option := kgo.RecordPartitioner(byTopic{orders: copfranz.Partitioner(p)})
	return option
}

func setKafkaGoTopic(writer *kafka.Writer, orders string, p *copartition.Partitioner) {
	dropIn, others := copkafka.Balancer(p), writer.Balancer
	if others == nil {
		others = &kafka.RoundRobin{}
	}
	writer.Balancer = kafka.BalancerFunc(func(message kafka.Message, partitions ...int) int {
		if message.Topic == orders || writer.Topic == orders {
			return dropIn.Balance(message, partitions...)
		}
		return others.Balance(message, partitions...)
	})
}
