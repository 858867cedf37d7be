"""Key ids: byte strings of limited length that stand for keys in sorting and in messages.

An id is its own length in one byte, the key, and a `.`. A long key is cut, and ends with a digest
and a `+` instead. So `entry[: entry[0]]` is the id at the start of a sorted entry.
"""

from dataclasses import dataclass, field
from hashlib import blake2b

_MAX_INLINE_KEY_BYTES = 80
_LENGTH_PREFIXES = [bytes([length + 1]) for length in range(_MAX_INLINE_KEY_BYTES + 2)]
_DIGEST_BYTES = 16

NULL_KEY = b"\x01"


def key_id(key: bytes | None) -> bytes:
    """Returns bytes that only this key has. The end of a long key becomes a digest."""
    if key is None:
        return NULL_KEY
    if len(key) <= _MAX_INLINE_KEY_BYTES:
        return _LENGTH_PREFIXES[len(key) + 1] + key + b"."
    digest = blake2b(key, digest_size=_DIGEST_BYTES).digest()
    return _LENGTH_PREFIXES[-1] + key[: _MAX_INLINE_KEY_BYTES - _DIGEST_BYTES] + digest + b"+"


def format_key(identity: bytes) -> str:
    """Returns the key of an id for people: as text, or else in hexadecimal."""
    if identity == NULL_KEY:
        return "(null key)"
    key, more = identity[1:-1], ""
    if identity.endswith(b"+"):
        key, more = key[:-_DIGEST_BYTES], "..."
    text = key.decode(errors="surrogateescape")
    return (text if text.isprintable() else f"0x{key.hex()}") + more or "(empty key)"


@dataclass
class KeyList:
    """Counts keys, and keeps the names of the first `top`."""

    top: int
    count: int = 0
    names: list[str] = field(default_factory=list)

    def add(self, identity: bytes, detail: str = "") -> None:
        self.count += 1
        if len(self.names) < self.top:
            self.names.append(
                f"{format_key(identity)}  {detail}" if detail else format_key(identity)
            )

    def show(self, heading: str) -> None:
        if self.count:
            print(f"{heading}: {self.count:,}", *self.names, sep="\n  ")
        if self.count > self.top:
            print(f"  and {self.count - self.top:,} more (--top)")
