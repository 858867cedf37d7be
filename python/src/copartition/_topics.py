"""Validates `topics`, the drop-ins' argument that gives single topics their own partitioner."""

import re
from collections.abc import Callable, Mapping

from copartition._native import Error

# These are the names that Kafka allows. No record could match any other entry, such as `orders-*`.
_TOPIC_NAME = re.compile(r"(?!\.\.?$)[A-Za-z0-9._-]{1,249}")


def create_per_topic[T](
    topics: Mapping[str, str] | None, create: Callable[[str], T]
) -> dict[str, T]:
    """Returns each topic's drop-in, which `create` makes from the name of a partitioner."""
    if topics is None:
        return {}
    if not isinstance(topics, Mapping):
        raise TypeError(f"topics must be a mapping such as {{'orders': 'java'}}, got {topics!r}")

    drop_ins = {}
    for topic, partitioner in topics.items():
        _check_topic_name(topic)
        try:
            drop_ins[topic] = create(partitioner)
        except (Error, TypeError) as error:
            error.args = (f"topics[{topic!r}]: {error}",)
            raise
    return drop_ins


def topics_not_supported(client: str) -> TypeError:
    """Returns the error for `topics` in a client whose partitioner does not get the topic."""
    return TypeError(
        f"topics cannot be used, because {client} does not pass the topic to its partitioner: "
        "create a second producer for the topics that need another partitioner"
    )


def _check_topic_name(topic: object) -> None:
    if not isinstance(topic, str):
        raise TypeError(f"each key of topics must be a topic name as str, got {topic!r}")
    if not _TOPIC_NAME.fullmatch(topic):
        error = Error(
            "a topic name must have 1 to 249 ASCII letters, digits, '.', '_' or '-', "
            f"got {topic!r}: list each topic by its exact name, without patterns"
        )
        error.code = "input"
        raise error
