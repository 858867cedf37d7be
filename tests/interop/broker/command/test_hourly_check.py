"""Follows the hourly checks of docs/tasks/watch-a-topic.md while a topic's key form changes."""

import shlex
import zlib

from staged import answer, run

IDS = range(1000, 1120)


def check(command, topic, exits):
    run(command, "-b", topic.bootstrap_servers, "-t", topic.name, "-o", -100, exits=exits)


def avro_keys(schema_id):
    return [b"\0" + schema_id.to_bytes(4) + b"\x1acustomer-%d" % number for number in IDS]


def test_verify_passes_again_once_the_old_form_has_left_its_offsets(new_topic):
    topic = new_topic(3)
    longs = [number.to_bytes(8) for number in IDS]
    topic.send([b"%d" % number for number in IDS])
    check("verify", topic, exits=0)

    topic.send(longs)
    check("verify", topic, exits=1)

    topic.send(longs * 3)
    check("verify", topic, exits=0)


def test_verify_and_split_keys_notice_a_change_of_the_schema(new_topic):
    topic = new_topic(3)
    topic.send(avro_keys(7) * 4)
    check("split-keys", topic, exits=0)

    topic.send(avro_keys(8))
    check("verify", topic, exits=1)
    check("split-keys", topic, exits=1)

    topic.send(avro_keys(8) * 3)
    check("verify", topic, exits=0)
    check("split-keys", topic, exits=0)


def test_after_a_change_of_the_client_the_suggested_command_finds_the_split_keys(new_topic):
    topic = new_topic(3)
    keys = [b"user-%d" % number for number in IDS]
    topic.send(keys)
    topic.send(keys * 4, partition_of=lambda key: zlib.crc32(key) % 3)
    for start in (("-o", -100), ("--since", "1h", "-o", -100)):
        hourly = ("verify", "-b", topic.bootstrap_servers, "-t", topic.name, *start)
        assert answer(*hourly, exits=1)["written_by"] is None
        report = run(*hourly, exits=1).stdout
        assert "this check may have left out records" in report

        (suggested,) = (line for line in report.splitlines() if "copartition identify" in line)
        whole = answer(*shlex.split(suggested)[1:], exits=1)
        assert whole["records"] == 5 * len(keys)
        assert whole["split_keys"] > 0
