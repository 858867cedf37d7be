// Command serve runs a fake broker, which has no topic __consumer_offsets, until its input ends.
// Its argument is the partition count of its one topic. It prints its address and that topic's name.
package main

import (
	"fmt"
	"io"
	"log"
	"os"
	"strconv"

	"broker"
)

func main() {
	partitions, err := strconv.Atoi(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	running := broker.Start(partitions)
	defer running.Stop()
	fmt.Println(running.Address(), broker.Topic)
	if _, err := io.Copy(io.Discard, os.Stdin); err != nil {
		log.Print(err)
	}
}
