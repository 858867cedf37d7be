"""The tests run against the installed package: a wheel, or the build of `maturin develop`."""

import importlib
import re
from collections import Counter
from collections.abc import Callable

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


@pytest.fixture(scope="session")
def accepted_name() -> Callable[[str], str]:
    """Maps a tool that never hashes the key to the rule that its error names. Other names stay."""
    import copartition

    def find(name: str) -> str:
        try:
            copartition.Partitioner(name, 1).partition_batch([])
        except copartition.Error as error:
            advice = re.search("use the partitioner ([^,]+),", str(error))
            if error.code != "key_not_hashed" or advice is None:
                raise
            return advice[1]
        return name

    return find


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    for what, ran in config.stash[CASES].items():
        terminalreporter.write_line(f"{ran} {what}")
