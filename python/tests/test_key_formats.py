"""Tests `key_format` in every call that takes it.

The expected bytes are those that real serializers wrote, from `tests/vectors/key_bytes.json`.
kafka-python hashes them.
"""

import json
import struct
import uuid
from collections.abc import Callable
from http import HTTPStatus
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from kafka.partitioner.default import murmur2  # type: ignore[import-untyped]

import copartition
from copartition import KeyTypeError, Partitioner

COUNT = 997
DEBEZIUM = "debezium:partition_routing"
JAVA = Partitioner("java", COUNT)
VECTORS = Path(__file__).parents[2] / "tests/vectors"
ROWS = json.loads((VECTORS / "key_bytes.json").read_bytes())["rows"]
ID = uuid.UUID("123e4567-e89b-12d3-a456-426614174000")


class SubclassOfInt(int):
    pass


class SubclassOfUuid(uuid.UUID):
    pass


def spell_integer(text: str) -> list[Any]:
    return [int(text), SubclassOfInt(text), np.int64(text), text]


def spell_float(bits: str) -> list[Any]:
    [number] = struct.unpack(">f" if len(bits) == 8 else ">d", bytes.fromhex(bits))
    # A key format does not keep the bits of a NaN.
    return [] if np.isnan(number) else [number, np.float64(number), repr(number)]


def spell_uuid(digits: str) -> list[Any]:
    value = uuid.UUID(digits)
    text = str(value).upper()
    return [value, SubclassOfUuid(digits), text, text.encode(), value.bytes, bytearray(value.bytes)]


# For each form in the vectors, the function that returns the Python keys with a row's value.
SPELLINGS: dict[str, Callable[[str], list[Any]]] = {
    "short": spell_integer,
    "int": spell_integer,
    "long": spell_integer,
    "float": spell_float,
    "double": spell_float,
    "kafkajs_number": spell_float,
    "boolean": lambda text: [text == "true", np.bool_(text == "true"), text],
    "uuid": spell_uuid,
}


def java_partition(sent: bytes) -> int:
    return int(murmur2(sent) & 0x7FFFFFFF) % COUNT


def assert_every_call_sends(key: Any, key_format: Any, sent: bytes) -> None:
    expected, expected_hash = java_partition(sent), murmur2(sent) & 0xFFFFFFFF
    assert copartition.partition(key, COUNT, key_format=key_format) == expected
    assert JAVA.partition(key, key_format=key_format) == expected
    assert JAVA.hash(key, key_format=key_format) == expected_hash
    assert copartition.murmur2(key, key_format=key_format) == expected_hash
    assert JAVA.partition_batch([key] * 1025, key_format=key_format) == [expected] * 1025
    assert JAVA.partition_batch(iter([key, None]), key_format=key_format) == [expected, None]
    assert JAVA.hash_batch((None, key), key_format=key_format) == [None, expected_hash]
    assert JAVA.count_batch([key], key_format=key_format)[0][expected] == 1


def assert_every_call_refuses(
    key: Any, key_format: Any, message: str, partitioner: str = "java"
) -> None:
    place = Partitioner(partitioner, COUNT)
    calls: list[Callable[..., object]] = [
        lambda **options: copartition.partition(key, COUNT, partitioner, **options),
        lambda **options: place.partition(key, **options),
        lambda **options: place.hash(key, **options),
        lambda **options: place.partition_batch([key], **options),
        lambda **options: place.hash_batch(iter([None, key]), **options),
        lambda **options: place.count_batch([key], **options),
        lambda **options: copartition.verify([key], [0], COUNT, partitioner, **options),
        lambda **options: copartition.spread([key], COUNT, partitioner, **options),
        lambda **options: copartition.plan(
            COUNT, to_partitioner=partitioner, keys=[key], **options
        ),
    ]
    for call in calls:
        with pytest.raises(KeyTypeError, match=message):
            call(key_format=key_format)


@pytest.mark.parametrize("form", SPELLINGS)
def test_a_value_gets_the_bytes_of_the_real_serializer(form: str) -> None:
    rows = [row for row in ROWS if row["form"] == form]
    assert rows
    for row in rows:
        for key in SPELLINGS[form](row["value"]):
            assert_every_call_sends(key, form.replace("_", "-"), bytes.fromhex(row["bytes"]))


@pytest.mark.parametrize("number", [0, 9, 10, -1, 2**63 - 1, -(2**63), 2**63, -(2**70)])
def test_an_integer_in_utf8_is_its_decimal_text(number: int) -> None:
    assert_every_call_sends(number, "utf8", str(number).encode())


def test_an_integer_is_rounded_to_a_float_only_once() -> None:
    # As a double, this number is exactly between two floats, and would be rounded down.
    assert_every_call_sends(2**53 + 2**29 + 1, "float", struct.pack(">f", 2**53 + 2**30))


@pytest.mark.parametrize(("key_format", "bits"), [("short", 16), ("int", 32), ("long", 64)])
@pytest.mark.analysis
def test_an_integer_format_ends_with_its_range(key_format: str, bits: int) -> None:
    limit = 2 ** (bits - 1)
    for number in (-limit, limit - 1):
        assert_every_call_sends(number, key_format, number.to_bytes(bits // 8, signed=True))
    for number in (-limit - 1, limit):
        assert_every_call_refuses(number, key_format, f'{bits}-bit integer .* got "{number}"')


@pytest.mark.analysis
def test_a_bool_is_no_integer_but_an_int_enum_is() -> None:
    assert_every_call_refuses(True, "long", "got bool")
    assert_every_call_refuses(1, "boolean", "got int")
    assert_every_call_sends(HTTPStatus.OK, "utf8", b"200")


def test_a_subclass_of_uuid_decides_its_own_text() -> None:
    class Anonymous(uuid.UUID):
        def __str__(self) -> str:
            return str(ID)

    assert_every_call_sends(Anonymous(int=1), "uuid", str(ID).encode())


@pytest.mark.analysis
def test_a_binary_uuid_has_16_bytes() -> None:
    for key in spell_uuid(ID.hex):
        assert_every_call_sends(key, "uuid-bytes", ID.bytes)
    assert JAVA.partition(ID.bytes) == java_partition(ID.bytes)
    column = np.array([ID.bytes], "V16")
    assert JAVA.partition_batch(column, key_format="uuid")[0] == java_partition(str(ID).encode())

    for key_format in ("uuid", "uuid-bytes"):
        assert_every_call_refuses(bytes(15), key_format, "16 bytes or 36 characters .* 15 bytes")
        assert_every_call_refuses(bytes(17), key_format, "got 17 bytes")
        assert_every_call_refuses("0123456789abcdef", key_format, "must be 36 characters")


@pytest.mark.analysis
def test_json_string_quotes_text_and_refuses_bytes() -> None:
    sent = json.dumps("user-3").encode()
    assert_every_call_sends("user-3", "json-string", sent)
    for key in (sent, bytearray(sent), memoryview(sent)):
        assert_every_call_refuses(key, "json-string", "got bytes: leave out the format")
    assert JAVA.partition(sent) == java_partition(sent)


@pytest.mark.parametrize(
    ("key", "key_format"),
    [(42, "long"), ("42", "int"), (1.5, "double"), (True, "boolean"), (ID, "uuid")],
)
@pytest.mark.analysis
def test_spring_5_0_refuses_the_format_of_an_object(key: Any, key_format: str) -> None:
    assert_every_call_refuses(key, key_format, "use key format utf8", "spring-cloud-stream@5.0")


@pytest.mark.parametrize("key", [300, np.int64(300), 2**64, True])
@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("spring-cloud-stream@5.1", "hashes text"),
        ("spring-cloud-stream@5.0", "only that of a String"),
    ],
)
def test_spring_suggests_no_serializer_for_an_object(key: Any, name: str, message: str) -> None:
    spring = Partitioner(name, 12)
    for call in (
        spring.partition,
        spring.hash,
        lambda it: copartition.partition(it, 12, spring.name),
    ):
        with pytest.raises(KeyTypeError, match=message):
            call(key)


def test_spring_5_0_suggests_no_format_for_a_uuid() -> None:
    key: Any = ID
    with pytest.raises(KeyTypeError, match="not that of a UUID"):
        copartition.partition(key, 12, "spring-cloud-stream@5.0")


@pytest.mark.parametrize("name", [DEBEZIUM, f"{DEBEZIUM}_murmur"])
@pytest.mark.analysis
def test_debezium_takes_a_uuid_but_no_number(name: str) -> None:
    assert_every_call_refuses(42, "long", "only the hash of a text column", name)
    as_text = copartition.partition(str(ID), COUNT, name)
    assert copartition.partition(ID, COUNT, name, key_format="uuid") == as_text


@pytest.mark.parametrize("make_keys", [list, iter, np.array])
@pytest.mark.analysis
def test_debezium_suggests_no_format_for_a_column_of_numbers(make_keys: Any) -> None:
    calls: list[Callable[[Any], object]] = [
        Partitioner(DEBEZIUM, 12).partition_batch,
        lambda keys: copartition.spread(keys, 12, DEBEZIUM),
        lambda keys: copartition.verify(keys, [6], 12, DEBEZIUM),
    ]
    for call in calls:
        with pytest.raises(KeyTypeError, match="only the hash of a text column"):
            call(make_keys([42]))


@pytest.mark.analysis
def test_explain_gives_spring_a_partition_only_for_text() -> None:
    def find_partition(key_format: Any) -> int | None:
        answers = copartition.explain(300, 12, key_format=key_format).answers
        return next(it.partition for it in answers if it.partitioner == "spring-cloud-stream@5.1")

    assert find_partition("long") is None
    assert find_partition("utf8") == copartition.partition("300", 12, "spring-cloud-stream@5.1")


@pytest.mark.parametrize("name", ["spring-cloud-stream@5.1", "spring-cloud-stream@5.0"])
def test_spring_takes_a_number_that_is_a_string(name: str) -> None:
    answers = json.loads((VECTORS / "spring-cloud-stream.json").read_bytes())
    [row] = [row for row in answers["rows"] if row["key"] == b"1".hex()]
    for count, expected in zip(answers["partitions"], row[name], strict=True):
        assert copartition.partition(1, count, name, key_format="utf8") == expected
