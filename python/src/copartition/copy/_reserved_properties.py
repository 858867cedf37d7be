"""The properties that the copy does not take from the user, and the reasons."""

import re
from collections.abc import Mapping
from contextlib import suppress

MESSAGE_TIMEOUT = "message.timeout.ms"

_ALIASES = {
    "compression.codec": "compression.type",
    "delivery.timeout.ms": MESSAGE_TIMEOUT,
    "queue.buffering.max.ms": "linger.ms",
}
_RESERVED = {
    "the copy keeps its progress in its own groups and transactions": (
        r"group\..*|transactional\.id|enable\.auto\..*|auto\.commit\..*"
    ),
    "the copy needs its own value to copy each record exactly once and in order": (
        r"isolation\.level|enable\.(idempotence|partition\.eof)|auto\.offset\.reset"
        r"|(request\.required\.)?acks|(message\.send\.max\.)?retries|max\.in\.flight.*"
        r"|delivery\.report\.only\.error"
    ),
    "the copy fits its batches to max.message.bytes of the new topic": (
        r"batch\.size|message\.max\.bytes|compression\.level"
    ),
    "--transaction-records limits the queue": r"queue\.buffering\.max\.(messages|kbytes)",
    "--partitioner chooses the partitions": "partitioner",
    "the copy creates no topic": r"allow\.auto\.create\.topics",
    "the first argument names the brokers": r"bootstrap\.servers|metadata\.broker\.list",
}
# Many files have these, and they change nothing, so they are named only after -X.
_WITHOUT_EFFECT = {
    "the copy joins no group": (
        r"(session\.timeout|heartbeat\.interval|max\.poll\.interval)\.ms"
        r"|partition\.assignment\.strategy"
    ),
    "the copy uses no Schema Registry": r"(schema\.registry|basic\.auth|bearer\.auth)\..*",
    "config providers work only in a file": r"config\.providers.*",
}
# An application's waits would stall the copy, or not fit its transactions.
_ONLY_EXPLICIT = (MESSAGE_TIMEOUT, "fetch.min.bytes")


def canonical_name(name: str) -> str:
    """Returns one name for a property that has several, so that its last value wins."""
    # librdkafka accepts a topic's properties with this prefix too.
    plain = name.removeprefix("topic.")
    return plain if plain in _ALIASES.values() else _ALIASES.get(plain, name)


def is_ignored_in_file(name: str) -> bool:
    return canonical_name(name) in _ONLY_EXPLICIT or _find_reason(_RESERVED, name) is not None


def find_ignore_reason(name: str) -> str | None:
    """Returns why the copy ignores a property even after -X."""
    return _find_reason(_RESERVED | _WITHOUT_EFFECT, name)


def default_producer_timing(timeout: int) -> dict[str, int]:
    """Returns the defaults of the producer's times, for a --timeout in seconds."""
    # By default, a broker rejects a transaction of more than 15 minutes.
    return {"linger.ms": 100, "transaction.timeout.ms": min(max(timeout, 60), 900) * 1000}


def find_message_timeout_problem(settings: Mapping[str, str | int]) -> str | None:
    """Returns why librdkafka would reject the message timeout in a transactional producer."""
    least, most = settings["linger.ms"], settings["transaction.timeout.ms"]
    with suppress(ValueError):
        milliseconds = int(settings.get(MESSAGE_TIMEOUT, 0))
        if milliseconds == 0 or float(least) < milliseconds <= int(most):
            return None
    return (
        f"it must be a number above linger.ms ({least}) and at most transaction.timeout.ms "
        f"({most}). You can change both with -X"
    )


def _find_reason(reasons: dict[str, str], name: str) -> str | None:
    plain = name.removeprefix("topic.")
    return next((why for why, names in reasons.items() if re.fullmatch(names, plain)), None)
