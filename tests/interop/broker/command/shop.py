"""A cluster as a company has it: real clients, real serializers and Kafka Streams write its topics.

Some producers are wrong on purpose. Each topic's finding is known from how it was written.
"""

import json
import random
import string
import subprocess
import time
import uuid

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import (
    AclBinding,
    AclOperation,
    AclPermissionType,
    AdminClient,
    NewPartitions,
    NewTopic,
    ResourcePatternType,
    ResourceType,
)
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from waiting import wait_until

SECONDS = 240
JAVA, LIBRDKAFKA = "murmur2_random", "consistent_random"
CUSTOMERS = [f"customer-{number}" for number in range(80)]
PROPERTIES = """\
offsets.topic.num.partitions=8
transaction.state.log.num.partitions=8
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
allow.everyone.if.no.acl.found=true
"""
OUTPUTS = [
    f"out-{name}"
    for name in ("counts", "products", "windowed", "suppressed", "sessions", "joined", "billed")
]
FAULTS = {
    "purchases": "two_partitioners",
    "deletes": "two_partitioners",
    "rare": "two_partitioners",
    "switched": "two_partitioners",
    "avro-evolved": "two_key_forms",
    "avro-wider": "two_key_forms",
    "json-spaces": "two_key_forms",
    "uuid-case": "two_key_forms",
    "sprayed": "split_keys",
    "grown": "grown",
}


class Shop:
    def __init__(self, servers):
        self.servers = servers
        self.admin = AdminClient({"bootstrap.servers": servers})
        self.registry = SchemaRegistryClient.new_client({"url": "mock://"})

    def create(self, *names, partitions=6, policy="delete"):
        topics = [NewTopic(it, partitions, 1, config={"cleanup.policy": policy}) for it in names]
        for created in self.admin.create_topics(topics, request_timeout=SECONDS).values():
            created.result()
        for name in names:
            self.wait_for(name, partitions)

    def grow(self, name, partitions):
        self.admin.create_partitions([NewPartitions(name, partitions)])[name].result()
        self.wait_for(name, partitions)

    def delete(self, name):
        self.admin.delete_topics([name])[name].result()
        wait_until(lambda: name not in self.admin.list_topics().topics, f"{name} is gone")

    def wait_for(self, name, partitions):
        def is_there():
            return len(self.admin.list_topics(name, SECONDS).topics[name].partitions) == partitions

        wait_until(is_there, f"{name} has {partitions} partitions")

    def send(self, name, keys, partitioner=JAVA, value="x", more=lambda at: {}):
        """Sends a record per key. `more` returns further arguments for the record with a number."""
        failed = []
        settings = {"bootstrap.servers": self.servers, "enable.idempotence": True}
        producer = Producer(settings | {"partitioner": partitioner})
        # Without this, the first records would wait a second for the topic's partitions.
        producer.list_topics(name, SECONDS)
        for at, key in enumerate(keys):
            record = {"key": key, "value": value} | more(at)
            producer.produce(name, on_delivery=lambda why, _: why and failed.append(why), **record)
        assert producer.flush(SECONDS) == 0
        assert not failed, failed

    def read(self, name, partitions=6):
        """Returns the committed records of a topic."""
        settings = {"bootstrap.servers": self.servers, "group.id": "reader"}
        consumer = Consumer(settings | {"enable.partition.eof": True, "enable.auto.commit": False})
        consumer.assign([TopicPartition(name, at, 0) for at in range(partitions)])
        records, ended, deadline = [], set(), time.monotonic() + SECONDS
        while len(ended) < partitions:
            assert time.monotonic() < deadline, f"{name} was not read to its end"
            record = consumer.poll(1)
            if record is not None and record.error():
                ended.add(record.partition())
            elif record is not None:
                records.append(record)
        consumer.close()
        return records

    def avro(self, name, *fields, **values):
        """The keys of 80 ids, in a record with these further fields."""
        fields = [{"name": "id", "type": "long"}, *fields]
        schema = {"type": "record", "name": "Key", "fields": fields} | values
        strategy = {"subject.name.strategy": lambda context, record: f"{name}-key"}
        serialize = AvroSerializer(self.registry, json.dumps(schema), conf=strategy)
        context = SerializationContext(name, MessageField.KEY)
        return [serialize({"id": 1000 + number}, context) for number in range(80)]

    def deny_reading(self, name):
        """Allows only to describe a topic: with any rule for it, all else is denied."""
        topic = (ResourceType.TOPIC, name, ResourcePatternType.LITERAL)
        rule = AclBinding(*topic, "User:*", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW)
        self.admin.create_acls([rule])[rule].result()

    def deny(self, resource_type, name):
        resource = (resource_type, name, ResourcePatternType.LITERAL)
        rule = AclBinding(*resource, "User:*", "*", AclOperation.ALL, AclPermissionType.DENY)
        self.admin.create_acls([rule])[rule].result()

    def run_streams(self, command, folder):
        """Writes the inputs of StreamsShop.java, and runs it until each output has records."""
        self.create("orders", "payments", "customers", "invoices", *OUTPUTS)
        start = int(time.time() - 3600) * 1000
        self.send("customers", CUSTOMERS)
        invoices = [f"invoice-{number}" for number in range(160)]
        self.send("invoices", invoices, more=lambda at: {"value": CUSTOMERS[at % 80]})
        # Each order waits a second for its payment, in the store of the outer join.
        for name, first in (("orders", start), ("payments", start + 1000)):
            self.send(
                name,
                CUSTOMERS * 4,
                more=lambda at, first=first: {
                    "value": f"product-{at % 50}",
                    "timestamp": first + at * 5000,
                },
            )
        arguments = [*command, self.servers, str(folder)]
        with subprocess.Popen(arguments, stdin=subprocess.PIPE, cwd=folder) as streams:
            try:
                for name in OUTPUTS:

                    def has_output(name=name):
                        assert streams.poll() is None, "Kafka Streams has stopped"
                        return len({record.key() for record in self.read(name)}) >= 50

                    wait_until(has_output, f"{name} has records")
                streams.stdin.close()
                assert streams.wait(SECONDS) == 0
            finally:
                streams.kill()

    def write_healthy_topics(self):
        self.create("python-only", "avro", "json", "base62", "uuids", "orders.DLT", "keyless")
        self.create("empty", "secret", "grown-unique")
        self.create("single", partitions=1)
        self.create("wide", partitions=12)
        self.send("python-only", CUSTOMERS * 2, LIBRDKAFKA)
        self.send("wide", CUSTOMERS)
        self.send("single", [f"setting-{number}" for number in range(40)])
        self.send("avro", self.avro("avro") * 2)
        self.send("json", [json.dumps({"account": number}) for number in range(80)])
        letters = random.Random(1)
        ids = ["".join(letters.choices(string.ascii_letters, k=8)) for _ in range(40)]
        self.send("base62", ids + [it.swapcase() for it in ids])
        self.send("uuids", uuids(2))
        self.send("keyless", [None] * 60, more=lambda at: {"partition": at % 6})
        failed = self.read("orders")[::3]
        keys = [record.key() for record in failed]
        self.send("orders.DLT", keys, more=lambda at: {"partition": failed[at].partition()})
        self.send("grown-unique", [f"event-{number}" for number in range(150)])
        self.grow("grown-unique", 12)
        self.send("grown-unique", [f"event-{number}" for number in range(150, 300)])
        self.send("secret", CUSTOMERS)
        self.deny_reading("secret")
        self.deny(ResourceType.GROUP, "secret")

    def plant_faults(self):
        self.create(*FAULTS, "grown-idle")
        self.create("grown-table", policy="compact")
        self.send("grown-table", CUSTOMERS)
        self.grow("grown-table", 12)
        self.send("purchases", CUSTOMERS * 2)
        self.send("purchases", CUSTOMERS[:30], LIBRDKAFKA)
        self.send("deletes", CUSTOMERS)
        self.send("deletes", CUSTOMERS[:20], LIBRDKAFKA, value=None)
        # These two are larger than the sample. Only both ends together show the second fault.
        self.send("rare", [f"device-{number % 500}" for number in range(20_000)])
        self.send("rare", [f"device-{number}" for number in range(30)], LIBRDKAFKA)
        for partitioner in (LIBRDKAFKA, JAVA):
            self.send("switched", [f"car-{number % 300}" for number in range(15_000)], partitioner)
        self.send("avro-evolved", self.avro("avro-evolved") + self.avro("avro-evolved", doc="v2"))
        region = {"name": "region", "type": "string", "default": "eu"}
        self.send("avro-wider", self.avro("avro-wider") + self.avro("avro-wider", region))
        for separators in ((", ", ": "), (",", ":")):
            keys = [{"shop": 1, "id": number} for number in range(80)]
            self.send("json-spaces", [json.dumps(key, separators=separators) for key in keys])
        self.send("uuid-case", uuids(3) + [it.upper() for it in uuids(3)])
        chance = random.Random(4)
        self.send("sprayed", CUSTOMERS * 4, more=lambda at: {"partition": chance.randrange(6)})
        for name in ("grown", "grown-idle"):
            self.send(name, CUSTOMERS * 2)
            self.grow(name, 12)
        self.send("grown", CUSTOMERS)


def uuids(seed):
    bits = random.Random(seed)
    return [str(uuid.UUID(int=bits.getrandbits(128), version=4)) for _ in range(80)]
