"""The user's properties and token, as settings of confluent-kafka."""

import atexit
import gc
import time
from collections.abc import Sequence
from typing import Any

from copartition import Error, _native
from copartition.copy._console import CopyError, print_note
from copartition.copy._plain_config import read_plain_properties
from copartition.copy._reserved_properties import (
    MESSAGE_TIMEOUT,
    canonical_name,
    default_producer_timing,
    find_ignore_reason,
    find_message_timeout_problem,
    is_ignored_in_file,
)

# A setting has a name and a value, may be from a file, and may be essential.
_Setting = tuple[str, str, bool, bool]

_PLUGIN_PROPERTY = "plugin.library.paths"
_INVALID_PROPERTY = "copartition.no.such.property"


class Login:
    """How to connect to one cluster. Errors omit values, which may be secret.

    In a `with` block, an error is replaced by that of the token's program if that is its cause.
    """

    def __init__(
        self,
        files: Sequence[str] = (),
        pairs: Sequence[str] = (),
        token_command: str | None = None,
        timeout: int = 0,
        token_flag: str = "--token-command",
    ) -> None:
        self._native_login: _native.Login | None = None
        self._token_flag = token_flag
        self.properties: dict[str, Any] = {}
        if hasattr(_native, "Login"):
            stripped = ["=".join(part.strip() for part in it.split("=", 1)) for it in pairs]
            try:
                self._native_login = _native.Login(files, stripped, token_command, timeout)
            except Error as error:
                raise self._make_error(str(error)) from None
            names, settings = self._native_login.given_names, self._native_login.settings()
            if token_command is not None:
                self.properties["oauth_cb"] = self._native_login.token
                # A client that calls back while Python shuts down can hang, so none may be left.
                atexit.register(gc.collect)
        else:
            plain = read_plain_properties(files, pairs, token_command)
            names, settings = [*plain], [(*it, False, True) for it in plain.items()]
        self.properties |= _select_properties(settings, names, pairs, timeout)

    def __enter__(self) -> "Login":
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if self._native_login:
            self._native_login.close()
            if isinstance(error, Exception) and (failure := self._native_login.token_failure()):
                raise self._make_error(failure) from None

    def get_int(self, name: str, default: int) -> int:
        """Returns a numeric property of the user, or the default."""
        text = self.properties.get(name, "")
        return int(text) if text.isdecimal() else default

    def renew_token(self) -> None:
        """Runs the token's program if it is due. A new client would not wait long enough."""
        if self._native_login:
            self._native_login.renew_token()

    def wait_for_token(self, seconds: float) -> None:
        """Waits while the token cannot be renewed and has less than `seconds` left.

        Raises if the token expires in the meantime.
        """
        self.renew_token()
        while self._native_login and self._native_login.is_running_out(int(seconds * 1000)):
            time.sleep(0.2)
            self.renew_token()

    def explain_error(self, message: str) -> str:
        """Returns a message of librdkafka with the way out, and without the token."""
        return self._native_login.explained(message) if self._native_login else message

    def _make_error(self, message: str) -> CopyError:
        return CopyError(message.replace("--token-command", self._token_flag))


def _select_properties(
    settings: list[_Setting], names: list[str], pairs: Sequence[str], timeout: int
) -> dict[str, str]:
    """Returns the settings that the copy uses, and prints which of the given names it ignores."""
    explicit = {name.strip(): it.strip() for name, _, it in (it.partition("=") for it in pairs)}
    own = dict.fromkeys(it for it in names if it not in explicit and is_ignored_in_file(it))
    if own:
        print_note(f"ignored properties, which the copy sets itself: {', '.join(own)}")
    properties = _drop_unsupported([it for it in settings if _is_used(it[0], explicit)])
    if unfit := find_message_timeout_problem({**default_producer_timing(timeout), **properties}):
        del properties[MESSAGE_TIMEOUT]
    for name, value in explicit.items():
        if why := unfit if canonical_name(name) == MESSAGE_TIMEOUT else find_ignore_reason(name):
            print_note(f"ignored -X {name}: {why}")
        elif name == "reconnect.backoff.ms" and properties.get(name) != value:
            print_note(
                f"lowered -X {name} to reconnect.backoff.max.ms, which you can raise with -X"
            )
    return properties


def _is_used(name: str, explicit: dict[str, str]) -> bool:
    if canonical_name(name) in map(canonical_name, explicit):
        return find_ignore_reason(name) is None
    return not is_ignored_in_file(name)


def _drop_unsupported(settings: list[_Setting]) -> dict[str, str]:
    """Drops the properties of a file that librdkafka rejects, such as those of Java's client."""
    plugins = {name: value for name, value, _, _ in settings if name == _PLUGIN_PROPERTY}
    usable, ignored = {}, []
    for name, value, in_file, is_essential in settings:
        rejection = _find_rejection(plugins | {name: value}) if in_file else ""
        if "No such configuration property" in rejection:
            ignored.append(name)
        elif rejection and not is_essential and not plugins:
            ignored.append(f"{name} with this value")
        else:
            usable[canonical_name(name)] = value
    if ignored:
        print_note(f"ignored properties, which librdkafka does not have: {', '.join(ignored)}")
    return usable


def _find_rejection(settings: dict[str, Any]) -> str:
    """Returns why confluent-kafka rejects some settings, or nothing."""
    from confluent_kafka import KafkaException, Producer

    try:
        # The settings are checked in order. The last one is invalid on purpose, so that no client
        # is created and nothing connects.
        Producer(settings | {_INVALID_PROPERTY: ""})
    except (KafkaException, TypeError, ValueError) as error:
        if _INVALID_PROPERTY not in str(error):
            return str(error)
    return ""
