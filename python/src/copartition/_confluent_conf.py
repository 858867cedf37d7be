"""Reads the partitioner settings of a confluent-kafka configuration."""

import warnings
from collections.abc import Mapping
from typing import Any

from copartition._native import DropIn, Error


def flatten_conf(conf: Mapping[str, Any]) -> dict[str, Any]:
    """Returns a copy of `conf` with its nested topic settings merged in, as the client does."""
    settings = dict(conf)
    settings.update(settings.pop("default.topic.config", {}))
    return settings


def read_partitioner(settings: Mapping[str, Any]) -> DropIn:
    """Returns the partitioner that the plain client would use with these flat settings."""
    setting = "consistent_random"
    # In librdkafka, the last spelling of a setting wins, and a value may start with spaces.
    for name, value in settings.items():
        if name in ("partitioner", "topic.partitioner") and value is not None:
            setting = str(value).lstrip()
    try:
        return DropIn(f"librdkafka:{setting}", "client")
    except Error as error:
        error.args = (f"the partitioner in conf must be one of librdkafka's: {error}",)
        raise


def remove_partitioner(settings: dict[str, Any], partitioner: str, stacklevel: int) -> None:
    """Removes the flat settings that compete with `partitioner`, and raises or warns about them.

    `stacklevel` is what the caller would pass to `warnings.warn` to point at the user's code.
    """
    conflicting = settings.pop("partitioner", None)
    if conflicting is not None:
        raise ValueError(
            f"conf must be without partitioner, got {conflicting!r}: "
            f"remove it, and {_suggest_argument(conflicting)}"
        )
    ignored = settings.pop("topic.partitioner", None)
    if ignored is not None:
        # This form of the setting only causes a warning, because released versions accept it.
        message = f"topic.partitioner={ignored!r} has no effect beside {partitioner=}"
        advice = f"remove it from conf. To keep its partitions, {_suggest_argument(ignored)}"
        warnings.warn(f"{message}: {advice}", stacklevel=stacklevel + 1)


def _suggest_argument(setting: object) -> str:
    """Returns the advice for a value of librdkafka's `partitioner`, or for one of our own names."""
    for name in (f"librdkafka:{setting}", str(setting)):
        try:
            DropIn(name, "client")
        except Error:
            continue
        return f"pass its equivalent beside conf: partitioner={name!r}"
    return "pass a name from copartition.partitioners() as partitioner= beside conf"
