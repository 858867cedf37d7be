"""Asks kafka-python once for all tests, and prints what was compared."""

import development_builds
import pytest
import real_client
from languages import HOSTS_FILE, encoded
from seeded_keys import KEYS

AGREED = pytest.StashKey[dict]()

# Powers of two alone would hide a missing mask. Their number is odd, so that each kind of key meets
# each count.
COUNTS = [1, 2, 3, 6, 7, 8, 10, 12, 16, 50, 100, 1000, real_client.LARGEST_COUNT]


@pytest.fixture(scope="session")
def hashes():
    return [real_client.murmur2(encoded(key)) for key in KEYS]


@pytest.fixture(scope="session")
def partitions():
    questions = [("java", key, COUNTS[at % len(COUNTS)]) for at, key in enumerate(KEYS)]
    return questions, [real_client.partition(encoded(key), n) for _, key, n in questions]


def pytest_configure(config):
    config.stash[AGREED] = {}


def pytest_collection_finish(session):
    if not HOSTS_FILE and not session.config.option.collectonly:
        development_builds.prepare()


@pytest.fixture
def agreed(request):
    """Notes that a language gave kafka-python's answers."""
    return lambda what, language: request.config.stash[AGREED].setdefault(what, []).append(language)


def pytest_terminal_summary(terminalreporter, config):
    for what, languages in config.stash[AGREED].items():
        client = f"kafka-python {real_client.VERSION}"
        terminalreporter.write_line(f"parity: {what} equal {client} in {', '.join(languages)}")
