"""Checks a confluent-kafka configuration for settings that compete with our partitioner."""

import warnings
from collections.abc import Mapping
from typing import Any

from copartition._native import DropIn, Error


def prepare_conf(conf: Mapping[str, Any], partitioner: str, stacklevel: int) -> dict[str, Any]:
    """Returns a flat copy of `conf`, or raises `ValueError` if it sets `partitioner`.

    `stacklevel` is what the caller would pass to `warnings.warn` to point at the user's code.
    """
    settings = dict(conf)
    # confluent-kafka also accepts topic settings in a nested dict. Move them to the top level, so
    # that the checks below find a partitioner that is set there.
    settings.update(settings.pop("default.topic.config", {}))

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
    return settings


def _suggest_argument(setting: object) -> str:
    """Returns the advice for a value of librdkafka's `partitioner`, or for one of our own names."""
    for name in (f"librdkafka:{setting}", str(setting)):
        try:
            DropIn(name, "client")
        except Error:
            continue
        return f"pass its equivalent beside conf: partitioner={name!r}"
    return "pass a name from copartition.partitioners() as partitioner= beside conf"
