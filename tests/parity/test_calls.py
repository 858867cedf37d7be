"""The same call gives the same answer in every language with key formats, however it is written.

A call is a `key` of a `type`, written as text, and perhaps a `key_format`. It has the `bytes` that
must be hashed, or the code of an `error`. The table is calls.json, and what real serializers wrote.
"""

import json
import math
import struct
from pathlib import Path
from uuid import UUID

import pytest
import real_client
from languages import COMMAND, ROOT, WITH_FORMATS, ask, run

HERE = Path(__file__).parent
PARTITIONS = 997


def of_real_serializers():
    for row in json.loads((ROOT / "tests/vectors/key_bytes.json").read_text("utf-8"))["rows"]:
        form, value = row["form"], row["value"]
        if form in {"short", "int", "long"}:
            kind, key = "integer", value
        elif form in {"float", "double", "kafkajs_number"}:
            (number,) = struct.unpack(">f" if form == "float" else ">d", bytes.fromhex(value))
            # A key format has one NaN, so it cannot stand for a NaN's other bits.
            if math.isnan(number):
                continue
            kind, key = "float", json.dumps(number)
        elif form == "boolean":
            kind, key = "boolean", value
        elif form == "uuid":
            kind, key = "uuid", str(UUID(value))
        else:
            continue
        name = form.replace("_", "-")
        yield {"type": kind, "key": key, "key_format": name, "bytes": row["bytes"]}


CALLS = [*json.loads((HERE / "calls.json").read_text("utf-8")), *of_real_serializers()]


def expected(call, spelling):
    if call.get("bytes") is None:
        return call.get("error")
    key = bytes.fromhex(call["bytes"])
    if spelling.startswith("hash"):
        return real_client.murmur2(key)
    return real_client.partition(key, PARTITIONS)


@pytest.mark.parametrize("language", WITH_FORMATS)
def test_every_spelling_of_a_call_gives_the_same_answer(language, agreed):
    lines = [json.dumps(call | {"partitions": PARTITIONS}) for call in CALLS]
    program = HERE / ("call.py" if language == "Python" else "call.mjs")
    answers = [json.loads(line) for line in ask(language, lines, program=program)]
    assert len(CALLS) >= 130
    assert min(map(len, answers)) >= 5
    wrong = [
        (call, spelling, answer)
        for call, spellings in zip(CALLS, answers, strict=True)
        for spelling, answer in spellings.items()
        if answer != expected(call, spelling)
    ]
    assert wrong == []
    agreed("calls with key formats", language)


def test_the_command_gives_the_same_answers(agreed):
    calls = [
        call
        for call in CALLS
        if "key_format" in call
        and call["type"] not in {"null", "bytes"}
        and "except_the_command" not in call
    ]
    assert len(calls) >= 120
    for call in calls:
        options = ["-n", str(PARTITIONS), "--key-format", call["key_format"]]
        done = run(COMMAND, [], "where", *options, "--", call["key"])
        wanted = (2, "") if "error" in call else (0, f"{expected(call, 'partition')}\n")
        assert (done.returncode, done.stdout) == wanted, call
    agreed("calls with key formats", COMMAND)
