"""Columns of keys, and where the real clients put them, from tests/vectors/."""

import json
import os
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

VECTORS = Path(__file__).parents[3] / "tests/vectors"

# These files need large packages, which only `cargo xtask test --all` installs.
if os.environ.get("COPARTITION_ALL") != "true":
    collect_ignore = [f"tools/test_{name}.py" for name in ("clickhouse", "pyinstaller", "recipes")]


@dataclass(frozen=True)
class Column:
    """The keys that one client was asked about, and its answers for one partition count."""

    client: str
    partitions: int
    keys: list[bytes | None]
    expected: list[int | None]

    def of_text(self) -> tuple[list[str | None], list[int | None]]:
        """The same for the keys that are text."""
        texts: list[str | None] = []
        expected: list[int | None] = []
        for key, partition in zip(self.keys, self.expected, strict=True):
            try:
                texts.append(None if key is None else key.decode())
            except UnicodeDecodeError:
                continue
            expected.append(partition)
        return texts, expected


@dataclass(frozen=True)
class Hashes:
    """Keys and their murmur2, unsigned; no key has none."""

    keys: list[bytes | None]
    expected: list[int | None]


def read_columns(accepted_name: Callable[[str], str]) -> Iterator[Column]:
    for path in sorted(VECTORS.glob("*.json")):
        vectors = json.loads(path.read_bytes())
        for client in vectors["sources"] if "partitions" in vectors else ():
            # What a client refuses would end the whole column.
            rows = [row for row in vectors["rows"] if "refused" not in row.get(client, ["refused"])]
            keys = [None if row["key"] is None else bytes.fromhex(row["key"]) for row in rows]
            name = accepted_name(client)
            for index, partitions in enumerate(vectors["partitions"]):
                # A tool's rule gives a null key no partition.
                expected = [
                    None if row["key"] is None and name != client else row[client][index]
                    for row in rows
                ]
                yield Column(name, partitions, keys, expected)


@pytest.fixture(scope="session")
def columns(accepted_name: Callable[[str], str]) -> list[Column]:
    columns = list(read_columns(accepted_name))
    assert len(columns) >= 700
    return columns


@pytest.fixture(scope="session")
def murmur2() -> Hashes:
    rows = json.loads((VECTORS / "hashes.json").read_bytes())["rows"]
    assert len(rows) >= 150
    keys = [bytes.fromhex(row["key"]) for row in rows]
    return Hashes([*keys, None], [*(row["murmur2"] for row in rows), None])


@pytest.fixture(scope="session")
def java(columns: list[Column]) -> Column:
    """What Java's client does over 12 partitions."""
    [column] = [it for it in columns if (it.client, it.partitions) == ("java", 12)]
    assert len(column.keys) >= 100
    return column


@pytest.fixture(scope="session")
def refused_null_key() -> str:
    """A pattern for the message with which `pykafka:hashing` refuses a null key."""
    rows = json.loads((VECTORS / "errors.json").read_bytes())["rows"]
    [text] = [row["text"] for row in rows if row["id"] == "refused" and row["key"] is None]
    return re.escape(str(text))
