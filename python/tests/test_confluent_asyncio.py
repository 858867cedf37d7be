"""Tests the asyncio producers of `copartition.confluent`, with librdkafka's mock cluster."""

import asyncio
import json
import subprocess
import sys
from typing import Any

import confluent_kafka
import pytest

import copartition
from copartition import confluent

MOCK: dict[str, Any] = {"test.mock.num.brokers": 1, "log_level": 0}
PARTITIONS = 4


class SlowJsonBuilder:
    """Builds a key serializer, and lets other tasks run in the middle of the constructor."""

    async def build(self, conf: Any, _is_key: bool) -> Any:
        await asyncio.sleep(0)
        return (lambda key, _: json.dumps(key).encode()), conf


async def assert_places_like(producer: Any, topic: str, reference: Any) -> None:
    sent = [await producer.produce(topic, key=f"user-{number}") for number in range(40)]
    await producer.flush()
    for message in await asyncio.gather(*sent):
        assert message.partition() == reference(message.key(), PARTITIONS)


@pytest.mark.parametrize("topics", [None, {"other": "sarama"}], ids=["setting", "callback"])
def test_aio_producer_uses_the_partitioner(topics: Any) -> None:
    async def check() -> None:
        producer = confluent.AIOProducer(MOCK, 2, batch_size=7, partitioner="java", topics=topics)
        async with producer:
            await assert_places_like(producer, "orders", confluent_kafka.murmur2)

    asyncio.run(check())


def test_concurrently_created_producers_hash_serialized_keys_in_their_own_way() -> None:
    async def check(name: str, reference: Any) -> None:
        conf = MOCK | {"key.serializer.builder": SlowJsonBuilder()}
        async with await confluent.AsyncSerializingProducer[str, str](
            conf, partitioner="confluent-kafka", topics={"orders": name}
        ) as producer:
            await assert_places_like(producer, "orders", reference)
            await assert_places_like(producer, "other", confluent_kafka.consistent)

    async def check_both() -> None:
        await asyncio.gather(
            check("java", confluent_kafka.murmur2), check("librdkafka:fnv1a", confluent_kafka.fnv1a)
        )

    asyncio.run(check_both())


def test_a_refused_serialized_key_fails_only_its_own_record() -> None:
    async def check() -> None:
        conf = MOCK | {"key.serializer": lambda key, _: None if key == "null" else b"key"}
        producer: Any = await confluent.AsyncSerializingProducer(
            conf, partitioner="java", unassigned="error"
        )
        async with producer:
            keyed = await producer.produce("orders", None, partition=None)
            with pytest.raises(copartition.Error, match="without a key"):
                await producer.produce("orders", "null")
            explicit = await producer.produce("orders", "null", partition=2)
        assert (await keyed).partition() == confluent_kafka.murmur2(b"key", PARTITIONS)
        assert (await explicit).partition() == 2

    asyncio.run(check())


def test_a_client_without_asyncio_classes_still_imports_the_module() -> None:
    program = """
import sys
sys.modules["confluent_kafka.aio"] = None
from copartition.confluent import *
Producer({"log_level": 0}, partitioner="md5")
for create in (AIOProducer, AsyncSerializingProducer):
    try:
        create({}, partitioner="java")
    except ImportError as error:
        print(error)
"""
    printed = subprocess.check_output([sys.executable, "-c", program], text=True)
    assert printed.count('pip install --upgrade "confluent-kafka<3"') == 2


@pytest.mark.parametrize("create", [confluent.AIOProducer, confluent.AsyncSerializingProducer])
def test_a_producer_needs_topics_or_exactly_one_partitioner(create: Any) -> None:
    async def open_producer(conf: dict[str, Any], **options: Any) -> Any:
        producer = create(conf, **options)
        return producer if create is confluent.AIOProducer else await producer

    async def check() -> None:
        for options in ({}, {"topics": None}):
            with pytest.raises(TypeError, match="needs partitioner or topics"):
                await open_producer(MOCK, **options)
        with pytest.raises(ValueError, match=r"conf must be without topic\.partitioner"):
            await open_producer(MOCK | {"topic.partitioner": "fnv1a"}, partitioner="java")

        async with await open_producer(MOCK, topics={"orders": "java"}) as producer:
            await assert_places_like(producer, "orders", confluent_kafka.murmur2)
            await assert_places_like(producer, "other", confluent_kafka.consistent)

    asyncio.run(check())
