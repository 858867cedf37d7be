package copartition_test

import (
	"errors"
	"fmt"

	copartition "github.com/copartition/copartition/go"
)

func ExamplePartition() {
	for _, client := range []string{"java", "confluent-kafka"} {
		partition, err := copartition.Partition([]byte("user-3"), 6, client)
		fmt.Println(client, partition, err)
	}
	// Output:
	// java 5 <nil>
	// confluent-kafka 0 <nil>
}

func ExamplePartitioner() {
	java := copartition.MustNew("java")
	fmt.Println(java.PartitionString("user-3", 6))

	partition, _ := java.Partition(nil, 6)
	fmt.Println(partition == copartition.Unassigned)
	// Output:
	// 5 <nil>
	// true
}

func ExampleError() {
	_, err := copartition.New("jaba")
	fmt.Println(errors.Is(err, copartition.ErrUnknownPartitioner))
	fmt.Println(err)
	// Output:
	// true
	// unknown partitioner "jaba", did you mean java?
}

func ExampleWithUnassigned() {
	strict := copartition.MustNew("java", copartition.WithUnassigned("error"))
	_, err := strict.Partition(nil, 6)
	fmt.Println(err)
	// Output:
	// java assigns no partition to a record without a key, and unassigned=error forbids that
}
