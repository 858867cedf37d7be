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
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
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
	return copartition.Partition(key, partitions, fields[0])
}
