"""Key ids: byte strings of limited length that stand for record keys in sorting and in messages.

An id is its own length in one byte, the key, and a `.`. A long key is truncated, and ends with a
digest and a `+` instead. The entries that the copier sorts start with a key id, so `entry[:
entry[0]]` is the id of an entry's key.
"""

from dataclasses import dataclass, field
from hashlib import blake2b

_MAX_INLINE_KEY_BYTES = 80
# `_LENGTH_PREFIXES[n]` is the first byte of an id in which `n` more bytes follow.
_LENGTH_PREFIXES = [bytes([length + 1]) for length in range(_MAX_INLINE_KEY_BYTES + 2)]
_DIGEST_BYTES = 16

# The id of the null key has only the length byte.
NULL_KEY = b"\x01"


def key_id(key: bytes | None) -> bytes:
    """Returns the id of a key. Different keys have different ids."""
    if key is None:
        return NULL_KEY
    if len(key) <= _MAX_INLINE_KEY_BYTES:
        return _LENGTH_PREFIXES[len(key) + 1] + key + b"."
    digest = blake2b(key, digest_size=_DIGEST_BYTES).digest()
    return _LENGTH_PREFIXES[-1] + key[: _MAX_INLINE_KEY_BYTES - _DIGEST_BYTES] + digest + b"+"


def format_key(encoded_key: bytes) -> str:
    """Returns the key of an id for display: as text if it is printable, or else in hexadecimal."""
    if encoded_key == NULL_KEY:
        return "(null key)"

    key, ellipsis = encoded_key[1:-1], ""
    if encoded_key.endswith(b"+"):
        key, ellipsis = key[:-_DIGEST_BYTES], "..."
    if not key:
        return "(empty key)"

    text = key.decode(errors="surrogateescape")
    if not text.isprintable():
        text = f"0x{key.hex()}"
    return text + ellipsis


@dataclass
class KeyList:
    """Counts the keys that a report lists, and keeps the display text of the first `top`."""

    top: int
    count: int = 0
    names: list[str] = field(default_factory=list)

    def add(self, encoded_key: bytes, detail: str = "") -> None:
        """Adds a key by its id. `detail` is printed after the key."""
        self.count += 1
        if len(self.names) < self.top:
            name = format_key(encoded_key)
            self.names.append(f"{name}  {detail}" if detail else name)

    def show(self, heading: str) -> None:
        """Prints the heading, the count and the kept keys to stdout, if there are any."""
        if self.count:
            print(f"{heading}: {self.count:,}", *self.names, sep="\n  ")
        if self.count > self.top:
            print(f"  and {self.count - self.top:,} more (--top)")
