"""`scan` names exactly the planted faults of a cluster with a real Kafka Streams application."""

import json
import shlex
import time

import pytest
from installed import listed
from kafka_broker import Broker
from shop import CUSTOMERS, FAULTS, LIBRDKAFKA, PROPERTIES, Shop
from staged import answer, run


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    (streams,) = listed("COPARTITION_STREAMS", "streams.ndjson")
    with Broker(properties=PROPERTIES, start_within=150) as broker:
        shop = Shop(broker.bootstrap_servers)
        shop.run_streams(streams["command"], tmp_path_factory.mktemp("streams"))
        shop.write_healthy_topics()
        shop.plant_faults()
        yield shop
        # It would complain that the broker is gone.
        del shop.admin


@pytest.fixture(scope="module")
def scanned(shop):
    return scan(shop, exits=1)


def scan(shop, *arguments, exits=0):
    return answer("scan", "-b", shop.servers, "--timeout", 60, *arguments, exits=exits)


def findings(scanned, state):
    return {it["topic"]: it["finding"] for it in scanned["topics"] if it["state"] == state}


def test_it_names_exactly_the_planted_faults_and_these_first(scanned):
    assert findings(scanned, "fault") == FAULTS
    assert {it["topic"] for it in scanned["topics"][: len(FAULTS)]} == set(FAULTS)
    assert scanned["faults"] == len(FAULTS)


def test_healthy_topics_are_known_to_be_healthy(shop, scanned):
    others = {
        "secret": "unread",
        "grown-unique": "grown_without_split",
        "grown-idle": "unused_partitions",
        "grown-table": "unused_partitions",
        "keyless": "no_keys",
        "empty": "empty",
    }
    # These have the keys of only one group or producer.
    perhaps_undecided = {"__consumer_offsets", "__transaction_state"}
    assert {it["topic"] for it in scanned["topics"]} == set(shop.admin.list_topics().topics)
    assert sum(it["topic"].endswith("-changelog") for it in scanned["topics"]) >= 10
    for it in scanned["topics"]:
        if it["topic"] in perhaps_undecided:
            assert it["state"] in ("healthy", "undecided"), it
        else:
            assert it["finding"] == (FAULTS | others).get(it["topic"], "consistent"), it


def test_topics_that_share_keys_but_not_partitions_are_hints(scanned):
    hints = {tuple(hint["topics"]): hint for hint in scanned["hints"]}
    # The two idle topics now have 12 partitions, and the other topics with their keys have 6.
    assert set(hints) == {("python-only",), ("wide",), ("grown-idle", "grown-table")}
    assert "different partitioners" in hints["python-only",]["evidence"]
    assert "different partition counts" in hints["wide",]["evidence"]
    assert {"orders", "payments", "out-counts"} <= set(hints["wide",]["others"])


def test_each_next_command_confirms_its_row(scanned):
    for row in [*scanned["topics"][: len(FAULTS)], *scanned["hints"]]:
        run(*shlex.split(row["next"])[1:], "--timeout", 60, exits=1)


def test_it_reads_no_more_than_the_sample_and_says_so(shop, scanned):
    read = {it["topic"]: (it["records"], it["offsets"], it["whole"]) for it in scanned["topics"]}
    assert read["switched"] == (10_000, 30_000, False)
    assert read["purchases"] == (190, 190, True)
    assert scanned["sampled_topics"] == 2
    options = ("-t", "switched", "--sample", 600, "--details")
    told = run("scan", "-b", shop.servers, *options, exits=1).stdout
    assert "in a sample of 600 records" in told


def test_a_denied_or_vanished_topic_is_a_row(shop):
    shop.create("gone")
    shop.delete("gone")
    names = ("-t", "secret", "-t", "gone", "-t", "out-.*", "--exclude", ".*-counts")
    scanned = scan(shop, *names, exits=3)
    unread = {it["topic"]: it["evidence"] for it in scanned["topics"] if it["state"] == "unread"}
    assert set(unread) == {"secret", "gone"}
    assert "authorization failed" in unread["secret"]
    assert "does not exist" in unread["gone"]
    assert scanned["healthy"] == len(scanned["topics"]) - 2 > 0
    assert "out-counts" not in findings(scanned, "healthy")
    assert scan(shop, *names, "--exclude", "secret", "--exclude", "gone")["unread"] == 0
    for nothing_known in ("secret", "empty", "nothing.*"):
        scan(shop, "-t", nothing_known, exits=3)


def test_since_leaves_a_mended_fault_out(shop):
    shop.create("mended")
    earlier = int(time.time() - 3 * 86_400) * 1000
    shop.send("mended", CUSTOMERS, LIBRDKAFKA, more=lambda at: {"timestamp": earlier})
    shop.send("mended", CUSTOMERS)
    (mended,) = scan(shop, "-t", "mended", exits=1)["topics"]
    assert (mended["findings"][0]["ongoing"], mended["compacted"]) == (False, False)
    assert scan(shop, "-t", "mended", "--since", "2h")["records"] == len(CUSTOMERS)
    shop.delete("mended")


def test_the_page_and_the_rows_have_every_topic(shop, scanned, tmp_path):
    page = tmp_path / "scan.html"
    done = run("scan", "-b", shop.servers, "--html", page, "--format", "ndjson", exits=1)
    rows = [json.loads(line) for line in done.stdout.splitlines()]
    names = {it["topic"] for it in scanned["topics"]}
    assert {row["topic"] for row in rows if row["row"] == "topic"} == names
    assert all(f">{name}</td>" in page.read_text() for name in names)


# The last test, since it spoils topics.
def test_a_foreign_record_in_a_topic_of_streams_is_found(shop, scanned):
    names = ["out-windowed", "out-sessions", "shop-window-changelog", "shop-count-changelog"]
    names += ["shop-paid-this-join-store-changelog", "shop-fk-subscription-store-changelog"]
    for name in names:
        record = shop.read(name)[0]
        # Another window or invoice of the same customer, so that no key is on two partitions.
        key = record.key()[:-1] + bytes([record.key()[-1] ^ 0x40])
        key = record.key() if name == "shop-count-changelog" else key
        wrong = {"partition": (record.partition() + 1) % 6}
        shop.send(name, [key], more=lambda at, wrong=wrong: wrong)
    found = findings(scan(shop, "-t", "shop-.*", "-t", "out-.*", exits=1), "fault")
    assert found == dict.fromkeys(names, "misplaced_records")


def test_a_denied_group_is_an_error_only_with_the_option_that_names_it(shop):
    for command in (("find", "customer-1"), ("compare", "-t", "payments")):
        arguments = (*command, "-t", "orders", "-b", shop.servers, "--timeout", 60)
        run(*arguments)
        refused = run(*arguments, "--group", "secret", exits=2)
        assert "needs Describe on the group" in refused.stderr and not refused.stdout
