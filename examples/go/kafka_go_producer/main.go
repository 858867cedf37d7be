// Writes a few records with kafka-go, placed as a Java producer places them.
//
// `go run ./kafka_go_producer BOOTSTRAP TOPIC` prints the partition that each record went to.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/segmentio/kafka-go"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copkafka"
)

func main() {
	bootstrap, topic := os.Args[1], os.Args[2]

	writer := &kafka.Writer{
		Addr:     kafka.TCP(bootstrap),
		Topic:    topic,
		Balancer: copkafka.Balancer(copartition.MustNew("java")),
	}
	writer.RequiredAcks = kafka.RequireAll
	writer.Completion = report
	defer writer.Close()

	messages := []kafka.Message{{Value: []byte("hello")}, {Key: []byte{}, Value: []byte("hello")}}
	for number := 1; number <= 6; number++ {
		messages = append(messages, kafka.Message{Key: fmt.Append(nil, "user-", number), Value: []byte("hello")})
	}
	if err := writer.WriteMessages(context.Background(), messages...); err != nil {
		log.Fatal(err)
	}
}

func report(messages []kafka.Message, err error) {
	if err != nil {
		return
	}
	for _, message := range messages {
		label := string(message.Key)
		if message.Key == nil {
			label = "no key"
		} else if label == "" {
			label = "empty key"
		}
		fmt.Println(label, "-> partition", message.Partition)
	}
}
