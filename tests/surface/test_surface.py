"""The comparison itself."""

import pytest
import surface


@pytest.fixture
def listed(tmp_path, monkeypatch):
    monkeypatch.setattr(surface, "LISTS", tmp_path)
    path = tmp_path / "host.txt"
    path.write_text("a\nb\n")
    return path


@pytest.mark.parametrize("action", ["verify", "overwrite"])
def test_a_removal_is_never_accepted(listed, monkeypatch, action):
    monkeypatch.setenv("SNAPSHOTS", action)
    with pytest.raises(AssertionError, match=r"deprecated names\s+b"):
        surface.assert_only_grows("host", ["a", "c"])
    assert listed.read_text() == "a\nb\n"


def test_an_addition_must_be_written_down(listed, monkeypatch):
    monkeypatch.setenv("SNAPSHOTS", "verify")
    with pytest.raises(AssertionError, match="generate"):
        surface.assert_only_grows("host", "abc")
    monkeypatch.setenv("SNAPSHOTS", "overwrite")
    surface.assert_only_grows("host", "ac", still_works=lambda line: line == "b")
    assert listed.read_text() == "a\nb\nc\n"
