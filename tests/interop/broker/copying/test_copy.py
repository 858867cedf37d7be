"""`python -m copartition.copy` copies exactly, or refuses before it writes."""

import itertools
import json
import random
import signal
import subprocess
import sys
import threading
import time
import zlib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from confluent_kafka import Producer, TopicCollection
from copy_lab import (
    COMPACT,
    START,
    Lab,
    Record,
    after_first_transaction,
    by_key,
    java,
    numbered,
)
from kafka import KafkaProducer
from waiting import wait_until

from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.login import Login

SMALL_STEPS = ("--transaction-records", "10")
NOISE = random.Random(1).randbytes(1_500_000)
FOREIGN = [Record(b"foreign", b"x")]


@pytest.fixture(scope="module")
def lab(broker):
    return Lab(broker.bootstrap_servers)


@pytest.fixture
def topics(lab):
    return lab.topic(2, numbered(0, 30)), lab.topic(3)


def run_first_program(lab, old, new):
    """Runs copy_topic.py as it was first released. Its progress is offsets without metadata."""
    program = Path(__file__).with_name("first_copy_topic.py")
    subprocess.run([sys.executable, program, lab.bootstrap, old, new], check=True, timeout=120)


def test_odd_records_arrive_unchanged_and_a_dry_run_writes_nothing(lab, tmp_path):
    records = [
        Record(None, None),
        Record(b"", b""),
        Record(b"a", None, headers=[("h", None), ("h", b""), ("é", b"\0\xff"), ("", b"1")]),
        Record(b"no time", b"1", timestamp=-1),
        Record(b"\xff" * 300, b"fits only if it is compressed" * 60_000, 1),
    ]
    old, new = lab.topic(2), lab.topic(3)
    lab.send(old, records, "zstd")
    assert "would copy 5 records" in lab.run(old, new, "--dry-run")
    assert lab.ends(new) == [0, 0, 0]
    assert not any(old in it.group_id for it in lab.admin.list_consumer_groups().result().valid)

    file = tmp_path / "client.properties"
    file.write_text("# shared\nclient.id = mine\nacks=1\n")
    assert "copied 5 records" in lab.run(old, new, "-P", "librdkafka", "-F", str(file))
    assert "copied 0 records" in lab.run(old, new)
    found = lab.read(new)
    assert by_key(found) == by_key(records)
    assert all(it.partition == zlib.crc32(it.key) % 3 for it in found if it.key)
    assert "PASS" in lab.run(old, new, "--check")


def test_a_split_key_is_ordered_by_its_own_times_or_named(lab):
    records = [
        Record(b"fast clock", b"", 0, START + 10**6),
        Record(b"split", b"old", 0, START + 1),
        Record(b"split", b"new", 1, START + 2),
        Record(b"slow clock", b"", 1, START - 10**6),
        Record(b"backwards", b"first", 1, START + 9),
        Record(b"backwards", b"second", 1, START + 3),
        Record(b"tie", b"0", 0),
        Record(b"tie", b"1", 1),
    ]
    old, new = lab.topic(2, records), lab.topic(3)
    assert "do not tell: 1\n  tie\n" in lab.run(old, new)
    assert by_key(lab.read(new)) == by_key(records)


def test_an_open_transaction_is_waited_for_and_an_aborted_one_is_left_out(lab, topics):
    old, new = topics
    lab.send(old, numbered(100, 120), transaction=old).abort_transaction()
    producer = lab.send(old, numbered(30, 40), transaction=old)
    assert "A transaction is open" in lab.refusal(old, new, "--timeout", "8")
    producer.commit_transaction()
    lab.run(old, new)
    assert by_key(lab.read(new)) == by_key(numbered(0, 40))


@pytest.mark.parametrize(
    ("old_config", "new_config", "record", "message"),
    [
        ({}, {"message.timestamp.type": "LogAppendTime"}, {}, "replaces all times"),
        ({}, {"message.timestamp.before.max.ms": "1000"}, {}, "before.max.ms"),
        (
            {"message.timestamp.after.max.ms": str(2**62)},
            {},
            {"timestamp": int(time.time() + 86400) * 1000},
            "after.max.ms",
        ),
        ({"max.message.bytes": "2000000"}, {}, {"value": NOISE}, "max.message.bytes"),
        ({}, {"retention.ms": "60000"}, {}, "with retention.ms=60000"),
        ({}, {"retention.bytes": "60000"}, {}, "with retention.bytes=60000"),
        ({}, COMPACT, {}, "with cleanup.policy=compact"),
        (COMPACT, {"retention.ms": str(10**15)}, {}, "with cleanup.policy=delete"),
    ],
)
def test_a_target_that_would_harm_records_is_refused(lab, old_config, new_config, record, message):
    old = lab.topic(2, [*numbered(0, 30), Record(b"k", b"v")._replace(**record)], old_config)
    assert message in lab.refusal(old, lab.topic(1, config=new_config), *SMALL_STEPS)


def test_a_null_key_for_a_compacted_topic_and_the_time_zero_are_refused(lab):
    old, new, compacted = lab.topic(1), lab.topic(1), lab.topic(1, config=COMPACT)
    producer = KafkaProducer(bootstrap_servers=lab.bootstrap)
    producer.send(old, b"v", timestamp_ms=0).get(60)
    producer.close()
    assert "without a key" in lab.refusal(old, compacted, "--allow", "retention")
    assert "the time 0" in lab.refusal(old, new)
    lab.run(old, new, "--allow", "times")
    assert lab.read(new) == [Record(None, b"v", 0, 1)]


def test_windowed_keys_need_their_partitioner(lab):
    keys = [b"user-%d" % (n % 8) + (START + n).to_bytes(8) for n in range(40)]
    old, new = lab.topic(2, [Record(key, b"", java(key[:-8], 2)) for key in keys]), lab.topic(3)
    assert "-P kafka-streams:windowed" in lab.refusal(old, new)
    lab.run(old, new, "-P", "kafka-streams:windowed")
    assert {it.key: it.partition for it in lab.read(new)} == {it: java(it[:-8], 3) for it in keys}
    hashed_whole = lab.topic(2, [Record(key, b"", java(key, 2)) for key in keys])
    assert "would copy 40" in lab.run(hashed_whole, lab.topic(3), "--dry-run")


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (lambda lab, old, new: lab.forget(old, new), "has no progress"),
        (lambda lab, old, new: lab.recreate(old, numbered(0, 50)), "has no progress"),
        (lambda lab, old, new: lab.recreate(new, FOREIGN), "has no progress"),
        (lambda lab, old, new: lab.grow(new, 4), "would split keys"),
        (lambda lab, old, new: lab.set_offsets(old, new, [14, 15]), "extra records"),
        (lambda lab, old, new: lab.set_offsets(old, new, [16, 15]), "missing or changed"),
    ],
)
def test_a_harmful_change_between_two_runs_is_refused(lab, topics, change, message):
    old, new = topics
    lab.run(old, new)
    lab.send(old, numbered(30, 40))
    change(lab, old, new)
    assert message in lab.refusal(old, new)


def test_each_allowance_lifts_only_its_own_refusal(lab, topics):
    old, new = topics
    lab.run(old, new)
    lab.send(old, numbered(30, 40))
    lab.delete_before(old, 0, 16)
    lab.send(new, FOREIGN)
    assert "--allow expired" in lab.refusal(old, new, "--allow=differences")
    assert "from another producer" in lab.refusal(old, new, "--allow=expired")
    lab.run(old, new, "--allow=expired", "--allow=differences")
    assert by_key(lab.read(new)) == by_key(numbered(0, 30) + numbered(31, 40) + FOREIGN)


def test_an_interrupted_copy_continues_after_growth_and_retention_of_the_source(lab, topics):
    old, new = topics
    with after_first_transaction(lambda: signal.raise_signal(signal.SIGINT)):
        lab.run(old, new, *SMALL_STEPS, status=130)
    assert "would split keys" in lab.run(old, new, "-P", "sarama", status=2)
    assert "that are not in" in lab.refusal(new, old, "-P", "java")
    lab.delete_before(old, 0, 4)
    lab.grow(old, 3)
    lab.send(old, [it._replace(partition=2) for it in numbered(30, 40)])
    assert "would copy 30 records" in lab.run(old, new, "--dry-run")
    lab.run(old, new)
    assert by_key(lab.read(new)) == by_key(numbered(0, 40))
    assert "not compared: 4 records" in lab.run(old, new, "--check")

    lab.recreate(new)
    assert "copied 36 records" in lab.run(old, new)


@pytest.mark.parametrize(
    ("line", "override"),
    [
        ("socket.timeout.ms=120000", "socket.timeout.ms=90000"),
        ("socket.timeout.ms=120000", "transaction.timeout.ms=120000"),
        ("linger.ms=100000", "linger.ms=5"),
        ("queuing.strategy=lifo", "queuing.strategy=fifo"),
    ],
)
def test_a_dry_run_rejects_the_same_producer_properties(lab, tmp_path, line, override):
    old, new = lab.topic(2, numbered(0, 30)), lab.topic(3)
    file = tmp_path / "client.properties"
    file.write_text(line)
    command = (old, new, "-F", str(file))
    message = lab.refusal(*command, "--dry-run")
    assert message == lab.refusal(*command)
    assert line.partition("=")[0] in message
    assert "transaction.timeout.ms=90000" in message and "-X NAME=VALUE" in message

    assert "would copy 30" in lab.run(*command, "-X", override, "--dry-run")
    assert lab.ends(new) == [0, 0, 0]
    assert "copied 30" in lab.run(*command, "-X", override)


def test_a_second_copier_fences_the_first(lab, topics):
    old, new = topics
    with after_first_transaction(lambda: lab.run(old, new)):
        assert "another copy" in lab.run(old, new, *SMALL_STEPS, status=2)
    assert by_key(lab.read(new)) == by_key(numbered(0, 30))


@pytest.mark.parametrize(
    ("change", "message", "left"),
    [
        (lambda lab, new: lab.send(new, FOREIGN), "another producer", 11),
        (lambda lab, new: lab.grow(new, 4), "got more partitions", 10),
        (lambda lab, new: lab.recreate(new), "again", 0),
    ],
)
def test_a_change_of_the_target_stops_a_running_copy(lab, topics, change, message, left):
    old, new = topics
    with after_first_transaction(lambda: change(lab, new)):
        assert message in lab.run(old, new, *SMALL_STEPS, status=2)
    wait_until(lambda: len(lab.read(new)) == left)


def test_going_back_copies_only_the_newer_records(lab):
    def placed(start, end, partition):
        return [it._replace(partition=partition(it.key)) for it in numbered(start, end)]

    def crc(key):
        return zlib.crc32(key) % 2

    old, new = lab.topic(2, placed(0, 30, crc)), lab.topic(3)
    lab.run(old, new)
    lab.send(new, placed(30, 40, lambda key: java(key, 3)))
    assert "Name the partitioner" in lab.refusal(new, old)
    assert "copied 10 records" in lab.run(new, old, "-P", "librdkafka")
    assert sorted(lab.read(old)) == sorted(placed(0, 40, crc))

    lab.send(old, placed(40, 45, crc))
    assert "copied 5 records" in lab.run(old, new)

    switched = lab.ends(new)
    lab.send(new, placed(45, 50, lambda key: java(key, 3)))
    lab.forget(old, new)
    lab.forget(new, old)
    assert "has no progress" in lab.refusal(new, old, "-P", "librdkafka")
    lab.set_offsets(new, old, switched)
    lab.run(new, old, "-P", "librdkafka")
    assert by_key(lab.read(old)) == by_key(lab.read(new)) == by_key(numbered(0, 50))


def test_a_copy_that_the_first_program_began_is_continued(lab, topics):
    old, new = topics
    run_first_program(lab, old, new)
    # The first of these equals a record that is copied already.
    lab.send(old, numbered(29, 40))
    assert "not where sarama" in lab.refusal(old, new, "-P", "sarama")
    assert "would copy 11" in lab.run(old, new, "-P", "sarama", "--allow=placement", "--dry-run")
    lab.run(old, new, "-P", "java")
    assert by_key(lab.read(new)) == by_key(numbered(0, 30) + numbered(29, 40))


def test_a_copy_that_the_first_program_corrupted_fails_the_check_and_is_not_continued(lab, topics):
    old, new = topics
    lab.send(old, numbered(30, 50), transaction=old).abort_transaction()
    run_first_program(lab, old, new)
    assert "extra records" in lab.run(old, new, "--check", status=1)
    assert "extra records" in lab.refusal(old, new)


def set_first_metadata(lab, old, new, offsets, ends, partitioner=None, rank=""):
    """Stores progress as the first release of `python -m copartition.copy` wrote it."""
    found = lab.admin.describe_topics(TopicCollection([old, new]))
    stamp = {
        "old_id": str(found[old].result().topic_id),
        "new_id": str(found[new].result().topic_id),
        "old_partitions": lab.partitions[old],
        "new_partitions": lab.partitions[new],
        "partitioner": partitioner,
        "rank": rank,
        "has_aborted": False,
    }
    metadata = [
        json.dumps({"copartition": 1, "stamp": stamp, "offset": offset, "end": end})
        for offset, end in zip(offsets, ends, strict=True)
    ]
    lab.set_offsets(old, new, offsets, metadata)


def on_java(records, partitions):
    return [it._replace(partition=java(it.key, partitions)) for it in records]


def test_only_a_first_run_needs_a_partitioner(lab, topics):
    old, new = topics
    assert "use -P java" in lab.run(old, new, status=2, is_verbatim=True)
    assert not any(lab.ends(new))

    # A run has stored its partitioner, but no record.
    set_first_metadata(lab, old, new, [0, 0], [0, 0], "java")
    assert "copied 30 records" in lab.run(old, new, is_verbatim=True)


def test_a_copy_that_was_begun_with_a_short_version_continues(lab, topics):
    old, new = topics
    # A run with -P librdkafka@0 stored the name of the partitioner that it resolved to.
    lab.run(old, new, "-P", "librdkafka:consistent_random", is_verbatim=True)
    lab.send(old, numbered(30, 40))
    assert "leave out -P" in lab.run(old, new, "-P", "librdkafka@0", status=2, is_verbatim=True)

    assert "copied 10 records" in lab.run(old, new, is_verbatim=True)
    assert all(record.partition == zlib.crc32(record.key) % 3 for record in lab.read(new))


@pytest.mark.parametrize("records", [[], [Record(None, b"v", 1)], on_java(numbered(0, 30), 2)])
def test_a_first_run_needs_no_partitioner_if_no_key_contradicts_java(lab, records):
    old, new = lab.topic(2, records), lab.topic(3)
    lab.run(old, new, is_verbatim=True)
    assert len(lab.read(new)) == len(records)


def test_a_new_topic_that_compacts_earlier_is_refused(lab):
    lag = "min.compaction.lag.ms"
    old = lab.topic(2, numbered(0, 30), COMPACT | {lag: "1000"})
    earlier = lab.topic(3, config=COMPACT | {lag: "999"})
    assert f"with {lag}=999" in lab.refusal(old, earlier)
    lab.run(old, earlier, "--allow=retention")
    lab.run(old, lab.topic(3, config=COMPACT | {lag: "1000"}))
    lab.run(old, lab.topic(3, config={"retention.ms": "-1"}))


def test_a_copy_with_the_first_metadata_is_continued_in_both_directions(lab, topics):
    old, new = topics
    # That release stored this when it was interrupted after 10 records.
    lab.send(new, on_java(numbered(0, 10), 3))
    rank = "8000018bcfe56809000000010000000000000004"
    set_first_metadata(lab, old, new, [5, 4], [15, 15], "java", rank)
    set_first_metadata(lab, new, old, lab.ends(new), lab.ends(new))
    assert "copied 20 records" in lab.run(old, new)

    set_first_metadata(lab, old, new, [15, 15], [15, 15], "java")
    set_first_metadata(lab, new, old, lab.ends(new), lab.ends(new))
    lab.send(new, on_java(numbered(30, 40), 3))
    assert "copied 10 records" in lab.run(new, old, "-P", "java", "--allow=placement")
    assert sorted(it.value for it in lab.read(old)) == sorted(it.value for it in numbered(0, 40))


def test_records_that_the_first_metadata_skips_on_the_way_back_are_found(lab):
    old, new = lab.topic(2, on_java(numbered(0, 30), 2)), lab.topic(3)
    lab.run(old, new)
    late = [Record(b"late", b"x")]
    lab.send(old, on_java(late, 2))
    lab.send(new, on_java(numbered(30, 40) + late, 3))
    set_first_metadata(lab, old, new, lab.ends(old), lab.ends(old), "java")
    set_first_metadata(lab, new, old, lab.ends(new), lab.ends(new))
    assert "missing or changed records: 10" in lab.refusal(new, old)
    assert "copied 10 records" in lab.run(new, old, "--allow=differences")
    assert by_key(lab.read(old)) == by_key(numbered(0, 40) + late)


def test_records_whose_times_were_replaced_are_not_copied_back_again(lab):
    old = lab.topic(2, on_java(numbered(0, 30), 2))
    new = lab.topic(3, config={"message.timestamp.type": "LogAppendTime"})
    lab.run(old, new, "--allow=times")
    assert "use --allow times" in lab.run(old, new, "--check", status=1)
    lab.set_offsets(new, old, lab.ends(new))
    assert "would copy 0" in lab.run(new, old, "--dry-run")
    lab.configure(new, "message.timestamp.type", "CreateTime")
    wait_until(
        lambda: not Cluster(lab.bootstrap, Login(), 60).fetch_topic(new).uses_log_append_time
    )
    assert "add --allow times" in lab.refusal(new, old, "--allow=differences")
    assert "copied 0" in lab.run(new, old, "--allow=times")


def test_a_partition_that_would_outgrow_its_retention_bytes_is_refused(lab):
    config = {"retention.bytes": "100000"}
    records = [Record(None, NOISE[:60_000], partition) for partition in (0, 2)]
    old, new = lab.topic(3, records, config), lab.topic(2, config={"retention.bytes": "150000"})
    assert "would copy 2" in lab.run(old, new, "--dry-run")
    lab.send(old, [Record(None, NOISE[:35_000], 0)])
    assert "with retention.bytes=150000" in lab.refusal(old, new)


def test_split_keys_are_repaired_beside_a_live_writer(lab):
    """This follows docs/tasks/repair-split-keys.md."""
    keys = [b"user-%d" % number for number in range(12)]
    old, new = lab.topic(6, config=COMPACT), lab.topic(6, config=COMPACT)
    lab.send(old, on_java([Record(key, b"first") for key in keys], 6))
    lab.send(old, [Record(key, b"wrong", zlib.crc32(key) % 6, START + 1) for key in keys])
    lab.send(old, on_java([Record(keys[0], None, 0, START + 2)], 6))
    table, stop = dict.fromkeys(keys[1:], b"wrong"), threading.Event()

    def write():
        producer = Producer(lab.config | {"partitioner": "murmur2", "enable.idempotence": True})
        for number in itertools.count():
            key = keys[6 + number % 6]
            table[key] = b"live %d" % number
            producer.produce(old, table[key], key)
            assert producer.flush(120) == 0
            if stop.wait(0.01):
                return

    with ThreadPoolExecutor() as pool:
        writer = pool.submit(write)
        try:
            # A short run can fit between two of the writer's records.
            wait_until(lambda: "has grown" in lab.run(old, new))
        finally:
            stop.set()
        writer.result()
    lab.run(old, new)
    assert "PASS" in lab.run(old, new, "--check")
    # With each key on one partition, the order in which a consumer reads them does not matter.
    found = lab.read(new)
    assert found == on_java(found, 6)
    assert {it.key: it.value for it in found} == table | {keys[0]: None}


def test_a_missing_topic_and_a_missing_folder_are_named(lab, topics, tmp_path):
    old, new = topics
    assert "the topic absent does not exist" in lab.run(old, "absent", status=2)
    assert "--temp-dir" in lab.refusal(old, new, "--temp-dir", str(tmp_path / "absent"))


def test_restored_offsets_do_not_bring_back_what_the_old_topic_has_deleted(lab):
    old, new = lab.topic(1, [Record(b"k", b"%d" % n) for n in range(4)]), lab.topic(2)
    lab.run(old, new)
    saved = lab.ends(new)
    lab.send(new, [Record(b"k", b"newer", java(b"k", 2), START + 1)])
    lab.delete_before(old, 0, 4)
    lab.forget(old, new)
    lab.set_offsets(new, old, saved)
    assert "If the offsets are right, --allow retention" in lab.refusal(new, old)
    lab.run(new, old, "--allow", "retention")
    assert [it.value for it in lab.read(old)] == [b"newer"]


def test_a_tombstone_after_the_newest_value_is_copied_although_its_time_is_older(lab):
    values = [Record(b"k", b"older", 0, START + 10), Record(b"k", b"newest", 1, START + 20)]
    old, new = lab.topic(2, values, COMPACT), lab.topic(3, config=COMPACT)
    lab.run(old, new)
    lab.send(old, [Record(b"k", None, 1, START)])
    lab.run(old, new)
    assert lab.read(new)[-1].value is None


def test_a_time_in_the_future_excuses_no_record_of_another_producer(lab):
    now = int(time.time() * 1000)
    records = [Record(b"gone", b"0", 0, now - 60_000), Record(b"ahead", b"1", 0, now + 1_800_000)]
    old, new = lab.topic(1, records), lab.topic(2)
    lab.delete_before(old, 0, 1)
    lab.run(old, new, "-X", "delivery.report.only.error=true", "-Xmessage.timeout.ms=60000")
    lab.send(new, [Record(b"foreign", b"x", 0, now)])
    lab.forget(old, new)
    lab.forget(new, old)
    assert "keys with extra records" in lab.run(old, new, "--check", status=1)


def test_aborted_records_in_the_new_topic_are_named(lab, topics):
    old, new = topics
    lab.send(new, FOREIGN, transaction=new).abort_transaction(120)
    wait_until(lambda: sum(lab.ends(new)) == 2)
    assert "read_committed" in lab.run(old, new, "-P", "java")
