"""Incidents on topics that real clients wrote, and the first line that `copartition` prints of each.

kafka-python places keys as Java does, kcat as librdkafka does.
"""

import os
import re
import subprocess
import time
from datetime import UTC, datetime
from functools import cache

import kafka_broker
import pytest
from installed import kcat_program
from kafka import KafkaProducer
from kafka.admin import NewPartitions, NewTopic
from topic import Topic
from waiting import wait_until

CLI = os.environ.get("COPARTITION_CLI", str(kafka_broker.TARGET / "stage/bin/copartition"))
SECONDS = 150
USERS = [b"user-%d" % n for n in range(2000)]


def kcat(topic, lines, *options):
    command = [kcat_program(), "-P", "-b", topic.bootstrap_servers, "-t", topic.name, *options]
    subprocess.run(command, input=lines, check=True, timeout=SECONDS)


def healthy(new_topic, admin):
    topic = new_topic(16)
    topic.send(USERS)
    return topic


def null_keys_of_librdkafka(new_topic, admin):
    """Of librdkafka's partitioners, this one hashes a null key as an empty one."""
    topic = new_topic(12)
    topic.send(USERS)
    kcat(topic, b"click\n" * 3000, "-X", "partitioner=murmur2")
    return topic


def empty_keys_of_kcat(new_topic, admin):
    topic = new_topic(12)
    topic.send(USERS)
    kcat(topic, b":click\n" * 3000, "-K:", "-X", "partitioner=murmur2")
    return topic


def an_id_as_text_and_as_a_long(new_topic, admin):
    topic = new_topic(12)
    topic.send([b"%d" % n for n in range(1000)])
    topic.send([n.to_bytes(8) for n in range(1000)])
    return topic


def twenty_wrong_records_in_three_million(new_topic, admin):
    topic = new_topic(12)
    right = b"".join(b"user-%d:\n" % n for n in range(3_000_000))
    # Once its queue is full, librdkafka sends a few records per request, which takes ten minutes.
    room = ("-X", "queue.buffering.max.messages=4000000", "-X", "linger.ms=100")
    kcat(topic, right, "-K:", "-X", "partitioner=murmur2_random", *room)
    kcat(topic, b"".join(b"user-%d:\n" % n for n in range(20)), "-K:")
    return topic


def grown_from(before):
    def grow(new_topic, admin):
        topic = new_topic(before)
        topic.send(USERS)
        admin.create_partitions({topic.name: NewPartitions(total_count=12)})
        topic = Topic(topic.bootstrap_servers, topic.name, 12)
        topic.wait_until_led()
        topic.send(USERS)
        return topic

    return grow


@pytest.mark.parametrize(
    ("incident", "command", "exits", "told"),
    [
        (healthy, "identify", 0, r"matches java \(murmur2\) for all 2000 keys"),
        (null_keys_of_librdkafka, "spread", 0, r"cause 3000 records without a key, all on this"),
        (
            null_keys_of_librdkafka,
            "identify",
            0,
            r"; 3000 records without a key are all on partition \d+ .* why probably a producer that hashes",
        ),
        (empty_keys_of_kcat, "spread", 0, r"cause 60.0% of the records have an empty key"),
        (an_id_as_text_and_as_a_long, "identify", 1, r": 1000 ids are written in two ways; "),
        (an_id_as_text_and_as_a_long, "split-keys", 1, r": 1000 ids are written in two ways; "),
        (an_id_as_text_and_as_a_long, "verify", 1, r"ids are written in two ways, on different"),
        (
            twenty_wrong_records_in_three_million,
            "identify",
            1,
            r"java \(murmur2\) over 99.9%, librdkafka \(crc32\) under 0.1% \(estimated\); (1\d|20) of 3000000 ",
        ),
        (twenty_wrong_records_in_three_million, "verify", 1, r"FAIL \S+: \d\d of 3000020 records are"),
        (grown_from(6), "spread", 0, r"why partitions were probably added when the topic had 6:"),
        (grown_from(6), "identify", 1, r": the topic grew: first 6, then 12 partitions"),
        (grown_from(1), "spread", 0, r"why partitions were probably added when the topic had 1:"),
        (grown_from(1), "identify", 1, r": the topic grew: first 1, then 12 partitions"),
    ],
)
def test_an_incident_is_told_by_its_cause(written, incident, command, exits, told):
    status, printed = ask(written(incident), command)
    assert re.search(told, printed), printed
    assert status == exits


def test_one_wrong_service_of_three_is_named_with_the_second_when_it_began(new_topic):
    topic = new_topic(12)

    def by_kcat(service, users, *options):
        lines = b"".join(b"%s:0\n" % user for user in users)
        kcat(topic, lines, "-K:", "-H", f"service={service}", *options)

    def right_services():
        by_kcat("billing", USERS, "-X", "partitioner=murmur2_random")
        producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
        for user in USERS:
            producer.send(topic.name, b"0", user, [("service", b"checkout")])
        producer.flush(timeout=SECONDS)
        producer.close()

    right_services()
    newest = max(it.timestamp for it in topic.read()) / 1000
    wait_until(lambda: time.time() > newest + 2, "the next record's time differs by two seconds")
    by_kcat("refunds", USERS[:500])
    right_services()
    began = min(it.timestamp for it in topic.read() if it.headers == [("service", b"refunds")])

    status, printed = ask(topic, "identify", "--by", "header:service", "--details")
    since = re.search(r"crc32 \d+ \S+ (?:since |at )?([\d-]+ [\d:.]+)Z", printed)
    assert since, printed
    assert abs(datetime.fromisoformat(since[1]).replace(tzinfo=UTC).timestamp() - began / 1000) < 1
    wrong = re.findall(r"\d+ \S+% (\S+)% \S+% (billing|checkout|refunds)", printed)
    assert sorted(wrong) == [("0.0", "billing"), ("0.0", "checkout"), ("100.0", "refunds")], printed
    assert status == 1


def test_a_service_is_named_by_a_field_of_the_value(new_topic):
    topic = new_topic(12)
    for service, options in [(b"billing", ["-X", "partitioner=murmur2_random"]), (b"refunds", [])]:
        value = b'{"service":{"name":"%s"}}' % service
        kcat(topic, b"".join(b"%s|%s\n" % (user, value) for user in USERS), "-K|", *options)

    _, printed = ask(topic, "identify", "--by", "field:service.name")
    shares = re.findall(r"\d+ (\S+)% (\S+)% \S+% (billing|refunds)", printed)
    assert [sorted(it[:2]) for it in shares] == [["0.0", "100.0"]] * 2, printed
    assert shares[0][0] != shares[1][0]


@pytest.mark.parametrize(
    ("policy", "advice"),
    [("compact", "1. Raise delete.retention.ms"), ("delete", "keep the topic, unless it is joined")],
)
def test_the_repair_depends_on_the_cleanup_policy(broker, admin, policy, advice):
    topic = Topic(broker.bootstrap_servers, f"split-and-{policy}", 6)
    admin.create_topics([NewTopic(topic.name, 6, 1, topic_configs={"cleanup.policy": policy})])
    topic.wait_until_led()
    for partition in (0, 1):
        kcat(topic, b"user-1:0\n", "-K:", "-p", str(partition))
    assert advice in ask(topic, "split-keys", "--details")[1]


@pytest.mark.parametrize("options", [[], ["--details"]])
def test_watch_prints_the_steps_only_with_details(new_topic, tmp_path, options):
    topic, log = new_topic(12), tmp_path / "log"
    kcat(topic, b"".join(b"%s:0\n" % user for user in USERS), "-K:")
    command = [CLI, "watch", "-b", topic.bootstrap_servers, "-t", topic.name, "--since", "1h"]
    environment = os.environ | {"KCAT_CONFIG": ""}
    with log.open("w") as out, subprocess.Popen(command + options, stdout=out, env=environment) as watch:
        try:
            wait_until(lambda: "\nnext " in log.read_text(), "watch has printed a finding")
        finally:
            watch.terminate()
    report = log.read_text()
    assert "murmur2_random" in report
    assert ("What to do" in report, "add --details" in report) == (bool(options), not options)


def test_dead_letters_are_checked_by_their_header(new_topic):
    topic = new_topic(6)
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    for number, user in enumerate(USERS[:200]):
        header = ("kafka_dlt-original-partition", (number % 4).to_bytes(4))
        producer.send(topic.name, b"0", user, [header], partition=number % 4)
    producer.flush(timeout=SECONDS)
    producer.close()
    assert [ask(topic, command)[0] for command in ("identify", "verify")] == [0, 0]

    # Java puts this key on partition 5.
    kcat(topic, b"user-3:0\n", "-K:", "-p", "4")
    assert "1 of 201 records is on the wrong partition" in ask(topic, "verify")[1]
    assert ask(topic, "identify")[0] == 1


@pytest.fixture(scope="module")
def written(new_topic, admin):
    """Returns the topic of an incident, which is written once."""
    return cache(lambda incident: incident(new_topic, admin))


def ask(topic, *words):
    """Returns the exit status of a command, and its output as one line."""
    asked = [CLI, *words, "-b", topic.bootstrap_servers, "-t", topic.name]
    ran = subprocess.run(
        asked, capture_output=True, text=True, timeout=SECONDS, env=os.environ | {"KCAT_CONFIG": ""}
    )
    return ran.returncode, " ".join((ran.stdout + ran.stderr).split())
