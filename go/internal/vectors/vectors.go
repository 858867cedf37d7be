// Package vectors reads what the real clients answered, for the tests of all modules in go/. The
// format is in tests/README.md.
package vectors

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"testing"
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

// Placements returns the cases of each partitioner, by its name.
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
		for _, row := range file.Rows {
			key := Key(t, row["key"])
			for name := range file.Sources {
				answers, _ := row[name].([]any)
				for i, answer := range answers {
					cases[name] = append(cases[name], Case{key, head.Partitions[i], placement(answer)})
				}
			}
		}
	}
	return cases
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
