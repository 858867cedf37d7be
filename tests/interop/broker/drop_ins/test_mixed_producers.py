"""Java and Go write a topic that confluent-kafka fills with its defaults, and no key is split."""

import uuid
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor

from drop_in_programs import DROP_INS, Record, lies_of, read_by_java, run
from installed import installed
from test_clients import send

CLIENTS = {"java", "sarama", "franz-go", "kafka-go"}
KEYS = [str(uuid.uuid5(uuid.NAMESPACE_OID, str(number))).encode() for number in range(5000)]


def test_no_key_is_split(broker, new_topic):
    programs = [it for it in DROP_INS if it["name"].partition("@")[0] in CLIENTS]
    assert {it["name"].partition("@")[0] for it in programs} == CLIENTS
    topic = new_topic(12)
    records = [Record(key, str(number)) for number, key in enumerate(KEYS)]
    with ThreadPoolExecutor(3) as several:
        runs = [several.submit(run, it, topic, records, "confluent-kafka") for it in programs]
        assert send(installed("confluent-kafka"), topic, KEYS) == len(KEYS)
        assert [len(lies_of(it.result())) for it in runs] == [len(KEYS)] * len(programs)
    partitions = defaultdict(list)
    for record in read_by_java(broker.bootstrap_servers, [topic.name])[topic.name]:
        partitions[record["key"]].append(record["partition"])
    assert len(partitions) == len(KEYS)
    assert {len(each) for each in partitions.values()} == {len(programs) + 1}
    assert [key for key, each in partitions.items() if len(set(each)) > 1] == []
    assert len({each[0] for each in partitions.values()}) == 12
