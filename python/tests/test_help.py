"""What a newcomer sees in `help`, `dir` and an editor."""

import inspect
import pydoc

import copartition


def test_the_first_screen_has_what_a_producer_needs() -> None:
    screen = "\n".join(pydoc.plain(pydoc.render_doc(copartition)).splitlines()[:24])
    for words in [
        'partition("user-3", 6)',
        "0x7fffffff",
        "Partitioner(",
        "+before=",
        "aiokafka",
        "identify",
    ]:
        assert words in screen


def test_dir_has_only_public_names() -> None:
    others = [name for name in dir(copartition) if name not in copartition.__all__]
    assert all(
        name.startswith("__") or inspect.ismodule(getattr(copartition, name)) for name in others
    )


def test_signatures_have_only_what_a_user_may_write() -> None:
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
