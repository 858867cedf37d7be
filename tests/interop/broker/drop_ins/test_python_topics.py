"""One Python producer writes two topics, of which `topics` lists one.

kafka-python and confluent-kafka have different defaults, so each drop-in names the other client.
The expected partitions come from the two unmodified clients.
"""

import asyncio
import inspect
from dataclasses import replace
from functools import partial

import confluent_kafka
import pytest
from confluent_kafka.admin import AdminClient, NewPartitions
from confluent_kafka.schema_registry import AsyncSchemaRegistryClient
from confluent_kafka.schema_registry.avro import AsyncAvroSerializer
from kafka import KafkaProducer
from mock_cluster import mock_cluster
from waiting import wait_until

import copartition

KEYS = [None, b"", *(b"user-%d" % number for number in range(100))]
COUNTS = (7, 12)
CONFLUENT_CLASSES = ["Producer", "SerializingProducer", "AIOProducer", "AsyncSerializingProducer"]


@pytest.fixture(scope="module")
def expected(new_topic):
    """Each plain client's partition of the keys that it hashes, by client and partition count."""
    found = {}
    for count in COUNTS:
        topic = new_topic(count)
        topic.send(KEYS[1:])
        found["kafka-python", count] = {record.key: record.partition for record in topic.read()}

        topic = new_topic(count)
        producer = confluent_kafka.Producer({"bootstrap.servers": topic.bootstrap_servers})
        for key in KEYS[2:]:
            producer.produce(topic.name, b"0", key)
        assert producer.flush(60) == 0
        found["confluent-kafka", count] = {record.key: record.partition for record in topic.read()}
    assert all(len(partitions) >= 100 for partitions in found.values())
    return found


async def resolve(result):
    """Lets the same code drive synchronous and asyncio producers."""
    return await result if inspect.iscoroutine(result) else result


def create_producer(kind, listed, is_transactional):
    if kind == "kafka-python":
        topics = {listed.name: "confluent-kafka"}
        return KafkaProducer(
            bootstrap_servers=listed.bootstrap_servers,
            partitioner=copartition.kafka_python.partitioner("kafka-python", topics=topics),
            transactional_id=listed.name if is_transactional else None,
            metadata_max_age_ms=200,
        )
    conf = {"bootstrap.servers": listed.bootstrap_servers}
    if is_transactional:
        conf["transactional.id"] = listed.name
    create = getattr(copartition.confluent, kind)
    return create(conf, topics={listed.name: "kafka-python"})


async def grow(topic, count, producer):
    """Adds partitions, and waits until the producer knows them."""
    admin = AdminClient({"bootstrap.servers": topic.bootstrap_servers})
    admin.create_partitions([NewPartitions(topic.name, count)])[topic.name].result()
    replace(topic, partitions=count).wait_until_led()
    if isinstance(producer, KafkaProducer):
        wait_until(lambda: len(producer.partitions_for(topic.name)) == count)
    else:
        metadata = await resolve(producer.list_topics(topic.name, timeout=60))
        assert len(metadata.topics[topic.name].partitions) == count


async def write(kind, topics, is_transactional):
    """Sends all keys at each partition count, with that count as the value."""
    producer = await resolve(create_producer(kind, topics[0], is_transactional))
    send = producer.send if kind == "kafka-python" else producer.produce
    if is_transactional:
        await resolve(producer.init_transactions())
    for count in COUNTS:
        for topic in topics:
            if count > topic.partitions:
                await grow(topic, count, producer)
        if is_transactional:
            await resolve(producer.begin_transaction())
        for key in KEYS:
            for topic in topics:
                await resolve(send(topic.name, key=key, value=b"%d" % count))
        await resolve(producer.commit_transaction() if is_transactional else producer.flush())
    await resolve(producer.close())


@pytest.mark.parametrize("is_transactional", [False, True], ids=["plain", "transaction"])
@pytest.mark.parametrize("kind", ["kafka-python", *CONFLUENT_CLASSES])
def test_each_topic_matches_its_client_while_it_grows(kind, is_transactional, new_topic, expected):
    topics = [new_topic(COUNTS[0]), new_topic(COUNTS[0])]
    asyncio.run(write(kind, topics, is_transactional))

    clients = ["kafka-python", "confluent-kafka"]
    if kind == "kafka-python":
        clients.reverse()
    for topic, client in zip(topics, clients, strict=True):
        records = replace(topic, partitions=COUNTS[-1]).read()
        assert len(records) == len(KEYS) * len(COUNTS)
        for count in COUNTS:
            placed = {it.key: it.partition for it in records if int(it.value) == count}
            assert placed.keys() == set(KEYS)
            assert placed.items() >= expected[client, count].items()


def test_avro_keys_are_hashed_after_serialization(new_topic):
    topic, reference = new_topic(12), new_topic(12)

    async def send():
        registry = AsyncSchemaRegistryClient.new_client({"url": "mock://"})
        serializer = await AsyncAvroSerializer(registry, '"string"')
        conf = {"bootstrap.servers": topic.bootstrap_servers, "key.serializer": serializer}
        async with await copartition.confluent.AsyncSerializingProducer(
            conf, partitioner="confluent-kafka", topics={topic.name: "kafka-python"}
        ) as producer:
            for number in range(100):
                await producer.produce(topic.name, f"user-{number}", str(number))

    asyncio.run(send())
    records = topic.read()
    assert [record.key[0] for record in records] == [0] * 100
    reference.send([record.key for record in records])
    assert [it.partition for it in records] == [it.partition for it in reference.read()]


@pytest.mark.parametrize(
    "create",
    [confluent_kafka.Producer, partial(copartition.confluent.Producer, topics={"orders": "java"})],
    ids=["plain", "drop-in"],
)
def test_an_unlisted_topic_does_not_stick_to_an_unavailable_partition(create):
    # Records that wait for a topic's first metadata are usually placed before any partition is
    # available, but that is a race between librdkafka's threads. Without leaders, they always are.
    with mock_cluster({"other": 0}, without_leader=[0, 1, 2]) as address:
        # The sticky time is short, because librdkafka stays on partition 0 until the machine has
        # been up for that long.
        producer = create({"bootstrap.servers": address, "sticky.partitioning.linger.ms": 1000})
        reports = []
        for _ in range(200):
            producer.produce("other", key=b"", on_delivery=lambda _, report: reports.append(report))
        producer.list_topics("other", timeout=30)

        # The records cannot be delivered, but the report of a purged record has its partition.
        producer.purge()
        assert producer.flush(30) == 0
        assert {report.partition() for report in reports} == {0, 1, 2}
