"""Kafka partitioners: the partition each client gives a key, bit for bit.

>>> import copartition
>>> copartition.partition("user-3", 6)  # Java's: (murmur2(key) & 0x7fffffff) % 6
5
>>> copartition.partition("user-3", 6, "confluent-kafka")  # as another client does
0
>>> copartition.partition("user-3:order-1", 6, "java+before=:")  # by a part of the key
5
>>> copartition.Partitioner("java", 6).partition_batch(["user-1", "user-3", None])
[2, 5, None]

`None` means that the client chooses a partition when it sends. See `help(copartition.partition)`.

To make a producer match another client, ask `settings`. If no setting does it, use the drop-in of
`copartition.kafka_python`, `copartition.aiokafka` or `copartition.confluent`.
To check a topic's records, use `identify`, `verify`, `split_keys` or `compare`.
"""

from copartition import _unpickle as _unpickle
from copartition._native import (
    ClientInfo,
    Column,
    Error,
    KeyTypeError,
    Partitioner,
    PartitionerInfo,
    Settings,
    __version__,
    assign,
    clients,
    crc32,
    fnv1a,
    group_partition,
    kafkajs_legacy,
    key,
    murmur2,
    partition,
    partitioners,
)
from copartition._native import find_settings as settings

# What takes long to import is imported when it is first used: the questions about topics, and the
# modules for other packages. Type checkers know this name; `typing` has it too, but takes longer to
# import than all else here.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from copartition import aiokafka as aiokafka
    from copartition import confluent as confluent
    from copartition import duckdb as duckdb
    from copartition import kafka_python as kafka_python
    from copartition import pandas as pandas
    from copartition import polars as polars
    from copartition import results
    from copartition import spark as spark
    from copartition._analysis import (
        KeyFormat,
        Topic,
        check_config,
        choose_key,
        compare,
        explain,
        identify,
        keys_for,
        plan,
        probe_keys,
        split_keys,
        spread,
        verify,
    )
else:

    def __getattr__(name):
        from importlib import import_module

        if name in _MODULES:
            return import_module(f"copartition.{name}")
        if name not in __all__:
            raise AttributeError(f"module 'copartition' has no attribute {name!r}")
        globals()[name] = found = getattr(import_module("copartition._analysis"), name)
        return found

    def __dir__():
        loaded = {name for name in globals() if name in _MODULES or name.startswith("__")}
        return sorted({*loaded, *__all__})


_MODULES = {
    "aiokafka",
    "confluent",
    "duckdb",
    "kafka_python",
    "pandas",
    "polars",
    "results",
    "spark",
}

__all__ = [
    "ClientInfo",
    "Column",
    "Error",
    "KeyFormat",
    "KeyTypeError",
    "Partitioner",
    "PartitionerInfo",
    "Settings",
    "Topic",
    "__version__",
    "assign",
    "check_config",
    "choose_key",
    "clients",
    "compare",
    "crc32",
    "explain",
    "fnv1a",
    "group_partition",
    "identify",
    "kafkajs_legacy",
    "key",
    "keys_for",
    "murmur2",
    "partition",
    "partitioners",
    "plan",
    "probe_keys",
    "results",
    "settings",
    "split_keys",
    "spread",
    "verify",
]
