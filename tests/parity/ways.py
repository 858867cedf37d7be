"""Sends each batch on stdin through every function of the Python package. See test_ways.py."""

import json
import sys

import copartition

# A count for each of 2**31 partitions would fill the memory.
MOST_COUNTED = 1000


def of_objects(name, n, keys):
    if n == "hash":
        partitioner = copartition.Partitioner(name, 1)
        yield "murmur2", map(copartition.murmur2, keys)
        yield "hash", map(partitioner.hash, keys)
        yield "hash_batch", partitioner.hash_batch(keys)
        return
    partitioner = copartition.Partitioner(name, n)
    yield "partition", (copartition.partition(key, n) for key in keys)
    yield "with a name", (copartition.partition(key, n, partitioner=name) for key in keys)
    yield "without the shortcut", (copartition.partition(key, n, key_format=None) for key in keys)
    yield "method", map(partitioner.partition, keys)
    yield "method with a format", (partitioner.partition(key, key_format="utf8") for key in keys)
    for kind in (list, tuple, iter):
        yield kind.__name__, partitioner.partition_batch(kind(keys))
    if all(isinstance(key, bytes) for key in keys):
        yield "buffer", map(partitioner.partition, map(memoryview, keys))
    if n <= MOST_COUNTED:
        counts, _ = partitioner.count_batch(keys)
        yield "counted", (at for at, count in enumerate(counts) for _ in range(count))


def of_columns(name, n, keys):
    import numpy as np
    import pandas as pd
    import polars as pl
    import pyarrow as pa

    partitioner = copartition.Partitioner(name, 1 if n == "hash" else n)
    batch = partitioner.hash_batch if n == "hash" else partitioner.partition_batch
    is_text = all(isinstance(key, str) for key in keys)
    yield "NumPy", batch(np.array(keys, dtype=object)).tolist()
    yield "pandas", batch(pd.Series(keys)).tolist()
    for layout in ("{}", "large_{}", "{}_view"):
        column = pa.array(keys, layout.format("string" if is_text else "binary"))
        yield str(column.type), batch(column).to_pylist()
    yield "dictionary", batch(pa.array(keys).dictionary_encode()).to_pylist()
    yield "Polars", batch(pl.from_arrow(column)).to_list()


def read(key):
    data = bytes.fromhex(key.removeprefix("text:"))
    return data.decode() if key.startswith("text:") else data


ways = of_columns if "--columns" in sys.argv else of_objects
for line in sys.stdin:
    name, n, keys = line.removesuffix("\n").split("\t")
    results = ways(name, n if n == "hash" else int(n), [read(key) for key in keys.split(",")])
    print(json.dumps({way: list(result) for way, result in results}))
