"""Producers that place by the tenant in a key, and the commands on the topics that they write."""

import re
import shlex
import subprocess
import sys

import pytest
import staged
from drop_in_programs import Record, each_drop_in, run

# A shell would misread this separator, so each printed command must quote it.
NAME = "java+before=|"
TENANTS = [b"shop%d" % number for number in range(20)]
KEYS = [b"%s|order%d|a" % (tenant, order) for tenant in TENANTS for order in range(3)]
KEYS += [b"shop1", b"|order1"]


@pytest.fixture(scope="module")
def belongs(new_topic):
    """For 12 and for 18 partitions, where kafka-python puts the tenant of each key."""

    def place(topic):
        topic.send([key.split(b"|")[0] for key in KEYS])
        return {key: it.partition for key, it in zip(KEYS, topic.read(), strict=True)}

    return {count: place(new_topic(count)) for count in (12, 18)}


@pytest.fixture
def topic(new_topic, belongs):
    topic = new_topic(12)
    topic.send(KEYS, belongs[12].get)
    return topic


def live(topic):
    return ["-b", topic.bootstrap_servers, "-t", topic.name]


def follow(printed, command, exits=0):
    """Runs the command that a report prints under "next", in a shell."""
    [line] = re.findall(rf"^ {{6}}copartition ({command}\b.*)", printed.stdout, re.MULTILINE)
    shell = ["sh", "-c", f"{shlex.quote(staged.CLI)} {line}"]
    done = subprocess.run(shell, capture_output=True, text=True, check=False)
    assert done.returncode == exits, done.stdout + done.stderr
    return done.stdout


@each_drop_in
def test_each_drop_in_keeps_a_tenant_together(new_topic, belongs, program):
    topic = new_topic(12)
    fates = run(program, topic, [Record(key, key.hex()) for key in KEYS], NAME)
    assert {key: fates[key.hex()]["partition"] for key in KEYS} == belongs[12]
    identified = staged.answer("identify", *live(topic))
    assert identified["partitioner"] == identified["by_hand"]["partitioner"] == NAME


@pytest.mark.parametrize(("command", "exits"), [("identify", 0), ("verify", 1)])
def test_the_printed_check_passes(topic, command, exits):
    assert follow(staged.run(command, *live(topic), exits=exits), "verify").startswith("PASS")


def test_a_topic_that_grew_passes_with_its_old_count(new_topic, belongs):
    grown = new_topic(18)
    for count in (12, 18):
        grown.send(KEYS, belongs[count].get)
    verified = staged.run("verify", "-P", NAME, *live(grown), exits=1)
    assert follow(verified, "verify").startswith("PASS")


def copy(old, new, options="", exits=0):
    command = [sys.executable, "-m", "copartition.copy", old.bootstrap_servers, old.name, new.name]
    shell = ["sh", "-c", f"{shlex.join(command)} {options}"]
    done = subprocess.run(shell, capture_output=True, text=True, check=False)
    assert done.returncode == exits, done.stderr
    return done


@pytest.mark.parametrize("command", ["identify", "verify"])
@pytest.mark.parametrize("keys", [KEYS[:45:3], KEYS * 5], ids=["quiet", "busy"])
def test_the_steps_change_the_producer_without_the_cut(topic, new_topic, belongs, command, keys):
    topic.send(keys)
    report = staged.run(command, *live(topic), "--details", exits=1).stdout
    [line] = re.findall(r"copartition (settings java --like \S+)", report)
    assert f"copartition.partitioner={NAME}" in staged.run(*shlex.split(line), exits=1).stdout
    [options] = set(re.findall("copartition.copy .* NEW (-P .*)", report))
    new = new_topic(12)
    copy(topic, new, options)
    copied = sorted((it.key, it.partition) for it in new.read())
    assert copied == sorted((key, belongs[12][key]) for key in KEYS + keys)


def test_a_first_copy_needs_a_partitioner_if_java_is_not_the_topics(topic, new_topic):
    new, on_java = new_topic(12), new_topic(12)
    own = f"-P {shlex.quote(NAME)}"
    for options in ("--dry-run", ""):
        message = copy(topic, new, options, exits=2).stderr
        assert f"use {own}" in message and "use -P java --allow whole-key" in message
        message = copy(topic, new, f"-P java {options}", exits=2).stderr
        assert f"use {own}" in message and "add --allow whole-key" in message
    assert not new.read()

    copy(topic, new, own)
    copy(topic, new)

    plan = staged.answer("plan", *live(topic), "--to-partitioner", "java")
    steps = "\n".join(plan["checklists"][0]["steps"])
    [options] = set(re.findall("copartition.copy .* NEW (-P .*)", steps))
    copy(topic, on_java, options)
    copy(topic, on_java, "-P java")
    copy(on_java, new_topic(18))


def test_the_copy_moves_the_keys_that_plan_names(topic, new_topic, belongs):
    plan = staged.answer("plan", *live(topic), "--to", 18)
    moved = {key.decode() for key in KEYS if belongs[12][key] != belongs[18][key]}
    assert {it["key"] for it in plan["moved"]} == moved
    steps = "\n".join(plan["checklists"][0]["steps"])
    [options] = set(re.findall("copartition.copy BOOTSTRAP OLD NEW (-P .*)", steps))
    new = new_topic(18)
    copy(topic, new, options)
    assert {it.key: it.partition for it in new.read()} == belongs[18]


@pytest.mark.parametrize(("command", "exits"), [(["identify"], 1), (["plan", "--to", 18], 3)])
def test_a_formula_without_a_name_leads_to_split_keys(new_topic, command, exits):
    topic = new_topic(12)
    topic.send([b"id%d" % number for number in range(50)] * 2, lambda key: int(key[2:]) % 12)
    printed = staged.run(*command, *live(topic), exits=exits)
    assert "copartition identify" not in printed.stdout
    follow(printed, "split-keys")
