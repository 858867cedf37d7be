"""Turns Kafka's errors into messages with a hint. Only temporary errors suggest running again."""

from collections.abc import Iterator
from contextlib import contextmanager

from confluent_kafka import KafkaError, KafkaException

from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import CopyError

_RESOURCE_BY_DENIAL_CODE = {
    KafkaError.TOPIC_AUTHORIZATION_FAILED: "topic",
    KafkaError.GROUP_AUTHORIZATION_FAILED: "group",
    KafkaError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "transactional id",
}
TIMEOUT_CODES = {KafkaError._TIMED_OUT, KafkaError._MSG_TIMED_OUT, KafkaError._TIMED_OUT_QUEUE}
_UNAVAILABLE_CODES = TIMEOUT_CODES | {
    KafkaError._ALL_BROKERS_DOWN,
    KafkaError._TRANSPORT,
    KafkaError.COORDINATOR_NOT_AVAILABLE,
    KafkaError.NOT_COORDINATOR,
    KafkaError.REQUEST_TIMED_OUT,
}
# The producer's view of the cluster is out of date, as after a topic was recreated.
_STALE_METADATA_CODES = {
    KafkaError._UNKNOWN_PARTITION,
    KafkaError._UNKNOWN_TOPIC,
    KafkaError.INVALID_PRODUCER_ID_MAPPING,
    KafkaError.INVALID_TXN_STATE,
    KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER,
    KafkaError.UNKNOWN_PRODUCER_ID,
    KafkaError.UNKNOWN_TOPIC_OR_PART,
}
_HINTS = {
    **dict.fromkeys(_UNAVAILABLE_CODES, "Run this again when the brokers answer"),
    **dict.fromkeys(_STALE_METADATA_CODES, "It is safe to run this again"),
    KafkaError.MSG_SIZE_TOO_LARGE: "Raise max.message.bytes of the new topic",
    KafkaError.RECORD_LIST_TOO_LARGE: "Raise segment.bytes of the new topic",
    KafkaError.INVALID_TIMESTAMP: (
        "Raise message.timestamp.before.max.ms and message.timestamp.after.max.ms of the new topic"
    ),
    KafkaError.INVALID_TRANSACTION_TIMEOUT: (
        "Add -X transaction.timeout.ms=N, with the brokers' transaction.max.timeout.ms as N"
    ),
    KafkaError.OFFSET_METADATA_TOO_LARGE: "Raise the brokers' offset.metadata.max.bytes to 4096",
}


def format_kafka_error(error: KafkaError) -> str:
    """Returns the error's text, followed by a hint if one is known for its code."""
    text, hint = error.str().rstrip("."), _HINTS.get(error.code())
    return f"{text}. {hint}" if hint else text


def format_connection_problem(errors: list[KafkaError], login: Login) -> str:
    """Returns the probable cause and a hint, for the errors of a client that gets no answer."""
    causes = [error for error in errors if error.code() != KafkaError._ALL_BROKERS_DOWN]
    reason = causes[-1].str().partition(" (after ")[0] if causes else ""
    protocol = login.properties.get("security.protocol")
    # librdkafka has one code for a connection that is refused and one that is closed.
    if causes and (causes[-1].code() == KafkaError._RESOLVE or "Connect to " in reason):
        hint = "Check the address, and that the broker is running"
    elif protocol:
        hint = f"Check the address, and that security.protocol={protocol} is right for its port"
    else:
        hint = "If the brokers need TLS or a login, add -F FILE. Otherwise check the address"
    return f"{login.explain_error(reason) or 'the connection is closed or silent'}. {hint}"


def is_denial(error: KafkaError) -> bool:
    """Returns whether the brokers denied access to a topic, a group or a transactional id."""
    return error.code() in _RESOURCE_BY_DENIAL_CODE


def format_permission(operation: str, resource: str, name: str) -> str:
    """Returns the name of a permission, such as `Read on the topic orders`."""
    return f"{operation} on the {resource} {name}"


def format_denial(*permissions: str) -> str:
    """Returns a message that asks the user to grant the permissions."""
    return f"this login needs {', '.join(permissions)}. Grant that, or use another login"


@contextmanager
def explain_denial(operation: str, resource: str, name: str) -> Iterator[None]:
    """Turns a denial inside the block into a `CopyError` that names the required permission.

    Kafka's own error has only the kind of resource. A denial for another kind passes through, so
    blocks for different kinds can be nested.
    """
    try:
        yield
    except KafkaException as error:
        if _RESOURCE_BY_DENIAL_CODE.get(error.args[0].code()) != resource:
            raise
        missing = format_permission(operation, resource, name)
        raise CopyError(f"permission denied: {format_denial(missing)}") from error
