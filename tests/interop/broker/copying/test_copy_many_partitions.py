"""The progress of a copy has an entry for each partition, and can exceed one request."""

from unittest import mock

import pytest
from confluent_kafka import KafkaException
from confluent_kafka.admin import NewPartitions, NewTopic
from copy_lab import Lab, by_key, java, numbered, wait_until
from kafka_broker import Broker


def create_large_topic(lab, count):
    """`Lab.topic` waits with kafka-python, which is too slow for so many partitions."""
    name = "large"
    # A broker creates fewer than 10,000 partitions in one request.
    lab.admin.create_topics([NewTopic(name, count // 2, 1)])[name].result()
    lab.admin.create_partitions([NewPartitions(name, count)])[name].result()
    lab.partitions[name] = count

    def has_leaders():
        # The client would otherwise keep metadata from before the topic grew.
        lab.admin.list_topics(name, 60)
        try:
            return lab.ends(name) == [0] * count
        except KafkaException:
            return False

    wait_until(has_leaders)
    return name


# A broker rejects one request with the progress of 2,400 partitions.
@pytest.mark.parametrize("count", [2500, pytest.param(10_000, marks=pytest.mark.slow)])
def test_a_copy_to_many_partitions_is_continued(count):
    properties = "log.index.size.max.bytes=1024\nlog.cleaner.enable=false\n"
    with Broker(properties=properties) as broker:
        lab = Lab(broker.bootstrap_servers)
        old, new = lab.topic(2, numbered(0, 30)), create_large_topic(lab, count)
        lab.run(old, new)
        lab.send(old, numbered(30, 60))
        lab.run(old, new)
        copied = lab.read(new)
    assert by_key(copied) == by_key(numbered(0, 60))
    assert all(record.partition == java(record.key, count) for record in copied)


def test_a_topic_above_the_limit_is_refused_before_anything_is_written(broker):
    lab = Lab(broker.bootstrap_servers)
    old, at_limit, above_limit = lab.topic(2, numbered(0, 30)), lab.topic(3), lab.topic(4)
    with mock.patch("copartition_copier._commands.copier.MAX_PARTITIONS", 3):
        assert "at most 3 partitions, got 4" in lab.refusal(old, above_limit)
        assert "at most 3 partitions, got 4" in lab.refusal(old, above_limit, "--dry-run")
        lab.run(old, at_limit)
    assert lab.ends(above_limit) == [0] * 4
