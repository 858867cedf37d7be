package copartition

// Error is the type of every error of this package. Ids and texts are the same in every language.
type Error struct {
	// ID says what went wrong, such as "partition_count". It never changes.
	ID string

	text string
}

// The errors to compare with, by [errors.Is].
var (
	// ErrPartitionCount means that a partition count is not from 1 to 2147483647.
	ErrPartitionCount error = &Error{ID: "partition_count"}
	// ErrUnknownPartitioner means that no partitioner has this name. The text suggests some.
	ErrUnknownPartitioner error = &Error{ID: "unknown_partitioner"}
	// ErrRefused means that the partitioner's own client fails with this key too.
	ErrRefused error = &Error{ID: "refused"}
	// ErrKeyNotHashed means that the partitioner is that of a tool that hashes something other than
	// the key, such as Maxwell. The text names the rule to use with that value.
	ErrKeyNotHashed error = &Error{ID: "key_not_hashed"}
	// ErrKeyRange means that a key is longer than 1 GiB.
	ErrKeyRange error = &Error{ID: "key_range"}
	// ErrUnknownUnassigned means that [WithUnassigned] has no such choice.
	ErrUnknownUnassigned error = &Error{ID: "unknown_unassigned"}
	// ErrUnassigned means that a key is unassigned, and the choice "error" forbids that.
	ErrUnassigned error = &Error{ID: "unassigned"}
)

// Error returns what is wrong, and the value that came.
func (e *Error) Error() string {
	if e.text == "" {
		return e.ID
	}
	return e.text
}

// Is reports whether target is an [Error] with the same id.
func (e *Error) Is(target error) bool {
	other, ok := target.(*Error)
	return ok && other.ID == e.ID
}
