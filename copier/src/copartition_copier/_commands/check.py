"""Implements `--check`: reads both topics, compares their records and prints the verdict.

The check needs no stored progress, so it also works on a copy that another tool has made. Without
it, timestamps alone give the order of a split key.
"""

import time

from copartition_copier._commands.leftovers import check_no_leftovers
from copartition_copier._compare.comparison import Comparison, Finding
from copartition_copier._compare.evidence import TopicEvidence
from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.login import Login
from copartition_copier._resume.hints import require_min_isr
from copartition_copier._resume.resume import load_progress
from copartition_copier._shared.console import CopyError, format_count, print_note
from copartition_copier._shared.options import Options
from copartition_copier._shared.progress import Progress
from copartition_copier._shared.topic import Topic


def check(options: Options) -> bool:
    """Prints the verdict, and returns whether the copy is correct."""
    timeout, flag = options.timeout, "--new-token-command"
    with (
        Login(options.config, options.properties, options.token_command, timeout) as login,
        Login(options.new_config, [], options.new_token_command, timeout, flag) as new_login,
    ):
        source = target = Cluster(options.bootstrap, login, timeout)
        if options.dry_run:
            return check_no_leftovers(source, options)
        if options.new_bootstrap:
            target = Cluster(options.new_bootstrap, new_login, timeout)
        return _check(source, target, options)


def _check(source: Cluster, target: Cluster, options: Options) -> bool:
    """Runs the check. `source` is the old topic's cluster, and `target` is the new topic's."""
    began = time.monotonic()
    comparison = _compare(source, target, options)
    old, new = comparison.old.topic, comparison.new.topic
    failures = {finding for finding, keys in comparison.findings.items() if keys.count}
    if "split-order" in options.allow:
        failures.discard(Finding.SPLIT_ORDER)
    grown_topics = []
    for cluster, topic in ((source, old), (target, new)):
        latest = cluster.fetch_topic(topic.name)
        require_min_isr(latest)
        if reader.has_records(cluster, latest, topic.ends):
            grown_topics.append(topic.name)

    if failures:
        print(f"FAIL  {new.name} differs from {old.name}")
    elif grown_topics:
        print(f"FAIL  {grown_topics[0]} got new records during the check")
    elif comparison.last_values_only:
        print(f"PASS  {new.name} has the last value of each key of {old.name}")
    else:
        print(f"PASS  {new.name} has each record of {old.name} once, and each key in order")
    _print_details(comparison)
    print(f"the check took {time.monotonic() - began:,.1f} s")

    if Finding.DROPPED in failures:
        print_note(
            f"{new.name} has deleted records that {old.name} keeps. If you are going back to "
            f"{old.name}, or do not need them, use --allow retention: the check then skips these "
            f"records, and no longer proves that {new.name} is complete. Otherwise keep "
            f"{old.name}, and copy it to an empty topic that retains more"
        )
    if Finding.SPLIT_ORDER in failures and not comparison.old.progress:
        print_note(
            "without the copy's progress, a record that was delayed until after a run looks out of "
            "order. To check everything else, use --allow split-order"
        )
    has_listed_keys = comparison.delayed.count or failures & {Finding.STALE, Finding.SPLIT_ORDER}
    if comparison.last_values_only and comparison.old.rounds.boundaries and has_listed_keys:
        print_note(
            "version 0.1.0 let a delayed record replace a newer value or tombstone. Send the "
            f"current one of each listed key to {old.name}, and copy again"
        )
    if failures and new.uses_log_append_time and "times" not in options.allow:
        print_note(
            f"{new.name} has message.timestamp.type=LogAppendTime, which replaces all times. "
            "To compare the records without them, use --allow times"
        )
    if grown_topics:
        print_note(f"stop the producers of {grown_topics[0]}, then copy and check again")
    return not failures and not grown_topics


def _print_details(comparison: Comparison) -> None:
    """Prints how many records were read, and the keys of each finding."""
    old, new = comparison.old, comparison.new
    print(
        f"read {format_count(old.record_count, 'record')} of {old.topic.name} and "
        f"{new.record_count:,} of {new.topic.name}, "
        f"with {format_count(comparison.key_count, 'key')}"
    )
    for evidence, other in ((old, new), (new, old)):
        if evidence.excused_count:
            records = format_count(evidence.excused_count, "record")
            print(
                f"not compared: {records} that only {other.topic.name} has, probably because "
                f"{evidence.topic.name} deleted its oldest records"
            )

    for finding, keys in comparison.findings.items():
        keys.show(finding.value)
    comparison.still_split.show("keys that are split in the same way in both topics")
    comparison.delayed.show("split keys with a delayed record after a newer one")
    comparison.unknown_order.show("not compared: the order of split keys from too many runs ago")
    comparison.outlived.show(f"{Finding.OUTLIVED.value} (it was copied, and has expired)")


def _compare(source: Cluster, target: Cluster, options: Options) -> Comparison:
    """Reads both topics in full, and returns the finished comparison."""
    old, new = source.fetch_topic(options.old), target.fetch_topic(options.new)
    if old == new:
        raise CopyError(f"OLD and NEW must differ, got {old.name} of the same cluster twice")
    require_min_isr(old)
    require_min_isr(new)

    # Only a copy within one cluster can have stored a progress.
    is_one_cluster = source is target
    progress = _load_own_progress(source, old, new) if is_one_cluster else None
    old_evidence = TopicEvidence(old, progress)
    reverse = _load_own_progress(source, new, old) if is_one_cluster else None
    new_evidence = TopicEvidence(new, reverse)

    comparison = Comparison(old_evidence, new_evidence, options)
    comparison.run(
        reader.read(source, old.name, old.starts, old.ends),
        reader.read(target, new.name, new.starts, new.ends),
    )
    source.require_unchanged(old)
    target.require_unchanged(new)
    return comparison


def _load_own_progress(cluster: Cluster, old: Topic, new: Topic) -> Progress | None:
    """Returns the progress if this copier has stored one, and the user may read it.

    The progress lets the check distinguish an uncopied record from a deleted one.
    """
    try:
        progress = load_progress(cluster, old, new)
    except CopyError as error:
        # A login that may only read the two topics must still be able to check them.
        print_note(f"checking without the copy's progress: {error}")
        return None
    # Only this copier adds a stamp to the offsets. Those of another program prove nothing.
    return progress if progress and progress.stamp else None
