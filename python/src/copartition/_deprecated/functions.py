"""The old names of three topic analysis functions: `doctor`, `moves` and `split`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from copartition._analysis import check_config, plan, split_keys

if TYPE_CHECKING:
    from typing import SupportsIndex

    from copartition._analysis import Keys, Labels, Numbers
    from copartition.results import Plan, SplitKeys

doctor = check_config


def moves(partitions: SupportsIndex, *, partitioner: str = "java", **options: Any) -> Plan:
    """Deprecated: use `plan`, which can infer the partitioner from the records."""
    return plan(partitions, partitioner=partitioner, **options)


def split(
    keys: Keys,
    observed: Numbers,
    partitions: SupportsIndex,
    *,
    labels: Labels | None = None,
    **options: Any,
) -> SplitKeys:
    """Deprecated: use `split_keys`. `labels` is ignored; it never affected the result."""
    return split_keys(keys, observed, partitions, **options)
