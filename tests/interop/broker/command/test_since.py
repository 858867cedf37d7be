"""In a live topic, `--since` chooses where a check starts, and all records from there on count.

The commands that describe the load use only the records of the period.
"""

import time

import pytest
from shop import LIBRDKAFKA, Shop
from staged import answer, run

KEYS = [f"device-{number}" for number in range(300)]
CHECKS = ["verify", "identify", "split-keys", "scan"]


@pytest.fixture(scope="module")
def shop(broker):
    shop = Shop(broker.bootstrap_servers)
    yield shop
    # The admin client would complain that the broker is gone.
    del shop.admin


def yesterday(_):
    return {"timestamp": int(time.time() - 86_400) * 1000}


def last_hour(shop, topic):
    return "-b", shop.servers, "-t", topic, "--timeout", 60, "--since", "1h"


@pytest.fixture(scope="module")
def lagging(shop, new_topic):
    """Returns a topic whose last records are misplaced, and have old timestamps."""
    topic = new_topic(6).name
    shop.send(topic, KEYS, more=yesterday)
    shop.send(topic, KEYS)
    shop.send(topic, KEYS, LIBRDKAFKA, more=yesterday)
    return topic


@pytest.mark.parametrize("command", CHECKS)
def test_a_wrong_producer_whose_timestamps_lag_fails(shop, lagging, command):
    assert answer(command, *last_hour(shop, lagging), exits=1)["records"] == 2 * len(KEYS)


@pytest.mark.parametrize("other", [("--until", "0s"), ("-o", -1000)])
def test_with_an_end_or_another_start_the_timestamps_decide(shop, lagging, other):
    assert answer("verify", *last_hour(shop, lagging), *other)["records"] == len(KEYS)


@pytest.mark.parametrize("start", [("--since", "1h"), ("-o", "s@1h"), ("-o", "-1h")])
def test_spread_plan_and_place_use_only_the_records_of_the_period(shop, lagging, start):
    period = ("-b", shop.servers, "-t", lagging, "--timeout", 60, *start)
    assert answer("spread", *period)["records"] == len(KEYS)
    assert answer("plan", "--to", 12, *period)["records"] == len(KEYS)
    assert len(run("place", *period).stdout.splitlines()) == len(KEYS)


def test_a_repaired_topic_passes_with_a_right_producer_whose_timestamps_lag(shop, new_topic):
    topic = new_topic(6).name
    shop.send(topic, KEYS, LIBRDKAFKA, more=yesterday)
    shop.send(topic, KEYS)
    shop.send(topic, KEYS, more=yesterday)
    for command in CHECKS:
        assert answer(command, *last_hour(shop, topic))["records"] == 2 * len(KEYS)


def test_a_period_without_records_passes_only_on_request(shop, new_topic):
    topic = new_topic(6).name
    shop.send(topic, KEYS, more=yesterday)
    assert "there are no records" in run("verify", *last_hour(shop, topic), exits=3).stdout
    run("verify", *last_hour(shop, topic), "--min-keys", 0)
