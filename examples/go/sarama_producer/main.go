// Writes a few records with Sarama, placed as a Java producer places them.
//
// `go run ./sarama_producer BOOTSTRAP TOPIC` prints the partition that each record went to.
package main

import (
	"fmt"
	"log"
	"os"

	"github.com/IBM/sarama"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copsarama"
)

func main() {
	bootstrap, topic := os.Args[1], os.Args[2]

	config := sarama.NewConfig()
	config.Producer.Partitioner = copsarama.Partitioner(copartition.MustNew("java"))
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer([]string{bootstrap}, config)
	if err != nil {
		log.Fatal(err)
	}
	defer producer.Close()

	send := func(label string, key sarama.Encoder) {
		message := &sarama.ProducerMessage{Topic: topic, Key: key, Value: sarama.StringEncoder("hello")}
		partition, _, err := producer.SendMessage(message)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(label, "-> partition", partition)
	}
	for number := 1; number <= 6; number++ {
		key := fmt.Sprint("user-", number)
		send(key, sarama.StringEncoder(key))
	}
	send("empty key", sarama.StringEncoder(""))
	send("no key", nil)
}
