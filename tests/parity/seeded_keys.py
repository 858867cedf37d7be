"""Seeded keys for the comparison: every length, text, and hashes where the sign changes."""

from random import Random
from string import printable

# Signed and unsigned arithmetic differ at these hashes.
EDGES = (0, 1, 0x7FFFFFFE, 0x7FFFFFFF, 0x80000000, 0x80000001, 0x80000002, 0xFFFFFFFF)

# ASCII, and characters of two, three and four bytes. A lone surrogate would become the last.
LETTERS = "user-0123 \0\xe9\xdf\u0416\u65e5\u672c\U0001f680\ufffd"

# A conversion can go wrong where a text just fills a buffer. Node.js has one of 1024 bytes,
# and Go keeps 32 KiB for a key.
BUFFER_SIZES = (64, 256, 1024, 2048, 4096, 32_768)

M = 0x5BD1E995
WORD = 2**32


def seeded_keys(seed, count):
    """Returns keys as `bytes` and as `str`."""
    random = Random(seed)
    keys = [b"", "", *(random.randbytes(size) for size in (1000, 4096, 9999, 20_000))]
    keys += texts_around_buffer_sizes()
    for turn in range((count - len(keys)) // 4 + 1):
        keys += [
            random.randbytes(turn % 68)
            if turn % 3
            else "".join(random.choices(printable, k=turn % 68)),
            random.randbytes(random.randrange(1000, 5000) if turn % 200 == 0 else turn % 301),
            "".join(random.choices(LETTERS, k=turn % 41)),
            with_hash(random.randbytes(random.randrange(64)), EDGES[turn % len(EDGES)]),
        ]
    return keys[:count]


def texts_around_buffer_sizes():
    """Yields texts of each length in bytes near a size. JavaScript stores \\xe9 in one byte."""
    for size in BUFFER_SIZES:
        reach = 12 if size <= 1024 else 1
        for length in range(size - reach, size + reach + 1):
            for letter in "a\xe9\u0436\u6ce8\U0001f600":
                letters, rest = divmod(length, len(letter.encode()))
                yield "x" * rest + letter * letters


def with_hash(key, wanted):
    """Puts four bytes before the key's tail so that its murmur2 is `wanted`.

    Each step of the hash can be reversed. A test asks kafka-python whether this worked.
    """
    whole = len(key) // 4 * 4
    before = 0x9747B28C ^ (len(key) + 4)
    for at in range(0, whole, 4):
        block = int.from_bytes(key[at : at + 4], "little") * M % WORD
        before = (before * M ^ (block ^ block >> 24) * M) % WORD

    inverse = pow(M, -1, WORD)
    after = (wanted ^ wanted >> 15 ^ wanted >> 30) * inverse % WORD
    after ^= after >> 13 ^ after >> 26
    if key[whole:]:
        after = after * inverse % WORD ^ int.from_bytes(key[whole:], "little")

    block = (after ^ before * M) * inverse % WORD
    block = (block ^ block >> 24) * inverse % WORD
    return key[:whole] + block.to_bytes(4, "little") + key[whole:]


KEYS = seeded_keys(seed=8, count=50_000)
