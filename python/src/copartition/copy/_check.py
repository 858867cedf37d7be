"""Checks a copy by reading both topics. It needs no progress, so any tool may have made it."""

from copartition.copy._cluster import Cluster
from copartition.copy._comparison import Comparison, Finding
from copartition.copy._console import CopyError, format_count, print_note
from copartition.copy._evidence import TopicEvidence
from copartition.copy._login import Login
from copartition.copy._options import Options
from copartition.copy._progress import Progress
from copartition.copy._resume import load_progress
from copartition.copy._topic import Topic


def check(options: Options) -> bool:
    """Prints the verdict, and returns whether the copy is right."""
    timeout, flag = options.timeout, "--new-token-command"
    with (
        Login(options.config, options.properties, options.token_command, timeout) as login,
        Login(options.new_config, [], options.new_token_command, timeout, flag) as new_login,
    ):
        source = target = Cluster(options.bootstrap, login, timeout)
        if options.new_bootstrap:
            target = Cluster(options.new_bootstrap, new_login, timeout)
        return _check(source, target, options)


def _check(source: Cluster, target: Cluster, options: Options) -> bool:
    found = _compare(source, target, options)
    old, new = found.old.topic, found.new.topic
    failed = {finding for finding, keys in found.findings.items() if keys.count}
    if "split-order" in options.allow:
        failed.discard(Finding.SPLIT_ORDER)
    grown = [
        topic.name
        for cluster, topic in ((source, old), (target, new))
        if cluster.has_records(cluster.fetch_topic(topic.name), topic.ends)
    ]

    if failed:
        print(f"FAIL  {new.name} differs from {old.name}")
    elif grown:
        print(f"FAIL  {grown[0]} got new records during the check")
    elif found.last_values_only:
        print(f"PASS  {new.name} has the last value of each key of {old.name}")
    else:
        print(f"PASS  {new.name} has each record of {old.name} once, and each key in order")
    print(
        f"read {format_count(found.old.record_count, 'record')} of {old.name} and "
        f"{found.new.record_count:,} of "
        f"{new.name}, with {format_count(found.key_count, 'key')}"
    )
    for log in (found.old, found.new):
        if log.excused_count:
            records = format_count(log.excused_count, "record")
            print(f"not compared: {records} of an age that {log.topic.name} has deleted")
    for finding, keys in found.findings.items():
        keys.show(finding.value)
    found.still_split.show("keys that are split in the same way in both topics")
    found.outlived.show(f"{Finding.OUTLIVED.value} (it was copied, and has expired)")
    if failed and new.uses_log_append_time and "times" not in options.allow:
        print_note(
            f"{new.name} has message.timestamp.type=LogAppendTime, which replaces all times. "
            "To compare the records without them, use --allow times"
        )
    if grown:
        print_note(f"stop the producers of {grown[0]}, then copy and check again")
    return not failed and not grown


def _compare(source: Cluster, target: Cluster, options: Options) -> Comparison:
    old, new = source.fetch_topic(options.old), target.fetch_topic(options.new)
    if old == new:
        raise CopyError(f"OLD and NEW must differ, got {old.name} of the same cluster twice")
    logs = [
        TopicEvidence(one, _load_own_progress(source, one, other) if source is target else None)
        for one, other in ((old, new), (new, old))
    ]
    comparison = Comparison(logs[0], logs[1], options)
    comparison.run(
        source.read(old.name, old.starts, old.ends), target.read(new.name, new.starts, new.ends)
    )
    source.require_unchanged(old)
    target.require_unchanged(new)
    return comparison


def _load_own_progress(cluster: Cluster, old: Topic, new: Topic) -> Progress | None:
    """Returns the copy's stored progress, which tells an uncopied record from a deleted one."""
    try:
        progress = load_progress(cluster, old, new)
    except CopyError as error:
        # A login that may only read the two topics must still be able to check them.
        print_note(f"checking without the copy's progress: {error}")
        return None
    return progress if progress and progress.stamp else None
