"""Questions about keys and topics: iterables in, types of `copartition.results` out."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Literal, TypeVar

from copartition import _native
from copartition._events import json_events
from copartition._result import Answer
from copartition.results import (
    CheckedConfig,
    Compared,
    Explanation,
    Identified,
    KeyChoice,
    KeysFor,
    Plan,
    ProbeKeys,
    SplitKeys,
    Spread,
    Verified,
)

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime
    from typing import SupportsIndex, TypeAlias

    from copartition._events import Events
    from copartition._native import _Arrow as Arrow
    from copartition._native import _Reported as Reported
    from copartition._native import _Value as Value

    Key: TypeAlias = Value
    Keys: TypeAlias = Iterable[Key | None] | Arrow
    Numbers: TypeAlias = Iterable[SupportsIndex | None] | Arrow
    Labels: TypeAlias = Iterable[str | None] | Arrow
elif not hasattr(_native, "identify"):
    from copartition import _no_analysis as _native

# How texts, numbers and other values become key bytes.
KeyFormat: TypeAlias = Literal[
    "utf8",
    "hex",
    "base64",
    "int",
    "long",
    "uuid",
    "uuid-bytes",
    "short",
    "float",
    "double",
    "boolean",
    "json-string",
    "kafkajs-number",
]

AnyAnswer = TypeVar("AnyAnswer", bound=Answer)


class Topic:
    """Holds a topic for `compare`: its name, keys, their partitions, and its partition count.

    `keys` has a key for each record, and `observed` the partition that each record is on; both are
    read once. `key_format` and `weights` are as for `identify`.

    >>> copartition.Topic('orders', keys=['user-3'], observed=[5], partitions=6).name
    'orders'
    """

    def __init__(
        self,
        name: str,
        keys: Keys,
        observed: Numbers,
        partitions: SupportsIndex,
        *,
        key_format: KeyFormat | None = None,
        weights: Numbers | None = None,
    ) -> None:
        """Takes the records."""
        self.name = name
        self.keys = keys
        self.observed = observed
        self.partitions = partitions
        self.key_format = key_format
        self.weights = weights

    def __repr__(self) -> str:
        return f"<copartition.Topic {self.name!r} with {self.partitions} partitions>"


def identify(
    keys: Keys,
    observed: Numbers,
    partitions: SupportsIndex,
    *,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    labels: Labels | None = None,
    offsets: Numbers | None = None,
    timestamps: Numbers | None = None,
    tombstones: Iterable[bool | None] | None = None,
    key_memory: SupportsIndex | str | None = None,
) -> Identified:
    """Finds the partitioners that wrote a topic, and settings with which all producers agree.

    `keys` has a key for each record (`str`, bytes-like or `None`), `observed` the partition that
    each is on, and `partitions` is the topic's current count. Each column has the same length as
    `keys`, and is an iterable or, except for `tombstones`, an Arrow column. Without `offsets` the
    records must be in the log's order.

    `key_format` is how text and integers become key bytes, as in the CLI: `int`, `long`, `hex`,
    ...; numbers need one. Leave it out for keys that are already serialized, such as those from a
    consumer.

    `weights`: how many records each one stands for. `labels`: what to group records by, such as a
    header; each part of the answer has the counts. `offsets`: the record's offset in its partition.
    `timestamps`: seconds, milliseconds, microseconds or nanoseconds since 1970, or a column of
    times of pandas, Polars, pyarrow or NumPy. `tombstones`: whether it has no value. `None` means
    unknown, and so does a negative offset or timestamp.

    `key_memory` limits the memory for keys, like the CLI's `--key-memory`: a number of bytes, or
    text such as `'1G'`. The default is 64 MiB here and in `verify`, and otherwise 256 MiB.

    Raises `KeyTypeError` for a key, or a number, of another type; `Error` with the code
    `partition_count`, `key_range`, or `input` for different lengths and for partitions that do not
    exist. Exceptions of an iterable are not changed.

    >>> keys = [f'user-{n}' for n in range(1, 41)]
    >>> librdkafka = copartition.Partitioner('librdkafka', 12)
    >>> found = copartition.identify(keys, [librdkafka.partition(key) for key in keys], 12)
    >>> found.verdict, found.parts[0].candidates[0].rule
    ('one', 'crc32')
    >>> print(found)
    matches librdkafka (crc32) for all 40 keys
    """
    given = columns(
        keys, observed, key_format, weights, offsets, timestamps, tombstones, labels=labels
    )
    asked = {"partitions": partitions, "key_memory": key_memory}
    return answer(Identified, _native.identify(given, asked))


def split_keys(
    keys: Keys,
    observed: Numbers,
    partitions: SupportsIndex,
    *,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    offsets: Numbers | None = None,
    timestamps: Numbers | None = None,
    tombstones: Iterable[bool | None] | None = None,
    key_memory: SupportsIndex | str | None = None,
) -> SplitKeys:
    """Finds the keys that are on more than one partition of a topic.

    It needs no partitioner. The columns are those of `identify`. With `tombstones` and `timestamps`
    it also finds deletes that had no effect. `undecided_keys` counts the keys for which that stays
    open, because their timestamps are missing or equal. `key_memory` is as for `identify`.

    >>> found = copartition.split_keys(
    ...     ['a', 'b', 'a'], [2, 1, 0], 6, tombstones=[False, False, True], timestamps=[10, 20, 30]
    ... )
    >>> found.split_keys, found.split[0].key_bytes, found.split[0].undead
    (1, b'a', True)
    >>> [place.partition for place in found.split[0].lies_on]
    [0, 2]
    """
    given = columns(keys, observed, key_format, weights, offsets, timestamps, tombstones)
    asked = {"partitions": partitions, "key_memory": key_memory}
    return answer(SplitKeys, _native.split_keys(given, asked))


def verify(
    keys: Keys,
    observed: Numbers,
    partitions: SupportsIndex,
    partitioner: str = "java",
    *,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    timestamps: Numbers | None = None,
    offsets: Numbers | None = None,
    since: SupportsIndex | float | str | datetime | None = None,
    history: str | None = None,
    only: Iterable[Key] | None = None,
    max_mismatch: SupportsIndex | str | None = None,
    min_keys: SupportsIndex | None = None,
    top: SupportsIndex = 10,
    key_memory: SupportsIndex | str | None = None,
) -> Verified:
    """Checks whether records are where a partitioner puts them.

    `passed` is `True`, `False`, or `None` if too few keys were checked, text keys seem to need a
    `key_format`, `history` needs a time, or the keys have a fault that may be intended, such as two
    schemas side by side. `since` ignores older records, so each record needs one of the
    `timestamps`. It is a `datetime` with a time zone, `time.time()`, a number as in `timestamps`,
    or text like `'2026-11-30T02:10:08Z'`.

    `key_format` and `weights` are as for `identify`. `history` has the partition counts that the
    topic had, the oldest first: `'12,24@TIME'`. `only` are the keys to check; default all.
    `max_mismatch` is how many records may be on a wrong partition: a number, or a share like
    `'0.5%'`; default 0. An id that is written in two ways, on different partitions, counts as one
    such record, and so does a damaged key or a key whose windows are split. If you pass it, a topic
    can pass although it has too many schema ids to compare them. `min_keys` is how many keys must
    be checked; with 0, an input without records passes. The first `top` mismatches are listed; the
    `line` of each is its index in `keys`. `key_memory` is as for `identify`.

    Raises the same as `identify`, and `Error` with the code `unknown_partitioner`.

    >>> checked = copartition.verify(['user-1', 'user-3'], [2, 0], 6)
    >>> checked.passed, checked.wrong_records
    (False, 1)
    >>> checked.mismatches[0].key, checked.mismatches[0].line, checked.mismatches[0].wanted
    ('user-3', 1, [5])
    """
    given = columns(keys, observed, key_format, weights, offsets=offsets, timestamps=timestamps)
    asked = {
        "partitions": partitions,
        "partitioner": partitioner,
        "since": since,
        "history": history,
        "only": only,
        "max_mismatch": max_mismatch,
        "min_keys": min_keys,
        "top": top,
        "key_memory": key_memory,
    }
    return answer(Verified, _native.verify(given, asked))


def compare(
    a: Topic,
    b: Topic,
    *more: Topic,
    top: SupportsIndex = 10,
    key_memory: SupportsIndex | str | None = None,
) -> Compared:
    """Checks whether topics are co-partitioned: compares the first one with each of the others.

    The answer has the cause and the setting that fixes it. Each comparison lists the first `top`
    keys that differ. `key_memory` is as for `identify`, and applies to each topic.

    >>> keys = [f'user-{n}' for n in range(1, 41)]
    >>> def topic(name, partitioner):
    ...     place = copartition.Partitioner(partitioner, 12).partition
    ...     return copartition.Topic(name, keys, map(place, keys), 12)
    >>> answer = copartition.compare(topic('orders', 'java'), topic('payments', 'librdkafka'))
    >>> answer.comparisons[0].copartitioned
    'no'
    >>> answer.comparisons[0].remedies[0].settings[0].written
    'partitioner=murmur2_random'
    """
    topics = [
        (it.name, columns(it.keys, it.observed, it.key_format, it.weights), it.partitions)
        for it in (a, b, *more)
    ]
    return answer(Compared, _native.compare(topics, {"top": top, "key_memory": key_memory}))


def plan(
    partitions: SupportsIndex,
    *,
    to: SupportsIndex | None = None,
    partitioner: str | None = None,
    to_partitioner: str | None = None,
    keys: Keys | None = None,
    observed: Numbers | None = None,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    key_memory: SupportsIndex | str | None = None,
) -> Plan:
    """Returns what moves when a topic's partition count or its producers' partitioner changes.

    The answer has a checklist. Without `keys` it also has the expected share of all keys; with
    them, each key that moves, how much goes from each partition to each, and the fullest
    partition's share of the records before and after the change. With `observed` it also counts
    the records that are not where the current partitioner puts them. The default `partitioner` is
    the one that wrote these records, or `java` if that is not known. If the records do not show it,
    `passed` is `None`: pass `partitioner`, for which `other_partitioners` may have candidates.
    `key_format` and `key_memory` are as for `identify`.

    >>> copartition.plan(6, to=8).expected_share
    0.75
    >>> plan = copartition.plan(6, to=12, keys=['user-1', 'user-9', 'user-10'])
    >>> plan.moved_keys, [(key.key, key.from_, key.to) for key in plan.moved]
    (2, [('user-1', 2, 8), ('user-9', 5, 11)])
    """
    is_counted = any(column is not None for column in (keys, observed, key_format, weights))
    given = columns(keys, observed, key_format, weights) if is_counted else None
    asked = {
        "partitions": partitions,
        "to": to,
        "partitioner": partitioner,
        "to_partitioner": to_partitioner,
        "key_memory": key_memory,
    }
    return answer(Plan, _native.plan(given, asked))


def spread(
    keys: Keys,
    partitions: SupportsIndex,
    partitioner: str | None = None,
    *,
    observed: Numbers | None = None,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    unassigned: str = "apart",
    seed: SupportsIndex = 0,
    top: SupportsIndex = 10,
    key_memory: SupportsIndex | str | None = None,
) -> Spread:
    """Counts how records spread over partitions, and explains why.

    A record is counted on its `observed` partition, or else where `partitioner` puts its key; the
    default is `java`. If you name a partitioner, a record that it puts elsewhere raises `Error`:
    leave out `observed` to see the load that it would give. `unassigned` is how to count
    records without a partition: `'apart'`, `'round-robin'`, `'sticky:RECORDS_PER_BATCH'` or
    `'builtin:BYTES'`, with `seed` for random choices. The `top` busiest keys are listed.
    `key_format` and `key_memory` are as for `identify`.

    Memory is bounded: with more than 500,000 distinct keys, their number is an estimate, and the
    counts of the hot keys have a guaranteed error.

    >>> found = copartition.spread(['user-1', 'user-2', 'user-3', 'user-1'], 6)
    >>> [load.records for load in found.per_partition]
    [0, 0, 3, 0, 0, 1]
    >>> found.hot_keys[0].key, found.hot_keys[0].records
    ('user-1', 2)
    """
    given = columns(keys, observed, key_format, weights)
    asked = {
        "partitions": partitions,
        "partitioner": partitioner,
        "unassigned": unassigned,
        "seed": seed,
        "top": top,
        "key_memory": key_memory,
    }
    return answer(Spread, _native.spread(given, asked))


def explain(
    key: Key | None,
    partitions: SupportsIndex,
    *,
    key_format: KeyFormat | None = None,
    all: bool = False,
) -> Explanation:
    """Shows the partition that each client gives a key, side by side.

    `key` and `key_format` are as for `partition`. `all` adds retired clients and settings, and the
    rules under their own names.

    >>> explained = copartition.explain('user-3', 6)
    >>> {it.partitioner: it.partition for it in explained.answers if it.default}['sarama:hash']
    2
    >>> print(explained)
    clients disagree, and put it on 4 of the 6 partitions
    """
    return answer(Explanation, _native.explain(key, partitions, key_format, all))


def choose_key(
    events: Events,
    partitions: SupportsIndex = 12,
    partitioner: str = "java",
    *,
    keys: Iterable[str | Sequence[str]] = (),
    entity: str | None = None,
    weight: str | None = None,
) -> KeyChoice:
    """Compares the fields of events as keys, and finds good ones.

    `events` is a data frame of pandas or Polars, a table of PyArrow, a dictionary of columns, or an
    iterable with a dictionary for each event. `keys` are those to compare: a field's name, or
    several names for a key with several fields; default all fields. `entity` is the field that
    identifies what must stay in order. `weight` is the field with the number of records that an
    event stands for. The load of each key is that with `partitioner`.

    Raises `Error` with the code `partition_count` or `unknown_partitioner`, or `input` for a field
    that no event has, and for a key whose ids are floats such as `5000.0`.

    >>> events = [{'user': f'user-{n % 300}', 'event': n} for n in range(3000)]
    >>> found = copartition.choose_key(events)
    >>> found.keys[0].fields, found.keys[0].verdict
    (['user'], 'good')
    """
    asked = {
        "partitions": partitions,
        "partitioner": partitioner,
        "keys": [[key] if isinstance(key, str) else list(key) for key in keys],
        "entity": entity,
        "weight": weight,
    }
    return answer(KeyChoice, _native.choose_key(columns(json_events(events)), asked))


def keys_for(
    partitions: SupportsIndex,
    partitioner: str = "java",
    *,
    partition: SupportsIndex | Iterable[SupportsIndex] | None = None,
    each: SupportsIndex = 1,
    prefix: str = "key-",
) -> KeysFor:
    """Makes keys for given partitions: `prefix` and a number.

    `partition` is one partition or several; default all. `each` is the number of keys for each.

    >>> made = copartition.keys_for(6, partition=[5, 0], prefix='user-')
    >>> [(key.key, key.partition) for key in made.keys]
    [('user-3', 5), ('user-12', 0)]
    """
    if partition is None:
        wanted = []
    elif isinstance(partition, Iterable):
        wanted = list(partition)
    else:
        wanted = [partition]
    asked = {
        "partitions": partitions,
        "partitioner": partitioner,
        "partition": wanted,
        "each": each,
        "prefix": prefix,
    }
    return answer(KeysFor, _native.keys_for(asked))


def probe_keys(partitions: SupportsIndex) -> ProbeKeys:
    """Makes keys that show which partitioner a service uses.

    Send each as a record's key with the service, and pass their partitions to `identify` or
    `verify`.

    >>> len(copartition.probe_keys(12).keys) >= 20
    True
    """
    return answer(ProbeKeys, _native.probe_keys(partitions))


def check_config(
    client: str,
    settings: Mapping[str, object] | Iterable[str] = (),
    *,
    like: str = "java",
) -> CheckedConfig:
    """Returns what a client's configuration does, and whether its keys match another client's.

    `client` is a client's name from `clients()` other than `port`, with or without `@version`.
    `settings` are its settings, as a dictionary or as a list of `'name=value'` strings. A
    configuration does not prove what really runs: check that with `probe_keys`.

    For node-rdkafka and confluent-kafka-javascript, add the prefix `topic.` to the settings of
    `Producer`'s second argument. Leave out a `topic.partitioner` from its first argument, where it
    may have no effect.

    >>> found = copartition.check_config('librdkafka', {'partitioner': 'murmur2_random'})
    >>> found.partitioner, found.like.same_keys
    ('librdkafka:murmur2_random', True)
    >>> copartition.check_config('librdkafka').like.remedy
    'partitioner=murmur2_random'
    """
    if isinstance(settings, Mapping):
        settings = [f"{name}={written(value)}" for name, value in settings.items()]
    return answer(CheckedConfig, _native.check_config(client, settings, like))


def written(value: object) -> str:
    """Writes a value like in a properties file: Python's `True` becomes `true`."""
    if isinstance(value, str) and value != value.rstrip():
        # Without quotes, the whitespace would count as the end of the line.
        return f'"{value}"'
    return str(value).lower() if isinstance(value, bool) else str(_to_dicts(value))


def _to_dicts(value: object, parents: tuple[object, ...] = ()) -> object:
    """Replaces each nested mapping with a `dict`, whose text the native module can parse."""
    if not isinstance(value, Mapping):
        return value
    # A mapping may contain itself.
    if any(value is parent for parent in parents):
        return ...
    return {name: _to_dicts(item, (*parents, value)) for name, item in value.items()}


def answer(kind: type[AnyAnswer], given: Reported) -> AnyAnswer:
    """Makes an answer from its JSON and its report."""
    text, report = given
    document = json.loads(text)
    return kind(document, report, bool(document.get("passed", True)))


def columns(
    keys: Keys | None,
    observed: Numbers | None = None,
    key_format: KeyFormat | None = None,
    weights: Numbers | None = None,
    offsets: Numbers | None = None,
    timestamps: Numbers | None = None,
    tombstones: Iterable[bool | None] | None = None,
    *,
    labels: Labels | None = None,
) -> Mapping[str, object]:
    """Gives the columns their names."""
    return {
        "keys": keys,
        "observed": observed,
        "key_format": key_format,
        "weights": weights,
        "labels": labels,
        "offsets": offsets,
        "timestamps": timestamps,
        "tombstones": tombstones,
    }
