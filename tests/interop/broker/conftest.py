"""What the broker's tests share: one broker a session, a new topic whenever one is asked for."""

import os
import signal
import uuid
from pathlib import Path

import pytest
from drop_in_programs import DROP_INS
from installed import CLIENTS, RAN
from kafka.admin import KafkaAdminClient, NewTopic
from kafka_broker import Broker
from topic import Topic

# A shell makes its background jobs ignore these signals, and programs started by tests would
# inherit that.
for number in (signal.SIGINT, signal.SIGHUP):
    if signal.getsignal(number) == signal.SIG_IGN:
        signal.signal(number, signal.default_int_handler)


@pytest.fixture(scope="session")
def broker():
    with Broker() as broker:
        yield broker


@pytest.fixture(scope="session")
def secured(tmp_path_factory):
    # It needs confluent-kafka, and `dist` tests the released command with kafka-python alone.
    from secured import secured_broker

    with secured_broker(tmp_path_factory.mktemp("logins")) as secured:
        yield secured


@pytest.fixture(scope="session")
def admin(broker):
    admin = KafkaAdminClient(bootstrap_servers=broker.bootstrap_servers)
    yield admin
    admin.close()


@pytest.fixture(scope="session")
def new_topic(broker, admin):
    """Creates a topic with this many partitions, and a new name."""

    def create(partitions):
        name = f"copartition-{uuid.uuid4().hex}"
        admin.create_topics([NewTopic(name, num_partitions=partitions, replication_factor=1)])
        topic = Topic(broker.bootstrap_servers, name, partitions)
        topic.wait_until_led()
        return topic

    return create


def pytest_runtest_setup(item):
    if item.get_closest_marker("slow") and os.environ.get("COPARTITION_ALL") != "true":
        pytest.skip("only with --all, or COPARTITION_ALL=true")


def pytest_sessionfinish(session, exitstatus):
    """Fails a run of a whole folder in which other than these cases ran: a list that was not read
    would pass without any.
    """
    asked, here = session.config, Path(__file__).parent
    if exitstatus != pytest.ExitCode.OK or asked.option.keyword:
        return
    given = {Path(path).resolve() for path in asked.args}
    ignored = {Path(path).resolve() for path in asked.option.ignore or []}
    wanted = [
        (here / "plain_clients", "topics that a client sent to", 2 * len(CLIENTS)),
        (here / "drop_ins", "checks of drop-in programs", 8 * len(DROP_INS)),
        (here / "plain_clients", "sequences that obeyed", 58),
    ]
    printed = asked.pluginmanager.getplugin("terminalreporter")
    printed.ensure_newline()
    for folder, what, count in wanted:
        if folder in ignored or not given & {here, folder}:
            continue
        is_right = RAN[what] == count > 0
        told = f"{RAN[what]} {what}, wanted {count}"
        printed.write_line(told if is_right else f"FAILED: {told}", red=not is_right)
        if not is_right:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED
