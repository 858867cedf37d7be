"""Tests that a confluent-kafka without librdkafka is rejected, and that mocks get advice."""

import os
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

type Rewrite = tuple[str, Callable[..., subprocess.CompletedProcess[str]]]

HINT = 'pip install "confluent-kafka<3"'
# A stand-in for the rewrite. Its first form keeps old names for compatibility.
REWRITES = {
    "4.4.0": "from . import cimpl\n__version__ = '4.4.0'\nlibversion = lambda: ('4.4.0', 0)",
    "3.0.0rc1": "__version__ = '3.0.0rc1'",
    "unknown": "",
}
# A module that a service's tests might write, with only the names that the drop-in imports.
FAKE_CLIENT = """
fake = sys.modules["confluent_kafka"] = types.ModuleType("confluent_kafka")
fake.Producer = type("Producer", (), {})
fake.SerializingProducer = type("SerializingProducer", (fake.Producer,), {})
fake.KafkaError = Exception
fake.cimpl = fake.serializing_producer = fake
"""


@pytest.fixture(params=REWRITES)
def rewrite(request: pytest.FixtureRequest, tmp_path: Path) -> Rewrite:
    """Returns a version, and a function that runs Python with that version of the rewrite."""
    package = tmp_path / "confluent_kafka"
    package.mkdir()
    (package / "__init__.py").write_text(REWRITES[request.param])
    (package / "cimpl.py").touch()

    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        environment = os.environ | {"PYTHONPATH": str(tmp_path)}
        command = [sys.executable, *arguments]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    return request.param, run


def test_the_drop_in_names_the_version_to_install(rewrite: Rewrite) -> None:
    version, run = rewrite
    result = run("-c", "import copartition; copartition.confluent.Producer")
    assert "ImportError: confluent-kafka must be version 2" in result.stderr
    assert f"got {version}: {HINT}" in result.stderr


def run_script(*parts: str) -> subprocess.CompletedProcess[str]:
    script = "\n".join(["import sys, types", "from unittest.mock import MagicMock, Mock", *parts])
    command = [sys.executable, "-W", "error", "-c", script]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    "mock",
    ["MagicMock()", "Mock()", "MagicMock(__version__='2.3.0')", "types.ModuleType('fake')"],
)
def test_the_advice_for_a_mocked_client_works(mock: str) -> None:
    replace_client = f"sys.modules['confluent_kafka'] = {mock}"
    error = run_script(replace_client, "import copartition.confluent").stderr
    [message] = [line for line in error.splitlines() if line.startswith("ImportError: ")]
    assert "pip install" not in error

    advice = message.rpartition(": ")[2]
    result = run_script(
        replace_client,
        advice,
        "import copartition.confluent",
        "from copartition.confluent import Producer",
        "copartition.confluent.Producer({}, partitioner='java').produce('orders')",
        "Producer.return_value.produce.assert_called_once_with('orders')",
    )
    assert (result.returncode, result.stderr) == (0, "")


@pytest.mark.parametrize(
    ("attributes", "is_accepted"),
    [
        ("", True),
        ("fake.Producer = type('FakeProducer', (), {})", True),
        ("fake.__version__, fake.libversion = '2.3.0', lambda: ('2.3.0', 0)", True),
        ("fake.__version__, fake.libversion = '4.0.0', lambda: ('4.0.0', 0)", False),
        ("fake.__version__ = '2.3.0'", False),
    ],
)
def test_a_fake_client_is_refused_only_for_its_version(attributes: str, is_accepted: bool) -> None:
    result = run_script(FAKE_CLIENT, attributes, "import copartition.confluent")
    assert (result.returncode == 0, HINT not in result.stderr) == (is_accepted, is_accepted)


@pytest.mark.parametrize(("bases", "is_accepted"), [("(Base,)", True), ("Stub()", False)])
def test_a_mock_that_can_be_a_base_class_is_accepted(bases: str, is_accepted: bool) -> None:
    """Sphinx's `autodoc_mock_imports` replaces classes with objects of the first kind."""
    result = run_script(
        FAKE_CLIENT,
        "class Stub:",
        "    __name__ = 'Stub'",
        f"    def __mro_entries__(self, _): return {bases}",
        "class Base: pass",
        "fake.Producer = fake.SerializingProducer = Stub()",
        "import copartition.confluent",
    )
    assert (result.returncode == 0, "is not a class" not in result.stderr) == (is_accepted,) * 2
