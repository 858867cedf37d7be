"""Creates producers in a subinterpreter, as mod_wsgi does by default."""

import subprocess
import sys

import pytest

RUN_IN_SUBINTERPRETER = """
import sys, _interpreters
sys.exit(_interpreters.run_string(_interpreters.create("legacy"), sys.argv[1]))
"""
CHECK_PRODUCER = """
import confluent_kafka, copartition.confluent

def check(**options):
    conf = {"test.mock.num.brokers": 1, "log_level": 0}
    producer = copartition.confluent.Producer(conf, **options)
    print("created", len(producer), flush=True)
"""


def run_in_subinterpreter(statement: str) -> str:
    command = [sys.executable, "-c", RUN_IN_SUBINTERPRETER, CHECK_PRODUCER + statement]
    return subprocess.check_output(command, text=True, timeout=120)


@pytest.mark.parametrize("options", ["topics={'orders': 'java'}", "partitioner='kafkajs@1'"])
def test_a_producer_with_the_plugin_is_created(options: str) -> None:
    assert run_in_subinterpreter(f"check({options})") == "created 0\n"


def test_a_producer_without_the_plugin_is_created() -> None:
    assert run_in_subinterpreter("check(partitioner='java')") == "created 0\n"


def test_the_plugin_loads_on_a_thread_that_the_subinterpreter_started() -> None:
    statement = """
import threading
thread = threading.Thread(target=lambda: check(topics={'orders': 'java'}))
thread.start()
thread.join()
"""
    assert run_in_subinterpreter(statement) == "created 0\n"
