"""Places the keys that stand on stdin, `NAME<TAB>N<TAB>KEY` a line, with the Python package.

The protocol is in tests/README.md.
"""

import sys
from functools import cache

from copartition import Error, Partitioner


@cache
def partitioner(name: str, partitions: int) -> Partitioner:
    return Partitioner(name, partitions)


def place(line: str) -> str:
    name, partitions, key = line.rstrip("\n").split("\t")
    given = None if key == "null" else bytes.fromhex(key.removeprefix("text:"))
    given = given.decode() if key.startswith("text:") else given
    if partitions == "hash":
        return str(partitioner(name, 1).hash(given))
    try:
        placed = partitioner(name, int(partitions)).partition(given)
    except Error as error:
        if error.code != "refused":
            raise
        return "refused"
    return "unassigned" if placed is None else str(placed)


for line in sys.stdin:
    print(place(line))
