"""Checks a copy by reading both topics. It uses no progress, so any tool may have made the copy."""

from copartition.copy._cluster import Cluster
from copartition.copy._comparison import Comparison, Finding
from copartition.copy._config import read_properties
from copartition.copy._console import CopyError, counted, note
from copartition.copy._options import Options


def check(options: Options) -> bool:
    """Prints the verdict, and returns whether the copy is right."""
    properties = read_properties(options.config, options.properties)
    source = target = Cluster(options.bootstrap, properties, options.timeout)
    if options.new_bootstrap:
        properties = read_properties(options.new_config, [])
        target = Cluster(options.new_bootstrap, properties, options.timeout)
    found = compare(source, target, options)
    old, new = found.old, found.new
    failed = {finding for finding, keys in found.findings.items() if keys.count}
    if "split-order" in options.allow:
        failed.discard(Finding.SPLIT_ORDER)
    has_grown = source.has_records(source.topic(old.name), old.ends)

    if failed:
        print(f"FAIL  {new.name} differs from {old.name}")
    elif has_grown:
        print(f"FAIL  {old.name} got new records during the check")
    elif found.by_last_value:
        print(f"PASS  {new.name} has the last value of each key of {old.name}")
    else:
        print(f"PASS  {new.name} has each record of {old.name} once, and each key in order")
    print(
        f"read {counted(found.old_records, 'record')} of {old.name} and {found.new_records:,} of "
        f"{new.name}, with {counted(found.keys, 'key')}"
    )
    for topic, count in ((old, found.expired_in_old), (new, found.expired_in_new)):
        if count:
            print(
                f"not compared: {counted(count, 'record')} of an age that {topic.name} has deleted"
            )
    for finding, keys in found.findings.items():
        keys.show(finding.value)
    found.still_split.show("keys that are split in the same way in both topics")
    if has_grown:
        note(f"stop the producers of {old.name}, then copy and check again")
    return not failed and not has_grown


def compare(
    source: Cluster, target: Cluster, options: Options, copied: list[int] | None = None
) -> Comparison:
    """Compares the topics as they are now: the old one up to the offsets `copied`, or all of it."""
    old, new = source.topic(options.old), target.topic(options.new)
    if old == new:
        raise CopyError(f"OLD and NEW must differ, got {old.name} of the same cluster twice")
    copied = old.ends if copied is None else copied + old.starts[len(copied) :]
    comparison = Comparison(old, new, options, copied)
    comparison.run(
        source.read(old.name, old.starts, old.ends), target.read(new.name, new.starts, new.ends)
    )
    source.require_unchanged(old)
    target.require_unchanged(new)
    return comparison
