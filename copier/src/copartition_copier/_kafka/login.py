"""Turns the user's client properties and token command into settings for confluent-kafka.

The native module translates Java's and kcat's properties and runs the token command. This module
then removes what the topic copier must set itself (see `reserved_properties.py`).
"""

import time
from collections.abc import Sequence
from typing import Any, NamedTuple

from copartition import Error
from copartition_copier import _native
from copartition_copier._kafka.reserved_properties import (
    MESSAGE_TIMEOUT,
    canonical_name,
    default_producer_timing,
    find_ignore_reason,
    find_message_timeout_problem,
    is_ignored_in_file,
)
from copartition_copier._shared.console import CopyError, print_note

_PLUGIN_PROPERTY = "plugin.library.paths"
_INVALID_PROPERTY = "copartition.no.such.property"


class _Setting(NamedTuple):
    """A client property under librdkafka's name."""

    name: str
    value: str
    is_from_file: bool
    # An essential setting decides where to connect, as whom, or what is read. It is kept even if
    # librdkafka rejects its value, so that the run fails.
    is_essential: bool


class Login:
    """The settings and credentials for one cluster. Errors omit values, which may be secret.

    `files` are the arguments of -F, and `pairs` those of -X. `token_flag` is the flag that error
    messages name for the token command.

    If a `with` block fails after the token command has failed, the block raises the token command's
    error instead, because that is the cause.
    """

    def __init__(
        self,
        files: Sequence[str] = (),
        pairs: Sequence[str] = (),
        token_command: str | None = None,
        timeout: int = 0,
        token_flag: str = "--token-command",
    ) -> None:
        stripped = ["=".join(part.strip() for part in pair.split("=", 1)) for pair in pairs]
        try:
            self._native_login = _native.Login(files, stripped, token_command, timeout, token_flag)
        except Error as error:
            raise CopyError(str(error)) from None

        names = self._native_login.given_names
        settings = [_Setting(*fields) for fields in self._native_login.settings()]
        self.properties: dict[str, Any] = {}
        if token_command is not None:
            self.properties["oauth_cb"] = self._native_login.token
        self.properties |= _select_properties(settings, names, pairs, timeout)

    def __enter__(self) -> Login:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self._native_login.close()
        if isinstance(error, Exception) and (failure := self._native_login.token_failure()):
            raise CopyError(failure) from None

    def get_int(self, name: str, default: int) -> int:
        """Returns the user's value of a property if it is a non-negative integer, or `default`."""
        text = self.properties.get(name, "")
        return int(text) if text.isdecimal() else default

    def renew_token(self) -> None:
        """Runs the token command if the token is due for renewal.

        Call this before creating a client, which would not wait long enough for the command.
        """
        self._native_login.renew_token()

    def wait_for_token(self, seconds: float) -> None:
        """Waits while the token cannot be renewed and has less than `seconds` left.

        Raises if the token expires in the meantime.
        """
        self.renew_token()
        while self._native_login.is_running_out(int(seconds * 1000)):
            time.sleep(0.2)
            self.renew_token()

    def explain_error(self, message: str) -> str:
        """Returns an error message of librdkafka with a hint added and the token removed."""
        return self._native_login.explained(message)


def _select_properties(
    settings: list[_Setting], names: list[str], pairs: Sequence[str], timeout: int
) -> dict[str, str]:
    """Returns the settings that the copier uses, and prints notes about those that it ignores.

    `names` are the names of all properties as the user wrote them. `pairs` are the arguments of -X.
    """
    explicit = {}
    for pair in pairs:
        name, _, value = pair.partition("=")
        explicit[name.strip()] = value.strip()

    overridden = dict.fromkeys(
        name for name in names if name not in explicit and is_ignored_in_file(name)
    )
    if overridden:
        print_note(f"ignoring properties that the copy sets itself: {', '.join(overridden)}")

    used = [setting for setting in settings if _is_used(setting.name, explicit)]
    properties = _drop_unsupported(used)
    timeout_problem = find_message_timeout_problem(
        {**default_producer_timing(timeout), **properties}
    )
    if timeout_problem:
        del properties[MESSAGE_TIMEOUT]

    for name, value in explicit.items():
        is_timeout = canonical_name(name) == MESSAGE_TIMEOUT
        reason = timeout_problem if is_timeout else find_ignore_reason(name)
        if reason:
            print_note(f"ignored -X {name}: {reason}")
        elif name == "reconnect.backoff.ms" and properties.get(name) != value:
            print_note(
                f"lowered -X {name} to reconnect.backoff.max.ms, which you can raise with -X"
            )
    return properties


def _is_used(name: str, explicit: dict[str, str]) -> bool:
    """Returns whether the copier uses a property. `explicit` has the properties from -X."""
    if canonical_name(name) in map(canonical_name, explicit):
        return find_ignore_reason(name) is None
    return not is_ignored_in_file(name)


def _drop_unsupported(settings: list[_Setting]) -> dict[str, str]:
    """Returns the settings without those from a file that librdkafka rejects, such as Java's."""
    # A plugin can define properties of its own, so each property is tested with the plugins.
    plugins = {name: value for name, value, _, _ in settings if name == _PLUGIN_PROPERTY}
    usable, ignored = {}, []
    for name, value, is_from_file, is_essential in settings:
        rejection = _find_rejection(plugins | {name: value}) if is_from_file else ""
        if "No such configuration property" in rejection:
            ignored.append(name)
        elif rejection and not is_essential and not plugins:
            ignored.append(f"{name} with this value")
        else:
            usable[canonical_name(name)] = value
    if ignored:
        print_note(f"ignoring properties that librdkafka does not support: {', '.join(ignored)}")
    return usable


def _find_rejection(settings: dict[str, Any]) -> str:
    """Returns confluent-kafka's error for the settings, or an empty string if it accepts them."""
    from confluent_kafka import KafkaException, Producer

    try:
        # The settings are checked in order. The last one is invalid on purpose, so that no client
        # is created and nothing connects.
        Producer(settings | {_INVALID_PROPERTY: ""})
    except (KafkaException, TypeError, ValueError) as error:
        if _INVALID_PROPERTY not in str(error):
            return str(error)
    return ""
