"""With only `topics`, an unlisted topic gets the partitions of the plain client, wherever that
client's partitioner is configured.
"""

import asyncio
import json
import subprocess

import confluent_kafka
import pytest
from drop_in_programs import DROP_INS, SECONDS
from kafka_broker import TARGET
from test_python_topics import CONFLUENT_CLASSES, resolve

import copartition

KEYS = [None, b"", *(b"user-%d" % number for number in range(30))]
# These partitioners hash null and empty keys too, so every record can be compared.
CONFS = [
    {"partitioner": "fnv1a"},
    {"partitioner": " murmur2"},
    {"topic.partitioner": "consistent"},
    {"default.topic.config": {"partitioner": "fnv1a"}, "partitioner": "murmur2"},
    {"partitioner": "murmur2", "topic.partitioner": "fnv1a"},
    {"topic.partitioner": "fnv1a", "partitioner": "murmur2"},
    {"default.topic.config": {"partitioner": "fnv1a"}, "topic.partitioner": "murmur2"},
]


@pytest.fixture(scope="module")
def like_java(new_topic):
    """kafka-python's partitions for the keys that are not null."""
    topic = new_topic(7)
    topic.send(KEYS[1:])
    return [record.partition for record in topic.read()]


async def send(create, topics, /, **options):
    """Sends all keys with a producer for each configuration."""
    for index, conf in enumerate(CONFS):
        servers = {"bootstrap.servers": topics[0].bootstrap_servers}
        producer = await resolve(create(servers | conf, **options))
        for topic in topics:
            for number, key in enumerate(KEYS, index * len(KEYS)):
                await resolve(producer.produce(topic.name, key=key, value=b"%d" % number))
        await resolve(producer.flush())
        await resolve(producer.close())


@pytest.fixture(scope="module")
def like_plain(new_topic):
    topic = new_topic(7)
    asyncio.run(send(confluent_kafka.Producer, [topic]))
    return [record.partition for record in topic.read()]


@pytest.mark.parametrize("kind", CONFLUENT_CLASSES)
def test_python(kind, new_topic, like_java, like_plain):
    listed, other = topics = [new_topic(7), new_topic(7)]
    asyncio.run(send(getattr(copartition.confluent, kind), topics, topics={listed.name: "java"}))

    assert len(like_plain) == len(KEYS) * len(CONFS)
    assert [record.partition for record in other.read()] == like_plain
    keyed = [record.partition for record in listed.read() if record.key is not None]
    assert keyed == like_java * len(CONFS)


@pytest.mark.parametrize(
    ("client", "package", "places"),
    [
        ("node-rdkafka", "node-rdkafka", 5),
        ("confluent-kafka-javascript", "@confluentinc/kafka-javascript", 11),
    ],
)
def test_node(client, package, places, new_topic, like_java):
    program = next(entry for entry in DROP_INS if entry["name"].startswith(f"{client}@"))
    listed, other = new_topic(7), new_topic(7)
    script = TARGET.parent / "tests/interop/clients/node/configured_topics.mjs"
    arguments = [package, listed.bootstrap_servers, listed.name, other.name, "fnv1a"]
    output = subprocess.check_output(
        [program["command"][0], script, *arguments], cwd=program["folder"], timeout=SECONDS
    )

    results = json.loads(output.splitlines()[-1])
    assert len(results) == places
    fnv1a = results["topic"]["plain"][other.name]
    assert fnv1a[2:] != results["nowhere"]["plain"][other.name][2:]
    for place, result in results.items():
        plain, ours = result["plain"][other.name], result["ours"][other.name]
        # Where the setting has no effect, null and empty keys can go to random partitions.
        start = 0 if plain[2:] == fnv1a[2:] else 2
        assert ours[start:] == plain[start:], place
        assert result["ours"][listed.name][1:] == like_java, place
