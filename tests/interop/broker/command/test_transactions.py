"""Every command waits for open transactions, and none passes while a transaction hides records."""

import json
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from shop import LIBRDKAFKA, SECONDS, Shop
from staged import answer, run
from transactions import begin, transactional

KEYS = [f"device-{number}" for number in range(300)]
JSON = ("--format", "json")


@pytest.fixture(scope="module")
def shop(broker):
    shop = Shop(broker.bootstrap_servers)
    yield shop
    # The admin client would complain that the broker is gone.
    del shop.admin


@pytest.fixture
def topic(shop, new_topic):
    name = new_topic(6).name
    shop.send(name, KEYS)
    return name


@pytest.fixture(scope="module")
def checks(shop, new_topic):
    healthy = new_topic(6).name
    shop.send(healthy, KEYS)
    return [("verify",), ("split-keys",), ("identify",), ("scan",), ("compare", "-t", healthy)]


def run_all(shop, topic, commands, exits):
    """Runs the commands at once, so that their waits overlap. Returns each output as one line."""

    def output(command):
        done = run(*command, "-b", shop.servers, "-t", topic, "--timeout", 60, exits=exits)
        return " ".join(done.stdout.split())

    with ThreadPoolExecutor(len(commands)) as pool:
        return list(pool.map(output, commands))


def test_one_hidden_record_means_cannot_tell(shop, topic, checks):
    producer = transactional(shop, topic)
    begin(producer, topic, KEYS[:1])
    commands = [*checks, ("spread",), ("find", KEYS[0], "--all-partitions")]
    as_json = [("verify", *JSON), ("split-keys", *JSON)]
    *reports, verified, split = run_all(shop, topic, commands + as_json, exits=3)
    for report in reports:
        assert "cannot tell" in report
        assert "the newest 1 of 301 offsets are behind an open transaction" in report
        assert "-X isolation.level=read_uncommitted" in report
    assert [json.loads(it)["passed"] for it in (verified, split)] == [None, None]
    as_advised = [(*command, "-X", "isolation.level=read_uncommitted") for command in commands]
    run_all(shop, topic, as_advised, exits=0)
    producer.abort_transaction(SECONDS)
    run_all(shop, topic, commands, exits=0)


def test_a_files_isolation_level_does_not_reveal_aborted_records(shop, topic, tmp_path):
    producer = transactional(shop, topic)
    begin(producer, topic, [b"aborted"])
    producer.abort_transaction(SECONDS)
    setting, file = "isolation.level=read_uncommitted", tmp_path / "client.properties"
    file.write_text(setting)
    run_all(shop, topic, [("find", "aborted", "-F", file)], exits=3)
    run_all(shop, topic, [("find", "aborted", "-F", file, "-X", setting)], exits=0)


def test_a_fault_before_an_open_transaction_stands(shop, topic, checks):
    shop.send(topic, KEYS, LIBRDKAFKA)
    producer = transactional(shop, topic)
    begin(producer, topic, KEYS * 3)
    for report in run_all(shop, topic, checks, exits=1):
        assert "900 of 1500 offsets are behind" in report or "900 offsets behind" in report
    producer.abort_transaction(SECONDS)


def test_only_hidden_records_that_were_asked_for_count(shop, new_topic):
    topic = new_topic(6).name
    shop.send(topic, KEYS)
    key_on = {record.partition(): record.key().decode() for record in shop.read(topic)}
    producer = transactional(shop, topic)
    begin(producer, topic, [key_on[0]])
    run_all(shop, topic, [("find", key_on[1], "-P", "java")], exits=0)
    # A hidden record can have any timestamp, so an end time does not exclude it.
    hidden = [("verify", "-o", "e@0s"), ("find", key_on[0], "--format", "ndjson")]
    run_all(shop, topic, hidden, exits=3)
    producer.abort_transaction(SECONDS)


@pytest.mark.parametrize("period", [(), ("--since", "2h")])
def test_records_behind_a_transaction_that_ends_in_time_are_read(shop, new_topic, checks, period):
    topic = new_topic(6).name
    producer = transactional(shop, topic)
    begin(producer, topic, KEYS)
    shop.send(topic, KEYS, LIBRDKAFKA)
    commit = threading.Timer(1.5, producer.commit_transaction, [SECONDS])
    commit.start()
    try:
        reports = run_all(shop, topic, [(*check, *period) for check in checks], exits=1)
    finally:
        commit.join()
    assert not any("transaction" in report for report in reports)


def test_a_healthy_topic_that_always_has_an_open_transaction_passes(shop, topic, checks):
    producers, stopped = [transactional(shop, topic) for _ in range(2)], threading.Event()
    begin(producers[0], topic, KEYS[:30])

    def write():
        while not stopped.wait(0.2):
            begin(producers[1], topic, KEYS[:30])
            producers[0].commit_transaction(SECONDS)
            producers.reverse()
        producers[0].commit_transaction(SECONDS)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        reports = run_all(shop, topic, checks, exits=0)
    finally:
        stopped.set()
        writer.join()
    assert not any("transaction" in report for report in reports)


def test_since_counts_old_records_after_a_new_marker(shop, new_topic):
    topic = new_topic(6).name
    old = {"timestamp": int(time.time() - 86_400) * 1000}
    producer = transactional(shop, topic)
    for misplaced in {}, {"partition": 0}:
        begin(producer, topic, KEYS, **old, **misplaced)
        producer.commit_transaction(SECONDS)
    shop.send(topic, KEYS)
    scan = ("scan", "-b", shop.servers, "-t", topic)
    assert answer(*scan, exits=1)["records"] == 900
    # The first transaction's marker has the broker's time, so reading starts there.
    assert answer(*scan, "--since", "2h", exits=1)["records"] == 600
    run("verify", "-b", shop.servers, "-t", topic, "-o", -20)


def test_transaction_markers_are_not_called_compaction(shop, new_topic):
    topic = new_topic(6).name
    producer = transactional(shop, topic)
    for start in range(0, len(KEYS), 30):
        begin(producer, topic, KEYS[start : start + 30])
        producer.commit_transaction(SECONDS)
    [report] = run_all(shop, topic, [("spread", "--details")], exits=0)
    assert "compacted" not in report
