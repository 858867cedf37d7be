"""The command: its commands, flags and their values, and what it prints for programs."""

import csv
import json
import re
import shlex
import subprocess

from surface import ROOT, STAGE, assert_only_grows, output

COMMAND = STAGE / "bin/copartition"

# One call for each kind of answer that needs no broker, in `examples/data`.
CALLS = [
    "check-config librdkafka partitioner=murmur2",
    "choose-key flights.csv",
    "clients",
    "compare orders.ndjson payments.ndjson -n 12",
    "explain user-3 -n 16",
    "group my-group",
    "identify purchases.ndjson -n 12",
    "key 0000002a --as hex -n 6",
    "keys-for -n 3",
    "partitioners",
    "place orders.ndjson -n 12",
    "plan orders.ndjson -n 12 --to 24",
    "probe-keys -n 12",
    "settings librdkafka --like java",
    "split-keys purchases.ndjson -n 12",
    "spread orders.ndjson -n 12",
    "spread orders.ndjson -n 12 --counts-only",
    "verify purchases.ndjson -n 12",
    "where user-3 --history 6,8 -t orders",
]
# The names of their members are data: labels and rules.
MAPS = ("labels", "partitions")


def run(program, *words):
    options = {"capture_output": True, "text": True, "stdin": subprocess.DEVNULL}
    return subprocess.run([program, *words], cwd=ROOT / "examples/data", check=False, **options)


def flags(name, text):
    for flag in re.split(r"^(?= {2,6}-)", text.partition("\nExamples:")[0], flags=re.M)[1:]:
        spellings = re.findall(r"(?<= )--?[\w-]+", re.split(r"(?<=\S)(?:  |\n)", flag)[0])
        yield from (f"{name} {spelling}" for spelling in spellings)
        values = re.findall(r"^ +- ([\w-]+)(?::|$)", flag, re.M)
        for listed in re.findall(r"\[possible\s+values:(.*?)\]", flag, re.S):
            values += listed.replace(",", " ").split()
        yield from (f"{name} {spellings[-1]} {value}" for value in values)


def arguments(program):
    for name in re.findall(r"copartition\\-(.+)\(1\)", output(program, "man")):
        name = name.replace("\\", "")
        yield name
        yield from flags(name, output(program, name, "--help"))


def is_accepted(line):
    """Finds commands and flags that the help no longer shows."""
    errors = run(COMMAND, *line.split(), "--help").stderr
    return not re.search("unrecognized subcommand|unexpected argument|invalid value", errors)


def members(path, value):
    if isinstance(value, list):
        for item in value:
            yield from members(f"{path}[]", item)
    elif isinstance(value, dict) and path.rpartition(".")[2] not in MAPS:
        for name, member in value.items():
            yield f"{path}.{name}"
            yield from members(f"{path}.{name}", member)


def printed(program, call):
    words = shlex.split(call)
    name = " ".join(word for word in words if word in (words[0], "--counts-only"))
    answer = {it: run(program, *words, "--format", it).stdout for it in ("json", "ndjson", "csv")}
    yield from members(f"{name}, json: ", json.loads(answer["json"]))
    for row in map(json.loads, answer["ndjson"].splitlines()):
        yield from (f"{name}, ndjson {row.get('row', 'line')}: .{member}" for member in row)
    header = next(csv.reader(answer["csv"].splitlines()))
    yield from (f"{name}, csv: {at:02} {column}" for at, column in enumerate(header, 1))


def documented(root):
    """Yields the members and values of every answer, also of those that need a broker."""
    for section in (root / "docs/json.md").read_text("utf-8").split("\n### ")[1:]:
        name = section.split("`")[1]
        for member, holds in re.findall(r"^\| `(\w+)` \| (?:(.*?) \| )?.*\|$", section, re.M):
            holds = re.sub(r"\[`.*", "object", re.sub(r", or (null|absent)", "", holds))
            yield f"{name}.{member}: {holds}" if holds else f"{name} '{member}'"


def test_the_command_keeps_its_commands_and_flags():
    assert_only_grows("command", arguments(COMMAND), is_accepted)


def test_the_command_keeps_what_it_prints_for_programs():
    assert_only_grows("printed", (line for call in CALLS for line in printed(COMMAND, call)))


def test_the_answers_keep_their_members():
    assert_only_grows("json", documented(ROOT))
