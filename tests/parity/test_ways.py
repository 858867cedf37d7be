"""Every public way to a partition or a hash gives kafka-python's result, for text and for bytes.

Other suites run this file on their own builds: installed, with WebAssembly, and beside Arrow.
"""

import json
from collections import defaultdict
from pathlib import Path

import pytest
from languages import PROGRAMS, ask, encoded, written
from seeded_keys import KEYS

HERE = Path(__file__).parent
SCRIPTS = {"Python": HERE / "ways.py", "Node.js": HERE / "ways.mjs"}


@pytest.fixture(scope="module")
def batches(partitions, hashes):
    """Returns each batch as its partition count or `"hash"`, its keys, and their right results.

    A batch takes another way through the code if it has only ASCII, only text or only bytes.
    """
    rows = defaultdict(list)
    for (_, key, n), partition, hashed in zip(*partitions, hashes, strict=True):
        kinds = {"mixed": key}
        if isinstance(key, str):
            kinds["ASCII" if key.isascii() else "text"] = key
        kinds["bytes" if key else "empty"] = encoded(key)
        for kind, given in kinds.items():
            rows[kind, n].append((given, partition))
            rows[kind, "hash"].append((given, hashed))
    return [(n, *zip(*batch, strict=True)) for (_, n), batch in rows.items()]


def language_of(build):
    return build.partition(" (")[0]


@pytest.mark.parametrize(
    "build", [name for name in PROGRAMS if language_of(name) in {*SCRIPTS, "C", "Rust"}]
)
def test_every_way_equals_kafka_python(build, batches, agreed):
    script = SCRIPTS.get(language_of(build))
    options = ["--columns"] if "columns" in build else []
    lines = [
        f"java\t{n}\t" + ",".join(written(build, key) for key in keys) for n, keys, _ in batches
    ]
    printed, wrong = ask(build, lines, *options, program=script), []
    for (n, keys, expected), line in zip(batches, printed, strict=True):
        ways = json.loads(line) if script else {"batch": map(int, line.split(","))}
        assert ways
        if "counted" in ways:
            assert ways.pop("counted") == sorted(expected)
        for way, results in ways.items():
            rows = zip(keys, expected, results, strict=True)
            wrong += [
                f"{way}, {n}: {key!r:.40} of length {len(key)}"
                for key, real, ours in rows
                if real != ours
            ]
    if wrong:
        pytest.fail("\n".join([f"{len(wrong)} results differ from kafka-python's:", *wrong[:10]]))
    agreed(f"{len(KEYS):,} keys in every function and batch", build)
