"""Installs a partitioner in the librdkafka instance of a confluent-kafka producer.

If librdkafka has an equivalent built-in partitioner, it is selected with the `partitioner` setting.
Otherwise librdkafka loads copartition's native module as a plugin, which registers a C callback
(see `librdkafka_plugin.rs`). The plugin has to call librdkafka, so most of this module is about
finding the addresses of librdkafka's functions.
"""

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

_PLUGINS_SETTING = "plugin.library.paths"
_HINT = (
    "use confluent-kafka's own wheel and no other librdkafka, or give a confluent_kafka.Producer "
    "the partition of each record from copartition.partition(...), with -1 instead of None"
)


def create_with_partitioner(
    drop_in: DropIn, conf: dict[str, Any], create: Callable[[dict[str, Any]], object]
) -> LibrdkafkaPlugin | None:
    """Calls `create` with `conf` plus the settings that make librdkafka use `drop_in`.

    `drop_in` is a partitioner together with a policy for records whose key does not determine a
    partition. `create` is the constructor of confluent-kafka's producer.

    Returns the plugin, or `None` if none is needed. The producer must keep the plugin alive.
    """
    built_in_partitioner = drop_in._librdkafka_setting
    if built_in_partitioner:
        create(conf | {"partitioner": built_in_partitioner})
        return None

    # Our plugin comes first, because it would overwrite the topic settings of an earlier plugin.
    plugin_paths = [path for path in (_plugin_path(), conf.get(_PLUGINS_SETTING)) if path]
    conf = conf | {_PLUGINS_SETTING: ";".join(plugin_paths)}
    if not drop_in.leaves_keyless:
        # `drop_in` handles null keys itself instead of leaving them to librdkafka. librdkafka calls
        # the partitioner for a null key only if its own sticky partitioning is off.
        conf["sticky.partitioning.linger.ms"] = 0

    # librdkafka loads the plugin during `create`, and the plugin then calls `_find_function`.
    plugin = LibrdkafkaPlugin.install(drop_in, _find_function, lambda: create(conf))
    if plugin is None:
        raise RuntimeError(f"librdkafka did not load the plugin {_plugin_path()}: {_HINT}")
    return plugin


def _plugin_path() -> str:
    """Returns the path by which librdkafka can load copartition's native module."""
    path = _native.__file__
    if sys.platform == "win32" and not path.isascii():
        # librdkafka cannot open a non-ASCII path on Windows, but finds a loaded library by name.
        return Path(path).name
    return path


def _find_function(function: str, stack: list[int]) -> int:
    """Returns the address of a function in the copy of librdkafka that is loading the plugin.

    `stack` holds the return addresses on the native stack, innermost first.
    """
    if sys.platform in ("win32", "darwin"):
        return _find_in_client_dependencies(function)

    # On other systems, a librdkafka from LD_PRELOAD, RTLD_GLOBAL or the main program overrides the
    # copy that the client depends on. Only the stack shows which copy the client really calls.
    caller = _find_calling_library(stack)
    # The main program cannot be opened by its path, only as `None`.
    for library in (caller.path, None):
        address = _find_exported(library, function)
        # A lookup also searches other libraries, so check that the function is in the caller.
        if address is not None and _library_containing(address).base_address == caller.base_address:
            return address
    raise RuntimeError(f"the librdkafka in {caller.path} does not export {function}: {_HINT}")


def _find_in_client_dependencies(function: str) -> int:
    """Returns the address of a function in the librdkafka that confluent-kafka was linked with."""
    client_module = Path(cimpl.__file__)
    libraries = [str(client_module)]
    if sys.platform == "win32":
        # Unlike macOS, Windows does not search a library's dependencies, so list the DLLs.
        bundled = client_module.parents[1].glob("confluent_kafka*/librdkafka*.dll")
        libraries = [*map(str, bundled), "librdkafka.dll", "rdkafka.dll"]

    for library in libraries:
        if address := _find_exported(library, function):
            return address
    raise RuntimeError(f"{function} of librdkafka is not in {', '.join(libraries)}: {_HINT}")


def _find_exported(library: str | None, function: str) -> int | None:
    """Returns the address of a library's function, or `None` if either of them is not found."""
    try:
        # `RTLD_NOLOAD` (not on Windows) opens only a library that is already loaded, so that this
        # lookup does not load a second librdkafka.
        pointer = ctypes.CDLL(library, getattr(os, "RTLD_NOLOAD", 0))[function]
    except (OSError, AttributeError):
        return None
    return ctypes.cast(pointer, ctypes.c_void_p).value


class _LoadedLibrary(ctypes.Structure):
    """`Dl_info` of dlfcn.h, which describes a loaded shared library or the main program."""

    encoded_path: bytes | None
    base_address: int | None
    symbol_name: bytes | None
    symbol_address: int | None

    _fields_ = (
        ("encoded_path", ctypes.c_char_p),
        ("base_address", ctypes.c_void_p),
        ("symbol_name", ctypes.c_char_p),
        ("symbol_address", ctypes.c_void_p),
    )

    @property
    def path(self) -> str:
        return os.fsdecode(self.encoded_path or b"")


def _find_calling_library(stack: list[int]) -> _LoadedLibrary:
    """Returns the library that called copartition's native module, in which `stack` starts."""
    libraries = map(_library_containing, stack)
    # The innermost frames belong to the native module. The first other library is its caller.
    native_module = next(libraries, _LoadedLibrary())
    others = (other for other in libraries if other.base_address != native_module.base_address)
    caller = next(others, None)
    if caller is None or caller.base_address is None:
        raise RuntimeError(f"cannot tell which librdkafka confluent-kafka uses: {_HINT}")
    return caller


def _library_containing(address: int) -> _LoadedLibrary:
    """Returns the library that contains an address. If none does, all fields are `None`."""
    library = _LoadedLibrary()
    ctypes.CDLL(None).dladdr(ctypes.c_void_p(address), ctypes.byref(library))
    return library
