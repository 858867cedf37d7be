"""The user's properties and token, as settings of confluent-kafka."""

import atexit
import gc
import re
import time
from collections.abc import Sequence
from typing import Any

from copartition import Error, _native
from copartition.copy._console import CopyError, note
from copartition.copy._plain_config import read_plain

# A file may be shared with an application, whose group and transactions the copy must not touch.
_RESERVED = re.compile(
    r"group\..*|transactional\.id|isolation\.level|enable\.(auto\..*|idempotence|partition\.eof)"
    r"|auto\.(commit\..*|offset\.reset)|(request\.required\.)?acks|(message\.send\.max\.)?retries"
    r"|max\.in\.flight.*|partitioner|batch\.size|message\.max\.bytes|allow\.auto\.create\.topics"
    r"|queue\.buffering\.max\.(messages|kbytes)|compression\.level|(delivery|message)\.timeout\.ms"
    r"|bootstrap\.servers|metadata\.broker\.list"
)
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
        if own := dict.fromkeys(filter(_is_reserved, names)):
            note(f"ignored properties, which the copy sets itself: {', '.join(own)}")
        self.properties |= _drop_unsupported([it for it in settings if not _is_reserved(it[0])])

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
        """Runs the token's program if it is due. A new client would wait only 10 seconds for it."""
        if fetch := self.properties.get("oauth_cb"):
            fetch(None)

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


def _is_reserved(name: str) -> bool:
    # librdkafka accepts a topic's properties with this prefix too.
    return _RESERVED.fullmatch(name.removeprefix("topic.")) is not None


def _drop_unsupported(settings: list[tuple[str, str, bool, bool]]) -> dict[str, str]:
    """Drops the properties of a file that librdkafka rejects, such as those of Java's client."""
    plugins = {name: value for name, value, _, _ in settings if name == _PLUGINS}
    usable, ignored = {}, []
    for name, value, in_file, is_essential in settings:
        rejection = _try_settings(plugins | {name: value}) if in_file else ""
        if "No such configuration property" in rejection:
            ignored.append(name)
        elif rejection and not is_essential and not plugins:
            ignored.append(f"{name} with this value")
        elif name.removeprefix("topic.") in ("compression.codec", "compression.type"):
            usable["compression.type"] = value
        else:
            usable[name] = value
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
