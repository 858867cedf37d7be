"""The code that `settings` prints for client APIs without a drop-in line works when it is pasted.

cppkafka and modern-cpp-kafka have no Debian package. Their code runs on the librdkafka
configuration and the partition argument that those two libraries pass through.
"""

import subprocess

import confluent_kafka
import pytest
from kafka_broker import TARGET
from pasted_producers import runner
from test_pasted_lines import printed_blocks

N = 23
KEYS = [b"user-%d" % number for number in range(20)]

CPP_PROGRAM = """
#include <librdkafka/rdkafkacpp.h>
int main(int argc, char **argv) {
    std::string error;
    RdKafka::Conf *conf = RdKafka::Conf::create(RdKafka::Conf::CONF_GLOBAL);
    conf->set("bootstrap.servers", argv[1], error);
    struct {
        RdKafka::Conf *conf;
        auto get_handle() { return conf->c_ptr_global(); }
    } config{conf};
    // CONFIGURE
    RdKafka::Producer *producer = RdKafka::Producer::create(conf, error);
    const int partitions = std::stoi(argv[3]), partition = -1;
    for (int index = 4; index < argc; index++) {
        std::string key = argv[index], value = "0";
        // COMPUTE
        producer->produce(argv[2], partition, RdKafka::Producer::RK_MSG_COPY, value.data(), 1,
                          key.data(), key.size(), 0, nullptr);
    }
    const bool has_failed = producer->flush(60000);
    delete producer;
    return has_failed;
}
"""

PYTHON_PROGRAMS = {
    "faststream.confluent": """
import asyncio
from faststream.confluent import KafkaBroker
async def main():
    async with KafkaBroker(bootstrap) as broker:
        for key in keys:
            await broker.publish(b"0", name, key=key, CODE)
asyncio.run(main())
""",
    "quixstreams": """
from quixstreams import Application
app = Application(bootstrap)
topic = app.topic(name)
with app.get_producer() as producer:
    for raw_key in keys:
        key = topic.serialize(key=raw_key, value=0).key
        producer.produce(topic.name, b"0", key, CODE)
""",
}


def printed_recipe(client, like):
    """Returns the imports and the code of the last block that `settings` prints."""
    return printed_blocks(client, like, "--details", exits=0)[-1].split("\n\n")


def placements(topic):
    return {record.key: record.partition for record in topic.read()}


@pytest.mark.parametrize("client", ["librdkafka", "cppkafka", "modern-cpp-kafka", *PYTHON_PROGRAMS])
def test_a_recipe_is_printed_if_no_setting_matches_and_the_key_decides(client):
    assert '"kafkajs@1"' in printed_blocks(client, "kafkajs@1", exits=1)[-1]
    assert printed_blocks(client, "maxwell", exits=1) == []


@pytest.mark.parametrize("client", ["librdkafka", "cppkafka", "modern-cpp-kafka"])
def test_a_cpp_recipe_matches_kafka_python(client, new_topic, tmp_path):
    imports, code = printed_recipe(client, "kafka-python")
    marker = "// COMPUTE" if client == "modern-cpp-kafka" else "// CONFIGURE"
    source, program, prefix = tmp_path / "main.cpp", tmp_path / "main", TARGET / "stage/c"
    source.write_text(imports + CPP_PROGRAM.replace(marker, code))
    command = ["c++", "-std=c++23", source, "-o", program]
    command += [f"-I{prefix}/include", f"-L{prefix}/lib", f"-Wl,-rpath,{prefix}/lib"]
    subprocess.run([*command, "-lcopartition", "-lrdkafka++", "-lrdkafka"], check=True)

    topic, reference = new_topic(N), new_topic(N)
    subprocess.run([program, topic.bootstrap_servers, topic.name, str(N), *KEYS], check=True)
    reference.send(KEYS)
    assert placements(topic) == placements(reference)


@pytest.mark.parametrize("client", PYTHON_PROGRAMS)
def test_a_python_recipe_matches_librdkafkas_fnv1a(client, new_topic, tmp_path):
    python = runner(client.partition(".")[0])["command"]
    imports, code = printed_recipe(client, "librdkafka:fnv1a_random")
    topic = new_topic(N)
    values = (topic.bootstrap_servers, topic.name, N, [None, *KEYS])
    program = f"{imports}\nbootstrap, name, partitions, keys = {values}"
    program += PYTHON_PROGRAMS[client].replace("CODE", code)
    subprocess.run([*python, "-c", program], check=True, cwd=tmp_path)

    placed = placements(topic)
    assert placed.pop(None) in range(N)
    assert placed == {key: confluent_kafka.fnv1a(key, N) for key in KEYS}
