"""The copy without a permission, under a quota and on a terminal that closes.

With COPARTITION_ALL=true, which `cargo xtask test --all` sets, the quota meets the default timeout,
and the tests that wait for a timeout run too.
"""

import os
import random
import re
import signal
import subprocess
import sys
import time
from contextlib import closing

import pytest
from confluent_kafka.admin import (
    AclBinding,
    AclBindingFilter,
    ScramCredentialInfo,
    ScramMechanism,
    UserScramCredentialDeletion,
    UserScramCredentialUpsertion,
)
from copy_lab import START, Lab, Record, after_first_transaction, by_key, numbered
from kafka_broker import Broker, jars
from waiting import wait_until

from copartition_copier._kafka import reader
from copartition_copier._kafka.cluster import Cluster
from copartition_copier._kafka.login import Login

IS_FULL = os.environ.get("COPARTITION_ALL") == "true"
SECURED = """\
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
super.users=User:ANONYMOUS
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256
listener.name.sasl_plaintext.plain.sasl.jaas.config=\
org.apache.kafka.common.security.plain.PlainLoginModule required user_u="made-up";
listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config=\
org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.sasl_plaintext.scram-sha-256.connections.max.reauth.ms=5000
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
"""
LOGIN = [
    "-Xsecurity.protocol=sasl_plaintext",
    "-Xsasl.mechanism=PLAIN",
    "-Xsasl.username=u",
    "-Xsasl.password=made-up",
]
PERMISSION = re.compile(r"(\w+) on the (topic|group|transactional id) ([\w+-]+)")
# This copy waits inside of its first transaction until its terminal has closed.
ON_TERMINAL = """
import contextlib, fcntl, os, signal, sys, termios
from copartition_copier._main import main
from copartition_copier._shared.console import print_note
from copartition_copier._write.writer import Writer

def advance_later(*arguments, advance=Writer._update_ends):
    print_note("waiting")
    with contextlib.suppress(OSError):
        os.read(2, 1)
    print_note("nobody reads this")
    advance(*arguments)

fcntl.ioctl(2, termios.TIOCSCTTY, 0)
signal.signal(signal.SIGHUP, getattr(signal, sys.argv[1]))
Writer._update_ends = advance_later
sys.exit(main(sys.argv[2:]))
"""
# This copy gets Ctrl-C when librdkafka calls a logger with the text of the first argument. The
# second argument counts the loggers: 1 is the sample's, and 2 is the reader's.
INTERRUPT_LOGGER = """
import signal, sys
from copartition_copier._main import main
from copartition_copier._kafka.codecs import CodecLog

loggers = set()

def interrupt(logger, *arguments, log=CodecLog.log):
    loggers.add(logger)
    log(logger, *arguments)
    if sys.argv[1] in arguments[-1] and len(loggers) == int(sys.argv[2]):
        CodecLog.log = log
        signal.raise_signal(signal.SIGINT)

signal.signal(signal.SIGINT, signal.default_int_handler)
CodecLog.log = interrupt
sys.exit(main(sys.argv[3:]))
"""


class User:
    """A login without permissions. Each is an operation, a kind of resource and its name."""

    def __init__(self, lab, port):
        self.admin, self.bootstrap = lab.admin, f"127.0.0.1:{port}"
        self._needs_partitioner = lab._needs_partitioner

    def run(self, old, new, *arguments, status=0):
        return Lab.run(self, old, new, *LOGIN, *arguments, status=status)

    def denied(self, *arguments):
        """Returns the permissions that a failing run names."""
        message = self.run(*arguments, status=2).splitlines()[-1]
        assert "again" not in message and PERMISSION.search(message), message
        return set(PERMISSION.findall(message))

    def grant(self, *permissions):
        for done in self.admin.create_acls([acl(AclBinding, *it) for it in permissions]).values():
            done.result()
        wait_until(lambda: all(map(self._has, permissions)))

    def revoke(self, permission):
        for done in self.admin.delete_acls([acl(AclBindingFilter, *permission)]).values():
            done.result()
        wait_until(lambda: not self._has(permission))

    def _has(self, permission):
        return self.admin.describe_acls(acl(AclBindingFilter, *permission)).result()


def acl(kind, operation, resource, name):
    operation, resource = operation.replace("Configs", "_Configs"), resource.replace(" ", "_")
    return kind(resource.upper(), name, "LITERAL", "User:u", "*", operation.upper(), "ALLOW")


def to_check(old, new):
    return {(it, "topic", name) for it in ("Read", "DescribeConfigs") for name in (old, new)}


def to_copy(old, new):
    """Returns the permissions of docs/copier.md."""
    return to_check(old, new) | {
        ("Write", "topic", new),
        ("Read", "group", f"copy-{old}-to-{new}"),
        ("Read", "group", f"copy-{new}-to-{old}"),
        ("Write", "transactional id", f"copy-{min(old, new)}+{max(old, new)}"),
    }


def noise(count, size=1000):
    draw = random.Random(1)
    return [Record(b"%d" % n, draw.randbytes(size), 0, START + n) for n in range(count)]


def written(lab, name):
    """Counts the records, with aborted ones."""
    cluster = Cluster(lab.bootstrap, Login(), 120)
    return sum(
        map(len, reader.read(cluster, name, lab.starts(name), lab.ends(name), uncommitted=True))
    )


@pytest.fixture(scope="module")
def own_broker():
    with Broker(protocols=("SASL_PLAINTEXT",), properties=SECURED, start_within=180) as broker:
        yield broker


@pytest.fixture(scope="module")
def lab(own_broker):
    return Lab(own_broker.bootstrap_servers)


@pytest.fixture
def user(lab, own_broker):
    return User(lab, own_broker.ports["SASL_PLAINTEXT"])


@pytest.fixture
def topics(lab):
    return lab.topic(1, noise(30)), lab.topic(3)


@pytest.fixture(scope="module", autouse=True)
def throttled(lab):
    """Starts a copy at 40 kB/s beside the other tests, since it mostly waits."""
    quota = "--alter --add-config producer_byte_rate=40000 --client slow"
    main = "org.apache.kafka.tools.ConfigCommand"
    tool = ["java", "-XX:TieredStopAtLevel=1", "-cp", f"{jars()}/*", main]
    subprocess.run([*tool, "--bootstrap-server", lab.bootstrap, *quota.split()], check=True)
    records, timeout = (noise(6000), 90) if IS_FULL else (noise(2000), 30)
    old, new = lab.topic(1, records), lab.topic(5)
    command = [sys.executable, "-m", "copartition.copy", lab.bootstrap, old, new, "-Pjava"]
    with subprocess.Popen([*command, "-Xclient.id=slow", f"--timeout={timeout}"]) as copier:
        yield copier, new, records
        copier.kill()


def test_granting_what_each_message_names_leads_to_a_copy_and_a_copy_back(lab, user, topics):
    old, new = topics
    lacking = to_copy(old, new)
    while lacking:
        (named,) = user.denied(old, new)
        lacking.remove(named)
        user.grant(named)
    assert lab.ends(new) == [0, 0, 0]
    assert "copied 30" in user.run(old, new)

    lab.send(new, [Record(b"newer", b"")])
    assert user.denied(new, old) == {("Write", "topic", old)}
    user.grant(("Write", "topic", old))
    assert "copied 1 record" in user.run(new, old)


def test_a_continued_copy_names_each_permission_before_it_writes(lab, user, topics):
    old, new = topics
    with after_first_transaction(lambda: signal.raise_signal(signal.SIGINT)):
        lab.run(old, new, "--transaction-records=10", status=130)
    needed = to_copy(old, new)
    # With Describe, the first requests succeed, and Kafka denies only a later one.
    user.grant(*needed, *{("Describe", *it[1:]) for it in needed})
    for permission in sorted(needed):
        user.revoke(permission)
        assert user.denied(old, new) == {permission}
        user.grant(permission)
    assert "copied 20" in user.run(old, new)
    assert written(lab, new) == 30


def test_a_dry_run_names_what_is_missing_and_lets_a_copy_run(lab, user, topics):
    old, new = topics
    needed = to_copy(old, new)
    (unknown,) = (it for it in needed if it[1] == "transactional id")
    given = to_check(old, new) - {("Read", "topic", new)}
    user.grant(*given, *{("Describe", *it[1:]) for it in needed})
    assert user.denied(old, new, "--dry-run") == needed - given - {unknown}
    user.grant(*needed)
    printed = []
    with after_first_transaction(lambda: printed.append(user.run(old, new, "--dry-run"))):
        user.run(old, new, "--transaction-records=20")
    assert "not checked" in printed[0] and PERMISSION.findall(printed[0]) == [unknown]


def test_the_check_needs_only_to_read_both_topics(lab, user, topics):
    lab.run(*topics)
    lacking = to_check(*topics)
    while lacking:
        (named,) = user.denied(*topics, "--check")
        lacking.remove(named)
        user.grant(named)
    groups = PERMISSION.findall(user.run(*topics, "--check"))
    assert len(groups) == 2
    user.grant(*(("Describe", *it[1:]) for it in groups))
    assert user.run(*topics, "--check").startswith("PASS")


@pytest.mark.parametrize("number", range(4))
def test_a_permission_that_is_revoked_during_a_run_is_named(lab, user, number):
    old, new = lab.topic(1, noise(400)), lab.topic(3)
    user.grant(*to_copy(old, new))
    permission = sorted(to_copy(old, new) - to_check(old, new))[number]
    with after_first_transaction(lambda: user.revoke(permission)):
        assert user.denied(old, new, "--transaction-records=200") == {permission}


def test_errors_that_would_repeat_do_not_say_to_run_again(lab, user, topics):
    old, new = topics
    said = user.run(old, new, "-Xsasl.password=wrong", status=2)
    assert "Invalid username or password" in said and "again" not in said
    said = lab.run(old, new, "-Xtransaction.timeout.ms=1000000", status=2)
    assert "-X transaction.timeout.ms=N" in said and "again" not in said

    def limit(size):
        lab.configure(new, "max.message.bytes", size)
        cluster = Cluster(lab.bootstrap, Login(), 120)
        wait_until(lambda: cluster.fetch_topic(new).limit("max.message.bytes") == size)

    with after_first_transaction(lambda: limit(600)):
        said = lab.run(old, new, "--transaction-records=5", status=2)
    assert "Raise max.message.bytes" in said and "again" not in said
    limit(100_000)
    lab.run(old, new, "-Xtransaction.timeout.ms=900000")
    assert by_key(lab.read(new)) == by_key(noise(30))


@pytest.mark.parametrize(
    ("handler", "status", "left"), [("SIG_DFL", -signal.SIGHUP, 20), ("SIG_IGN", 0, 0)]
)
def test_a_closed_terminal_leaves_no_aborted_records(lab, topics, handler, status, left):
    window, terminal = os.openpty()
    arguments = [handler, lab.bootstrap, *topics, "-Pjava", "--transaction-records=10"]
    command = [sys.executable, "-c", ON_TERMINAL, *arguments]
    with subprocess.Popen(command, stderr=terminal, start_new_session=True) as copier:
        os.close(terminal)
        with open(window) as screen:
            assert any("waiting" in line for line in screen)
    assert copier.returncode == status
    assert f"copied {left} records" in lab.run(*topics)
    assert written(lab, topics[1]) == 30


@pytest.mark.skipif(not IS_FULL, reason="waits for a timeout")
def test_a_login_that_ends_during_a_run_is_named(lab, user, topics):
    def alter(change):
        lab.admin.alter_user_scram_credentials([change])["u"].result()
        # This outlasts the broker's sessions.
        time.sleep(6)

    scram = ScramMechanism.SCRAM_SHA_256
    alter(UserScramCredentialUpsertion("u", ScramCredentialInfo(scram, 4096), b"made-up"))
    user.grant(*to_copy(*topics))
    arguments = ["-Xsasl.mechanism=SCRAM-SHA-256", "--transaction-records=10", "--timeout=15"]
    with after_first_transaction(lambda: alter(UserScramCredentialDeletion("u", scram))):
        said = user.run(*topics, *arguments, status=2)
    assert "the login no longer works" in said and "again" not in said


@pytest.mark.timeout(600)
def test_under_a_quota_the_copy_finishes_without_aborted_records(lab, throttled):
    copier, new, records = throttled
    assert copier.wait() == 0
    assert by_key(lab.read(new)) == by_key(records)
    assert written(lab, new) == len(records)
    # Each transaction leaves a marker per partition, and without the quota there would be one.
    assert sum(lab.ends(new)) - len(records) > lab.partitions[new]


@pytest.mark.skipif(not IS_FULL, reason="waits for a timeout")
@pytest.mark.timeout(600)
@pytest.mark.slow
def test_a_record_that_takes_too_long_under_the_quota_needs_a_higher_timeout(lab):
    large = {"max.message.bytes": "2000000"}
    old, new = lab.topic(1, noise(1, 1_500_000), large), lab.topic(1, config=large)
    assert "raise --timeout" in lab.run(old, new, "-Xclient.id=slow", "--timeout=10", status=2)
    assert "copied 1 record" in lab.run(old, new, "-Xclient.id=slow", "--timeout=200")


@pytest.mark.parametrize("line", ["Fetch topic", "Enqueue"])
@pytest.mark.parametrize("logger", ["1", "2"])
def test_ctrl_c_inside_the_logger_stops_the_copy_and_the_next_run_finishes_it(lab, line, logger):
    old, new = lab.topic(2, numbered(0, 20)), lab.topic(3)
    command = [sys.executable, "-c", INTERRUPT_LOGGER, line, logger, lab.bootstrap, old, new]
    command += ["-P", "java"]
    copier = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert copier.returncode == 130, copier.stderr
    assert "copied 20 records" in lab.run(old, new, "-P", "java")


def test_a_deferred_ctrl_c_ends_the_wait_for_records(lab):
    cluster = Cluster(lab.bootstrap, Login(), timeout=10_000)
    with closing(cluster.create_consumer("unassigned")) as consumer:
        assert reader._fetch(cluster, consumer, "old", [signal.SIGINT]) == []
