// Package vectors reads what the real clients answered, for the tests of all modules in go/. The
// format is in tests/README.md.
package vectors

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	copartition "github.com/copartition/copartition/go"
)

// The placements that are no partition.
const (
	Unassigned = -1
	Refused    = -2
)

// Case is one answer of a real client.
type Case struct {
	Key        []byte
	Partitions int
	Placement  int
}

// Placements returns the cases of each partitioner, by its name. The cases of a tool that never
// hashes the key belong to the rule that its error names, which gives a nil key no partition.
func Placements(t testing.TB) map[string][]Case {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder(t), "*.json"))
	if err != nil {
		t.Fatal(err)
	}
	cases := map[string][]Case{}
	for _, path := range files {
		var head struct{ Partitions []int }
		if Read(t, filepath.Base(path), &head); head.Partitions == nil {
			continue
		}
		var file struct {
			Sources map[string]any
			Rows    []map[string]any
		}
		Read(t, filepath.Base(path), &file)
		for source := range file.Sources {
			name := acceptedName(source)
			for _, row := range file.Rows {
				key := Key(t, row["key"])
				answers, _ := row[source].([]any)
				for i, answer := range answers {
					if key == nil && name != source {
						answer = nil
					}
					cases[name] = append(cases[name], Case{key, head.Partitions[i], placement(answer)})
				}
			}
		}
	}
	return cases
}

// acceptedName returns the name, or for a tool that never hashes the key, the rule that its error
// names.
func acceptedName(name string) string {
	_, err := copartition.Partition([]byte("a"), 6, name)
	if !errors.Is(err, copartition.ErrKeyNotHashed) {
		return name
	}
	_, advice, _ := strings.Cut(err.Error(), "use the partitioner ")
	rule, _, _ := strings.Cut(advice, ",")
	return rule
}

// Read decodes a file of tests/vectors.
func Read(t testing.TB, name string, into any) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(folder(t), name))
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
}

// Key decodes a key in hex. Anything but a string is no key.
func Key(t testing.TB, written any) []byte {
	text, ok := written.(string)
	if !ok {
		return nil
	}
	key, err := hex.AppendDecode([]byte{}, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func placement(answer any) int {
	if partition, ok := answer.(float64); ok {
		return int(partition)
	}
	if answer == "refused" {
		return Refused
	}
	return Unassigned
}

// folder skips the test in a downloaded module, which has only the files of go/.
func folder(t testing.TB) string {
	for _, checkout := range []string{"..", "../.."} {
		if _, err := os.Stat(checkout + "/Cargo.toml"); !errors.Is(err, os.ErrNotExist) {
			return checkout + "/tests/vectors"
		}
	}
	t.Skip("the vectors are only in a checkout")
	return ""
}
