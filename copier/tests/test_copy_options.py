"""Tests the topic copier's help and usage errors."""

import pytest

from copartition_copier._commands.copier import copy
from copartition_copier._shared.console import CopyError
from copartition_copier._shared.options import parse_options


def run(line: str, status: int, capsys: pytest.CaptureFixture[str]) -> str:
    with pytest.raises(SystemExit) as stopped:
        parse_options(line.split())
    assert stopped.value.code == status
    return "".join(capsys.readouterr())


@pytest.mark.parametrize("secret", ["zqxjv", "zqxjv!", "-zqxjv", "--zqxjv", "zqxjv=="])
@pytest.mark.parametrize("start", ["-X sasl.password=", "-Xsasl.password=", "-X sasl.password ="])
@pytest.mark.parametrize("line", ["{} b old new", "b {} old new", "b old {} new", "b old new {}"])
def test_usage_error_hides_a_detached_password(
    line: str, start: str, secret: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert "zqxjv" not in run(line.format(f"{start} {secret}"), 2, capsys)


def test_usage_error_names_unknown_flags_without_their_values(
    capsys: pytest.CaptureFixture[str],
) -> None:
    error = run("b old new --password=zqxjv -x sasl.password=zqxjv", 2, capsys)
    assert "unrecognized arguments: --password -x ...\n" in error


@pytest.mark.parametrize("flag", ["--partitions 24", "--partitions=24", "-n 24"])
def test_usage_error_says_where_the_partition_count_comes_from(
    flag: str, capsys: pytest.CaptureFixture[str]
) -> None:
    error = run(f"b old new {flag}", 2, capsys)
    assert "create NEW with the partition count that you want" in error
    assert "passwords" not in error


@pytest.mark.parametrize(
    "name", ["redpanda-connect", "confluent-kafka-javascript", "kafka-ts@1.3", "librdkafka@0"]
)
def test_a_refused_name_says_how_to_continue_a_copy(
    name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(CopyError, match="leave out -P"):
        copy(parse_options(["-P", name, "", "old", "new"]))
    assert f' partitioner "{name}"' in capsys.readouterr().err


def test_property_may_be_empty() -> None:
    assert parse_options(["-X", "a.password=", "b", "old", "new"]).properties == ["a.password="]


def test_help_fits_the_screen_and_has_valid_examples(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COLUMNS", "80")
    short, long = run("-h", 0, capsys), run("--help", 0, capsys)
    assert max(map(len, (short + long).splitlines())) <= 80
    assert len(short.splitlines()) <= 24
    assert "--temp-dir" in long
    examples = short.partition("examples:\n")[2].splitlines()
    assert [parse_options(line.split()[3:]).check for line in examples] == [False, True]
