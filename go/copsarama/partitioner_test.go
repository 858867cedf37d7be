package copsarama_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/IBM/sarama"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/copsarama"
	"github.com/copartition/copartition/go/internal/vectors"
)

func ExamplePartitioner() {
	config := sarama.NewConfig()
	config.Producer.Partitioner = copsarama.Partitioner(copartition.MustNew("java"))

	message := &sarama.ProducerMessage{Topic: "orders", Key: sarama.StringEncoder("user-3")}
	fmt.Println(config.Producer.Partitioner("orders").Partition(message, 6))
	// Output: 5 <nil>
}

func forTopic(name, unassigned string) sarama.DynamicConsistencyPartitioner {
	p := copartition.MustNew(name, copartition.WithUnassigned(unassigned))
	return copsarama.Partitioner(p)("orders").(sarama.DynamicConsistencyPartitioner)
}

// custom is an encoder that the adapter does not know.
type custom struct{ sarama.ByteEncoder }

func TestKeysOfEachEncoderAreWhereTheRealClientsPutThem(t *testing.T) {
	ran := 0
	for name, cases := range vectors.Placements(t) {
		partitioner := forTopic(name, "client")
		for _, c := range cases {
			encoders := []sarama.Encoder{sarama.ByteEncoder(c.Key), nil, custom{c.Key}}
			if c.Key != nil {
				encoders[1] = sarama.StringEncoder(c.Key)
			}
			for _, encoder := range encoders {
				message := &sarama.ProducerMessage{Key: encoder}
				got, err := partitioner.Partition(message, int32(c.Partitions))
				isRight := int(got) == c.Placement && err == nil
				switch c.Placement {
				case vectors.Refused:
					isRight = errors.Is(err, copartition.ErrRefused)
				case vectors.Unassigned:
					isRight = got >= 0 && int(got) < c.Partitions && err == nil
				}
				consistent := partitioner.MessageRequiresConsistency(message)
				if !isRight || consistent == (c.Placement == vectors.Unassigned) {
					t.Fatalf("%s, %+v as %T: got %d, %v, consistent %t", name, c, encoder, got, err, consistent)
				}
				ran++
			}
		}
	}
	if ran < 200_000 {
		t.Errorf("only %d cases", ran)
	}
}

func TestUnassignedRecordsGoWhereTheChoiceSays(t *testing.T) {
	spread := func(choice string) (counts [6]int) {
		partitioner := forTopic("java", choice)
		for range 600 {
			index, _ := partitioner.Partition(&sarama.ProducerMessage{}, 6)
			counts[index]++
		}
		return counts
	}
	if counts := spread("round_robin"); counts != [6]int{100, 100, 100, 100, 100, 100} {
		t.Errorf("round_robin: %v", counts)
	}
	for _, count := range spread("client") {
		if count == 0 {
			t.Error("client: a partition got nothing")
		}
	}
	_, err := forTopic("java", "error").Partition(&sarama.ProducerMessage{}, 6)
	if !errors.Is(err, copartition.ErrUnassigned) {
		t.Errorf("error: got %v", err)
	}
}

type broken struct{ error }

func (b broken) Encode() ([]byte, error) { return nil, b.error }
func (broken) Length() int               { return 1 }

func TestTheErrorOfAnEncoderIsTheErrorOfTheRecord(t *testing.T) {
	wanted := errors.New("no schema")
	_, err := forTopic("java", "client").Partition(&sarama.ProducerMessage{Key: broken{wanted}}, 6)
	if !errors.Is(err, wanted) {
		t.Error(err)
	}
}

func TestAToolThatNeverHashesTheKeyIsRefusedAtCreation(t *testing.T) {
	maxwell := copartition.MustNew("maxwell")
	defer func() {
		if err, _ := recover().(error); !errors.Is(err, copartition.ErrKeyNotHashed) {
			t.Errorf("got %v", err)
		}
	}()
	copsarama.Partitioner(maxwell)
}
