"""Tells a dry run whether the login could write, without trying it."""

from copartition.copy._cluster import Cluster
from copartition.copy._console import CopyError, note
from copartition.copy._failure import denial, permission
from copartition.copy._progress import group, transactional_id


def require_permissions(cluster: Cluster, old: str, new: str) -> None:
    """Raises for the permissions that the brokers report as missing, and prints unknown ones."""
    lacking = []
    for operation, resource, name in (
        ("Read", "topic", old),
        ("Read", "topic", new),
        ("Write", "topic", new),
        ("Read", "group", group(old, new)),
        ("Read", "group", group(new, old)),
    ):
        needed, allowed = permission(operation, resource, name), cluster.allowed(resource, name)
        if not allowed:
            note(f"not checked: {needed}, because the brokers did not report it")
        elif not allowed & {operation.upper(), "ALL"}:
            lacking.append(needed)
    needed = permission("Write", "transactional id", transactional_id(old, new))
    note(f"not checked: {needed}, because trying that permission would stop a running copy")
    if "transaction.timeout.ms" in cluster.config:
        note("not checked: whether the brokers allow your transaction.timeout.ms")
    if lacking:
        raise CopyError(f"a run without --dry-run would be denied: {denial(*lacking)}")
