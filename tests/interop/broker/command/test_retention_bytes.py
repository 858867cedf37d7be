"""A topic with retention.bytes moves to fewer partitions, and must retain as much as before."""

import re
import time

import pytest
import staged
from copy_lab import Lab, Record, by_key, cleaning_broker, java
from kafka_broker import TARGET
from printed_steps import paste
from waiting import wait_until

LIMIT = 1_500_000
CONFIG = {"retention.bytes": str(LIMIT), "segment.bytes": "1048576"}
WARNING = "until you have measured"
PAGE = (TARGET.parent / "docs/tasks/new-topic.md").read_text("utf-8")


@pytest.fixture(scope="module")
def broker():
    with cleaning_broker() as broker:
        yield broker


def create_records(count, partitions):
    """Returns records that the copier counts as 1,000 bytes each."""
    keys, now = [b"user-%05d" % number for number in range(count)], int(time.time() * 1000)
    return [Record(key, bytes(978), java(key, partitions), now) for key in keys]


def largest_partition(broker, topic):
    """Adds up the log files, as kafka-log-dirs.sh does. test_cutover.py runs that script itself."""
    directories = broker.folder.glob(f"data-1/{topic}-*")
    return max(sum(log.stat().st_size for log in path.glob("*.log")) for path in directories)


def plan_steps(lab, topic, partitions):
    done = staged.run("plan", "-b", lab.bootstrap, "-t", topic, "--to", partitions, "--details")
    return re.split(r"\n\d+\. ", done.stdout)[1:]


def follow(lab, broker, steps, new):
    """Takes the steps that concern the topics, and returns the limit that the new topic gets."""
    limit, printed_limits = None, set()
    for step in steps:
        text = " ".join(step.split())
        if text.startswith("Create"):
            config = dict(re.findall(r"--config '?([\w.]+)=([^\s']+)", text))
            lab.topic(int(re.search(r"--partitions (\d+)", text)[1]), config=config, name=new)
        elif text.startswith(("Copy", "Check the copy")):
            done = paste(step, "", new)
            assert done.returncode == 0, done.stdout + done.stderr
            assert (WARNING in done.stderr) == text.startswith("Copy")
            printed_limits.update(map(int, re.findall(r"at least (\d+)", done.stderr)))
        elif text.startswith("Compare the size"):
            assert "kafka-log-dirs.sh" in text
            compared_limit = int(re.search(r"retention\.bytes \((\d+)\)", text)[1])
            printed_limits.add(compared_limit)
            if largest_partition(broker, new) > compared_limit:
                limit = largest_partition(broker, new) + 1
        elif text.startswith("Restore"):
            restored_limit = int(re.search(r"retention\.bytes=(\d+)", text)[1])
            assert printed_limits == {restored_limit}
            limit = limit or restored_limit
            lab.configure(new, "retention.bytes", limit)
    return limit


def test_a_topic_moves_to_fewer_partitions_grows_and_goes_back(broker):
    lab, sent = Lab(broker.bootstrap_servers), create_records(12_000, 12)
    old, new = lab.topic(12, sent, CONFIG), "fewer"
    assert follow(lab, broker, plan_steps(lab, old, 4), new) == 3 * LIMIT

    # The old topic had room for these records too, but 4 partitions with its limit do not.
    more = create_records(4_000, 4)
    lab.send(new, more)
    sent += more
    with_old_limit = lab.topic(4, lab.read(new), CONFIG)
    wait_until(lambda: all(lab.starts(with_old_limit)))
    assert by_key(lab.read(new)) == by_key(sent)

    # These records exceed the total, so retention deletes some of the copied ones. It is paused
    # while they arrive, so that it deletes in one pass and not during the check.
    more = create_records(8_000, 4)
    lab.configure(new, "retention.bytes", -1)
    lab.send(new, more)
    lab.configure(new, "retention.bytes", 3 * LIMIT)
    sent += more
    wait_until(lambda: all(lab.starts(new)))

    # The commands for going back come from the manual.
    names = {"orders": old, "orders-2": new, "PARTITIONER": "java"}
    section = PAGE.partition("## Go back")[2]
    copy_back, check = (
        [names.get(word, word) for word in command.split()]
        for command in re.findall(r"`python -m copartition\.copy \S+ (.*?)`", section)
    )
    lab.configure(old, "retention.bytes", -1)
    lab.run(*check, "--allow", "retention", status=1)
    assert f"on {old} above the measured size, and to at least {3 * LIMIT} " in lab.run(*copy_back)
    [option] = re.findall(r"--allow \w+", lab.run(*check, status=1))
    assert f"`{option}`" in section
    assert f"that only {old} has" in lab.run(*check, *option.split())

    assert largest_partition(broker, old) > LIMIT
    lab.configure(old, "retention.bytes", max(largest_partition(broker, old) + 1, 3 * LIMIT))
    # A deletion in the other topic shows that retention has run with this limit.
    starts = lab.starts(new)
    lab.configure(new, "retention.bytes", LIMIT)
    wait_until(lambda: lab.starts(new) != starts)
    assert by_key(lab.read(old)) == by_key(sent)


def test_the_steps_keep_every_record_unless_the_size_is_not_compared(broker):
    lab = Lab(broker.bootstrap_servers)
    # All these keys move to one partition, for which the same total is not enough.
    records = [record for record in create_records(30_000, 12) if java(record.key, 5) == 0]
    old = lab.topic(12, records, CONFIG)
    steps = plan_steps(lab, old, 5)

    follow(lab, broker, steps, "careful")
    follow(lab, broker, [step for step in steps if not step.startswith("Compare")], "careless")
    wait_until(lambda: any(lab.starts("careless")))
    assert not any(lab.starts(old) + lab.starts("careful"))
    assert by_key(lab.read("careful")) == by_key(lab.read(old))


def test_the_warning_starts_above_the_limit_or_if_the_size_is_unknown(broker):
    lab, config = Lab(broker.bootstrap_servers), {"retention.bytes": "100000"}
    old, new = lab.topic(1, create_records(100, 1), config), lab.topic(1)
    assert WARNING not in lab.run(old, new)
    lab.send(old, create_records(1, 1))
    assert "--allow retention" not in lab.run(old, new, "--check", status=1)
    assert "cannot tell the size" in lab.run(old, new)
    assert WARNING in lab.run(old, lab.topic(1), "--dry-run")


def test_the_warning_names_the_lowest_limit_that_the_copier_accepts(broker):
    lab = Lab(broker.bootstrap_servers)
    old, new = lab.topic(4, create_records(10, 4), {"retention.bytes": "100000"}), lab.topic(3)
    printed = lab.run(old, new, "--dry-run")
    assert f"keep retention.bytes=-1 on {new} " in printed and "at least 133334 " in printed

    too_small = lab.topic(3, config={"retention.bytes": "133333"})
    assert "with retention.bytes=133333" in lab.refusal(old, too_small)
    limited = lab.topic(3, config={"retention.bytes": "133334"})
    assert WARNING not in lab.run(old, limited)
    assert f"set retention.bytes=-1 on {limited} " in lab.run(old, limited)


def test_the_warning_does_not_lower_the_limit_for_more_partitions(broker):
    lab = Lab(broker.bootstrap_servers)
    old, new = lab.topic(2, create_records(10, 2), {"retention.bytes": "100000"}), lab.topic(8)
    lab.run(old, new)
    assert "at least 100000 " in lab.run(old, new)


def test_going_back_copies_the_rest_after_new_records_have_expired(broker):
    lab, sent = Lab(broker.bootstrap_servers), create_records(10, 2)
    old, new = lab.topic(2, sent), lab.topic(1)
    lab.run(old, new)
    expired, *kept = create_records(15, 1)[10:]
    lab.send(new, [expired, *kept])
    lab.delete_before(new, 0, lab.ends(new)[0] - len(kept))

    assert "--allow expired" in lab.refusal(new, old)
    lab.run(new, old, "--allow", "expired")
    lab.run(old, new, "--check", "--allow", "retention")
    assert by_key(lab.read(old)) == by_key(sent + kept)


def test_the_check_can_skip_the_keys_that_a_compacted_topic_has_trimmed(broker):
    lab, config = Lab(broker.bootstrap_servers), {"cleanup.policy": "compact,delete"}
    old, new = lab.topic(1, create_records(10, 1), config), lab.topic(2, config=config)
    lab.run(old, new)
    lab.delete_before(old, 0, 4)

    lab.run(old, new, "--check", status=1)
    assert f"4 records that only {new} has" in lab.run(old, new, "--check", "--allow", "expired")
