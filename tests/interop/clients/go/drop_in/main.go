// Sends with a client written in Go as it reads: drop_in CLIENT BOOTSTRAP TOPIC PARTITIONER
// UNASSIGNED [THREADS]. The protocol is in tests/README.md.
//
// These clients ignore a record's own partition unless their partitioner returns it. So a second
// producer with such a partitioner sends those records.
package main

import (
	"bufio"
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"sync"
	"time"

	copartition "github.com/copartition/copartition/go"
)

// line is a record, or something to do.
type line struct {
	Key       *string
	Partition *int32
	Value     string
	Topic     string
	Do        string
}

type settings struct {
	bootstrap string
	// partitioner is nil for the client's own.
	partitioner     *copartition.Partitioner
	isManual        bool
	giveUp          time.Duration
	transactionalID string
	// listedTopic, if it is set, is the only topic that gets the partitioner.
	listedTopic string
}

type producer interface {
	// send does not wait, and prints what becomes of the record.
	send(record line)
	// transact does begin, commit or abort.
	transact(action string) error
	close()
}

var clients = map[string]func(settings) producer{
	"sarama":   newSarama,
	"franz-go": newFranzGo,
	"kafka-go": newKafkaGo,
}

func main() {
	start, topic, name, unassigned := clients[os.Args[1]], os.Args[3], os.Args[4], os.Args[5]
	threads := 1
	if len(os.Args) > 6 {
		threads = must(strconv.Atoi(os.Args[6]))
	}
	given := settings{
		bootstrap:       os.Args[2],
		giveUp:          must(time.ParseDuration(cmp.Or(os.Getenv("GIVE_UP_MS"), "120000") + "ms")),
		transactionalID: os.Getenv("TRANSACTIONAL_ID"),
		listedTopic:     os.Getenv("LISTED_TOPIC"),
	}
	if name != "-" {
		given.partitioner = copartition.MustNew(name, copartition.WithUnassigned(unassigned))
	}
	fmt.Fprintln(os.Stderr, "started")
	usual := start(given)
	given.isManual = true
	var manual producer
	startManual := sync.OnceFunc(func() { manual = start(given) })

	lines := read(topic)
	var group sync.WaitGroup
	for range threads {
		group.Go(func() {
			for next := range lines {
				switch {
				case next.Do == "echo":
					say(next.Value, nil, map[string]any{})
				case next.Do != "":
					say(next.Value, usual.transact(next.Do), map[string]any{})
				case next.Partition != nil:
					startManual()
					manual.send(next)
				default:
					usual.send(next)
				}
			}
		})
	}
	group.Wait()
	if os.Getenv("NO_CLOSE") == "" {
		usual.close()
		if manual != nil {
			manual.close()
		}
	}
}

func read(topic string) <-chan line {
	lines := make(chan line)
	go func() {
		defer close(lines)
		for input := bufio.NewScanner(os.Stdin); input.Scan(); {
			next := line{Topic: topic}
			if err := json.Unmarshal(input.Bytes(), &next); err != nil {
				panic(err)
			}
			lines <- next
		}
	}()
	return lines
}

func (l line) key() []byte {
	if l.Key == nil {
		return nil
	}
	return must(hex.AppendDecode([]byte{}, []byte(*l.Key)))
}

func report(value string, partition int32, offset int64, err error) {
	say(value, err, map[string]any{"partition": partition, "offset": offset})
}

func say(value string, err error, fate map[string]any) {
	if err != nil {
		fate = map[string]any{"error": err.Error()}
	}
	fate["value"] = value
	fmt.Println(string(must(json.Marshal(fate))))
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
