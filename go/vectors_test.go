package copartition_test

import (
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	copartition "github.com/copartition/copartition/go"
	"github.com/copartition/copartition/go/internal/vectors"
)

func TestKeysAreWhereTheRealClientsPutThem(t *testing.T) {
	all, ran := vectors.Placements(t), 0
	for name, cases := range all {
		partitioner := copartition.MustNew(name)
		for _, c := range cases {
			got, err := copartition.Partition(c.Key, c.Partitions, name)
			if errors.Is(err, copartition.ErrRefused) {
				got, err = vectors.Refused, nil
			}
			if got != c.Placement || err != nil {
				t.Fatalf("%s, %+v: got %d, %v", name, c, got, err)
			}
			if partitioner.IsUnassigned(c.Key) != (got == vectors.Unassigned) {
				t.Fatalf("%s, %+v: IsUnassigned differs", name, c)
			}
			if c.Key != nil && got != vectors.Refused {
				if got, _ := partitioner.PartitionString(string(c.Key), c.Partitions); got != c.Placement {
					t.Fatalf("%s, %+v as a string: got %d", name, c, got)
				}
			}
			ran++
		}
	}
	if len(all) < 90 || ran < 100_000 {
		t.Errorf("only %d cases of %d partitioners", ran, len(all))
	}
}

func TestErrorsHaveTheIDsAndTextsOfEveryLanguage(t *testing.T) {
	var file struct {
		Rows []struct {
			ID, Text, Call, Name, Partitioner string
			Key                               any
			Partitions                        int64
		}
	}
	vectors.Read(t, "errors.json", &file)
	ran := map[error]bool{}
	for _, row := range file.Rows {
		var err, wanted error
		switch key := vectors.Key(t, row.Key); row.Call {
		case "partition_count":
			if row.Partitions > math.MaxInt {
				continue
			}
			wanted = copartition.ErrPartitionCount
			_, err = copartition.Partition([]byte("a"), int(row.Partitions), "java")
		case "unknown_partitioner":
			wanted = copartition.ErrUnknownPartitioner
			_, err = copartition.Partition([]byte("a"), 6, row.Name)
		case "refused":
			wanted = copartition.ErrRefused
			if row.ID == "key_not_hashed" {
				wanted = copartition.ErrKeyNotHashed
			}
			_, err = copartition.Partition(key, int(row.Partitions), row.Partitioner)
		case "unknown_unassigned":
			wanted = copartition.ErrUnknownUnassigned
			_, err = copartition.New("java", copartition.WithUnassigned(row.Name))
		case "unassigned":
			wanted = copartition.ErrUnassigned
			_, err = copartition.MustNew(row.Partitioner, copartition.WithUnassigned("error")).Partition(key, 6)
		default:
			continue
		}
		var ours *copartition.Error
		if !errors.As(err, &ours) || ours.ID != row.ID || err.Error() != row.Text {
			t.Errorf("%+v: got %v", row, err)
		}
		if !errors.Is(err, wanted) || errors.Is(err, copartition.ErrKeyRange) {
			t.Errorf("%+v: errors.Is does not tell it from others", row)
		}
		ran[wanted] = true
	}
	if len(ran) != 6 {
		t.Errorf("only %d kinds of errors", len(ran))
	}
}

// The format is in crates/copartition-embed/examples/answers.rs.
func TestTheGeneratedCodeAnswersLikeTheNativeCore(t *testing.T) {
	path := os.Getenv("COPARTITION_ANSWERS")
	if path == "" {
		t.Skip("needs Rust: cargo xtask test --only go")
	}
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	const stale = "the generated code is out of date: run `cargo xtask embed`"
	lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	if !slices.Equal(copartition.Names(), strings.Split(lines[0], "\t")) {
		t.Fatalf("%s\nit has other partitioners", stale)
	}
	for _, line := range lines[1:] {
		fields := strings.Split(line, "\t")
		if got := answer(t, fields); got != fields[4] {
			t.Fatalf("%s\n%s\ngot %s", stale, line, got)
		}
	}
	if len(lines) < 10_000 {
		t.Errorf("only %d answers", len(lines))
	}
}

func answer(t *testing.T, question []string) string {
	var key []byte
	if question[3] != "null" {
		key = vectors.Key(t, question[3])
	}
	partitions, _ := strconv.Atoi(question[2])
	partitioner, err := copartition.New(question[0], copartition.WithUnassigned(question[1]))
	if err == nil {
		var partition int
		if partition, err = partitioner.Partition(key, partitions); err == nil {
			return fmt.Sprint(partitioner.Name(), " ", partition)
		}
	}
	return err.(*copartition.Error).ID + " " + err.Error()
}
