"""A script in the deprecated spelling. It must keep working as it is."""

import json

from surface import output
from test_command import COMMAND, run


def answer(call):
    return json.loads(run(COMMAND, *call.split(), "--format", "json").stdout)


def test_the_old_commands_answer_with_the_old_members():
    assert answer("split purchases.ndjson -n 12")["missing_key_records"] == 0
    assert answer("doctor librdkafka")["missing_key"] == "unkeyed:sticky"
    moved = answer("moves payments.ndjson -n 12 --to 24")
    assert moved["from"]["partitioner"] == "java", "though librdkafka wrote these records"
    assert moved["missing_key"]["to"]["placement"] == "unkeyed"
    assert moved["checklist"] == moved["checklists"][0]["steps"]
    java = answer("partitioners")["partitioners"][0]
    assert (java["missing_key"], java["clients"][0]["client"]) == ("unkeyed:built_in", "java")


def test_the_old_flags():
    assert 0 < answer("split purchases.ndjson -n 12 --most-keys 20")["keys"] <= 20
    topics = answer("compare orders.ndjson payments.ndjson -n 12 --most-keys 20")["topics"]
    assert [topic["sampled"] for topic in topics] == [True, True]
    assert answer("spread orders.ndjson -n 12 --unkeyed round-robin")["assigner"] == "round-robin"
    probe = output(COMMAND, "keys-for", "-n", "12", "--probe")
    assert probe == output(COMMAND, "probe-keys", "-n", "12")
    assert probe.startswith('{"key":"probe-0"}\n')


def test_the_help_and_the_completions_do_not_have_them():
    texts = [output(COMMAND, "completions", "bash"), output(COMMAND, "--help")]
    texts += [output(COMMAND, name, "--help") for name in ("split-keys", "spread", "keys-for")]
    for word in ("doctor", "--most-keys", "--unkeyed", "--probe"):
        assert not any(word in text for text in texts), word
