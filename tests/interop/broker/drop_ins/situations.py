"""The table of situations that every drop-in goes through beside its plain client.

A situation is a function of a cluster and a fleet: see `TABLE` at the end.
"""

import time
from collections.abc import Callable
from typing import NamedTuple

from kafka import admin
from kafka.errors import TopicAlreadyExistsError
from kafka_broker import Broker, cluster_at
from topic import Topic
from waiting import wait_until

N = 6
# The programs refresh their metadata each second.
IDLE_SECONDS = 8
DENIED = "denied"
# The brokers create every other topic at its first record. This name collides with `no_topic`.
MISSING = "no.topic"
ONE_KEY = [b"user-3"]
PROPERTIES = f"""\
auto.create.topics.enable=true
num.partitions={N}
transaction.state.log.num.partitions=1
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
allow.everyone.if.no.acl.found=true
broker.heartbeat.interval.ms=500
"""
OAUTH = """\
sasl.enabled.mechanisms=OAUTHBEARER
listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config=\
org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required \
unsecuredLoginStringClaim_sub="broker";
"""


class Cluster(Broker):
    """Two nodes. Node 1 is the one that clients ask first, and leads most partitions."""

    def __init__(self, racks=("one", "two"), protocols=(), properties=PROPERTIES):
        super().__init__(racks=racks, protocols=protocols, properties=properties, start_within=150)

    def prepare(self):
        self.create("no_topic")
        self.create(DENIED)
        topic = admin.ResourcePattern(admin.ResourceType.TOPIC, DENIED)
        rule = admin.ACL("User:*", "*", admin.ACLOperation.ALL, admin.ACLPermissionType.DENY, topic)
        self.ask("create_acls", [rule])
        return self.create("orders")

    def restart(self, *nodes):
        for node in nodes:
            self.start(node)
        wait_until(
            lambda: cluster_at(self.port, len(self.racks)), "the cluster is back", self.start_within
        )

    def create(self, name, leaders=(1,) * N):
        replicas = {partition: [node] for partition, node in enumerate(leaders)}
        self.ask("create_topics", [admin.NewTopic(name, replica_assignments=replicas)])
        return self.led(name, len(leaders))

    def grow(self, name, count):
        self.ask("create_partitions", {name: admin.NewPartitions(total_count=count)})

    def led(self, name, count=N):
        topic = Topic(self.bootstrap_servers, name, count)
        topic.wait_until_led()
        return topic

    def ask(self, method, argument):
        client = admin.KafkaAdminClient(bootstrap_servers=self.bootstrap_servers)
        try:
            getattr(client, method)(argument)
        finally:
            client.close()


class OAuthCluster(Cluster):
    """One node, at which the programs log in with unsigned tokens."""

    def __init__(self):
        super().__init__(("one",), ("SASL_PLAINTEXT",), PROPERTIES + OAUTH)

    def prepare(self):
        return Topic(f"127.0.0.1:{self.ports['SASL_PLAINTEXT']}", super().prepare().name, N)


def broker_down_at_the_start(cluster, fleet):
    fleet.send("orders", N)
    fleet.note_who_waits()
    cluster.restart(1)


def serializers(_, fleet):
    """Each program gives its client an object or hexadecimal text, and a serializer for it."""
    fleet.send("orders", N, keys=[b"", b"a\0b", b"\xff\xfe", "ключ".encode(), b"k" * 500, None])


def topic_created_by_its_first_record(_, fleet):
    fleet.send("created", N, keys=ONE_KEY)


def growth_while_busy(cluster, fleet):
    _known(cluster, fleet, "busy")
    fleet.send("busy", N, 12)
    cluster.grow("busy", 12)
    for number in range(2 * IDLE_SECONDS):
        fleet.send("busy", N, 12, keys=[b"user-%d" % number])
        _stay_idle(0.5)
    fleet.send("busy", 12)


def growth_while_idle(cluster, fleet):
    _known(cluster, fleet, "idle")
    cluster.grow("idle", 12)
    cluster.led("idle", 12)
    _stay_idle(IDLE_SECONDS)
    fleet.send("idle", 12)


def recreated_topic(cluster, fleet):
    _known(cluster, fleet, "recreated", (1,) * 10)
    # Those records are deleted with the topic.
    fleet.forget()
    cluster.ask("delete_topics", ["recreated"])
    try:
        cluster.create("recreated")
    except TopicAlreadyExistsError:
        # A producer has asked for it first.
        cluster.led("recreated")
    _stay_idle(IDLE_SECONDS)
    fleet.send("recreated", N)


def leaderless_partition(cluster, fleet):
    _known(cluster, fleet, "leaderless", (1, 2) * (N // 2))
    cluster.stop(2)
    wait_until(lambda: cluster_at(cluster.port, 2) is None, "node 1 knows that node 2 is gone")
    _stay_idle(2)
    fleet.send("leaderless", N)
    fleet.note_who_waits()
    cluster.restart(2)


def broker_down_later(cluster, fleet):
    cluster.create("unknown")
    cluster.stop(2)
    cluster.stop(1)
    _stay_idle(2)
    fleet.send("orders", N)
    fleet.note_who_waits()
    fleet.send("unknown", N)
    fleet.note_who_waits()
    cluster.restart(1, 2)


def close_with_records_pending(cluster, fleet):
    cluster.create("last")
    fleet.send("orders", N)
    fleet.send("last", N)
    fleet.end_input()
    fleet.wait_for_the_end()


def denied_topic(_, fleet):
    fleet.send(DENIED, keys=ONE_KEY)


def missing_topic(_, fleet):
    fleet.send(MISSING, keys=ONE_KEY)


def process_ends_by_itself(_, fleet):
    fleet.send("orders", N)
    fleet.wait()
    fleet.end_input()
    fleet.note_who_stays()


def commit(_, fleet):
    fleet.do("begin")
    fleet.send("orders", N)
    fleet.do("commit")


def abort(cluster, fleet):
    cluster.create("aborted")
    fleet.do("begin")
    fleet.send("orders", N, keys=ONE_KEY)
    fleet.wait()
    fleet.send("aborted", N, keys=ONE_KEY)
    fleet.do("abort")


def commit_with_a_denied_topic(_, fleet):
    _commit_with(fleet, DENIED)


def commit_with_a_missing_topic(_, fleet):
    _commit_with(fleet, MISSING)


def denied_topic_with_a_slow_provider(_, fleet):
    _send_and_close(fleet, DENIED)


def denied_topic_with_a_failing_provider(_, fleet):
    _send_and_close(fleet, DENIED)


def missing_topic_with_a_hanging_provider(_, fleet):
    _send_and_close(fleet, MISSING)


def token_arrives_after_close(_, fleet):
    _send_and_close(fleet, "late-token", N)


def provider_fails_after_close(_, fleet):
    _send_and_close(fleet, "late-failure", N)


def provider_throws(_, fleet):
    _send_and_close(fleet, "thrown", N)


def _send_and_close(fleet, topic, *counts):
    # All programs must have connected, so that they ask for a new topic before it exists.
    fleet.do("echo")
    fleet.wait()
    fleet.send(topic, *counts, keys=ONE_KEY)
    fleet.wait()
    fleet.end_input()
    fleet.wait_for_the_end()


def _commit_with(fleet, topic):
    fleet.do("begin")
    fleet.send("orders", N, keys=ONE_KEY)
    fleet.wait()
    fleet.send(topic, keys=ONE_KEY)
    fleet.do("commit")
    fleet.do("abort")


def _stay_idle(seconds):
    """The pause is a part of the situation: each client must refresh its metadata unasked."""
    time.sleep(seconds)


def _known(cluster, fleet, name, leaders=(1,) * N):
    cluster.create(name, leaders)
    fleet.send(name, len(leaders), keys=ONE_KEY)
    fleet.wait()


class Run(NamedTuple):
    """One life of all programs: their variables (tests/README.md), and what they go through."""

    environment: dict[str, str]
    situations: list[Callable]
    cluster: type[Cluster] = Cluster


def _with_provider(provider, situation, **environment):
    return Run({"TOKEN_PROVIDER": provider, **environment}, [situation], OAuthCluster)


TABLE = [
    Run(
        {"GIVE_UP_MS": "300000"},
        [
            broker_down_at_the_start,
            serializers,
            topic_created_by_its_first_record,
            growth_while_busy,
            growth_while_idle,
            leaderless_partition,
            broker_down_later,
            recreated_topic,
            close_with_records_pending,
        ],
    ),
    Run(
        {"GIVE_UP_MS": "10000", "NO_CLOSE": "1"},
        # If kafka-python 2 knows only a denied topic, a late metadata response can fail its next
        # send to another topic. A missing topic's error is retried, so that topic comes first.
        [missing_topic, denied_topic, process_ends_by_itself],
    ),
    Run(
        # With a short limit, a broker that stalls makes a client report a timeout, not the denial.
        {"GIVE_UP_MS": "120000", "TRANSACTIONAL_ID": "interop-{id}"},
        [commit, abort, commit_with_a_denied_topic],
    ),
    Run({"GIVE_UP_MS": "10000", "TRANSACTIONAL_ID": "interop-{id}"}, [commit_with_a_missing_topic]),
    _with_provider("failing", denied_topic_with_a_failing_provider, GIVE_UP_MS="10000"),
    _with_provider("hanging", missing_topic_with_a_hanging_provider, GIVE_UP_MS="10000"),
    _with_provider("slow", denied_topic_with_a_slow_provider, GIVE_UP_MS="10000", WRAP_LATE="1"),
    _with_provider("slow", token_arrives_after_close, WRAP_LATE="1"),
    _with_provider("failing", provider_fails_after_close, WRAP_LATE="1"),
    _with_provider("throwing", provider_throws, WRAP_LATE="1"),
]
