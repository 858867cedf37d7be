import builtins
from collections.abc import Iterable
from typing import SupportsFloat, SupportsIndex, final
from uuid import UUID

from _typeshed import ReadableBuffer

__all__ = [
    "Candidate",
    "boolean",
    "byte_buffer",
    "candidates",
    "double",
    "float",
    "int",
    "json_string",
    "kafkajs_number",
    "kafkajs_string",
    "kafkajs_uint8_array",
    "long",
    "raw_double",
    "schema_id_header",
    "schema_id_prefix",
    "schema_id_prefix_protobuf",
    "session_windowed",
    "short",
    "string",
    "time_windowed",
    "uuid",
]

@final
class Candidate:
    """One interpretation of a key's bytes: a serialized form, and the value that it would hold.

    >>> framed = copartition.key.candidates(b'\\x00\\x00\\x00\\x00\\x07\\x0cuser-3')[0]
    >>> framed.form, framed.schema_id, framed.payload
    ('schema-id-prefix', 7, b'\\x0cuser-3')
    """
    @property
    def form(self) -> str:
        """The name of the serialized form, such as `long` or `schema-id-prefix`."""
    @property
    def value(self) -> str:
        """The decoded value as text. It omits the bytes of `payload` and `inner`."""
    @property
    def payload(self) -> bytes | None:
        """The bytes after a schema id; `None` for other forms."""
    @property
    def inner(self) -> bytes | None:
        """The inner key of a windowed key; `None` for other forms."""
    @property
    def schema_id(self) -> builtins.int | None:
        """The schema's id in its registry; `None` for other forms."""
    @property
    def message_indexes(self) -> tuple[builtins.int, ...] | None:
        """The path to a Protobuf message in its file; `None` for other forms."""
    @property
    def start(self) -> builtins.int | None:
        """The window's start in milliseconds since 1970; `None` for other forms."""
    @property
    def end(self) -> builtins.int | None:
        """The session window's end in milliseconds since 1970; `None` for other forms."""
    def __eq__(self, other: object, /) -> bool: ...
    def __hash__(self) -> builtins.int: ...

def string(text: str, /) -> bytes:
    """Returns what Java's `StringSerializer` writes: UTF-8, and `?` for each lone surrogate.

    By contrast, Python raises an exception for a lone surrogate, and kafkajs writes U+FFFD.

    >>> copartition.key.string('né')
    b'n\\xc3\\xa9'
    >>> copartition.key.string('a\\ud800')
    b'a?'
    """
def int(value: SupportsIndex, /) -> bytes:
    """Returns what Java's `IntegerSerializer` writes: four bytes, big-endian.

    confluent_kafka's `IntegerSerializer` writes the same bytes. So does .NET's `Serializers.Int32`,
    according to its source; it was not run. `value` is any object with `__index__`, except `bool`,
    from -2147483648 to 2147483647.

    >>> copartition.key.int(42)
    b'\\x00\\x00\\x00*'
    >>> copartition.key.int(2**31)
    Traceback (most recent call last):
    copartition.Error: int must be an integer from -2147483648 to 2147483647, got 2147483648
    """
def long(value: SupportsIndex, /) -> bytes:
    """Returns what Java's `LongSerializer` writes: eight bytes, big-endian.

    `value` is any object with `__index__`, except `bool`, from -2**63 to 2**63 - 1.

    >>> copartition.key.long(42)
    b'\\x00\\x00\\x00\\x00\\x00\\x00\\x00*'
    >>> copartition.partition(copartition.key.long(42), 12)
    4
    """
def short(value: SupportsIndex, /) -> bytes:
    """Returns what Java's `ShortSerializer` writes: two bytes, big-endian.

    `value` is any object with `__index__`, except `bool`, from -32768 to 32767.

    >>> copartition.key.short(42)
    b'\\x00*'
    """
def float(value: SupportsFloat | SupportsIndex, /) -> bytes:
    """Returns what Java's `FloatSerializer` writes: a 32-bit float, big-endian.

    `value` is a number, which is rounded to 32 bits as Java's `(float)` does. A number that would
    become infinite is an error. The upper 23 bits of a NaN's payload are kept, and -0.0 differs
    from 0.0.

    >>> copartition.key.float(1.5)
    b'?\\xc0\\x00\\x00'
    >>> copartition.key.float(1e39)
    Traceback (most recent call last):
    copartition.Error: float must be a 32-bit number, got 1e+39
    """
def double(value: SupportsFloat | SupportsIndex, /) -> bytes:
    """Returns what Java's `DoubleSerializer` writes: a 64-bit float, big-endian.

    `value` is a number. Every NaN becomes 7ff8000000000000, and -0.0 differs from 0.0.

    >>> copartition.key.double(1.5)
    b'?\\xf8\\x00\\x00\\x00\\x00\\x00\\x00'
    """
def raw_double(value: SupportsFloat | SupportsIndex, /) -> bytes:
    """Returns what confluent_kafka's `DoubleSerializer` writes: a 64-bit float's exact bits.

    .NET's serializer writes the same bytes, according to its source; it was not run. `value` is a
    number. The result differs from `double` only for a NaN with a sign or a payload.

    >>> nan = float('-nan')
    >>> copartition.key.raw_double(nan).hex(), copartition.key.double(nan).hex()
    ('fff8000000000000', '7ff8000000000000')
    """
def boolean(value: bool, /) -> bytes:
    """Returns what Java's `BooleanSerializer` writes: one byte, 1 or 0.

    `value` is `True` or `False`.

    >>> copartition.key.boolean(True)
    b'\\x01'
    """
def uuid(value: UUID | str | ReadableBuffer, /) -> bytes:
    """Returns what Java's `UUIDSerializer` writes: 36 lower-case characters.

    `value` is a `uuid.UUID`, 36 characters of either case, or 16 bytes. For a client that sends the
    raw 16 bytes instead, use `value.bytes` as the key.

    >>> copartition.key.uuid('123E4567-E89B-12D3-A456-426614174000')
    b'123e4567-e89b-12d3-a456-426614174000'
    """
def byte_buffer(
    array: ReadableBuffer,
    position: SupportsIndex,
    limit: SupportsIndex,
    *,
    flips: bool = False,
) -> bytes:
    """Returns the part of a heap buffer that Java's `ByteBufferSerializer` sends.

    `array` is a bytes-like object with the buffer's whole capacity, and `position` and `limit` are
    those of the buffer. Most versions of kafka-clients send the bytes from 0 to the limit. `flips`
    selects the behavior of 3.4.0 to 3.5.1 and 3.6.0. They send the bytes from 0 to the position, or
    the whole array if the position is 0 and the limit is the array's length.

    >>> copartition.key.byte_buffer(b'ab\\0\\0', 2, 4)
    b'ab\\x00\\x00'
    >>> copartition.key.byte_buffer(b'ab\\0\\0', 2, 4, flips=True)
    b'ab'
    """
def kafkajs_string(text: str, /) -> bytes:
    """Returns what kafkajs writes for a string: UTF-8, and U+FFFD for each lone surrogate.

    >>> copartition.key.kafkajs_string('a\\ud800')
    b'a\\xef\\xbf\\xbd'
    """
def kafkajs_number(value: SupportsFloat | SupportsIndex, /) -> bytes:
    """Returns what kafkajs hashes for a number: the text of `String(number)`.

    Since Kafka 0.11, kafkajs cannot send such a key, so send its text instead. `value` is converted
    to a 64-bit float, like every number in JavaScript.

    >>> copartition.key.kafkajs_number(42)
    b'42'
    >>> copartition.key.kafkajs_number(1e21)
    b'1e+21'
    """
def kafkajs_uint8_array(data: ReadableBuffer, /) -> bytes:
    """Returns what kafkajs hashes for a `Uint8Array` that is not a Buffer: its elements in decimal.

    Since Kafka 0.11, kafkajs writes such a key with a wrong length, so send a Buffer instead.
    `data` is a bytes-like object.

    >>> copartition.key.kafkajs_uint8_array(b'abc')
    b'97,98,99'
    """
def json_string(text: str, /) -> bytes:
    """Returns text as a quoted JSON string, as `JSON.stringify` writes it.

    `json.dumps` differs: it escapes characters outside ASCII unless `ensure_ascii=False`.

    >>> copartition.key.json_string('user-3')
    b'"user-3"'
    """
def schema_id_prefix(schema_id: SupportsIndex, payload: str | ReadableBuffer) -> bytes:
    """Returns a payload with its schema id: a zero byte, the id in four bytes, the payload.

    Every client writes Avro and JSON Schema keys like this. `schema_id` is the schema's id in its
    registry, 0 to 4294967295; `payload` is `str` (its UTF-8) or a bytes-like object.

    >>> copartition.key.schema_id_prefix(7, b'\\x0cuser-3')
    b'\\x00\\x00\\x00\\x00\\x07\\x0cuser-3'
    """
def schema_id_prefix_protobuf(
    schema_id: SupportsIndex,
    message_indexes: Iterable[SupportsIndex],
    payload: str | ReadableBuffer,
    *,
    deprecated: bool = False,
) -> bytes:
    """Returns a Protobuf payload with its schema id and message indexes.

    `schema_id` and `payload` are as in `schema_id_prefix`; `message_indexes` is the path to the
    message in its file, each 0 to 2147483647. `deprecated` is confluent_kafka's
    `use.deprecated.format`.

    >>> copartition.key.schema_id_prefix_protobuf(7, [0], b'\\x0a\\x06user-3')
    b'\\x00\\x00\\x00\\x00\\x07\\x00\\n\\x06user-3'
    >>> copartition.key.schema_id_prefix_protobuf(7, [1], b'', deprecated=True)
    b'\\x00\\x00\\x00\\x00\\x07\\x01\\x01'
    """
def schema_id_header(
    guid: UUID | str | ReadableBuffer,
    message_indexes: Iterable[SupportsIndex] | None = None,
) -> bytes:
    """Returns the value of the header `__key_schema_id`: the byte 1, then the schema's GUID.

    When the schema id is sent in this header, the key consists of the payload only. `guid` is a
    `uuid.UUID`, 36 characters or 16 bytes. For a Protobuf payload, also pass `message_indexes`, as
    in `schema_id_prefix_protobuf`.

    >>> guid = '123e4567-e89b-12d3-a456-426614174000'
    >>> copartition.key.schema_id_header(guid).hex()
    '01123e4567e89b12d3a456426614174000'
    """
def time_windowed(inner: str | ReadableBuffer, start: SupportsIndex) -> bytes:
    """Returns what Kafka Streams' `TimeWindowedSerializer` writes: the inner key, the window's start.

    `inner` is `str` (its UTF-8) or a bytes-like object; `start` is in milliseconds since 1970.

    >>> copartition.key.time_windowed('user-3', 60000)
    b'user-3\\x00\\x00\\x00\\x00\\x00\\x00\\xea`'
    """
def session_windowed(
    inner: str | ReadableBuffer, start: SupportsIndex, end: SupportsIndex
) -> bytes:
    """Returns what Kafka Streams' `SessionWindowedSerializer` writes: the inner key, end, start.

    `inner` is `str` (its UTF-8) or a bytes-like object; `start` and `end` are in milliseconds since
    1970.

    >>> copartition.key.session_windowed('a', 1, 2)
    b'a\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x02\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x01'
    """
def candidates(key: str | ReadableBuffer, /) -> list[Candidate]:
    """Returns a `Candidate` for each possible interpretation of a key's bytes.

    There are several if the bytes are ambiguous, and none if they match no form. `key` is `str`
    (its UTF-8) or a bytes-like object. To interpret a candidate's payload or inner key, call this
    function on it. Windows are only recognized if their times are in the years 1970 to 2248.

    >>> for candidate in copartition.key.candidates(copartition.key.long(42)):
    ...     print(candidate.form, candidate.value)
    long 42
    double 2.08e-322
    schema-id-prefix id 0, 3 bytes
    schema-id-prefix-protobuf id 0, message indexes [0], 2 bytes
    """
