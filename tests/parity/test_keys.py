"""Every language gives each key the hash and the partition that kafka-python gives it."""

from collections import Counter

import pytest
import real_client
from languages import PROGRAMS, REQUIRED, WITH_HASHES, encoded, place
from seeded_keys import EDGES, seeded_keys

KEYS = seeded_keys(seed=8, count=50_000)

# Powers of two alone would hide a missing mask. Their number is odd, so that each kind of key meets
# each count.
COUNTS = [1, 2, 3, 6, 7, 8, 10, 12, 16, 50, 100, 1000, real_client.LARGEST_COUNT]


@pytest.fixture(scope="module")
def hashes():
    return [real_client.murmur2(encoded(key)) for key in KEYS]


@pytest.fixture(scope="module")
def partitions():
    questions = [(key, COUNTS[at % len(COUNTS)]) for at, key in enumerate(KEYS)]
    return questions, [real_client.partition(encoded(key), n) for key, n in questions]


@pytest.mark.parametrize("language", WITH_HASHES)
def test_hashes_equal_kafka_python(language, hashes, agreed):
    assert_same(language, [(key, "hash") for key in KEYS], hashes)
    agreed(f"{len(KEYS):,} hashes", language)


@pytest.mark.parametrize("language", PROGRAMS)
def test_partitions_equal_kafka_python(language, partitions, agreed):
    assert_same(language, *partitions)
    agreed(f"{len(KEYS):,} partitions", language)


def test_no_language_is_left_out():
    assert PROGRAMS.keys() >= REQUIRED


def test_the_keys_have_every_length_and_every_edge_of_the_sign(hashes):
    lengths = {len(encoded(key)) for key in KEYS}
    assert lengths >= set(range(301))
    assert max(lengths) >= 10_000
    assert sum(isinstance(key, str) and not key.isascii() for key in KEYS) >= 10_000
    assert min(Counter(hashes)[edge] for edge in EDGES) >= 1000


def assert_same(language, questions, expected):
    answers = zip(questions, expected, place(language, questions), strict=True)
    wrong = [(question, real, ours) for question, real, ours in answers if real != ours]
    shown = [f"{question!r:.200}: {real}, got {ours}" for question, real, ours in wrong[:5]]
    if wrong:
        pytest.fail("\n".join([f"{len(wrong)} answers differ from kafka-python's:", *shown]))
