"""Times the commands on a live topic beside kcat, which only reads it, and measures their memory.

`python live.py COPARTITION`, with a broker in KAFKA_BOOTSTRAP_SERVERS. Prints one line per version, and one per cell:
what is measured, the topic, the candidate, and its value in each round.
"""

import json
import os
import subprocess
import sys
import time

from kafka.admin import KafkaAdminClient, NewTopic

PARTITIONS = 12
RECORDS = 24_000_000
KEYS = 8_000_000
ROUNDS = 3
TOPIC = "customers"
MOST_MEGABYTES = 150
COMMANDS = {
    "identify": [],
    "split-keys": [],
    "verify": [],
    "spread": [],
    "plan": ["--to", "24"],
    "compare": ["-t", TOPIC],
}


def main():
    (copartition,) = sys.argv[1:]
    servers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
    topic = ["-b", servers, "-t", TOPIC]
    print("version", "kcat", output(["kcat", "-V"]).split("Version ")[1].split()[0], sep="\t")
    admin = KafkaAdminClient(bootstrap_servers=servers)
    admin.create_topics([NewTopic(TOPIC, PARTITIONS, 1)])
    admin.close()
    fill(topic)
    # This warms the broker up too. A reader that stopped early would look fast.
    assert json.loads(output([copartition, "verify", *topic, "--format", "json"]))["records"] == RECORDS

    commands = {name: [copartition, name, *topic, *more] for name, more in COMMANDS.items()}
    commands["kcat"] = ["kcat", "-C", *topic, "-o", "beginning", "-e", "-q"]
    rounds = [{name: measure(command) for name, command in commands.items()} for _ in range(ROUNDS)]
    print("unit", "peak memory", "megabytes", sep="\t")
    for name in commands:
        seconds, megabytes = zip(*(measured[name] for measured in rounds))
        records = RECORDS * commands[name].count(TOPIC)
        show("time per record", name, [it / records * 1e9 for it in seconds])
        show("peak memory", name, megabytes)
    show("peak memory", f"{MOST_MEGABYTES} MB", [MOST_MEGABYTES] * ROUNDS)


def fill(topic):
    """Sends the records with kcat, placed as Java places them."""
    settings = ["-X", "linger.ms=20", "-X", "partitioner=murmur2_random", "-X", "enable.idempotence=true"]
    with subprocess.Popen(["kcat", "-P", *topic, "-K:", *settings], stdin=subprocess.PIPE) as kcat:
        for start in range(0, RECORDS, 1000):
            numbers = range(start, start + 1000)
            kcat.stdin.write(b"".join(b"customer-%d:%020d\n" % (n % KEYS, n) for n in numbers))
    assert kcat.returncode == 0, "kcat did not send everything"


def measure(command):
    """Returns the seconds that a command takes, and its largest resident set in megabytes."""
    silent = [(os.POSIX_SPAWN_OPEN, 1, os.devnull, os.O_WRONLY, 0)]
    started = time.perf_counter()
    _, status, usage = os.wait4(os.posix_spawnp(command[0], command, os.environ, file_actions=silent), 0)
    assert status == 0, command
    return time.perf_counter() - started, usage.ru_maxrss * 1024 / 1e6


def show(what, candidate, values):
    print(what, "24 million records", candidate, ",".join(f"{it:.2f}" for it in values), sep="\t")


def output(command):
    return subprocess.check_output(command, stdin=subprocess.DEVNULL, text=True)


if __name__ == "__main__":
    main()
