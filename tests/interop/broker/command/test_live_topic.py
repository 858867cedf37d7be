"""The staged command reads live topics: only them, only to their end, or says why it did not.

COPARTITION_CLI names the command, where it is not the staged one.
"""

import json
import os
import shlex
import signal
import subprocess
import time
import uuid
import zlib
from collections import Counter

import kafka_broker
import pytest
import staged
from kafka import KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import (
    KafkaAdminClient,
    NewTopic,
    ScramMechanism,
    UserScramCredentialUpsertion,
)
from kafka_broker import Broker
from topic import Topic
from waiting import wait_until

CLI = os.environ.get("COPARTITION_CLI", str(kafka_broker.TARGET / "stage/bin/copartition"))
SECONDS = 150
# A value of --timeout that is longer than any test waits.
NEVER = "3600"
LOGIN = "org.apache.kafka.common.security"
USER = {"username": "alice", "password": "alice-secret"}


def start(*arguments, servers=None, **environment):
    command = [CLI, "spread", "--format", "json", *arguments]
    if servers:
        command += ["-b", servers]
    return subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        env=os.environ | {"KCAT_CONFIG": ""} | environment,
    )


def spread(topic, *arguments, exits=0, **more):
    """The document that the command prints, and its notes on stderr."""
    process = start("-t", topic, *arguments, **more)
    stdout, stderr = process.communicate(timeout=SECONDS)
    assert process.returncode == exits, stderr
    return json.loads(stdout), stderr


def ended(process):
    """Returns stdout and stderr. A command that does not end is killed, and fails the test."""
    try:
        return process.communicate(timeout=SECONDS)
    finally:
        process.kill()


def refused(topic, *arguments, timeout=NEVER, **more):
    """The one line with the reason why nothing was read.

    By default the timeout never ends, so the command must find the reason without waiting for it.
    """
    process = start("-t", topic, "--timeout", timeout, *arguments, **more)
    stdout, stderr = ended(process)
    assert (process.returncode, stdout) == (2, ""), stderr
    assert stderr.count("\n") == 1 and stderr.startswith("copartition: "), stderr
    return stderr.removeprefix("copartition: ").rstrip("\n")


def records(document):
    return [partition["records"] for partition in document["per_partition"]]


def keys_on(document):
    """The partitions of each key, with `--top` large enough."""
    return {key["key"]: key["lies_on"] for key in document["hot_keys"]}


def options(pairs):
    return [word for pair in pairs.items() for word in ("-X", "=".join(pair))]


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    """A separate broker with authentication, which cleans logs at once."""
    folder = tmp_path_factory.mktemp("keys")
    key = folder / "broker.p12"
    keytool = ["keytool", "-keystore", str(key), "-storepass", "secret"]
    made = ["-genkeypair", "-alias", "b", "-keyalg", "EC", "-dname", "CN=b", "-storetype", "PKCS12"]
    subprocess.run([*keytool, *made, "-ext", "san=ip:127.0.0.1"], check=True, capture_output=True)
    certificate = subprocess.run(
        [*keytool, "-exportcert", "-alias", "b", "-rfc"], check=True, capture_output=True
    )
    (folder / "ca.pem").write_bytes(certificate.stdout)
    listener = "listener.name.sasl_plaintext"
    properties = f"""\
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER
{listener}.plain.sasl.jaas.config={LOGIN}.plain.PlainLoginModule required user_alice="alice-secret";
{listener}.scram-sha-256.sasl.jaas.config={LOGIN}.scram.ScramLoginModule required;
{listener}.oauthbearer.sasl.jaas.config={LOGIN}.oauthbearer.OAuthBearerLoginModule required;
listener.name.sasl_ssl.sasl.enabled.mechanisms=SCRAM-SHA-256
listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config={LOGIN}.scram.ScramLoginModule required;
ssl.keystore.type=PKCS12
ssl.keystore.location={key}
ssl.keystore.password=secret
ssl.truststore.type=PEM
ssl.truststore.location={folder / "ca.pem"}
ssl.client.auth=requested
log.cleaner.backoff.ms=200
"""
    protocols = ["SASL_PLAINTEXT", "SSL", "SASL_SSL"]
    with Broker(protocols=protocols, properties=properties, logs_requests=True) as broker:
        broker.certificate = folder / "ca.pem"
        yield broker


@pytest.fixture(scope="module")
def own_topic(own):
    """Creates topics on it."""
    admin = KafkaAdminClient(bootstrap_servers=own.bootstrap_servers)

    def create(partitions, **configs):
        name = f"own-{uuid.uuid4().hex}"
        admin.create_topics([NewTopic(name, partitions, 1, topic_configs=configs)])
        topic = Topic(own.bootstrap_servers, name, partitions)
        topic.wait_until_led()
        return topic

    create.admin = admin
    yield create
    admin.close()


def sasl(broker, mechanism, **changed):
    user = USER | changed
    return options(
        {
            "bootstrap.servers": f"127.0.0.1:{broker.ports['SASL_PLAINTEXT']}",
            "security.protocol": "SASL_PLAINTEXT",
            "sasl.mechanism": mechanism,
            "sasl.username": user["username"],
            "sasl.password": user["password"],
        }
    )


def test_records_are_counted_where_they_lie(new_topic):
    topic = new_topic(12)
    keys = [b"user-%d" % (n % 40) for n in range(400)] + [b"", None]
    where = {key: n % 12 for n, key in enumerate(dict.fromkeys(keys))}
    topic.send(keys, where.get)
    document, said = spread(topic.name, "--top", "50", servers=topic.bootstrap_servers)
    assert said == f"copartition: {topic.name}: 12 partitions now\n"
    lie = [where[key] for key in keys]
    assert records(document) == [lie.count(partition) for partition in range(12)]
    expected = {key.decode(): [on] for key, on in where.items() if key is not None}
    assert keys_on(document) == expected and len(expected) == 41
    assert (document["records"], document["explicit_records"]) == (402, 402)
    assert (document["null_key_records"], document["empty_key_records"]) == (1, 1)


def test_the_count_that_is_given_holds_and_both_are_said(new_topic):
    topic = new_topic(3)
    topic.send([b"a"], lambda key: 2)
    asked = ["split-keys", "-b", topic.bootstrap_servers, "-t", topic.name]
    done = staged.run(*asked, "-n", 5, "--format", "json")
    assert json.loads(done.stdout)["partitions"] == 5
    assert done.stderr == f"copartition: {topic.name}: 3 partitions now, but using 5 from -n\n"
    error = staged.run(*asked, "-n", 2, exits=2).stderr
    assert "partition must be an integer below 2 (the partition count), got 2" in error


def test_spread_with_another_count_leads_to_the_load_with_that_count(new_topic):
    keys = [b"shop-%d" % n for n in range(20) for _ in range(n + 1)]
    topic, grown = new_topic(3), new_topic(8)
    shares = []
    for each in topic, grown:
        each.send(keys)
        loads = Counter(record.partition for record in each.read())
        shares.append(max(loads.values()) / len(keys))

    asked = ["spread", "-b", topic.bootstrap_servers, "-t", topic.name]
    staged.run(*asked, "-n", 3)
    staged.run(*asked, "-n", 2, exits=2)
    error = staged.run(*asked, "-n", 8, exits=2).stderr
    advised = shlex.split(error.partition("run: copartition ")[2])
    plan = staged.answer(*advised)
    assert [plan["fullest_share_before"], plan["fullest_share_after"]] == shares

    for subset in ["-o", "-10"], ["--sample-keys", "50%"]:
        plan = staged.answer(*advised, *subset, "-P", "java")
        assert [plan["fullest_share_before"], plan["fullest_share_after"]] == [None, None]


def test_a_list_of_numeric_keys_is_checked_in_a_live_topic(new_topic, tmp_path):
    topic, ids = new_topic(6), range(1000, 1030)
    keys = [id.to_bytes(8, "big") for id in ids]
    topic.send(keys)
    (tmp_path / "ids.txt").write_text("".join(f"{id}\n" for id in ids))
    asked = ["verify", "-b", topic.bootstrap_servers, "-t", topic.name, "--key-format", "long"]
    assert "cannot be used with a live topic" in staged.run(*asked, exits=2).stderr
    asked += ["--keys", tmp_path / "ids.txt"]
    assert staged.answer(*asked)["records"] == 30

    topic.send(keys, lambda key: zlib.crc32(key) % 6)
    report = staged.run(*asked, "--details", exits=1).stdout
    assert "copartition " in report
    assert "--key-format" not in report


def test_only_committed_records_before_the_first_open_transaction_are_counted(new_topic):
    topic = new_topic(2)
    producers = [
        KafkaProducer(bootstrap_servers=topic.bootstrap_servers, transactional_id=uuid.uuid4().hex)
        for _ in range(2)
    ]
    writer, other = producers

    def send(producer, count, partition):
        for n in range(count):
            producer.send(topic.name, key=b"%d" % n, value=b"v", partition=partition)
        producer.flush()

    try:
        for producer in producers:
            producer.init_transactions()
        for count, partition, end in [
            (10, 0, writer.commit_transaction),
            (20, 0, writer.abort_transaction),
            (30, 1, writer.commit_transaction),
            (40, 1, writer.abort_transaction),
        ]:
            writer.begin_transaction()
            send(writer, count, partition)
            end()
        other.begin_transaction()
        send(other, 5, 0)
        writer.begin_transaction()
        send(writer, 7, 0)
        writer.commit_transaction()
        servers = topic.bootstrap_servers
        # Both partitions end with control records, which readers do not get.
        assert records(spread(topic.name, exits=3, servers=servers)[0]) == [10, 30]
        everything = ["--isolation", "read_uncommitted"]
        assert records(spread(topic.name, *everything, servers=servers)[0]) == [42, 70]
        other.commit_transaction()
        assert records(spread(topic.name, servers=servers)[0]) == [22, 30]
        isolation = ["-X", "isolation.level=read_uncommitted"]
        assert records(spread(topic.name, *isolation, servers=servers)[0]) == [42, 70]
    finally:
        for producer in producers:
            producer.close()


@pytest.mark.slow
def test_missing_offsets_of_a_compacted_topic_are_not_records(own, own_topic):
    topic = own_topic(
        1,
        **{
            "cleanup.policy": "compact",
            "min.cleanable.dirty.ratio": "0.01",
            "segment.ms": "100",
            "min.compaction.lag.ms": "0",
        },
    )
    for _ in range(3):
        topic.send([b"%d" % n for n in range(50)])
        newest = max(it.timestamp for it in topic.read()) / 1000
        wait_until(lambda: time.time() > newest + 0.2, "the next record starts a segment")
    topic.send([b"last"])
    end = TopicPartition(topic.name, 0)
    with_consumer = KafkaConsumer(bootstrap_servers=own.bootstrap_servers)
    assert with_consumer.end_offsets([end]) == {end: 151}
    with_consumer.close()
    deadline = time.monotonic() + SECONDS
    while True:
        document, _ = spread(topic.name, servers=own.bootstrap_servers)
        if document["records"] == 51:
            break
        assert document["records"] <= 151 and time.monotonic() < deadline, document["records"]
        time.sleep(0.2)
    assert document["keys"] == 51
    assert document["survivors"] > 0.5


def test_an_empty_topic_is_not_fine(new_topic):
    topic = new_topic(2)
    document, said = spread(topic.name, exits=3, servers=topic.bootstrap_servers)
    assert records(document) == [0, 0]
    assert said.endswith("copartition: cannot tell: there are no records\n")


def test_offsets_choose_a_part_of_each_partition(new_topic):
    topic = new_topic(2)
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    for n in range(20):
        for partition in range(2):
            producer.send(
                topic.name, b"v", b"%d" % n, partition=partition, timestamp_ms=1_000_000 + n * 1000
            )
    producer.flush(timeout=SECONDS)
    producer.close()

    def keys(*offsets, exits=0):
        words = [word for offset in offsets for word in ("-o", offset)]
        more = {"exits": exits, "servers": topic.bootstrap_servers}
        document, _ = spread(topic.name, "--top", "50", *words, **more)
        assert records(document)[0] == records(document)[1]
        return sorted(map(int, keys_on(document)))

    for offsets, expected in [
        (["beginning"], range(20)),
        (["15"], range(15, 20)),
        (["s@1012500"], range(13, 20)),
        (["e@1004000"], range(4)),
        (["s@1012500", "e@1015000"], range(13, 15)),
    ]:
        assert keys(*offsets) == list(expected), offsets
    for offsets in ["end"], ["20"], ["s@1019001"], ["e@1000000"]:
        assert keys(*offsets, exits=3) == []

    asked = ["split-keys", "-b", topic.bootstrap_servers, "-t", topic.name]
    for count, expected in (3, range(17, 20)), (100, range(20)):
        split = staged.answer(*asked, "-o", -count, exits=1)["split"]
        assert sorted(int(key["key"]) for key in split) == list(expected)


def test_until_a_time_has_the_records_behind_a_later_one(new_topic):
    topic = new_topic(1)
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    start_ms = 1_764_450_000_000
    for key, second in enumerate([1, 9, 2, 3]):
        producer.send(topic.name, b"v", b"%d" % key, timestamp_ms=start_ms + second * 1000)
    producer.flush(SECONDS)
    producer.close()
    end = start_ms + 5000
    for until in ["--until", str(end)], ["-o", f"e@{end}"]:
        document, _ = spread(topic.name, *until, servers=topic.bootstrap_servers)
        assert sorted(keys_on(document)) == ["0", "2", "3"]


def test_since_a_time_each_partition_has_its_rate(new_topic):
    topic = new_topic(3)
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    start_ms = 1_764_450_000_000
    # 20 seconds of 1 and of 2 records a second, of 4 and 10 bytes each; an hour before, many more.
    for second in range(-3600, -3000):
        producer.send(topic.name, b"", b"0", partition=0, timestamp_ms=start_ms + second * 1000)
    for second in range(21):
        at = start_ms + second * 1000
        producer.send(topic.name, b"abc", b"1", partition=1, timestamp_ms=at)
        for _ in range(2):
            producer.send(topic.name, b"12345678", b"22", partition=2, timestamp_ms=at)
    producer.flush(SECONDS)
    producer.close()

    command = [CLI, "spread", "-t", topic.name, "-b", topic.bootstrap_servers, "--details"]
    command += ["-o", f"s@{start_ms}"]
    done = subprocess.run(command, capture_output=True, text=True, check=True, timeout=SECONDS)
    _, table = done.stdout.split("\nBytes and rates\n")
    head, *rows = [line.split() for line in table.splitlines()[:4]]
    assert head == ["partition", "bytes", "records/s", "bytes/s"]
    rates = {row[0]: row[2:] for row in rows}
    assert rates == {"0": ["0.00", "0.00"], "1": ["1.05", "4.20"], "2": ["2.10", "21.00"]}
    assert (
        "the busiest partition, 2, gets 2.10 records and 21 bytes per second (from "
        "2025-11-29T21:00:00.000Z to 2025-11-29T21:00:20.000Z, by their timestamps"
    ) in " ".join(done.stdout.split())
    document, _ = spread(topic.name, "-o", f"s@{start_ms}", servers=topic.bootstrap_servers)
    assert document["first_timestamp"] == start_ms
    assert document["last_timestamp"] == start_ms + 20_000
    partitions = document["per_partition"]
    assert [partition["records_per_second"] for partition in partitions] == [0, 1.05, 2.1]
    assert [partition["bytes_per_second"] for partition in partitions] == [0, 4.2, 21]


def test_the_tip_for_a_sample_leads_to_a_new_producer(new_topic):
    topic, keys = new_topic(3), [b"user-%d" % n for n in range(300)]
    topic.send(keys)
    topic.send(keys[:30], lambda key: 0)
    asked = ["verify", "-b", topic.bootstrap_servers, "-t", topic.name]
    assert "use '-o -N'" in staged.run(*asked, "--sample", 60, exits=2).stderr
    staged.run(*asked, "-o", -20, exits=1)


def test_a_headline_says_that_only_the_last_offsets_were_read(new_topic):
    topic, other = new_topic(3), new_topic(3)
    for each in topic, other:
        each.send([b"user-%d" % n for n in range(300)])
    for command in (
        ["verify"],
        ["identify"],
        ["split-keys"],
        ["plan", "--to", 6],
        ["compare", "-t", other.name],
        ["find", "user-299"],
    ):
        asked = [*command, "-b", topic.bootstrap_servers, "-t", topic.name]
        headline = " ".join(staged.run(*asked, "-o", -50).stdout.partition("\n\n")[0].split())
        assert headline.endswith(" (in the last 50 offsets of each partition)")
        assert "in the last" not in staged.run(*asked).stdout


def test_the_refusal_of_the_last_offsets_leads_to_the_skew(new_topic):
    topic = new_topic(2)
    topic.send([b"%d" % n for n in range(400)], lambda key: int(int(key) < 40))
    more = {"servers": topic.bootstrap_servers}
    for subset in ["-o", "-40"], ["--sample-keys", "50%"]:
        error = refused(topic.name, *subset, **more)
        assert "use --since 1h to read less, or --counts-only" in error
    for options in ["--since", "1h"], ["--counts-only"], ["-o", "-1h"], ["-o", "0"]:
        document, _ = spread(topic.name, *options, **more)
        assert records(document) == [360, 40]


def test_the_check_after_a_repair_finds_a_producer_whose_timestamps_lag(new_topic):
    topic, keys = new_topic(3), [b"user-%d" % n for n in range(90)]
    asked = ["verify", "-b", topic.bootstrap_servers, "-t", topic.name]
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    two_hours_ago = int(time.time() - 7200) * 1000

    def send_like_librdkafka():
        for key in keys:
            partition = zlib.crc32(key) % 3
            producer.send(topic.name, b"0", key, partition=partition, timestamp_ms=two_hours_ago)
        producer.flush(SECONDS)

    send_like_librdkafka()
    topic.send(keys)
    steps = " ".join(staged.run(*asked, "--details", exits=1).stdout.split())
    assert "--since TIME. If a producer's timestamps lag or run ahead, use -o -N" in steps

    send_like_librdkafka()
    staged.run(*asked, "--since", "1h", exits=1)
    staged.run(*asked, "-o", -15, exits=1)
    producer.close()

    topic.send(keys)
    staged.run(*asked, "-o", -15)


def test_the_step_that_confirms_a_configuration_finds_lagging_records(new_topic):
    printed = staged.run("check-config", "java", "--like", "java+before=:", exits=1).stdout
    [step] = [line for line in printed.splitlines() if "copartition verify" in line]
    topic = new_topic(7)
    step = step.replace("BROKERS", topic.bootstrap_servers).replace("TOPIC", topic.name)
    command = shlex.split(step)[1:]

    # Without the separator, the whole key is hashed, as kafka-python does.
    topic.send([b"shop-%d" % n for n in range(30)])
    staged.run(*command)

    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    two_hours_ago = int(time.time() - 7200) * 1000
    for n in range(30):
        producer.send(topic.name, b"", b"shop:%d" % n, timestamp_ms=two_hours_ago).get(SECONDS)
    producer.close()
    staged.run(*command, exits=1)


def test_each_connection_error_is_one_line(new_topic, own):
    topic = new_topic(1)
    (dead,) = kafka_broker.free_ports(1)
    server = topic.bootstrap_servers
    assert refused("no-such-topic", servers=server) == (
        f"no-such-topic: the topic does not exist at {server}"
    )
    assert refused(topic.name[:-1], servers=server) == (
        f"{topic.name[:-1]}: the topic does not exist at {server}, did you mean {topic.name}?"
    )
    dead_server = f"127.0.0.1:{dead}"
    got = refused(topic.name, servers=dead_server)
    assert got.startswith(f"{dead_server}: ") and got.endswith(" failed: Connection refused")
    assert "Failed to resolve" in refused(topic.name, servers="no-such-host.invalid:9092")
    for mechanism in "PLAIN", "SCRAM-SHA-256":
        got = refused(topic.name, *sasl(own, mechanism, password="wrong"))
        assert got.startswith(f"127.0.0.1:{own.ports['SASL_PLAINTEXT']}: "), got
        assert "Authentication failed" in got and "wrong" not in got
    for protocol in own.ports:
        got = refused(topic.name, servers=f"127.0.0.1:{own.ports[protocol]}")
        assert "security.protocol may be wrong" in got, got
    secure = ["-X", "security.protocol=ssl"]
    got = refused(topic.name, *secure, servers=f"127.0.0.1:{own.ports['SSL']}")
    assert "certificate verify failed" in got
    assert refused(topic.name, "-X", "securty.protocol=ssl", servers=server) == (
        "librdkafka has no property securty.protocol"
    )
    assert refused(topic.name) == "no broker was specified: add one, such as -b localhost:9092"


# librdkafka's own timeouts are then longer than any test waits, so only --timeout can end a wait.
PATIENTLY = options(
    {
        "api.version.request.timeout.ms": "300000",
        "socket.connection.setup.timeout.ms": "300000",
        "socket.timeout.ms": "300000",
    }
)


def test_a_broker_that_does_not_answer_is_given_up_in_time(own_topic, own):
    topic, servers = own_topic(1), own.bootstrap_servers
    topic.send([b"a"])
    os.kill(own.pid, signal.SIGSTOP)
    try:
        # This command starts first, so it would also give up if --timeout did not decide.
        waiting = start("-t", topic.name, "--timeout", NEVER, *PATIENTLY, servers=servers)
        got = refused(topic.name, *PATIENTLY, servers=servers, timeout="2")
    finally:
        os.kill(own.pid, signal.SIGCONT)
    assert got.startswith(f"{servers}: no response from the broker within 2 s: ")
    stdout, stderr = ended(waiting)
    assert waiting.returncode == 0, stderr
    assert records(json.loads(stdout)) == [1]


def test_a_user_with_read_rights_can_read(own_topic, own, tmp_path):
    topic = own_topic(2)
    topic.send([b"a", b"b", b"c"], lambda key: 1)
    own_topic.admin.alter_user_scram_credentials(
        [UserScramCredentialUpsertion("alice", ScramMechanism.SCRAM_SHA_256, USER["password"])]
    )
    for mechanism in "PLAIN", "SCRAM-SHA-256":
        assert records(spread(topic.name, *sasl(own, mechanism))[0]) == [0, 3]
    java = tmp_path / "java.properties"
    java.write_text(
        f"bootstrap.servers=127.0.0.1\\:{own.ports['SASL_PLAINTEXT']}\n"
        "security.protocol = SASL_PLAINTEXT\nsasl.mechanism: PLAIN\n"
        f"sasl.jaas.config={LOGIN}.plain.PlainLoginModule required \\\n"
        '    username="alice" \\\n    password="alice-secret";\n'
        "group.id=a-group\nenable.auto.commit=true\nkey.serializer=a.B\nvalue.serializer=a.B\n"
    )
    ignored = (
        "ignoring properties that librdkafka does not support: key.serializer, value.serializer"
    )
    for asked, environment in (["-F", str(java)], {}), ([], {"KCAT_CONFIG": str(java)}):
        document, said = spread(topic.name, *asked, **environment)
        assert records(document) == [0, 3]
        assert said.startswith(f"copartition: {ignored}\n")
    module = f"{LOGIN}.oauthbearer.OAuthBearerLoginModule"
    bearer = {
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "OAUTHBEARER",
        "sasl.jaas.config": f'{module} required unsecuredLoginStringClaim_sub="alice";',
    }
    servers = f"127.0.0.1:{own.ports['SASL_PLAINTEXT']}"
    assert records(spread(topic.name, *options(bearer), servers=servers)[0]) == [0, 3]
    tls = {
        "security.protocol": "SSL",
        "ssl.truststore.type": "PEM",
        "ssl.truststore.location": str(own.certificate),
    }
    servers = f"127.0.0.1:{own.ports['SSL']}"
    assert records(spread(topic.name, *options(tls), servers=servers)[0]) == [0, 3]
    both = {
        **tls,
        "bootstrap.servers": f"127.0.0.1:{own.ports['SASL_SSL']}",
        "security.protocol": "SASL_SSL",
    }
    scram = sasl(own, "SCRAM-SHA-256")
    assert records(spread(topic.name, *scram, *options(both))[0]) == [0, 3]


def test_a_file_that_java_connects_with_is_read_as_java_reads_it(own_topic, own, tmp_path):
    topic = own_topic(1)
    topic.send([b"a"])
    store = own.certificate.with_name("broker.p12")
    (tmp_path / "me.jks").write_bytes(store.read_bytes())
    (tmp_path / "secrets").write_text("password=alice-secret\n")
    export = ["openssl", "pkcs12", "-in", store, "-passin", "pass:secret", "-nocerts", "-nodes"]
    key = subprocess.run(export, check=True, capture_output=True, text=True).stdout
    key = " \\\n  ".join(key[key.index("-----BEGIN") :].splitlines())
    certificate = " \\\n  ".join(own.certificate.read_text().splitlines())
    tls = (
        f"bootstrap.servers=127.0.0.1\\:{own.ports['SSL']}\nsecurity.protocol SSL\n"
        f"ssl.truststore.type=PEM\nssl.truststore.certificates={certificate}\n"
    )
    files = [
        f"{tls}ssl.keystore.type=PEM\nssl.keystore.certificate.chain={certificate}\n"
        f"ssl.keystore.key={key}\n"
        "ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384\n",
        f"{tls}ssl.keystore.location={tmp_path}/me.jks\nssl.keystore.password=secret\n",
        f"# f\xfcr C:\\users\rbootstrap.servers=127.0.0.1\\:{own.port}\rfetch.max.bytes=500000\r"
        "connections.max.idle.ms=-1\rreconnect.backoff.max.ms=50\rretry.backoff.ms=0\rremark\r",
        f"bootstrap.servers=PLAINTEXT://127.0.0.1:{own.ports['SASL_PLAINTEXT']}\n"
        "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nconfig.providers=a,env\n"
        "config.providers.a.class=org.apache.kafka.common.config.provider.FileConfigProvider\n"
        "config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider\n"
        f'sasl.jaas.config={LOGIN}.plain.PlainLoginModule required username="${{env:WHO}}" '
        f'password="${{a:{tmp_path}/secrets:password}}";\n',
    ]
    file = tmp_path / "client.properties"
    for text in files:
        file.write_text(text, encoding="latin-1")
        refresh = ["-X", "topic.metadata.refresh.interval.ms=1000"]
        assert records(spread(topic.name, "-F", str(file), *refresh, WHO="alice")[0]) == [1]
    assert refused(topic.name, "-F", str(file)).endswith(
        "sasl.jaas.config: the environment variable WHO is not set"
    )


def test_a_login_that_is_not_supported_has_the_way_out(own):
    servers = own.bootstrap_servers
    why = refused("a", "-X", "security.protocol=SASL_PLAINTEXT", servers=servers)
    assert "got Kerberos" in why and "kafka-console-consumer.sh" in why


def test_reading_leaves_nothing_behind(own_topic, own):
    topic = own_topic(1)
    topic.send([b"a"])
    before = set(own_topic.admin.list_topics())
    spread(topic.name, "-X", "group.id=g", servers=own.bootstrap_servers)
    refused("no-such-topic", "-X", "allow.auto.create.topics=true", servers=own.bootstrap_servers)
    assert set(own_topic.admin.list_topics()) == before
    # A broker makes it as soon as anybody looks for a group.
    assert not list((own.folder / "data").glob("__consumer_offsets-*"))


@pytest.fixture
def slow_topic(own_topic):
    """A topic whose records come one by one, which takes six seconds."""
    topic = own_topic(1)
    producer = KafkaProducer(bootstrap_servers=topic.bootstrap_servers)
    for n in range(300):
        producer.send(topic.name, b"v", b"%d" % n).get(timeout=SECONDS)
    producer.close()
    return topic


# One batch a request, and the broker waits 20 ms for more than that before it answers.
SLOWLY = options(
    {"fetch.message.max.bytes": "1", "fetch.min.bytes": "100000", "fetch.wait.max.ms": "20"}
)


def wait_until_reading(broker, process, client_id):
    """Waits until a client has its first record. Its first few fetches only measure the topic."""
    deadline = time.monotonic() + SECONDS
    while broker.fetches(client_id) < 15:
        assert process.poll() is None, process.communicate()
        assert time.monotonic() < deadline, f"{client_id} has read no record"
        time.sleep(0.05)


def interrupted(broker, topic, act):
    """The error for a topic when `act` happens between two of its records."""
    how = ["--timeout", "2", *SLOWLY, "-X", f"client.id={topic.name}"]
    process = start("-t", topic.name, *how, servers=topic.bootstrap_servers)
    first = process.stderr.readline()
    assert first == f"copartition: {topic.name}: 1 partition now\n"
    wait_until_reading(broker, process, topic.name)
    act()
    stdout, stderr = process.communicate(timeout=SECONDS)
    assert (process.returncode, stdout) == (2, ""), stderr
    assert stderr.count("\n") == 1, stderr
    return stderr


def test_records_that_are_deleted_meanwhile_are_an_error(own, own_topic, slow_topic):
    deleted = {TopicPartition(slow_topic.name, 0): 299}
    said = interrupted(own, slow_topic, lambda: own_topic.admin.delete_records(deleted))
    assert f"{slow_topic.name}: partition 0: " in said and "ffset" in said


# Last, since the broker is gone then.
@pytest.mark.parametrize("number", [signal.SIGSTOP, signal.SIGKILL])
def test_a_broker_that_stops_in_the_middle_is_an_error_and_never_a_shorter_count(
    own, slow_topic, number
):
    try:
        said = interrupted(own, slow_topic, lambda: os.kill(own.pid, number))
    finally:
        os.kill(own.pid, signal.SIGCONT)
    read = f"copartition: {slow_topic.name}: partition 0 was read to offset "
    offset, why = said.removeprefix(read).split(" of 300: ")
    assert 0 < int(offset) < 300
    assert why.startswith(f"{own.bootstrap_servers}: no response from the broker within 2 s: ")


def test_a_groups_backlog_is_what_it_has_not_committed(new_topic):
    topic = new_topic(3)
    topic.send([b"user-%d" % n for n in range(60)])
    where = {record.key: record.partition for record in topic.read()}
    consumer = KafkaConsumer(bootstrap_servers=topic.bootstrap_servers, group_id=topic.name)
    read = [TopicPartition(topic.name, partition) for partition in (0, 1)]
    consumer.assign(read)
    consumer.seek_to_end(*read)
    consumer.position(read[0]), consumer.position(read[1])
    consumer.commit()
    consumer.close()
    topic.send([b"user-7"] * 40)
    document, _ = spread(topic.name, "-o", f"group:{topic.name}", servers=topic.bootstrap_servers)
    # Of partition 2 it has committed nothing, so that all its records are left.
    left = [0, 0, sum(partition == 2 for partition in where.values())]
    left[where[b"user-7"]] += 40
    assert records(document) == left


def test_a_group_without_commits_is_an_error(new_topic):
    topic = new_topic(1)
    why = refused(topic.name, "-o", "group:nobody", servers=topic.bootstrap_servers)
    assert why.endswith("consumer group nobody has no committed offsets for this topic")
