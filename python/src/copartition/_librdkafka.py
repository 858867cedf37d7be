"""Puts a partitioner into the librdkafka of a confluent-kafka producer."""

from __future__ import annotations

import ctypes
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from confluent_kafka import cimpl

from copartition import _native
from copartition._native import DropIn, LibrdkafkaPlugin

_PLUGINS = "plugin.library.paths"
_WAY_OUT = (
    "install confluent-kafka's own wheel, or pass partition=copartition.partition(...) "
    "to a confluent_kafka.Producer"
)


def create_with(
    drop_in: DropIn, conf: dict[str, Any], create: Callable[[dict[str, Any]], object]
) -> LibrdkafkaPlugin | None:
    """Calls `create` with `conf` and the settings that make librdkafka use the partitioner.

    Returns the plugin if one is needed. The producer must keep it.
    """
    if setting := drop_in._librdkafka_setting:
        create(conf | {"partitioner": setting})
        return None
    # Ours comes first, since it would replace the topic settings of an earlier plugin.
    conf = conf | {_PLUGINS: ";".join(filter(None, [_plugin_path(), conf.get(_PLUGINS)]))}
    if not drop_in.leaves_keyless:
        # With any other value librdkafka does not call a partitioner for a null key.
        conf["sticky.partitioning.linger.ms"] = 0
    plugin = LibrdkafkaPlugin(drop_in, _address)
    if not plugin.install(lambda: create(conf)):
        raise RuntimeError(f"librdkafka did not load the plugin {_plugin_path()}: {_WAY_OUT}")
    return plugin


def _plugin_path() -> str:
    path = _native.__file__
    # On Windows librdkafka cannot open such a path, but finds a loaded library by its name.
    return Path(path).name if sys.platform == "win32" and not path.isascii() else path


def _address(function: str) -> int:
    client = Path(cimpl.__file__)
    libraries = [str(client)]
    if sys.platform == "win32":
        # Only Windows does not search the libraries that a library depends on.
        in_wheel = client.parents[1].glob("confluent_kafka*/librdkafka*.dll")
        libraries = [*map(str, in_wheel), "librdkafka.dll", "rdkafka.dll"]
    for library in libraries:
        try:
            found = ctypes.CDLL(library)[function]
        except (OSError, AttributeError):
            continue
        if address := ctypes.cast(found, ctypes.c_void_p).value:
            return address
    raise RuntimeError(f"{function} of librdkafka is not in {', '.join(libraries)}: {_WAY_OUT}")
