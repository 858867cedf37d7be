"""Checks for `--dry-run` whether the user has the permissions for a copy, without writing."""

from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.kafka_errors import format_denial, format_permission
from copartition_copier._shared.console import CopyError, print_note
from copartition_copier._shared.progress import group_id, transactional_id


def require_permissions(cluster: Cluster, old: str, new: str) -> None:
    """Raises if the brokers report a missing permission, and notes those that cannot be checked."""
    missing = []
    for operation, resource, name in (
        ("Read", "topic", old),
        ("Read", "topic", new),
        ("Write", "topic", new),
        ("Read", "group", group_id(old, new)),
        ("Read", "group", group_id(new, old)),
    ):
        needed = format_permission(operation, resource, name)
        allowed = cluster.fetch_allowed_operations(resource, name)
        if not allowed:
            print_note(f"not checked: {needed}, because the brokers did not report it")
        elif not allowed & {operation.upper(), "ALL"}:
            missing.append(needed)

    needed = format_permission("Write", "transactional id", transactional_id(old, new))
    print_note(f"not checked: {needed}, because trying that permission would stop a running copy")
    if "transaction.timeout.ms" in cluster.config:
        print_note("not checked: whether the brokers allow your transaction.timeout.ms")
    if missing:
        raise CopyError(f"a run without --dry-run would be denied: {format_denial(*missing)}")
