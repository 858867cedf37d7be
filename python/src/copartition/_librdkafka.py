"""Puts a partitioner into the librdkafka of a confluent-kafka producer."""

from __future__ import annotations

import ctypes
import os
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

from confluent_kafka import cimpl

from copartition import _native
from copartition._native import DropIn, LibrdkafkaPlugin

_PLUGINS = "plugin.library.paths"
_WAY_OUT = (
    "use confluent-kafka's own wheel and no other librdkafka, or give a confluent_kafka.Producer "
    "the partition of each record from copartition.partition(...), with -1 instead of None"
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
    plugin = LibrdkafkaPlugin.install(drop_in, _address, lambda: create(conf))
    if plugin is None:
        raise RuntimeError(f"librdkafka did not load the plugin {_plugin_path()}: {_WAY_OUT}")
    return plugin


def _plugin_path() -> str:
    path = _native.__file__
    # On Windows librdkafka cannot open such a path, but finds a loaded library by its name.
    return Path(path).name if sys.platform == "win32" and not path.isascii() else path


def _address(function: str, stack: list[int]) -> int:
    """Finds a function in the librdkafka that loads the plugin."""
    if sys.platform in ("win32", "darwin"):
        return _address_in_dependency(function)
    # On other systems, a librdkafka from LD_PRELOAD, RTLD_GLOBAL or the host program replaces the
    # one that the client depends on. Only the stack shows which copy the client really calls.
    caller = _caller(stack)
    # The host program cannot be opened by its path, only as None.
    for library in (caller.path, None):
        address = _exported(library, function)
        if address is not None and _library_at(address).base == caller.base:
            return address
    raise RuntimeError(f"the librdkafka in {caller.path} does not export {function}: {_WAY_OUT}")


def _address_in_dependency(function: str) -> int:
    client = Path(cimpl.__file__)
    libraries = [str(client)]
    if sys.platform == "win32":
        # Only Windows does not search the libraries that a library depends on.
        in_wheel = client.parents[1].glob("confluent_kafka*/librdkafka*.dll")
        libraries = [*map(str, in_wheel), "librdkafka.dll", "rdkafka.dll"]
    for library in libraries:
        if address := _exported(library, function):
            return address
    raise RuntimeError(f"{function} of librdkafka is not in {', '.join(libraries)}: {_WAY_OUT}")


def _exported(library: str | None, function: str) -> int | None:
    try:
        found = ctypes.CDLL(library, getattr(os, "RTLD_NOLOAD", 0))[function]
    except (OSError, AttributeError):
        return None
    return ctypes.cast(found, ctypes.c_void_p).value


class _Library(ctypes.Structure):
    """A loaded file: `Dl_info` in dlfcn.h."""

    encoded_path: bytes | None
    base: int | None
    symbol_name: bytes | None
    symbol_address: int | None

    _fields_ = (
        ("encoded_path", ctypes.c_char_p),
        ("base", ctypes.c_void_p),
        ("symbol_name", ctypes.c_char_p),
        ("symbol_address", ctypes.c_void_p),
    )

    @property
    def path(self) -> str:
        return os.fsdecode(self.encoded_path or b"")


def _caller(stack: list[int]) -> _Library:
    """Returns the library that has called our native module. The stack starts in that module."""
    libraries = map(_library_at, stack)
    ours = next(libraries, _Library())
    caller = next((library for library in libraries if library.base != ours.base), _Library())
    if caller.base is None:
        raise RuntimeError(f"cannot tell which librdkafka confluent-kafka uses: {_WAY_OUT}")
    return caller


def _library_at(address: int) -> _Library:
    library = _Library()
    ctypes.CDLL(None).dladdr(ctypes.c_void_p(address), ctypes.byref(library))
    return library
