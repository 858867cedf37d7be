"""Each way to send from C and C++, as docs/drop-in/librdkafka.md describes it.

The programs run on this machine's librdkafka, and on the newest one, from confluent-kafka's wheel.
That wheel has no C++ classes, so those are always this machine's.
"""

import os
import subprocess
from pathlib import Path

import confluent_kafka
import pytest
from kafka_broker import TARGET

N = 12
KEYS = [b"", "café".encode(), *(b"order-%d" % number for number in range(58))]
SOURCES = Path(__file__).parents[2] / "clients/c"
COMPILERS = {"ways.c": ["cc", "-std=c23"], "ways.cpp": ["c++", "-std=c++23"]}
each_way = pytest.mark.parametrize("way", ["name", "handle", "copied", "own"])


def build(compiler, source, folder):
    built, prefix = folder / source.stem, TARGET / "stage/c"
    command = [*compiler, "-Wall", "-Wextra", "-Werror", source]
    command += [f"-I{prefix}/include", f"-L{prefix}/lib", f"-Wl,-rpath,{prefix}/lib"]
    subprocess.run([*command, "-lcopartition", "-lrdkafka++", "-lrdkafka", "-o", built], check=True)
    return built


@pytest.fixture(scope="module", params=COMPILERS)
def program(request, tmp_path_factory):
    return build(COMPILERS[request.param], SOURCES / request.param, tmp_path_factory.mktemp("ways"))


@pytest.fixture(params=["installed", "newest"])
def send(request, program, new_topic):
    """Returns the partition of each key, and how many the program's own check found misplaced.

    That check must accept `KEYS`, and no other keys.
    """
    [newest] = Path(confluent_kafka.__file__).parent.with_suffix(".libs").glob("librdkafka-*")
    preload = {"LD_PRELOAD": str(newest)} if request.param == "newest" else {}

    def run(way, partitioner, keys=KEYS):
        topic = new_topic(N)
        version, misplaced, are_keys_right = subprocess.check_output(
            [program, topic.bootstrap_servers, topic.name, str(N), way, partitioner],
            input=b"".join(key + b"\n" for key in keys),
            env=os.environ | preload,
        ).split()
        assert not preload or version.decode() == confluent_kafka.libversion()[0]
        assert int(are_keys_right) == (keys == KEYS)
        return [record.partition for record in topic.read()], int(misplaced)

    return run


@pytest.fixture(scope="module")
def by_kafka_python(new_topic):
    topic = new_topic(N)
    topic.send(KEYS)
    return [record.partition for record in topic.read()]


@each_way
@pytest.mark.parametrize("partitioner", ["java", "setting"])
def test_keys_go_where_kafka_python_puts_them(send, by_kafka_python, way, partitioner):
    assert send(way, partitioner) == (by_kafka_python, 0)


def test_the_example_of_the_readme_matches_kafka_python(new_topic, by_kafka_python, tmp_path):
    example = build(["cc"], TARGET.parent / "examples/c/rdkafka_topic.c", tmp_path)
    topic = new_topic(N)
    printed = subprocess.check_output([example, topic.bootstrap_servers, topic.name, *KEYS])
    expected = [b"%s -> partition %d" % pair for pair in zip(KEYS, by_kafka_python, strict=True)]
    assert sorted(printed.splitlines()) == sorted(expected)


def test_the_check_of_the_manual_finds_a_forgotten_topic_configuration(send, by_kafka_python):
    partitions, misplaced = send("forgotten", "java")
    assert misplaced == sum(map(int.__ne__, partitions, by_kafka_python, strict=True)) > 40


def test_the_check_of_the_manual_rejects_other_keys_on_their_right_partitions(send):
    for keys in ([b"order-7"] * len(KEYS), [key.upper() for key in KEYS]):
        _, misplaced = send("name", "java", keys)
        assert misplaced == 0


@pytest.mark.parametrize("program", ["ways.c"], indirect=True)
def test_a_mock_topic_can_have_the_partition_count_of_production(program):
    command = [program, "mock", "orders", str(N), "name", "java"]
    printed = subprocess.check_output(command, input=b"".join(key + b"\n" for key in KEYS))
    assert printed.split()[1:] == [b"0", b"1"]


def test_null_keys_reach_a_partitioner_that_hashes_them(send, by_kafka_python):
    partitions, _ = send("own", "librdkafka:murmur2", [b"null"] * 20)
    assert partitions == [by_kafka_python[KEYS.index(b"")]] * 20


def test_an_unknown_name_gets_the_nearest_one(program):
    done = subprocess.run([program, "", "", "1", "name", "jaba"], capture_output=True, check=False)
    assert (done.returncode, done.stderr) == (2, b'unknown partitioner "jaba", did you mean java?')
