package copfranz_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copfranz"
	"github.com/copartition/copartition/go/internal/vectors"
)

func ExamplePartitioner() {
	// Give it to kgo.NewClient as kgo.RecordPartitioner(partitioner).
	partitioner := copfranz.Partitioner(copartition.MustNew("librdkafka"))

	fmt.Println(partitioner.ForTopic("orders").Partition(&kgo.Record{Key: []byte("user-3")}, 6))
	// Output: 0
}

func forTopic(name, unassigned string) kgo.TopicPartitioner {
	p := copartition.MustNew(name, copartition.WithUnassigned(unassigned))
	return copfranz.Partitioner(p).ForTopic("orders")
}

func TestKeysAreWhereTheRealClientsPutThem(t *testing.T) {
	ran := 0
	for name, cases := range vectors.Placements(t) {
		// franz-go's own choice visits every partition, and the vectors have up to two billion.
		partitioner := forTopic(name, "round_robin")
		for _, c := range cases {
			record := &kgo.Record{Key: c.Key}
			got, consistent := partitioner.Partition(record, c.Partitions), partitioner.RequiresConsistency(record)
			isRight := got == c.Placement
			switch c.Placement {
			case vectors.Refused:
				isRight = got == -1
			case vectors.Unassigned:
				isRight = got >= 0 && got < c.Partitions
			}
			if !isRight || consistent == (c.Placement == vectors.Unassigned) {
				t.Fatalf("%s, %+v: got %d, consistent %t", name, c, got, consistent)
			}
			ran++
		}
	}
	if ran < 100_000 {
		t.Errorf("only %d cases", ran)
	}
}

func TestUnassignedRecordsAreStickyByBytesAlsoWithAnEmptyKey(t *testing.T) {
	partitioner := forTopic("librdkafka", "client")
	record := &kgo.Record{Key: []byte{}, Value: make([]byte, 1000)}
	last, changes := partitioner.Partition(record, 1000), 0
	for range 640 {
		if partition := partitioner.Partition(record, 1000); partition != last {
			last, changes = partition, changes+1
		}
	}
	// 64 KiB are 65 such records, and a choice can be the same partition again.
	if changes < 5 || changes > 10 {
		t.Errorf("%d changes", changes)
	}
}

func TestUnassignedRecordsGoWhereTheChoiceSays(t *testing.T) {
	partitioner, counts := forTopic("java", "round_robin"), [3]int{}
	for range 30 {
		counts[partitioner.Partition(&kgo.Record{}, 3)]++
	}
	if counts != [3]int{10, 10, 10} {
		t.Errorf("round_robin: %v", counts)
	}
	if got := forTopic("java", "error").Partition(&kgo.Record{}, 3); got != -1 {
		t.Errorf("error: got %d", got)
	}
}

func TestAToolThatNeverHashesTheKeyIsRefusedAtCreation(t *testing.T) {
	maxwell := copartition.MustNew("maxwell")
	defer func() {
		if err, _ := recover().(error); !errors.Is(err, copartition.ErrKeyNotHashed) {
			t.Errorf("got %v", err)
		}
	}()
	copfranz.Partitioner(maxwell)
}
