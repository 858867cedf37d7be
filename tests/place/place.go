// Places the keys on stdin with the Go module in the current folder. The protocol is in
// tests/README.md.
package main

import (
	"bufio"
	"encoding/hex"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	copartition "github.com/copartition/copartition/go"
)

func main() {
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		partition, err := place(strings.Split(lines.Text(), "\t"))
		switch {
		case errors.Is(err, copartition.ErrRefused):
			fmt.Println("refused")
		case err != nil:
			log.Fatal(err)
		case partition == copartition.Unassigned:
			fmt.Println("unassigned")
		default:
			fmt.Println(partition)
		}
	}
}

func place(fields []string) (int, error) {
	partitions, err := strconv.Atoi(fields[1])
	var key []byte
	if err == nil && fields[2] != "null" {
		key, err = hex.AppendDecode([]byte{}, []byte(fields[2]))
	}
	if err != nil {
		return 0, err
	}
	partition, err := copartition.Partition(key, partitions, fields[0])
	if err != nil || key == nil {
		return partition, err
	}
	ofText, err := copartition.MustNew(fields[0]).PartitionString(string(key), partitions)
	if ofText != partition {
		log.Fatalf("the string and its bytes differ: %x", key)
	}
	return partition, err
}
