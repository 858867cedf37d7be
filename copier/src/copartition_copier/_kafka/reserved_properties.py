"""The client properties that the topic copier does not take from the user, and the reasons.

A property comes from a file (-F), which is often an application's, or is explicit (-X). The copier
ignores more properties in a file than explicit ones.
"""

import re
from collections.abc import Mapping
from contextlib import suppress

MESSAGE_TIMEOUT = "message.timeout.ms"

# Maps alternative names of a property to its canonical name.
_ALIASES = {
    "compression.codec": "compression.type",
    "delivery.timeout.ms": MESSAGE_TIMEOUT,
    "queue.buffering.max.ms": "linger.ms",
}
# Properties that the copier sets itself. Each reason maps to a regular expression of their names.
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
# Properties that have no effect on a copy, in the format of `_RESERVED`. Many files have them, so
# they are reported only if they are explicit.
_WITHOUT_EFFECT = {
    "the copy joins no group": (
        r"(session\.timeout|heartbeat\.interval|max\.poll\.interval)\.ms"
        r"|partition\.assignment\.strategy"
    ),
    "the copy uses no Schema Registry": r"(schema\.registry|basic\.auth|bearer\.auth)\..*",
    "config providers work only in a file": r"config\.providers.*",
}
# Properties that are ignored in a file, but used if explicit. An application's values would stall
# the copy, or not fit its transactions.
_ONLY_EXPLICIT = (MESSAGE_TIMEOUT, "fetch.min.bytes")


def canonical_name(name: str) -> str:
    """Returns the same name for all aliases of a property, so that its last value wins."""
    # librdkafka accepts a topic's properties with this prefix too.
    unprefixed = name.removeprefix("topic.")
    if unprefixed in _ALIASES.values():
        return unprefixed
    return _ALIASES.get(unprefixed, name)


def is_ignored_in_file(name: str) -> bool:
    """Returns whether the copier uses its own value instead of a file's value of a property."""
    return canonical_name(name) in _ONLY_EXPLICIT or _find_reason(_RESERVED, name) is not None


def find_ignore_reason(name: str) -> str | None:
    """Returns why the copier ignores a property even if it is explicit, or None if it does not."""
    return _find_reason(_RESERVED | _WITHOUT_EFFECT, name)


def default_producer_timing(timeout: int) -> dict[str, int]:
    """Returns the producer's default linger time and transaction timeout.

    `timeout` is the value of --timeout, in seconds.
    """
    # By default, a broker rejects a transaction of more than 15 minutes.
    return {"linger.ms": 100, "transaction.timeout.ms": min(max(timeout, 60), 900) * 1000}


def find_message_timeout_problem(settings: Mapping[str, str | int]) -> str | None:
    """Returns why librdkafka would reject the message timeout in a transactional producer.

    Returns None if the timeout is absent, 0, or above linger.ms and at most transaction.timeout.ms.
    """
    linger, transaction_timeout = settings["linger.ms"], settings["transaction.timeout.ms"]
    with suppress(ValueError):
        milliseconds = int(settings.get(MESSAGE_TIMEOUT, 0))
        if milliseconds == 0 or float(linger) < milliseconds <= int(transaction_timeout):
            return None
    return (
        f"it must be a number above linger.ms ({linger}) and at most transaction.timeout.ms "
        f"({transaction_timeout}). You can change both with -X"
    )


def _find_reason(patterns_by_reason: dict[str, str], name: str) -> str | None:
    """Returns the first reason whose pattern matches a property's name."""
    unprefixed = name.removeprefix("topic.")
    for reason, pattern in patterns_by_reason.items():
        if re.fullmatch(pattern, unprefixed):
            return reason
    return None
