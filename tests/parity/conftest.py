"""Prints what was compared."""

import pytest
import real_client

AGREED = pytest.StashKey[dict]()


def pytest_configure(config):
    config.stash[AGREED] = {}


@pytest.fixture
def agreed(request):
    """Notes that a language gave kafka-python's answers."""
    return lambda what, language: request.config.stash[AGREED].setdefault(what, []).append(language)


def pytest_terminal_summary(terminalreporter, config):
    for what, languages in config.stash[AGREED].items():
        client = f"kafka-python {real_client.VERSION}"
        terminalreporter.write_line(f"parity: {what} equal {client} in {', '.join(languages)}")
