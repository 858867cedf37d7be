"""The user's properties and token, as settings of confluent-kafka."""

import atexit
import gc
import time
from collections.abc import Sequence
from typing import Any

from copartition import Error, _native
from copartition.copy._console import CopyError, note
from copartition.copy._plain_config import read_plain
from copartition.copy._reserved import (
    MESSAGE_TIMEOUT,
    default_times,
    is_ignored_in_file,
    main_name,
    why_ignored,
    why_timeout_is_unfit,
)

# A setting has a name and a value, may be from a file, and may be essential.
_Setting = tuple[str, str, bool, bool]

_PLUGINS = "plugin.library.paths"
_NO_PROPERTY = "copartition.no.such.property"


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
        self._translated: _native.Login | None = None
        self._token_flag = token_flag
        self.properties: dict[str, Any] = {}
        if hasattr(_native, "Login"):
            stripped = ["=".join(part.strip() for part in it.split("=", 1)) for it in pairs]
            try:
                self._translated = _native.Login(files, stripped, token_command, timeout)
            except Error as error:
                raise self._make_error(str(error)) from None
            names, settings = self._translated.given_names, self._translated.settings()
            if token_command is not None:
                self.properties["oauth_cb"] = self._translated.token
                # A client that calls back while Python shuts down can hang, so none may be left.
                atexit.register(gc.collect)
        else:
            plain = read_plain(files, pairs, token_command)
            names, settings = [*plain], [(*it, False, True) for it in plain.items()]
        self.properties |= _choose(settings, names, pairs, timeout)

    def __enter__(self) -> "Login":
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if self._translated:
            self._translated.close()
            if isinstance(error, Exception) and (failure := self._translated.token_failure()):
                raise self._make_error(failure) from None

    def number(self, name: str, default: int) -> int:
        """Returns a numeric property of the user, or the default."""
        text = self.properties.get(name, "")
        return int(text) if text.isdecimal() else default

    def renew_token(self) -> None:
        """Runs the token's program if it is due. A new client would not wait long enough."""
        if self._translated:
            self._translated.renew_token()

    def wait_for_token(self, seconds: float) -> None:
        """Waits while the token cannot be renewed and has less than `seconds` left.

        Raises if the token expires in the meantime.
        """
        self.renew_token()
        while self._translated and self._translated.is_running_out(int(seconds * 1000)):
            time.sleep(0.2)
            self.renew_token()

    def explained(self, message: str) -> str:
        """Returns a message of librdkafka with the way out, and without the token."""
        return self._translated.explained(message) if self._translated else message

    def _make_error(self, message: str) -> CopyError:
        return CopyError(message.replace("--token-command", self._token_flag))


def _choose(
    settings: list[_Setting], names: list[str], pairs: Sequence[str], timeout: int
) -> dict[str, str]:
    """Returns the settings that the copy uses, and prints which of the given names it ignores."""
    explicit = {name.strip(): it.strip() for name, _, it in (it.partition("=") for it in pairs)}
    own = dict.fromkeys(it for it in names if it not in explicit and is_ignored_in_file(it))
    if own:
        note(f"ignored properties, which the copy sets itself: {', '.join(own)}")
    properties = _drop_unsupported([it for it in settings if _is_used(it[0], explicit)])
    if unfit := why_timeout_is_unfit({**default_times(timeout), **properties}):
        del properties[MESSAGE_TIMEOUT]
    for name, value in explicit.items():
        if why := unfit if main_name(name) == MESSAGE_TIMEOUT else why_ignored(name):
            note(f"ignored -X {name}: {why}")
        elif name == "reconnect.backoff.ms" and properties.get(name) != value:
            note(f"lowered -X {name} to reconnect.backoff.max.ms, which you can raise with -X")
    return properties


def _is_used(name: str, explicit: dict[str, str]) -> bool:
    if main_name(name) in map(main_name, explicit):
        return why_ignored(name) is None
    return not is_ignored_in_file(name)


def _drop_unsupported(settings: list[_Setting]) -> dict[str, str]:
    """Drops the properties of a file that librdkafka rejects, such as those of Java's client."""
    plugins = {name: value for name, value, _, _ in settings if name == _PLUGINS}
    usable, ignored = {}, []
    for name, value, in_file, is_essential in settings:
        rejection = _try_settings(plugins | {name: value}) if in_file else ""
        if "No such configuration property" in rejection:
            ignored.append(name)
        elif rejection and not is_essential and not plugins:
            ignored.append(f"{name} with this value")
        else:
            usable[main_name(name)] = value
    if ignored:
        note(f"ignored properties, which librdkafka does not have: {', '.join(ignored)}")
    return usable


def _try_settings(settings: dict[str, Any]) -> str:
    """Returns why confluent-kafka rejects some settings, or nothing."""
    from confluent_kafka import KafkaException, Producer

    try:
        # The settings are checked in order. The last one is invalid on purpose, so that no client
        # is created and nothing connects.
        Producer(settings | {_NO_PROPERTY: ""})
    except (KafkaException, TypeError, ValueError) as error:
        if _NO_PROPERTY not in str(error):
            return str(error)
    return ""
