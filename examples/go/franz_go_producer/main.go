// Writes a few records with franz-go, placed as a Java producer places them.
//
// `go run ./franz_go_producer BOOTSTRAP TOPIC` prints the partition that each record went to.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/twmb/franz-go/pkg/kgo"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copfranz"
)

func main() {
	bootstrap, topic := os.Args[1], os.Args[2]

	client, err := kgo.NewClient(
		kgo.SeedBrokers(bootstrap),
		kgo.RecordPartitioner(copfranz.Partitioner(copartition.MustNew("java"))),
	)
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	send := func(label string, key []byte) {
		record := &kgo.Record{Topic: topic, Key: key, Value: []byte("hello")}
		if err := client.ProduceSync(context.Background(), record).FirstErr(); err != nil {
			log.Fatal(err)
		}
		fmt.Println(label, "-> partition", record.Partition)
	}
	for number := 1; number <= 6; number++ {
		key := fmt.Sprint("user-", number)
		send(key, []byte(key))
	}
	send("empty key", []byte{})
	send("no key", nil)
}
