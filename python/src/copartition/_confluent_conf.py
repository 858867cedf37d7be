"""Reads the partitioner settings of a confluent-kafka configuration."""

import re
from collections.abc import Mapping
from typing import Any

from copartition._native import DropIn, Error

STICKY_LINGER_SETTING = "sticky.partitioning.linger.ms"
_PARTITIONER_SETTINGS = ("partitioner", "topic.partitioner")

# These are librdkafka's values, from rdkafka_conf.c.
_DEFAULT_LINGER_MS = 5.0
_MAX_STICKY_LINGER_MS = 900_000

# librdkafka reads numbers with C's `strtol` and `strtod`, which ignore any text after the number.
# For example, the integer setting `20.0` is 20, and `020` is octal.
_INTEGER = re.compile(r"\s*\+?(?:0x[\da-f]+|(?P<octal>0[0-7]*)|\d+)", re.ASCII)
_FLOAT = re.compile(r"\s*\+?(?:(?P<hex>0x[\da-f]+)|(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)", re.ASCII)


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
        if name in _PARTITIONER_SETTINGS and value is not None:
            setting = str(value).lstrip()
    try:
        return DropIn(f"librdkafka:{setting}", "client")
    except Error as error:
        error.args = (f"the partitioner in conf must be one of librdkafka's: {error}",)
        raise


def read_sticky_linger_ms(settings: Mapping[str, Any]) -> int:
    """Returns how long the plain client would keep a sticky partition, in milliseconds."""
    if STICKY_LINGER_SETTING not in settings:
        return int(min(2 * _read_linger_ms(settings), _MAX_STICKY_LINGER_MS))

    value = settings[STICKY_LINGER_SETTING]
    number = _INTEGER.match(str(value).lower())
    if number is None:
        raise ValueError(f"{STICKY_LINGER_SETTING} must be a non-negative integer, got {value!r}")
    return int(number[0], 8 if number["octal"] else 0)


def _read_linger_ms(settings: Mapping[str, Any]) -> float:
    """Returns the last value of `linger.ms` or its alias. librdkafka reports an invalid one."""
    linger_ms = _DEFAULT_LINGER_MS
    for name, value in settings.items():
        if name not in ("linger.ms", "queue.buffering.max.ms"):
            continue
        if number := _FLOAT.match(str(value).lower()):
            linger_ms = float.fromhex(number[0]) if number["hex"] else float(number[0])
    return linger_ms


def remove_partitioner(settings: dict[str, Any]) -> None:
    """Removes librdkafka's partitioner from flat settings. Raises `ValueError` if it is set."""
    # In librdkafka, the last spelling of a setting wins, so the advice is about that one.
    for name in reversed(list(settings)):
        if name in _PARTITIONER_SETTINGS and (value := settings.pop(name)) is not None:
            raise ValueError(
                f"conf must be without {name}, got {value!r}: remove it to keep the partitioner "
                f"that you passed. To use that setting instead, {_suggest_argument(value)}"
            )


def _suggest_argument(setting: object) -> str:
    """Returns the advice for a value of librdkafka's `partitioner`, or for one of our own names."""
    for name in (f"librdkafka:{setting}", str(setting)):
        try:
            DropIn(name, "client")
        except Error:
            continue
        return f"pass its equivalent beside conf: partitioner={name!r}"
    return "pass a name from copartition.partitioners() as partitioner= beside conf"
