"""Every language gives each key the hash and the partition that kafka-python gives it."""

from collections import Counter
from itertools import product
from random import Random

import pytest
import real_client
from languages import PROGRAMS, REQUIRED, WITH_HASHES, encoded, place
from seeded_keys import EDGES, KEYS


@pytest.mark.parametrize("language", WITH_HASHES)
def test_hashes_equal_kafka_python(language, hashes, agreed):
    assert_same(language, [("java", key, "hash") for key in KEYS], hashes)
    agreed(f"{len(KEYS):,} hashes", language)


@pytest.mark.parametrize("language", PROGRAMS)
def test_partitions_equal_kafka_python(language, partitions, agreed):
    assert_same(language, *partitions)
    agreed(f"{len(KEYS):,} partitions", language)


CUTS = {
    "before": lambda key, separator: key.split(separator, 1)[0],
    "before-last": lambda key, separator: key.rsplit(separator, 1)[0],
    "after": lambda key, separator: key.split(separator, 1)[-1],
    "after-last": lambda key, separator: key.rsplit(separator, 1)[-1],
}


@pytest.mark.parametrize("language", PROGRAMS)
def test_a_part_of_the_key_goes_where_kafka_python_puts_that_part(language, agreed):
    random, questions, expected = Random(8), [], []
    for cut, separator, turn in product(CUTS, ":/-_.|@,;# ", range(60)):
        pieces = [random.randbytes(random.choice([0, 1, 5, 8, 19])) for _ in range(turn % 4 + 1)]
        key = separator.encode().join(pieces)
        questions.append((f"java+{cut}={separator}", key, 97))
        expected.append(real_client.partition(CUTS[cut](key, separator.encode()), 97))
    assert_same(language, questions, expected)
    agreed(f"{len(questions):,} parts of keys", language)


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
