"""The cutover: records that a run has just missed, a short second copy, and forgotten producers."""

import json
import re
import signal
import socket
from unittest import mock

import pytest
from confluent_kafka import Producer
from copy_lab import COMPACT, START, Lab, Record, after_first_transaction, numbered
from waiting import wait_until

from copartition_copier._commands import copier
from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.login import Login
from copartition_copier._shared import rounds

LEFTOVERS = ("--check", "--dry-run")
NEWER, DELAYED = Record(b"k", b"newer", 0, START + 50), Record(b"k", b"delayed", 1, START + 40)


@pytest.fixture(scope="module")
def lab(broker):
    return Lab(broker.bootstrap_servers)


def copied_topics(lab, config=None):
    old, new = lab.topic(2, [NEWER], config), lab.topic(1, config=config)
    lab.run(old, new, "-P", "java")
    return old, new


def values(lab, name):
    return [it.value for it in lab.read(name) if it.key == b"k"]


def rewrite_progress(lab, source, target, change):
    """Replaces the JSON object of each partition's offset with the result of `change`."""
    cluster = Cluster(lab.bootstrap, Login(), 60)
    committed = cluster.fetch_committed(f"copy-{source}-to-{target}", cluster.fetch_topic(source))
    texts = [json.dumps(change(json.loads(text))) for _, text in committed]
    lab.set_offsets(source, target, [offset for offset, _ in committed], texts)


@pytest.mark.parametrize(("newer", "delayed"), [(None, b"delayed"), (b"newer", None)])
def test_in_a_compacted_topic_the_newer_record_wins_whenever_it_is_copied(lab, newer, delayed):
    old = lab.topic(2, [NEWER._replace(value=newer)], COMPACT)
    in_two_runs, in_one_run = lab.topic(1, config=COMPACT), lab.topic(1, config=COMPACT)
    lab.run(old, in_two_runs, "-P", "java")
    lab.send(old, [DELAYED._replace(value=delayed)])
    assert f"keep their newer value in {in_two_runs}: 1\n  k\n" in lab.run(old, in_two_runs)
    lab.run(old, in_one_run, "-P", "java")
    for new in (in_two_runs, in_one_run):
        assert values(lab, new)[-1] == newer
        lab.run(old, new, "--check")

    lab.send(in_two_runs, [Record(b"k", b"newest", 0, START + 60)])
    assert "copied 1 record" in lab.run(in_two_runs, old, "-P", "java")
    lab.run(old, in_two_runs, "--check")
    lab.run(old, in_two_runs, *LEFTOVERS)


def test_a_compacted_copy_that_began_in_the_order_of_arrival_resumes(lab):
    old, new = copied_topics(lab, COMPACT)
    lab.send(old, [DELAYED, DELAYED._replace(value=b"last", timestamp=START + 41)])
    # Version 0.1.0 ordered a compacted topic like a plain one, and stored that as version 1.
    with (
        mock.patch.object(copier, "compares_last_values", return_value=False),
        after_first_transaction(lambda: signal.raise_signal(signal.SIGINT)),
    ):
        lab.run(old, new, "--transaction-records=1", status=130)
    rewrite_progress(lab, old, new, lambda stored: stored | {"copartition": 1})
    lab.send(old, [Record(b"deleted", None, 0, START + 70)])
    lab.run(old, new)
    assert values(lab, new) == [b"newer", b"delayed", b"last"]

    lab.send(old, [Record(b"deleted", b"delayed", 1, START + 60)])
    assert "copied 0 records" in lab.run(old, new)
    assert "delayed record after a newer one: 1\n  k\n" in lab.run(old, new, "--check")


@pytest.mark.parametrize("partition", [1, 2])
def test_a_value_that_0_1_0_replaced_is_listed_until_it_is_sent_again(lab, partition):
    old, new = lab.topic(3, [NEWER], config=COMPACT), lab.topic(1, config=COMPACT)
    lab.run(old, new, "-P", "java")
    lab.send(old, [DELAYED])
    with mock.patch.object(copier, "compares_last_values", return_value=False):
        lab.run(old, new)
    lab.send(old, [Record(b"k", b"also delayed", partition, START + 41)])
    lab.run(old, new)
    printed = lab.run(old, new, "--check", status=1)
    assert ": 1\n  k" in printed and f"current one of each listed key to {old}" in printed

    lab.send(old, [NEWER._replace(timestamp=START + 60)])
    lab.run(old, new)
    assert values(lab, new)[-1] == b"newer"
    assert "delayed" not in lab.run(old, new, "--check")


def test_a_buffered_tombstone_follows_the_first_copy_and_going_back_works(lab):
    old, new = lab.topic(2, [NEWER]), lab.topic(1)
    slow = Producer(lab.config | {"linger.ms": 200_000})
    slow.produce(old, **DELAYED._replace(value=None)._asdict())
    assert "copied 1 record" in lab.run(old, new, "-P", "java")
    assert slow.flush(120) == 0
    assert re.search(r"the check took \d+\.\d s", lab.run(old, new, "--check", status=1))
    assert "would copy 1 record" in lab.run(old, new, "--dry-run")
    assert "order of arrival: 1\n  k\n" in lab.run(old, new)
    assert values(lab, new) == [b"newer", None]
    assert "delayed record after a newer one: 1\n  k\n" in lab.run(old, new, "--check")

    lab.send(new, [Record(b"k", b"newest", 0, START + 60)])
    assert "copied 1 record" in lab.run(new, old, "-P", "java")
    lab.run(old, new, "--check")
    lab.run(old, new, *LEFTOVERS)

    # A second attempt at the migration can miss a record too.
    lab.run(old, new)
    lab.send(old, [DELAYED, DELAYED._replace(partition=0, timestamp=START + 41)])
    assert "copied 2 records" in lab.run(old, new)
    lab.run(old, new, "--check")


def test_a_transaction_that_is_open_at_the_first_copy_is_divided_at_its_end_offsets(lab):
    old, new = lab.topic(2, [NEWER]), lab.topic(1)
    producer = lab.send(old, [Record(b"k", b"open", 1)], transaction=old)
    read, pending = reader.read, [DELAYED]

    def commit_and_read(cluster, name, *arguments, **options):
        if name == old and pending:
            producer.produce(old, **pending.pop()._asdict())
            producer.commit_transaction(120)
        return read(cluster, name, *arguments, **options)

    with mock.patch.object(reader, "read", commit_and_read):
        assert "copied 2 records" in lab.run(old, new, "-P", "java")
    lab.run(old, new)
    assert values(lab, new) == [b"open", b"newer", b"delayed"]
    lab.run(old, new, "--check")

    lab.forget(old, new)
    assert "use --allow split-order" in lab.run(old, new, "--check", status=1)
    lab.run(old, new, "--check", "--allow", "split-order")


def test_records_are_delayed_past_two_interrupted_runs_and_a_new_partition(lab):
    def interrupt():
        with after_first_transaction(lambda: signal.raise_signal(signal.SIGINT)):
            lab.run(old, new, "-P", "java", "--transaction-records=2", status=130)

    old, new = lab.topic(2, [*numbered(0, 4), NEWER]), lab.topic(1)
    interrupt()
    assert "is unfinished" in lab.run(old, new, *LEFTOVERS, status=1)
    lab.send(old, [DELAYED])
    assert "would copy 4 records" in lab.run(old, new, "--dry-run")
    lab.run(old, new)
    lab.send(old, [*numbered(4, 8), Record(b"k", b"third", 0, START + 30)])
    interrupt()
    lab.grow(old, 3)
    lab.send(old, [Record(b"k", b"fourth", 2, START + 20)])
    lab.run(old, new)
    assert values(lab, new) == [b"newer", b"delayed", b"third", b"fourth"]
    lab.run(old, new, "--check")


def test_more_runs_than_the_progress_has_room_for(lab, monkeypatch):
    monkeypatch.setattr(rounds, "MAX_BOUNDARIES", 2)
    old, new = copied_topics(lab)
    for run in (1, 2, 3):
        lab.send(old, [Record(b"k", b"%d" % run, run % 2, START - run)])
        lab.run(old, new)
        assert ("not compared" in lab.run(old, new, "--check")) == (run == 3)
    assert values(lab, new) == [b"newer", b"1", b"2", b"3"]


@pytest.mark.parametrize("version", [1, 2])
def test_a_progress_without_rounds_accepts_a_delayed_record(lab, version):
    old, new = copied_topics(lab)

    def remove_rounds(stored):
        del stored["rounds"]
        return stored | {"copartition": version}

    for source, target in ((old, new), (new, old)):
        rewrite_progress(lab, source, target, remove_rounds)
    lab.send(old, [DELAYED])
    lab.run(old, new)
    assert values(lab, new) == [b"newer", b"delayed"]
    lab.run(old, new, "--check")


def test_bare_offsets_do_not_show_that_a_record_arrived_later(lab):
    old, new = lab.topic(2, [DELAYED, NEWER]), lab.topic(1, [NEWER])
    lab.set_offsets(old, new, [1, 0])
    assert "--allow split-order" in lab.refusal(old, new)
    lab.run(old, new, "--allow=split-order")
    assert "not in the order of their times" in lab.run(old, new, "--check", status=1)


def test_a_forgotten_record_does_not_replace_a_newer_value_that_was_copied_back(lab):
    old, new = copied_topics(lab, COMPACT)
    lab.send(old, [DELAYED])
    lab.send(new, [Record(b"k", b"newest", 0, START + 60)])
    lab.run(new, old, "-P", "java", "--allow=differences")
    assert [it.partition for it in lab.read(old) if it.value == b"newest"] == [0]
    assert "keep their newer value" in lab.run(old, new)
    assert values(lab, new) == [b"newer", b"newest"]
    lab.run(old, new, "--check")


def test_a_forgotten_producer_is_noticed_until_its_records_are_copied(lab):
    old, new = copied_topics(lab)
    lab.send(new, [Record(b"moved", b"")])
    assert lab.run(old, new, *LEFTOVERS).startswith("PASS")

    producer = lab.send(old, [Record(b"forgotten", b"", 1)], transaction=old)
    printed = lab.run(old, new, *LEFTOVERS, status=1)
    assert "1 new record since the last copy\n  forgotten  (partition 1, offset 0)" in printed
    assert "--allow differences" in printed and "for that copy" not in printed
    producer.commit_transaction(120)
    wait_until(lambda: lab.ends(old) == [1, 2])
    assert "copied 1 record" in lab.run(old, new, "--allow", "differences")
    lab.run(old, new, *LEFTOVERS)

    lab.send(old, [NEWER])
    lab.delete_before(old, 0, 2)
    assert "has deleted those records" in lab.run(old, new, *LEFTOVERS, status=1)
    lab.forget(old, new)
    assert "cannot tell" in lab.run(old, new, *LEFTOVERS, status=3)


def test_the_advice_for_a_forgotten_producer_names_the_restored_settings(lab):
    old, new = copied_topics(lab)
    lab.configure(new, "message.timestamp.type", "LogAppendTime")
    lab.configure(new, "message.timestamp.before.max.ms", "1")
    lab.send(old, [Record(b"forgotten", b"", 1)])

    printed = lab.run(old, new, *LEFTOVERS, status=1)
    for setting in printed.partition("for that copy, set ")[2].split()[0].split(","):
        lab.configure(new, *setting.split("="))
    assert "copied 1 record" in lab.run(old, new, "--allow", "differences")


@pytest.mark.parametrize(("retention", "reads_all"), [(86_400_000, False), (1, True)])
def test_a_second_copy_reads_everything_only_if_a_tombstone_can_have_expired(
    lab, retention, reads_all
):
    old, new = copied_topics(lab, COMPACT | {"delete.retention.ms": str(retention)})
    lab.configure(old, "delete.retention.ms", 86_400_000)
    # The commit marker leaves an offset without a record, as the cleaner does.
    lab.send(old, numbered(60, 61), transaction=old).commit_transaction(120)
    wait_until(lambda: lab.ends(old) == [3, 0])
    with mock.patch.object(reader, "read", autospec=True, side_effect=reader.read) as read:
        assert "copied 1 record" in lab.run(old, new)
    assert any(call.args[2][0] == 0 for call in read.call_args_list) == reads_all


def test_a_wrong_address_is_named_before_the_timeout():
    # A socket that does not listen keeps the port from others, and refuses connections.
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        lab = Lab(f"127.0.0.1:{closed.getsockname()[1]}")
        first, _ = lab.run("old", "new", "--timeout=2", status=2).splitlines()
    assert f"no answer from {lab.bootstrap}" in first and "Check the address" in first
