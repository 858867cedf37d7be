"""Writes the Parquet files that the sample readers are tested with, by pyarrow:

    python parquet_files.py FOLDER

Writes one table in the ways in which writers differ: compression, version of pages, row groups, and times; and
a small file with a terabyte of keys: it stores the one long value once. Another has the logical types.
"""

import sys
from datetime import date
from decimal import Decimal
from pathlib import Path

import pyarrow
from pyarrow import parquet

START = 1767225600000  # 2026-01-01T00:00Z
ROWS = 120
ROW = range(ROWS)

log = pyarrow.struct([("partition", pyarrow.int32()), ("offset", pyarrow.int64())])
columns = {
    # Every tenth without a key, and each first byte is not UTF-8.
    "key": pyarrow.array([None if n % 10 == 0 else b"\xff%d" % n for n in ROW], pyarrow.binary()),
    "text": pyarrow.array([f"user-{n % 7}" for n in ROW], pyarrow.string()),
    "id": pyarrow.array([n - 60 for n in ROW], pyarrow.int64()),
    "short": pyarrow.array([n - 60 for n in ROW], pyarrow.int16()),
    "half": pyarrow.array([n / 2 for n in ROW], pyarrow.float64()),
    "even": pyarrow.array([n % 2 == 0 for n in ROW], pyarrow.bool_()),
    "uuid": pyarrow.array([b"%016d" % n for n in ROW], pyarrow.binary(16)),
    "log": pyarrow.array([{"partition": n % 12, "offset": n} for n in ROW], log),
    "time": pyarrow.array([1000 * (START + n) for n in ROW], pyarrow.timestamp("us", "UTC")),
    "value": pyarrow.array([None if n % 5 == 0 else b"v" * (n % 3) for n in ROW], pyarrow.binary()),
    "list": pyarrow.array([[n, n] for n in ROW], pyarrow.list_(pyarrow.int32())),
    "count": pyarrow.array([n % 4 for n in ROW], pyarrow.uint64()),
}

folder = Path(sys.argv[1])
table = pyarrow.table(columns)
for compression, options in {
    "none": {"use_dictionary": False},
    "snappy": {},
    "gzip": {"row_group_size": 50},
    "zstd": {"data_page_version": "2.0", "row_group_size": 119},
    "lz4": {"use_deprecated_int96_timestamps": True},
}.items():
    path = folder / f"pyarrow-{pyarrow.__version__}-{compression}.parquet"
    parquet.write_table(table, path, compression=compression, data_page_size=200, write_batch_size=20, **options)

path = folder / f"pyarrow-{pyarrow.__version__}-brotli.parquet"
parquet.write_table(table.select(["text"]), path, compression="brotli")

path = folder / f"pyarrow-{pyarrow.__version__}-checksums.parquet"
parquet.write_table(table.select(["text"]), path, compression="none", write_page_checksum=True)

keys = [None if n % 10 == 0 else f"user-{n}" for n in range(200)]
encodings = {"lengths": "DELTA_LENGTH_BYTE_ARRAY", "prefixes": "DELTA_BYTE_ARRAY"}
for version in "1", "2":
    parquet.write_table(
        pyarrow.table({"lengths": keys, "prefixes": keys, "dictionary": ["a"] * len(keys)}),
        folder / f"pyarrow-{pyarrow.__version__}-delta{version}.parquet",
        compression="none",
        data_page_version=f"{version}.0",
        use_dictionary=["dictionary"],
        column_encoding=encodings,
        store_schema=False,
    )

types = {
    "wide": pyarrow.array([Decimal(-42)], pyarrow.decimal128(38, 0)),
    "narrow": pyarrow.array([Decimal(42)], pyarrow.decimal128(9, 0)),
    "cents": pyarrow.array([Decimal("0.05")], pyarrow.decimal128(12, 2)),
    "u32": pyarrow.array([2**32 - 1], pyarrow.uint32()),
    "u64": pyarrow.array([2**64 - 1], pyarrow.uint64()),
    "uuid": pyarrow.array([bytes(range(16))], pyarrow.uuid()),
    "date": pyarrow.array([date(2026, 1, 2)]),
    "moment": pyarrow.array([START], pyarrow.timestamp("ms")),
    "clock": pyarrow.array([1], pyarrow.time64("ns")),
    "half": pyarrow.array([1.0], pyarrow.float32()).cast(pyarrow.float16()),
}
path = folder / f"pyarrow-{pyarrow.__version__}-types.parquet"
parquet.write_table(pyarrow.table(types), path, store_decimal_as_integer=True, store_schema=False)

first = pyarrow.array([0] * 300_000, pyarrow.int32())
key = pyarrow.DictionaryArray.from_arrays(first, pyarrow.array([b"x" * 4_000_000]))
path = folder / f"pyarrow-{pyarrow.__version__}-bomb.parquet"
options = {"compression": "zstd", "write_statistics": False, "store_schema": False}
parquet.write_table(pyarrow.table({"key": key}), path, **options)
