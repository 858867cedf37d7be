"""Starts copartition in each language.

`cargo xtask` lists the installed packages in the file that COPARTITION_HOSTS names. Without that
variable, the tests use the development builds of the checkout.
"""

import json
import os
import subprocess
from pathlib import Path

import development_builds

ROOT = Path(__file__).parents[2]
HOSTS_FILE = os.environ.get("COPARTITION_HOSTS")
if HOSTS_FILE:
    PROGRAMS = json.loads(Path(HOSTS_FILE).read_text("utf-8"))
else:
    PROGRAMS = development_builds.PROGRAMS

COMMAND = "the command"
REQUIRED = {"Python", "Node.js", "C", "Rust", COMMAND}

# Java and Go have no function for the hash.
WITH_HASHES = [name for name in PROGRAMS if name in REQUIRED]

# These get text keys as their own strings, and make the bytes themselves.
WITH_TEXT = ("Python", "Node.js", "Java")

WITH_FORMATS = ("Python", "Node.js")


def run(language, lines, *arguments, program=None):
    """Runs the language's program of tests/place/, or another `program` with the same packages."""
    started = PROGRAMS[language]
    command = [started["command"][0], program] if program else started["command"]
    return subprocess.run(
        [*command, *arguments],
        input="".join(f"{line}\n" for line in lines),
        cwd=started["folder"],
        env=os.environ | started["environment"],
        capture_output=True,
        encoding="utf-8",
        check=False,
    )


def ask(language, lines, *arguments, program=None):
    """Returns the one line that the program answers to each line."""
    done = run(language, lines, *arguments, program=program)
    assert done.returncode == 0, done.stderr
    answers = done.stdout.removesuffix("\n").split("\n")
    assert len(answers) == len(lines)
    return answers


def place(language, questions):
    """Answers each question `(partitioner, key, partitions)`. For `"hash"` it is the hash."""
    if language == COMMAND:
        return place_by_command(questions)
    lines = [f"{name}\t{n}\t{written(language, key)}" for name, key, n in questions]
    return [int(answer) for answer in ask(language, lines)]


def place_by_command(questions):
    """`copartition where` takes one partitioner and one partition count for all its keys."""
    calls, answers = {}, {}
    for name, key, partitions in questions:
        calls.setdefault((name, partitions), []).append(encoded(key))
    for (name, asked), keys in calls.items():
        count, member = (1, "hash") if asked == "hash" else (asked, "partition")
        options = f"where - -n {count} --key-format hex --format ndjson".split()
        lines = ask(COMMAND, [key.hex() for key in keys], *options, "-P", name)
        for key, line in zip(keys, lines, strict=True):
            answers[name, key, asked] = json.loads(line)[member]
    return [answers[name, encoded(key), partitions] for name, key, partitions in questions]


def written(language, key):
    is_text = isinstance(key, str) and language.startswith(WITH_TEXT)
    return ("text:" if is_text else "") + encoded(key).hex()


def encoded(key):
    return key.encode() if isinstance(key, str) else key
