"""Kafka's partition of a pandas Series: the accessor `kafka`.

>>> import pandas
>>> import copartition.pandas
>>> pandas.Series(['user-1', 'user-3', None]).kafka.partition(6).tolist()
[2, 5, <NA>]
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from copartition import Partitioner
from copartition._requirement import requirement

with requirement("copartition.pandas needs pandas 2 or later", "pandas", "pandas"):
    import pandas

if TYPE_CHECKING:
    from copartition import KeyFormat

__all__ = ["KafkaSeries", "murmur2", "partition"]


def partition(
    keys: pandas.Series[Any],
    partitions: int,
    partitioner: str = "java",
    *,
    key_format: KeyFormat | None = None,
) -> pandas.Series[int]:
    """Returns the partition of each key: a nullable Int32 with the index of the keys.

    `keys` are text, bytes or both: `object`, `str`, Arrow's types, a Categorical. Numbers need a
    `key_format`, for the producer's serializer: `int`, `long` or `short`. NaN, None and `pandas.NA`
    are null keys: their partition is `<NA>` unless the client hashes null keys.

    Raises `KeyTypeError`, `TypeError`, or `Error` with the code `partition_count`,
    `unknown_partitioner`, `key_not_hashed` or `refused`.

    >>> import pandas
    >>> keys = pandas.Series([b'user-3', b'', None], index=['a', 'b', 'c'])
    >>> copartition.pandas.partition(keys, 6, 'librdkafka:murmur2').to_dict()
    {'a': 5, 'b': 3, 'c': 3}
    """
    place = Partitioner(partitioner, partitions)
    placed: pandas.Series[int] = place.partition_batch(keys, key_format=key_format)
    return placed


def murmur2(keys: pandas.Series[Any], *, key_format: KeyFormat | None = None) -> pandas.Series[int]:
    """Returns Java's murmur2 of each key: a nullable UInt32 with the index of the keys.

    `keys` and `key_format` are as for `partition`. The hash of a null key is `<NA>`.

    >>> import pandas
    >>> copartition.pandas.murmur2(pandas.Series(['kafka'])).tolist()
    [3496464228]
    """
    hashed: pandas.Series[int] = Partitioner("murmur2", 1).hash_batch(keys, key_format=key_format)
    return hashed


@pandas.api.extensions.register_series_accessor("kafka")
class KafkaSeries:
    """The accessor `kafka` of every Series, once this module is imported.

    >>> import pandas
    >>> pandas.Series(['user-1', 'user-3']).kafka.partition(6).tolist()
    [2, 5]
    """

    def __init__(self, keys: pandas.Series[Any]) -> None:
        """Takes the keys."""
        self._keys = keys

    def partition(
        self, partitions: int, partitioner: str = "java", *, key_format: KeyFormat | None = None
    ) -> pandas.Series[int]:
        """Returns the partition of each key, like `copartition.pandas.partition`.

        >>> import pandas
        >>> pandas.Series([42, 43]).kafka.partition(12, key_format='long').tolist()
        [4, 1]
        """
        return partition(self._keys, partitions, partitioner, key_format=key_format)

    def murmur2(self, *, key_format: KeyFormat | None = None) -> pandas.Series[int]:
        """Returns Java's murmur2 of each key, like `copartition.pandas.murmur2`.

        >>> import pandas
        >>> pandas.Series(['kafka']).kafka.murmur2().tolist()
        [3496464228]
        """
        return murmur2(self._keys, key_format=key_format)
