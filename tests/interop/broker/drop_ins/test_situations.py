"""Only the partition differs between a drop-in and its plain client, in each of `situations.py`.

kafka-clients reads back what was committed.
"""

import os
import re
import time
from collections import defaultdict

import pytest
import situations
from drop_in_programs import DROP_INS, Record, read_by_java
from fleet import PARTITIONERS, PLAIN, Fleet, value_of
from situations import DENIED, MISSING, TABLE

# The first test waits for the whole table.
pytestmark = pytest.mark.timeout(1500)

# Only a worker of faust has transactions, and it begins and ends them by itself. The Writer of
# kafka-go has none.
WITHOUT_TRANSACTIONS = {"faust-streaming", "kafka-go"}
# Their processes make the table much longer.
ONLY_WITH_ALL = {"java", "sarama", "franz-go", "kafka-go"}
# Where a drop-in cannot have the plain client's error. The client's page says so.
OWN_ERRORS = {"node-rdkafka": 'the partition count of topic ".*" is not known'}
# Where the plain client fails too. The client's page says so.
FAILING = {("franz-go", "recreated_topic")}
# No other drop-in for Node.js opens a second connection, which needs a token too.
WITH_TOKEN_PROVIDER = "confluent-kafka-javascript"


def programs_of(run):
    if "TOKEN_PROVIDER" in run.environment:
        return [it for it in DROP_INS if client_of(it["name"]) == WITH_TOKEN_PROVIDER]
    needs_transactions = "TRANSACTIONAL_ID" in run.environment
    left_out = WITHOUT_TRANSACTIONS if needs_transactions else set()
    if os.environ.get("COPARTITION_ALL") != "true":
        left_out = left_out | ONLY_WITH_ALL
    return [program for program in DROP_INS if client_of(program["name"]) not in left_out]


def client_of(name):
    return name.partition("@")[0]


@pytest.fixture(scope="module")
def outcome(request):
    """The fleet of each situation on one cluster, and the committed records by their value."""
    fleets, topics = {}, set()
    with request.param() as cluster:
        orders = cluster.prepare()
        for run in (it for it in TABLE if it.cluster is request.param):
            if run.situations[0] is situations.broker_down_at_the_start:
                cluster.stop(1)
            with Fleet(programs_of(run), orders, **run.environment) as fleet:
                for situation in run.situations:
                    started, fleet.situation = time.monotonic(), situation.__name__
                    situation(cluster, fleet)
                    fleet.wait()
                    fleets[fleet.situation] = fleet
                    topics |= {it.line.topic for it in fleet.steps[fleet.situation] if it.counts}
                    print(f"{fleet.situation}: {time.monotonic() - started:.0f} s")
        read = defaultdict(list)
        for records in read_by_java(cluster.bootstrap_servers, topics).values():
            for record in records:
                read[record["value"]].append(record)
    return fleets, read


@pytest.mark.parametrize("partitioner", PARTITIONERS)
@pytest.mark.parametrize(
    ("outcome", "situation", "name"),
    [
        (run.cluster, situation.__name__, program["name"])
        for run in TABLE
        for situation in run.situations
        for program in programs_of(run)
    ],
    indirect=["outcome"],
    scope="module",
)
def test_only_the_partition_differs(outcome, situation, name, partitioner):
    fleet, read = outcome[0][situation], outcome[1]
    ours, plain = (name, partitioner), (name, PLAIN)
    print(fleet.programs[ours].said(), "exit status:", fleet.programs[ours].code())
    assert ours not in fleet.waited[situation], "it blocked its caller"
    assert ours not in fleet.hung[situation], "its process did not end well"
    assert fleet.steps[situation]
    offsets = defaultdict(list)
    for step in fleet.steps[situation]:
        line, fate, plain_fate = step.line, fleet.fate(ours, step), fleet.fate(plain, step)
        records, plain_records = read[value_of(ours, step)], read[value_of(plain, step)]
        told = f"{line}: {fate}, and in the plain client {plain_fate}"
        assert None not in (fate, plain_fate), told
        if not isinstance(line, Record):
            assert ("error" in fate) == ("error" in plain_fate), told
            assert "error" not in fate or situation.startswith("commit_with"), told
        elif line.topic in (DENIED, MISSING) or (client_of(name), situation) in FAILING:
            assert "error" in fate and "error" in plain_fate, told
            wanted = OWN_ERRORS.get(client_of(name), re.escape(reason(plain_fate)))
            assert re.search(wanted, reason(fate)), told
        elif situation == "abort":
            # In any client, a record is purged or delivered, whichever comes first.
            assert records == plain_records == [], told
        else:
            assert "error" not in fate and "error" not in plain_fate, told
            wanted = len(plain_records) if situation.startswith("commit_with") else 1
            assert len(records) == wanted, told
        for record in records:
            assert (record["partition"], record["offset"]) == (fate["partition"], fate["offset"])
            assert record["key"] == plain_records[0]["key"]
            if line.key is not None:
                assert record["key"] == line.key.hex()
                right = [PARTITIONERS[partitioner](line.key, count) for count in step.counts]
                assert record["partition"] in right, told
                offsets[line.topic, record["partition"], line.key].append(record["offset"])
    assert all(sent == sorted(sent) for sent in offsets.values()), f"out of order: {offsets}"


def reason(fate):
    """Returns an error without its numbers, which are times and ids."""
    return re.sub(r"[\d.]*\d", "", fate["error"])
