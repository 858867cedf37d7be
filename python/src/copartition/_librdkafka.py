"""Installs a partitioner in the librdkafka instance of a confluent-kafka producer.

If one of librdkafka's partitioners fits all topics, it is selected with the `partitioner` setting.
Otherwise librdkafka loads copartition's native module as a plugin, which registers a C callback
(see `librdkafka_plugin.rs`). The plugin has to call librdkafka, so most of this module is about
finding the addresses of librdkafka's functions.
"""

from __future__ import annotations

import ctypes
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from confluent_kafka import cimpl

from copartition import _native
from copartition._confluent_conf import STICKY_LINGER_SETTING, read_sticky_linger_ms
from copartition._native import DropIn, Error, LibrdkafkaPlugin

_PLUGINS_SETTING = "plugin.library.paths"
# The first call imports a module, so it must not happen while a producer is created: a child
# process that is forked during an import hangs in the same import.
_PLUGIN_FACTORY = LibrdkafkaPlugin.factory()
_HINT = (
    "use confluent-kafka's own wheel and no other librdkafka, or give a confluent_kafka.Producer "
    "the partition of each serialized key from copartition.partition(...), with -1 instead of None"
)


class Partitioning:
    """The partitioners of one producer, which must keep this object for its lifetime.

    Each `DropIn` is a partitioner together with a policy for records whose key does not determine a
    partition. `default` applies to the topics that are not in `topics`.
    """

    def __init__(self, default: DropIn, topics: dict[str, DropIn]) -> None:
        self._default = default
        self._topics = topics
        self._drop_ins = {default, *topics.values()}
        # The plugin holds the state of the native callback, which is reset and given to another
        # producer once the plugin is dropped.
        self._plugin: LibrdkafkaPlugin | None = None
        self.can_refuse = any(map(_can_refuse, self._drop_ins))

    def check_key(self, topic: str, key: Any) -> None:
        """Raises `Error` if the topic's partitioner refuses the key. The callback cannot raise."""
        # Whether a key is refused does not depend on the partition count.
        self._topics.get(topic, self._default).partition_of(key, 1)

    @contextmanager
    def install(self, conf: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """Yields `conf` plus our settings. The `with` block must create the producer from them."""
        built_in = self._default._librdkafka_setting
        if built_in and all(drop_in._librdkafka_setting == built_in for drop_in in self._drop_ins):
            yield conf | {"partitioner": built_in}
            return

        # Our plugin comes first, because it would overwrite the topic settings of an earlier one.
        plugin_paths = [path for path in (_plugin_path(), conf.get(_PLUGINS_SETTING)) if path]
        conf = conf | {_PLUGINS_SETTING: ";".join(plugin_paths)}
        # With `topics`, the callback keeps the sticky partitions, since librdkafka's setting for
        # them applies to all topics, and would not cover empty keys.
        linger_ms = read_sticky_linger_ms(conf) if self._topics else 0
        if self._topics or not self._default.leaves_keyless:
            # librdkafka calls the partitioner for a null key only if its own stickiness is off.
            conf[STICKY_LINGER_SETTING] = 0

        failures: list[BaseException] = []

        def create_plugin(stack: list[int]) -> LibrdkafkaPlugin | None:
            try:
                self._plugin = LibrdkafkaPlugin(
                    self._default, self._topics, linger_ms, lambda name: _find_function(name, stack)
                )
            except BaseException as error:
                # The caller is librdkafka, which an exception cannot pass through.
                failures.append(error)
            return self._plugin

        token = _PLUGIN_FACTORY.set(create_plugin)
        try:
            yield conf
        finally:
            _PLUGIN_FACTORY.reset(token)
        if failures:
            raise failures.pop()
        if self._plugin is None:
            raise RuntimeError(f"librdkafka did not load the plugin {_plugin_path()}: {_HINT}")


def _can_refuse(drop_in: DropIn) -> bool:
    """Returns whether `drop_in` refuses some keys, that is, raises `Error` for them."""
    try:
        # Whether a key is refused depends only on whether it is null, empty or non-empty.
        for key in (None, b"", b"key"):
            drop_in.partition_of(key, 1)
    except Error:
        return True
    return False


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
    except OSError, AttributeError:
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
