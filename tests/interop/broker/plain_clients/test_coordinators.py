"""Where the real broker keeps a group's offsets and a transactional producer's state."""

import uuid

import copartition
import pytest
from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from kafka.structs import OffsetAndMetadata
from topic import read_to_end

GROUPS = ["my-group", "console-consumer-46965", "polygenelubricants", "日本語", "a", "order.service-42"]


def written_for(broker, topic, name, act):
    """The partitions of an internal topic that got a record about `name` during `act`.

    Other partitions may grow too: the broker finishes a transaction after it has answered.
    """
    # A key has two bytes for its version, and then the length and the bytes of the name.
    encoded = len(name.encode()).to_bytes(2) + name.encode()
    consumer = KafkaConsumer(bootstrap_servers=broker.bootstrap_servers)
    try:
        partitions = [TopicPartition(topic, p) for p in range(50)]
        consumer.assign(partitions)
        for partition, end in consumer.end_offsets(partitions).items():
            consumer.seek(partition, end)
        act()
        records = read_to_end(consumer, partitions)
    finally:
        consumer.close()
    return {record.partition for record in records if record.key[2:].startswith(encoded)}


def commit(broker, topic, group):
    consumer = KafkaConsumer(
        bootstrap_servers=broker.bootstrap_servers, group_id=group, enable_auto_commit=False
    )
    try:
        consumer.assign([TopicPartition(topic, 0)])
        consumer.commit({TopicPartition(topic, 0): OffsetAndMetadata(0, "", -1)})
    finally:
        consumer.close()


def transact(broker, topic, transactional_id):
    producer = KafkaProducer(
        bootstrap_servers=broker.bootstrap_servers, transactional_id=transactional_id
    )
    try:
        producer.init_transactions()
        producer.begin_transaction()
        producer.send(topic, b"value", partition=0).get(timeout=30)
        producer.commit_transaction()
    finally:
        producer.close()


@pytest.mark.parametrize("group", GROUPS)
def test_a_groups_offsets_are_where_copartition_says(broker, new_topic, group):
    topic = new_topic(1).name
    commit(broker, topic, f"warm-up-{uuid.uuid4().hex}")  # makes __consumer_offsets
    wrote = written_for(broker, "__consumer_offsets", group, lambda: commit(broker, topic, group))
    assert wrote == {copartition.group_partition(group)}


@pytest.mark.parametrize("transactional_id", ["transaction-id-1", "日本語"])
def test_a_transactions_state_is_where_copartition_says(broker, new_topic, transactional_id):
    topic = new_topic(1).name
    transact(broker, topic, f"warm-up-{uuid.uuid4().hex}")  # makes __transaction_state

    def two_producers():
        transact(broker, topic, "another-producer")
        transact(broker, topic, transactional_id)

    wrote = written_for(broker, "__transaction_state", transactional_id, two_producers)
    assert wrote == {copartition.group_partition(transactional_id)}
