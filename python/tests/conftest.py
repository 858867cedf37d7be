"""The tests run against the installed package: a wheel, or the build of `maturin develop`."""

import importlib
from collections import Counter

import pytest

CASES = pytest.StashKey[Counter[str]]()


def pytest_configure(config: pytest.Config) -> None:
    try:
        importlib.import_module("copartition._native")
    except ImportError as error:
        hint = "run `maturin develop` in python/"
        raise pytest.UsageError(f"copartition is not built: {hint} ({error})") from None
    config.stash[CASES] = Counter()


@pytest.fixture
def cases(request: pytest.FixtureRequest) -> Counter[str]:
    """Counts what a test asks in loops, for the summary."""
    return request.config.stash[CASES]


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    for what, ran in config.stash[CASES].items():
        terminalreporter.write_line(f"{ran} {what}")
