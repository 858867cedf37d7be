from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextvars import ContextVar
from typing import (
    Any,
    Final,
    Literal,
    Never,
    Protocol,
    Self,
    SupportsIndex,
    TypeAlias,
    final,
    overload,
)
from uuid import UUID

from _typeshed import ReadableBuffer
from typing_extensions import disjoint_base

from copartition import assign as assign
from copartition import key as key
from copartition._analysis import KeyFormat
from copartition._names import PlacesEveryKey

__all__ = [
    "ClientInfo",
    "Column",
    "DropIn",
    "Error",
    "KeyTypeError",
    "LibrdkafkaPlugin",
    "Partitioner",
    "PartitionerInfo",
    "Settings",
    "__version__",
    "assign",
    "check_config",
    "choose_key",
    "clients",
    "compare",
    "crc32",
    "explain",
    "find_settings",
    "fnv1a",
    "group_partition",
    "identify",
    "input_note",
    "kafkajs_legacy",
    "key",
    "keys_for",
    "murmur2",
    "partition",
    "partitioners",
    "place_records",
    "plan",
    "probe_keys",
    "settings",
    "split_keys",
    "spread",
    "verify",
]

__version__: Final[str]

# What happens to records whose key does not decide the partition.
_Unassigned: TypeAlias = Literal["client", "round_robin", "sticky", "error"]

# An object with an Arrow column or table.
class _ArrowArray(Protocol):
    def __arrow_c_array__(self, requested_schema: Any = None) -> Any: ...

class _ArrowStream(Protocol):
    def __arrow_c_stream__(self, requested_schema: Any = None) -> Any: ...

_Arrow: TypeAlias = _ArrowArray | _ArrowStream

# Columns and tables of libraries that may not be installed. Each has a member of its own. What comes
# back is a column of the same library, and no type here can name it.
class _NumPy(Protocol):
    @property
    def strides(self) -> tuple[int, ...]: ...

class _Pandas(Protocol):
    def isna(self) -> Any: ...

class _Polars(Protocol):
    def gather_every(self, n: int, offset: int = 0) -> Any: ...

class _PyArrow(Protocol):
    def validate(self, *, full: Any = False) -> Any: ...

_Library: TypeAlias = _NumPy | _Pandas | _Polars | _PyArrow
# What a key format makes bytes of.
_Value: TypeAlias = str | ReadableBuffer | SupportsIndex | float | UUID
_Objects: TypeAlias = Iterable[_Value | None]

@final
class Column:
    """A sequence with an integer or `None` for each key of an Arrow column.

    Every library that reads Arrow can use it without a copy, such as `pyarrow.array(column)` or
    `polars.Series(column)`.

    `Partitioner.partition_batch` and `Partitioner.hash_batch` return it for Arrow keys from
    libraries other than pandas, Polars and pyarrow, such as DuckDB. It is immutable and
    thread-safe.

    >>> import duckdb
    >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
    >>> placed = copartition.Partitioner('java', 6).partition_batch(keys, column='key')
    >>> placed
    <copartition.Column of 3 int32>
    >>> list(placed), placed[0], placed[-2:]
    ([2, None, 5], 2, [None, 5])
    """
    def to_list(self) -> list[int | None]:
        """Returns the values as a list, with `None` for nulls.

        >>> import duckdb
        >>> java = copartition.Partitioner('java', 6)
        >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL, 'user-3']) AS key")
        >>> java.partition_batch(keys, column='key').to_list()
        [2, None, 5]
        """
    def to_numpy(self) -> Any:
        """Returns the values as a new NumPy array. Partitions are int32, and hashes are uint32.

        NumPy has no null, so a null partition raises `Error` with the code `unassigned`, and a null
        hash raises `KeyTypeError`.

        >>> import duckdb
        >>> java = copartition.Partitioner('java', 6)
        >>> keys = duckdb.sql("SELECT unnest(['user-1', 'user-3']) AS key")
        >>> java.partition_batch(keys, column='key').to_numpy()
        array([2, 5], dtype=int32)
        """
    @property
    def null_count(self) -> int:
        """The number of nulls.

        >>> import duckdb
        >>> java = copartition.Partitioner('java', 6)
        >>> keys = duckdb.sql("SELECT unnest(['user-1', NULL]) AS key")
        >>> java.partition_batch(keys, column='key').null_count
        1
        """
    def _masked(self) -> tuple[Any, Any]: ...
    def __len__(self) -> int: ...
    def __iter__(self) -> Iterator[int | None]: ...
    @overload
    def __getitem__(self, index: SupportsIndex, /) -> int | None: ...
    @overload
    def __getitem__(self, index: slice, /) -> list[int | None]: ...
    def __array__(self, dtype: Any = None, copy: bool | None = None) -> Any: ...
    def __arrow_c_array__(self, requested_schema: object = None) -> tuple[object, object]: ...
    def __arrow_c_schema__(self) -> object: ...

@disjoint_base
class DropIn:
    """A partitioner that a Python client calls for each record.

    `unassigned` is the policy for records whose key does not determine a partition. `client` is
    the client's own partitioner, which is called with the same arguments if that policy is
    `client`, but with `None` as the key.

    It is thread-safe, and takes no lock for records that are placed by their key.

    >>> java = copartition._native.DropIn('java', 'round_robin')
    >>> java('user-3', [0, 1, 2, 3, 4, 5], [0, 1])
    5
    >>> java(None, [0, 1, 2, 3, 4, 5], [3])
    3
    """
    def __new__(
        cls, partitioner: str, unassigned: _Unassigned, client: object = None
    ) -> Self: ...
    def __call__(
        self,
        key: str | ReadableBuffer | None,
        all_partitions: Sequence[int],
        available: Sequence[int],
    ) -> int: ...
    def partition_of(
        self, key: str | ReadableBuffer | None, partitions: SupportsIndex
    ) -> int | None:
        """Returns the key's partition, or `None` if the key does not determine a partition.

        >>> copartition._native.DropIn('java', 'client').partition_of('user-3', 6)
        5
        """
    def next_unassigned(
        self, topic: str, partitions: SupportsIndex, available: Iterable[int] | None = None
    ) -> int | None:
        """Returns the partition of the topic's next unassigned record, or `None` if the client itself
        must place it.

        `available` holds the ids of the partitions that have a leader; `None` means all.

        >>> java = copartition._native.DropIn('java', 'round_robin')
        >>> java.next_unassigned('orders', 6, {4})
        4
        """
    @property
    def partitioner(self) -> str:
        """The partitioner's canonical name.

        >>> copartition._native.DropIn('murmur2_random', 'client').partitioner
        'librdkafka:murmur2_random'
        """
    @property
    def unassigned(self) -> str:
        """The policy for records whose key does not determine a partition.

        >>> copartition._native.DropIn('java', 'sticky').unassigned
        'sticky'
        """
    @property
    def leaves_keyless(self) -> bool:
        """Whether the client itself places every record without a key.

        >>> [copartition._native.DropIn(name, 'client').leaves_keyless
        ...     for name in ('librdkafka:murmur2_random', 'librdkafka:murmur2')]
        [True, False]
        """
    @property
    def _librdkafka_setting(self) -> str | None: ...
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __reduce__(self) -> tuple[Any, tuple[Any, ...]]: ...

class Error(ValueError):
    """An error from copartition. Its `code` attribute is a stable identifier.

    The codes are `partition_count`, `unknown_partitioner`, `unknown_client`, `unknown_unassigned`,
    `refused`, `key_not_hashed`, `unassigned`, `no_hash`, `key_range`, `offsets` for an invalid
    column, `input` for records or options that a topic analysis function rejects, and `no_analysis`
    if the package was built without those functions. An error that was rebuilt from its `args`
    alone, as by Celery, has the code `unknown`.

    >>> try:
    ...     copartition.partition('user-3', 0)
    ... except copartition.Error as error:
    ...     print(error.code, '-', error)
    partition_count - partition count must be an integer from 1 to 2147483647, got 0
    """
    code: str

class KeyTypeError(TypeError):
    """Raised for a key whose type has no single encoding as bytes. Its `code` is `key_type`.

    It is also raised for some other arguments of the wrong type, such as a float in `key.int`. A
    partition count or a partitioner's name of the wrong type raises a plain `TypeError`.

    >>> try:
    ...     copartition.partition(42, 6)
    ... except copartition.KeyTypeError as error:
    ...     print(error.code)
    key_type
    """
    code: str

@final
class LibrdkafkaPlugin:
    """The partitioner callback of one producer. The producer must keep this object for its lifetime."""
    def __new__(
        cls,
        default: DropIn,
        topics: dict[str, DropIn],
        sticky_linger_ms: int,
        find: Callable[[str], int],
    ) -> Self: ...
    @classmethod
    def factory(cls) -> ContextVar[Callable[[list[int]], LibrdkafkaPlugin | None]]:
        """Returns the context variable with the function that creates the next producer's plugin.

        The function gets the return addresses on the native stack, and returns `None` if it fails.
        A thread-local variable would not do, because asyncio tasks create producers concurrently.
        """

@final
class Partitioner:
    """Places keys like one client's partitioner, with a fixed number of partitions.

    `name` is `client[@version][:setting]`, an alias or a rule's name, as `partitioners()` lists
    them; `partitions` is the topic's partition count, 1 to 2147483647. Partitioners are immutable,
    hashable, picklable and thread-safe. Two are equal if their canonical names and their partition
    counts are equal. The name can also be passed as `partitioner=`.

    Raises `Error` with the code `unknown_partitioner` or `partition_count`, and `TypeError` for a
    name that is not a `str` or a count that is not an integer.

    >>> java = copartition.Partitioner('java', 6)
    >>> [java.partition(f'user-{n}') for n in range(1, 7)]
    [2, 2, 5, 1, 4, 5]
    >>> copartition.Partitioner('confluent-kafka', 6)
    Partitioner('librdkafka:consistent_random', 6)
    """
    @overload
    def __new__(cls, name: str, partitions: SupportsIndex) -> Partitioner: ...
    @overload
    def __new__(cls, name: SupportsIndex, *, partitioner: str) -> Partitioner: ...
    @overload
    def __new__(cls, *, partitions: SupportsIndex, partitioner: str) -> Partitioner: ...
    @overload
    def partition(
        self, key: str | ReadableBuffer | None, /, *, key_format: KeyFormat | None = None
    ) -> int | None:
        """Returns the key's partition, or `None` if the key does not determine it.

        `key` is `str` (its UTF-8), a bytes-like object, or `None` for a record without a key. An
        empty key is still a key. The result is `None` if the client or its caller chooses the
        partition at the time of sending. `key_format` is as in the function `partition`.

        Raises `KeyTypeError`, or `Error` with the code `refused`.

        >>> java = copartition.Partitioner('java', 12)
        >>> java.partition('kafka'), java.partition(b''), java.partition(None)
        (4, 9, None)
        >>> java.partition(42, key_format='long')
        4
        """
    @overload
    def partition(self, key: _Value | None, /, *, key_format: KeyFormat) -> int | None: ...
    @overload
    def hash(self, key: str | ReadableBuffer, /, *, key_format: KeyFormat | None = None) -> int:
        """Returns the 32-bit hash of the key, unsigned.

        `key_format` is as in `partition`. Java prints the same 32 bits signed. Raises `Error` with
        the code `no_hash` if the client ignores keys, or if its hash has more than 32 bits.

        >>> copartition.Partitioner('java', 12).hash('kafka')
        3496464228
        """
    @overload
    def hash(self, key: _Value, /, *, key_format: KeyFormat) -> int: ...
    @overload
    def partition_batch(
        self, keys: _Library, /, *, column: str | None = None, key_format: KeyFormat | None = None
    ) -> Any:
        """Returns the partition of each key, in the same kind of object as the keys.

        For a list or another iterable, it returns a list, with `None` where the key does not
        determine the partition. For a column of pandas, Polars or pyarrow, it returns a column of
        the same library, with nulls; a pandas result has the same index. For other objects with an
        Arrow column, such as DuckDB's, it returns a `Column`. For a NumPy array, it returns an
        int32 array, which has no null, so every key must determine a partition.

        `column` selects a table's column by name. `key_format` says how text and integers become
        bytes, as in the CLI: `int`, `long`, `short`, `hex`, ... Numbers require a format. Leave
        it out for keys that are already serialized. Columns are not copied, and other threads can
        run while they are processed.

        Raises `KeyTypeError`, and `Error` with the code `refused`, `offsets` for an invalid column,
        or `unassigned` for a key of a NumPy array that determines no partition.

        >>> java = copartition.Partitioner('java', 6)
        >>> java.partition_batch(['user-1', b'user-3', None])
        [2, 5, None]
        >>> java.partition_batch([42, -1], key_format='long')
        [4, 5]
        """
    @overload
    def partition_batch(
        self, keys: _Arrow, /, *, column: str | None = None, key_format: KeyFormat | None = None
    ) -> Column: ...
    @overload
    def partition_batch(
        self, keys: _Objects, /, *, column: None = None, key_format: KeyFormat | None = None
    ) -> list[int | None]: ...
    @overload
    def hash_batch(
        self, keys: _Library, /, *, column: str | None = None, key_format: KeyFormat | None = None
    ) -> Any:
        """Returns the 32-bit hash of each key, unsigned, in the same kind of object as the keys.

        `keys` is as in `partition_batch`. A null key has no hash, so its result is `None` or null;
        for a NumPy array, it raises `KeyTypeError`. Arrays are uint32. Like `hash`, this can raise
        `Error` with the code `no_hash`.

        >>> copartition.Partitioner('java', 12).hash_batch(['kafka', None])
        [3496464228, None]
        """
    @overload
    def hash_batch(
        self, keys: _Arrow, /, *, column: str | None = None, key_format: KeyFormat | None = None
    ) -> Column: ...
    @overload
    def hash_batch(
        self, keys: _Objects, /, *, column: None = None, key_format: KeyFormat | None = None
    ) -> list[int | None]: ...
    def count_batch(
        self,
        keys: _Library | _Arrow | _Objects,
        /,
        *,
        column: str | None = None,
        key_format: KeyFormat | None = None,
    ) -> tuple[list[int], int]:
        """Returns the number of keys on each partition, and the number that determine no partition.

        `keys` is as in `partition_batch`. Raises `Error` above 1,048,576 partitions.

        >>> java = copartition.Partitioner('java', 6)
        >>> java.count_batch(['user-1', 'user-2', 'user-3', None])
        ([0, 0, 2, 0, 0, 1], 1)
        """
    @property
    def name(self) -> str:
        """The partitioner's canonical name, whichever alias was used to create it.

        >>> copartition.Partitioner('murmur2_random', 6).name
        'librdkafka:murmur2_random'
        """
    @property
    def partitions(self) -> int:
        """The number of partitions.

        >>> copartition.Partitioner('java', 6).partitions
        6
        """
    @property
    def keyed(self) -> str:
        """How a non-empty key is placed: a rule's name, or `ignored:` and the client's own strategy.

        >>> copartition.Partitioner('java', 6).keyed
        'murmur2'
        >>> copartition.Partitioner('kafka-go', 6).keyed
        'ignored:round_robin'
        """
    @property
    def empty_key(self) -> str:
        """How an empty key is placed: `hashed`, or the client's own strategy, such as `sticky`.

        >>> copartition.Partitioner('java', 6).empty_key
        'hashed'
        >>> copartition.Partitioner('librdkafka', 6).empty_key
        'sticky'
        """
    @property
    def hashed_input(self) -> str:
        """What the client hashes: `key`, or another input such as `database` or `partition_key`.
        `partition` refuses a client that never hashes the key, such as Maxwell, and its error names
        the rule to use. For any other client, pass this input as the key.

        >>> copartition.Partitioner('java', 6).hashed_input
        'key'
        >>> copartition.Partitioner('maxwell', 6).hashed_input
        'database'
        """
    @property
    def input_setting(self) -> str | None:
        """The client's setting that chooses the hashed input; `None` if the key is hashed.

        >>> copartition.Partitioner('maxwell', 6).input_setting
        'producer_partition_by'
        """
    @property
    def null_key(self) -> str:
        """How a record without a key is placed, such as `sticky`, `hashed_as_empty`, `partition_0` or
        `refused`.

        >>> copartition.Partitioner('java', 6).null_key
        'built_in'
        >>> copartition.Partitioner('librdkafka:murmur2', 6).null_key
        'hashed_as_empty'
        """
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...
    def __call__(self, *_arguments: Never) -> Never: ...
    def __reduce__(self) -> tuple[Any, tuple[Any, ...]]: ...

@final
class PartitionerInfo:
    """Describes a partitioner: its names, how it places keys, and the clients that use it.

    >>> java = copartition.partitioners()[0]
    >>> java
    PartitionerInfo('java')
    >>> java.clients[0]
    'java 3.3.0 and later, partitioner.class unset (default)'
    """
    @property
    def name(self) -> str:
        """The partitioner's canonical name."""
    @property
    def aliases(self) -> tuple[str, ...]:
        """The partitioner's other accepted names, such as settings and class names."""
    @property
    def keyed(self) -> str:
        """How a non-empty key is placed; see `Partitioner.keyed`."""
    @property
    def empty_key(self) -> str:
        """How an empty key is placed; see `Partitioner.empty_key`."""
    @property
    def hashed_input(self) -> str:
        """What the client hashes; see `Partitioner.hashed_input`."""
    @property
    def input_setting(self) -> str | None:
        """The setting that selects the hashed input; see `Partitioner.input_setting`."""
    @property
    def null_key(self) -> str:
        """How a record without a key is placed; see `Partitioner.null_key`."""
    @property
    def clients(self) -> tuple[str, ...]:
        """The clients that offer it, each with its versions, its setting, and whether that is default."""

@final
class ClientInfo:
    """Describes one setting of a client over a range of its versions.

    >>> kafkajs = next(row for row in copartition.clients() if row.client == 'kafkajs')
    >>> kafkajs.since, kafkajs.default, kafkajs.partitioner, kafkajs.keyed
    ('2.0.0', True, 'kafkajs', 'murmur2')
    >>> kafkajs.known, kafkajs.version
    ('run', 'kafkajs 2.2.4')
    """
    @property
    def client(self) -> str:
        """The client's name."""
    @property
    def since(self) -> str | None:
        """The first version that behaves like this; `None` if all known earlier versions do too."""
    @property
    def until(self) -> str | None:
        """The first version that behaves differently; `None` if the current version is included."""
    @property
    def setting(self) -> str | None:
        """The setting's short name, as in `client:setting`; `None` if the client has no other setting."""
    @property
    def written(self) -> str:
        """The setting as it is written in the client's configuration, or named in its code."""
    @property
    def default(self) -> bool:
        """Whether this is the client's default."""
    @property
    def partitioner(self) -> str:
        """The partitioner's name."""
    @property
    def keyed(self) -> str:
        """How a non-empty key is placed; see `Partitioner.keyed`."""
    @property
    def empty_key(self) -> str:
        """How an empty key is placed; see `Partitioner.empty_key`."""
    @property
    def hashed_input(self) -> str:
        """What the client hashes; see `Partitioner.hashed_input`."""
    @property
    def input_setting(self) -> str | None:
        """The setting that selects the hashed input; see `Partitioner.input_setting`."""
    @property
    def null_key(self) -> str:
        """How a record without a key is placed; see `Partitioner.null_key`."""
    @property
    def usage(self) -> str:
        """How common this configuration is today: `default`, `setting`, `retired` or `port`."""
    @property
    def known(self) -> str:
        """How this was verified: `run` by running the unmodified client, `read` by reading its source."""
    @property
    def version(self) -> str | None:
        """The client versions that were run."""
    @property
    def source(self) -> str | None:
        """The source that was read: its project, version and file."""
    @property
    def why_not_run(self) -> str | None:
        """The reason why the client was not run."""
    @property
    def oldest_checked(self) -> str | None:
        """The oldest version that was run or read; `None` if no versions are known."""
    @property
    def newest_checked(self) -> str | None:
        """The newest version that was run or read; `None` if no versions are known."""
    @property
    def numbering(self) -> str | None:
        """Whose version numbers this row uses, if the client has two numbering schemes; else `None`."""
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...

@final
class Settings:
    """Describes the setting that makes one client match another, and the remaining differences.

    >>> settings = copartition.settings('franz-go', like='sarama')
    >>> settings.written
    'kgo.RecordPartitioner(kgo.StickyKeyPartitioner(kgo.SaramaCompatHasher(fnv1a)))'
    >>> settings.empty_key_differs
    >>> settings.null_key_differs
    ('sticky', 'random')
    """
    @property
    def client(self) -> str:
        """The name of the client to configure."""
    @property
    def version(self) -> str | None:
        """The client version that was requested; `None` for the current version."""
    @property
    def like(self) -> str:
        """The name of the partitioner to match."""
    @property
    def possible(self) -> bool:
        """Whether this version has a setting that matches `like` for every non-empty key."""
    @property
    def written(self) -> str | None:
        """The setting or the code, as the client expects it; `None` if no version has one. If it is
        set but `possible` is false, the client must be upgraded first.
        """
    @property
    def since(self) -> str | None:
        """The first client version in which this setting matches; `None` if all known versions do."""
    @property
    def partitioner(self) -> str | None:
        """The partitioner that the setting gives the client; `None` if there is no such setting."""
    @property
    def hook(self) -> str | None:
        """The client's extension point for a custom partitioner, in the client's own terms; `None` if
        it has none.
        """
    @property
    def drop_in(self) -> str | None:
        """The line that installs copartition's partitioner in the client; `None` if copartition has
        none for this client, or if the partitioner can send one key to several partitions.
        """
    @property
    def empty_key_differs(self) -> tuple[str, str] | None:
        """How an empty key is placed with the setting, and how `like` places it; `None` if they agree,
        or if there is no such setting.
        """
    @property
    def null_key_differs(self) -> tuple[str, str] | None:
        """How a record without a key is placed with the setting, and how `like` places it; `None` if
        they agree, or if there is no such setting.
        """
    @property
    def version_note(self) -> str | None:
        """A warning that the result may be wrong for `client`, because its version was not checked or
        its name does not say which back end the tool uses; otherwise `None`.
        """
    @property
    def condition(self) -> str | None:
        """What else must be true for the client to match, as the words after "only if"; `None` if the
        setting is enough. Without a setting, it is the condition of `drop_in` or `hook`.
        """
    @property
    def like_condition(self) -> str | None:
        """What must be true for the other client to use the partitioner `like`, as the words after
        "only if"; `None` if nothing else is needed.
        """
    @property
    def like_version_note(self) -> str | None:
        """A warning like `version_note`, about a version in the name that was passed as `like`."""
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> int: ...

@overload
def partition(
    key: str | ReadableBuffer,
    partitions: SupportsIndex,
    partitioner: PlacesEveryKey = "java",
    *,
    key_format: KeyFormat | None = None,
) -> int:
    """Returns the partition to which a client sends a key, or `None` if the key does not determine it.

    The default is Java's `(murmur2(key) & 0x7fffffff) % partitions`, which kafka-python also uses.

    `key` is `str` (its UTF-8), a bytes-like object, or `None` for a record without a key. An empty
    key is still a key. `partitions` is the topic's partition count, 1 to 2147483647. `partitioner`
    is `client[@version][:setting]`, an alias or a rule's name. The result is `None` if the client
    or its caller chooses the partition at the time of sending.

    `key_format` says how text, a number, a `bool` or a `uuid.UUID` becomes bytes: `int`, `long`,
    `double`, `uuid`, `hex`, ... All of these types but text require a format. Leave it out for a
    key that is already serialized: a format parses `bytes` as text, except a UUID's 16 bytes.

    Raises `KeyTypeError`, or `Error` with the code `partition_count`, `unknown_partitioner`,
    `key_not_hashed` or `refused`. A count or a name of the wrong type raises a plain `TypeError`,
    and text with a lone surrogate raises `UnicodeEncodeError`.

    >>> copartition.partition('user-3', 6)
    5
    >>> copartition.partition(b'user-3', 6, partitioner='librdkafka')
    0
    >>> copartition.partition(None, 6) is None
    True
    >>> copartition.partition(42, 6, key_format='long')
    4
    """
@overload
def partition(
    key: _Value,
    partitions: SupportsIndex,
    partitioner: PlacesEveryKey = "java",
    *,
    key_format: KeyFormat,
) -> int: ...
@overload
def partition(
    key: str | ReadableBuffer | None,
    partitions: SupportsIndex,
    partitioner: str = "java",
    *,
    key_format: KeyFormat | None = None,
) -> int | None: ...
@overload
def partition(
    key: _Value | None,
    partitions: SupportsIndex,
    partitioner: str = "java",
    *,
    key_format: KeyFormat,
) -> int | None: ...
@overload
def murmur2(data: str | ReadableBuffer, /, *, key_format: KeyFormat | None = None) -> int:
    """Returns the 32-bit murmur2 hash of Java's client, unsigned.

    `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. Java
    prints the same 32 bits signed: for 2**31 and above, subtract 2**32.

    This is only the hash. Java's partition is `(murmur2(key) & 0x7fffffff) % partitions`. Without
    the mask, half of all keys can get a different partition, so use `partition` instead.

    >>> copartition.murmur2('kafka')
    3496464228
    >>> copartition.murmur2('21') - 2**32
    -973932308
    """
@overload
def murmur2(data: _Value, /, *, key_format: KeyFormat) -> int: ...
@overload
def crc32(data: str | ReadableBuffer, /, *, key_format: KeyFormat | None = None) -> int:
    """Returns the CRC-32 (IEEE) of librdkafka's default partitioner, the same as `zlib.crc32`.

    `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`.

    >>> copartition.crc32('kafka')
    1539077399
    """
@overload
def crc32(data: _Value, /, *, key_format: KeyFormat) -> int: ...
@overload
def fnv1a(data: str | ReadableBuffer, /, *, key_format: KeyFormat | None = None) -> int:
    """Returns the 32-bit FNV-1a hash of Sarama's default partitioner, unsigned.

    `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`.

    >>> copartition.fnv1a('kafka')
    221496545
    """
@overload
def fnv1a(data: _Value, /, *, key_format: KeyFormat) -> int: ...
@overload
def kafkajs_legacy(data: str | ReadableBuffer, /, *, key_format: KeyFormat | None = None) -> int:
    """Returns the hash of kafkajs before 2.0.0 (today's `LegacyPartitioner`), unsigned.

    `data` is `str` (its UTF-8) or a bytes-like object; `key_format` is as in `partition`. This hash
    is murmur2 with two bugs, so kafkajs 1.x sends keys to different partitions than Java.

    >>> copartition.kafkajs_legacy('kafka')
    840273835
    """
@overload
def kafkajs_legacy(data: _Value, /, *, key_format: KeyFormat) -> int: ...
def group_partition(group: str, partitions: SupportsIndex = 50) -> int:
    """Returns the partition of `__consumer_offsets` that holds a consumer group.

    The same formula gives the partition of a transactional id in `__transaction_state`.
    `partitions` is that topic's partition count, 50 unless the brokers have another setting. The
    formula is Apache Kafka's; other brokers may differ. Raises `KeyTypeError` for a group that is
    not a `str`.

    >>> copartition.group_partition('my-group')
    12
    """
def partitioners() -> list[PartitionerInfo]:
    """Returns a `PartitionerInfo` for each partitioner.

    >>> [row.name for row in copartition.partitioners() if row.keyed == 'ignored:sticky']
    ['java:uniform_sticky', 'franz-go:sticky']
    """
def clients() -> list[ClientInfo]:
    """Returns a `ClientInfo` for each setting of each client, in current and earlier versions.

    >>> [row.setting for row in copartition.clients() if row.client == 'kafka-python']
    [None, 'sticky', 'hashed']
    """
def settings(client: str, like: str) -> Settings:
    """Rebuilds a pickled `Settings`, even if `copartition.settings` now refuses one of its names.

    The pickles of 0.3.0 and earlier call this function by its name.
    """
def find_settings(client: str, like: str) -> Settings:
    """Finds the setting that makes a client match a partitioner.

    `client` is a client's name from `clients()` other than `port`, optionally with a version
    (`kafkajs@1`). `like` is any name of a partitioner.

    Raises `Error` with the code `unknown_client` or `unknown_partitioner`, and `TypeError` for a
    name that is not a `str`.

    >>> copartition.settings('librdkafka', like='java').written
    'partitioner=murmur2_random'
    >>> old = copartition.settings('sarama@1.40.0', like='java')
    >>> old.possible, old.since
    (False, '1.50.0')
    >>> java = copartition.settings('java', like='librdkafka')
    >>> java.possible, java.written
    (False, None)
    >>> java.hook
    'an implementation of org.apache.kafka.clients.producer.Partitioner, named in partitioner.class'
    >>> copartition.settings('kafka-python', like='sarama').drop_in
    'partitioner=copartition.kafka_python.partitioner("sarama:hash")'
    """

# Only for copartition._analysis: these functions take arguments as mappings, and return JSON and a
# report: a sentence, text, a part of a page and a page.
_Asked: TypeAlias = Mapping[str, object]
_Reported: TypeAlias = tuple[str, tuple[str, str, str, str]]
_Topics: TypeAlias = list[tuple[str, _Asked, SupportsIndex]]

def compare(topics: _Topics, asked: _Asked) -> _Reported:
    """Checks whether topics are co-partitioned. Each topic is `(name, columns, partitions)`."""
def check_config(client: str, settings: Iterable[str], like: str) -> _Reported:
    """Checks how a client's configuration partitions records. Each setting is `name=value`."""
def choose_key(columns: _Asked, asked: _Asked) -> _Reported:
    """Finds which fields of some events make a good key. The column `keys` holds the events as JSON."""
def explain(
    key: object, partitions: SupportsIndex, key_format: str | None, all: bool
) -> _Reported:
    """Shows where each client sends a key."""
def identify(columns: _Asked, asked: _Asked) -> _Reported:
    """Finds the partitioners that wrote a topic's records."""
def keys_for(asked: _Asked) -> _Reported:
    """Generates keys that land on the requested partitions."""
def plan(columns: _Asked | None, asked: _Asked) -> _Reported:
    """Computes which keys move when the partition count or the partitioner changes."""
def place_records(
    keys: Sequence[bytes | None], partitions: SupportsIndex, partitioner: str
) -> list[int | None]:
    """Returns the partition of each record key, or `None` if the key is unassigned or refused.

    Unlike `partition`, this first extracts the part of the key that the partitioner hashes.
    """
def input_note(partitioner: str) -> str | None:
    """Explains how record keys are read for a partitioner that does not hash the key itself.

    Returns `None` for a partitioner that does, or that has no hash rule.
    """
def probe_keys(partitions: SupportsIndex) -> _Reported:
    """Generates keys whose partitions reveal which partitioner a service uses."""
def split_keys(columns: _Asked, asked: _Asked) -> _Reported:
    """Finds the keys that are on more than one partition."""
def spread(columns: _Asked, asked: _Asked) -> _Reported:
    """Computes how evenly records are spread over the partitions."""
def verify(columns: _Asked, asked: _Asked) -> _Reported:
    """Checks that each record is on the partition where a partitioner puts its key."""

def _calls_passed_on() -> int: ...
