"""Times how long a program waits for the package, and for a large answer.

Prints one line per version, and one per cell: what is timed, the number of keys, the candidate, and its milliseconds
in each round.
"""

import subprocess
import sys
import time

import copartition

ROUNDS = 40
ALLOWED = 5
KEYS = 100_000


def main():
    print("version", "CPython", sys.version.split()[0], sep="\t")
    imports = {"import copartition": "import copartition", "start and 5 ms": ""}
    show("import", "-", {name: [] for name in imports}, lambda name: started(imports[name]))
    keys = [f"user-{n}" for n in range(KEYS)]
    asked = {
        "plan": lambda: copartition.plan(12, to=24, keys=keys),
        "plan and its moved keys": lambda: [it.key for it in copartition.plan(12, to=24, keys=keys).moved],
    }
    show("answer", "1e5", {name: [] for name in asked}, lambda name: timed(asked[name]))


def show(what, size, times, time):
    print("unit", what, "milliseconds", sep="\t")
    for round_ in range(ROUNDS):
        for name in sorted(times, reverse=round_ % 2 == 1):
            times[name].append(time(name))
    for name, values in times.items():
        print(what, size, name, ",".join(f"{value:.3f}" for value in values), sep="\t")


def started(program):
    """Starts Python as a service does, and adds what the import may take to a start without it."""
    milliseconds = timed(lambda: subprocess.run([sys.executable, "-P", "-c", program], check=True))
    return milliseconds if program else milliseconds + ALLOWED


def timed(call):
    begun = time.perf_counter_ns()
    call()
    return (time.perf_counter_ns() - begun) / 1e6


main()
