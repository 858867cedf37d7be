"""Seeded keys for the comparison: every length, text, and hashes where the sign changes."""

from random import Random

# Signed and unsigned arithmetic differ at these hashes.
EDGES = (0, 1, 0x7FFFFFFE, 0x7FFFFFFF, 0x80000000, 0x80000001, 0x80000002, 0xFFFFFFFF)

# ASCII, and characters of two, three and four bytes. A lone surrogate would become the last.
LETTERS = "user-0123 \0\xe9\xdf\u0416\u65e5\u672c\U0001f680\ufffd"

M = 0x5BD1E995
WORD = 2**32


def seeded_keys(seed, count):
    """Returns keys as `bytes` and as `str`."""
    random = Random(seed)
    keys = [b"", "", *(random.randbytes(size) for size in (1000, 4096, 9999, 20_000))]
    for turn in range((count - len(keys)) // 4 + 1):
        keys += [
            random.randbytes(turn % 68),
            random.randbytes(random.randrange(1000, 5000) if turn % 200 == 0 else turn % 301),
            "".join(random.choices(LETTERS, k=turn % 41)),
            with_hash(random.randbytes(random.randrange(64)), EDGES[turn % len(EDGES)]),
        ]
    return keys[:count]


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
