"""What is a key, what is not, and that each kind of key gives the same bytes."""

import array
import ctypes
import datetime
import decimal
import enum
import json
import mmap
import pickle
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
import pytest
from kafka.partitioner.default import murmur2  # type: ignore[import-untyped]

import copartition

JAVA = copartition.Partitioner("java", 6)
EVERY_CALL: list[Callable[[Any], object]] = [
    JAVA.partition,
    lambda key: copartition.partition(key, 6),
    JAVA.hash,
    copartition.murmur2,
    copartition.crc32,
    copartition.fnv1a,
    copartition.kafkajs_legacy,
]
PLACING, HASHING = EVERY_CALL[:2], EVERY_CALL[2:]


class Text(str):
    pass


class Bytes(bytes):
    def __bytes__(self) -> bytes:
        return b"another"


def mapped(data: bytes) -> mmap.mmap:
    memory = mmap.mmap(-1, len(data))
    memory[:] = data
    return memory


BYTES_LIKE: dict[str, Callable[[bytes], Any]] = {
    "bytes": bytes,
    "bytes subclass": Bytes,
    "bytearray": bytearray,
    "memoryview": memoryview,
    "slice of a memoryview": lambda data: memoryview(b"<" + data + b">")[1:-1],
    "writable memoryview": lambda data: memoryview(bytearray(data)),
    "memoryview of signed bytes": lambda data: memoryview(data).cast("b"),
    "memoryview of characters": lambda data: memoryview(data).cast("c"),
    "array of B": lambda data: array.array("B", data),
    "array of b": lambda data: array.array("b", data),
    "mmap": mapped,
    "ctypes array": lambda data: (ctypes.c_ubyte * len(data)).from_buffer_copy(data),
    "ctypes string": lambda data: (ctypes.c_char * len(data)).from_buffer_copy(data),
    "numpy uint8": lambda data: np.frombuffer(data, np.uint8),
    "numpy int8": lambda data: np.frombuffer(data, np.int8),
    "pickle buffer": pickle.PickleBuffer,
    "numpy bytes": np.bytes_,
}


@pytest.mark.parametrize("make", BYTES_LIKE.values(), ids=BYTES_LIKE)
@pytest.mark.parametrize("length", [1, 3, 6, 40, 1000])
def test_any_bytes_like_object_is_its_bytes(make: Callable[[bytes], Any], length: int) -> None:
    data = bytes((7 * at + 200) % 255 + 1 for at in range(length))
    for call in EVERY_CALL:
        assert call(make(data)) == call(data)


@pytest.mark.parametrize(
    "text", ["", "a", "user-3", "nul\0nul", "naïve", "ключ", "日本語", "🚀", "é" * 500]
)
def test_text_is_its_utf_8(text: str) -> None:
    for given in (text, Text(text), np.str_(text)):
        for call in EVERY_CALL:
            assert call(given) == call(text.encode())


@pytest.mark.parametrize("empty", ["", b"", bytearray(), memoryview(b""), np.zeros(0, np.uint8)])
def test_empty_key_is_hashed_and_no_key_is_not(empty: Any) -> None:
    assert copartition.partition(empty, 12) == 9
    assert copartition.Partitioner("java", 12).partition(empty) == 9
    assert copartition.murmur2(empty) == 275646681
    assert copartition.partition(None, 12) is None
    assert copartition.Partitioner("java", 12).partition(None) is None


@pytest.mark.parametrize("key", ["user-3", b"user-3", bytearray(b"user-3"), Bytes(b"user-3")])
def test_key_is_not_decided_where_the_client_ignores_it(key: Any) -> None:
    assert copartition.Partitioner("kafka-go", 6).partition(key) is None


FOR_A_NUMBER = ": use copartition.key.long(42) for a Java Long, or str(42) for text"
FOR_A_FLOAT = (
    ': use key_format="double" for a Java Double. If pandas made this float of an id, read the data'
    ' again with read_csv(file, dtype={"id": "Int64"}) or read_json(file, lines=True,'
    ' engine="pyarrow", dtype_backend="pyarrow")'
)
FOR_MANY = ": partition_batch and hash_batch of a Partitioner take many keys"
FOR_A_BOOL = (
    ": use copartition.key.boolean(key) for a Java Boolean, or pass the text that your producer"
    ' sends, such as "true"'
)
FOR_A_VALUE = ": pass the text or the bytes that your producer sends for it"
FOR_AN_ENUM = ": pass key.name or key.value, whichever your producer sends"
FOR_JSON = ": pass the serialized JSON that your producer sends, such as json.dumps(key, default=str)"
Color = enum.Enum("Color", "RED")
Level = enum.IntEnum("Level", "LOW")
NO_KEYS: list[tuple[object, str]] = [
    (42, f"int{FOR_A_NUMBER}"),
    (1.5, f"float{FOR_A_FLOAT}"),
    (np.nan, "float: pass None for a null key, or the whole pandas column to partition_batch"),
    (True, f"bool{FOR_A_BOOL}"),
    (np.True_, f"{np.bool_.__name__}{FOR_A_BOOL}"),
    (decimal.Decimal("1.50"), f"Decimal{FOR_A_VALUE}, such as str(key)"),
    (datetime.date(2026, 1, 2), f"date{FOR_A_VALUE}, such as key.isoformat()"),
    (datetime.datetime(2026, 1, 2), f"datetime{FOR_A_VALUE}, such as key.isoformat()"),
    (Color.RED, f"Color{FOR_AN_ENUM}"),
    (Level.LOW, f"Level{FOR_AN_ENUM}"),
    ([117], f"list{FOR_MANY}"),
    (
        (),
        "tuple: for a key of several parts, pass the text or the bytes that your producer sends. "
        "For many keys, use partition_batch of a Partitioner",
    ),
    ({}, f"dict{FOR_JSON}"),
    (object(), "object"),
    (str, "type"),
    (np.uint8(7), f"uint8{FOR_A_NUMBER}"),
    (np.int64(7), f"int64{FOR_A_NUMBER}"),
    (memoryview(b"user-3")[::2], "memoryview that is not a row of bytes"),
    (memoryview(b"user-3")[::-1], "memoryview that is not a row of bytes"),
    (memoryview(b"user-3").cast("B", (2, 3)), "memoryview that is not a row of bytes"),
    (array.array("i", [1]), f"array{FOR_MANY}"),
    (array.array("d", [1.5]), f"array{FOR_MANY}"),
    (np.frombuffer(b"user", np.uint32), f"ndarray{FOR_MANY}"),
    (np.array([b"user-3"]), f"ndarray{FOR_MANY}"),
    (np.array([1], "M8[s]"), f"ndarray{FOR_MANY}"),
    (np.array([True]), f"ndarray{FOR_MANY}"),
    (np.zeros((2, 3), np.uint8), "ndarray that is not a row of bytes"),
    (np.zeros((), np.uint8), f"ndarray{FOR_A_NUMBER}"),
]


@pytest.mark.parametrize(("key", "got"), NO_KEYS, ids=[got.split(":")[0] for _, got in NO_KEYS])
def test_anything_else_is_refused_not_guessed(key: object, got: str) -> None:
    for call in PLACING:
        with pytest.raises(copartition.KeyTypeError) as raised:
            call(key)
        assert raised.value.code == "key_type"
        assert str(raised.value) == f"key must be str, a bytes-like object or None, got {got}"
    for call in HASHING:
        with pytest.raises(copartition.KeyTypeError) as raised:
            call(key)
        assert raised.value.code == "key_type"
        assert str(raised.value) == f"key must be str or a bytes-like object, got {got}"


def assert_hint_everywhere(key: Any, key_format: Any, hint: str) -> None:
    calls: list[Callable[[], object]] = [
        lambda: copartition.partition(key, 6, key_format=key_format),
        lambda: copartition.murmur2(key, key_format=key_format),
        lambda: JAVA.partition_batch([key], key_format=key_format),
        lambda: JAVA.partition_batch(iter([key]), key_format=key_format),
        lambda: copartition.spread([key], 6, key_format=key_format),
        lambda: copartition.verify([], [], 6, only=[key], key_format=key_format),
    ]
    if type(key) is int:
        calls.append(lambda: JAVA.partition_batch(np.array([key]), key_format=key_format))
    for call in calls:
        with pytest.raises(copartition.KeyTypeError) as raised:
            call()
        assert hint in str(raised.value)
        assert "Java" not in str(raised.value)


@pytest.mark.parametrize(
    "key", [42, 1.5, True, {"id": 1}, [1, 2], decimal.Decimal("1.50"), datetime.date(2026, 1, 2)]
)
@pytest.mark.analysis
def test_the_hint_for_json_leads_to_the_partition_of_a_json_producer(key: object) -> None:
    assert_hint_everywhere(key, "json-string", f'{FOR_JSON}, without key_format="json-string"')
    expected = (murmur2(json.dumps(key, default=str).encode()) & 0x7FFFFFFF) % 997
    assert copartition.partition(json.dumps(key, default=str), 997) == expected


@pytest.mark.parametrize(
    ("key", "key_format"), [(42, "hex"), (42, "uuid"), (1.5, "utf8"), (True, "long"), ({}, "utf8")]
)
@pytest.mark.analysis
def test_a_hint_names_the_format_that_cannot_convert_the_key(key: object, key_format: str) -> None:
    assert_hint_everywhere(key, key_format, f'{FOR_A_VALUE}, without key_format="{key_format}"')


@pytest.mark.parametrize(
    ("key_format", "accepted"),
    [("long", "int"), ("double", "a number"), ("boolean", "bool"), ("uuid", "UUID"), ("hex", "str")],
)
def test_the_error_lists_the_type_that_the_format_converts(key_format: Any, accepted: str) -> None:
    key: Any = object()
    with pytest.raises(copartition.KeyTypeError, match=f"^key must be {accepted}, "):
        copartition.partition(key, 6, key_format=key_format)


@pytest.mark.analysis
def test_a_hint_does_not_depend_on_the_name_of_the_argument() -> None:
    with pytest.raises(copartition.KeyTypeError, match=r'only\[0\] .* int: use key_format="long"'):
        copartition.verify([], [], 6, only=[42])
    with pytest.raises(copartition.KeyTypeError, match=r"^key must .*, got list$"):
        copartition.key.kafkajs_uint8_array([1, 2])  # type: ignore[arg-type]


def test_a_numpy_buffer_is_checked_to_be_contiguous(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(np, "require", lambda array, *_: array)
    with pytest.raises(copartition.KeyTypeError, match="not contiguous"):
        JAVA.partition_batch(np.arange(8)[::2], key_format="long")


@pytest.mark.parametrize("call", HASHING)
def test_a_null_key_has_no_hash(call: Callable[[Any], object]) -> None:
    with pytest.raises(copartition.KeyTypeError) as raised:
        call(None)
    assert str(raised.value) == "key must be str or a bytes-like object, got None"


@pytest.mark.parametrize("call", EVERY_CALL)
@pytest.mark.parametrize("text", ["\ud800", Text("key\udfff")])
def test_a_lone_surrogate_stays_pythons_own_error(
    call: Callable[[Any], object], text: str
) -> None:
    with pytest.raises(UnicodeEncodeError, match="surrogates not allowed"):
        call(text)


@pytest.mark.parametrize("call", EVERY_CALL)
def test_a_released_memoryview_stays_pythons_own_error(call: Callable[[Any], object]) -> None:
    view = memoryview(b"user-3")
    view.release()
    with pytest.raises(ValueError, match="released memoryview"):
        call(view)


def test_a_buffer_is_released_after_the_call() -> None:
    key = bytearray(b"user-3")
    for call in EVERY_CALL:
        call(key)
    key.extend(b"0")  # raises BufferError while a buffer is held
    for call in PLACING:
        with pytest.raises(copartition.KeyTypeError):
            call(memoryview(key)[::2])
    key.extend(b"0")


@pytest.mark.parametrize("view", [lambda it: it, memoryview, lambda it: np.frombuffer(it, np.uint8)])
@pytest.mark.analysis
def test_a_generator_may_fill_one_buffer_again_and_again(view: Callable[[Any], Any]) -> None:
    def keys() -> Iterator[Any]:
        buffer = bytearray(6)
        for number in range(3000):
            buffer[:] = b"user-%d" % (number % 6 + 1)
            yield view(buffer)

    partitions = [2, 2, 5, 1, 4, 5] * 500
    assert JAVA.partition_batch(keys()) == partitions
    assert copartition.verify(keys(), partitions, 6).right_records == 3000
