"""Tests what a new user sees of the package in `help()`, in `dir()` and in an editor."""

import inspect
import pydoc

import copartition


def test_the_first_24_lines_of_help_show_the_main_features() -> None:
    screen = "\n".join(pydoc.plain(pydoc.render_doc(copartition)).splitlines()[:24])
    for snippet in [
        'partition("user-3", 6)',
        "0x7fffffff",
        "Partitioner(",
        "+before=",
        "aiokafka",
        "identify",
    ]:
        assert snippet in screen


def test_dir_lists_only_public_names_dunders_and_modules() -> None:
    unlisted = [name for name in dir(copartition) if name not in copartition.__all__]
    assert all(
        name.startswith("__") or inspect.ismodule(getattr(copartition, name)) for name in unlisted
    )


def test_signatures_show_no_internal_parameters_or_defaults() -> None:
    assert str(inspect.signature(copartition.Partitioner)) == "(name, partitions)"
    assert copartition.Partitioner(name="java", partitions=6).partition("user-3") == 5
    for module in (
        copartition,
        copartition.key,
        copartition.assign,
        copartition.aiokafka,
        copartition.kafka_python,
    ):
        text = pydoc.render_doc(module)
        assert "Ellipsis" not in text and "*misplaced" not in text, module
