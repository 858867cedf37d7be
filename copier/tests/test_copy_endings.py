"""Tests when the topic copier ends a transaction, and with which status the program exits."""

import os
import re
import socketserver
import subprocess
import sys
import threading
from importlib import metadata
from types import SimpleNamespace
from unittest import mock

import pytest

from copartition_copier import _main as program
from copartition_copier._write.pacer import TransactionPacer

# This runs the copier with threads that end late, as on a busy machine. Exit handlers run in
# reverse order, so the clients are counted after the copier's own handlers.
COUNT_CLIENTS_AT_EXIT = """
import atexit, gc, runpy, threading, time
from confluent_kafka.admin import AdminClient

def run_slowly(thread):
    thread._target(*thread._args)
    time.sleep(1)
    del thread._target

threading.Thread.run = run_slowly
atexit.register(lambda: print(sum(type(value) is AdminClient for value in gc.get_objects())))
runpy.run_module("copartition.copy", run_name="__main__")
"""

# This presses Ctrl-C while confluent-kafka's constructor waits for the first token.
INTERRUPT_CONSTRUCTOR = """
import _thread, signal, sys, time
from confluent_kafka import Producer
from copartition_copier import _main as program

def get_token(config):
    _thread.interrupt_main()
    time.sleep(0.2)
    return "token", time.time() + 600

signal.signal(signal.SIGINT, signal.default_int_handler)
login = {"security.protocol": "sasl_plaintext", "sasl.mechanism": "OAUTHBEARER"}
program._run = lambda options: Producer(login, oauth_cb=get_token)
sys.exit(program.main(["b", "old", "new"]))
"""


class RejectCertificate(socketserver.StreamRequestHandler):
    """Answers a TLS handshake with the fatal alert `bad_certificate`."""

    def handle(self) -> None:
        header = self.rfile.read(5)
        self.rfile.read(int.from_bytes(header[3:]))
        self.wfile.write(bytes.fromhex("15 0303 0002 02 2a"))


class ThrottledProducer:
    """A producer on a simulated clock that sends `burst` bytes at once, then `rate` per second."""

    def __init__(self, rate: int, burst: int) -> None:
        self.rate, self.credit, self.now = rate, float(burst), 0.0
        self.queue: list[bytes] = []

    def flush(self, seconds: float) -> int:
        """Advances the clock, delivers what the quota allows, and returns the queue's length."""
        self.now += seconds
        self.credit += seconds * self.rate
        # Small records overtake large ones, as those for another broker can.
        self.queue.sort(key=len, reverse=True)
        while self.queue and len(self.queue[-1]) <= self.credit:
            self.credit -= len(self.queue.pop())
        return len(self.queue)

    def copy(
        self, chunk: list[bytes], chunks: int, max_records: int = 10**5, partitions: int = 6
    ) -> list[tuple[float, int]]:
        """Sends `chunk` `chunks` times, and returns the seconds and records of each transaction."""
        pacer = TransactionPacer(
            ((chunk, b"%d" % (index + 1)) for index in range(chunks)), self.flush, partitions
        )
        transactions, taken = [], 0
        with mock.patch(
            "copartition_copier._write.pacer.time", SimpleNamespace(monotonic=lambda: self.now)
        ):
            while pacer.has_more:
                began, before = self.now, taken
                for contents in pacer.next_transaction(max_records, 10):
                    self.queue += contents
                    taken += 1
                while self.flush(0.1):
                    pass
                assert int(pacer.rank) == taken
                transactions.append((self.now - began, (taken - before) * len(chunk)))
        assert taken == chunks
        return transactions


@pytest.mark.parametrize("rate", [5_000, 40_000, 500_000])
@pytest.mark.parametrize("sizes", [[8000] * 4, [10, 10, 10, 32_000]])
def test_a_transaction_ends_in_time_under_a_quota(rate: int, sizes: list[int]) -> None:
    transactions = ThrottledProducer(rate, 10 * rate).copy(
        [bytes(size) for size in sizes], rate // 300
    )
    assert all(10 <= seconds < 30 for seconds, _ in transactions[:-1]) and len(transactions) > 2


def test_a_sudden_drop_to_40_kb_per_second_stays_within_the_default_timeout() -> None:
    transactions = ThrottledProducer(40_000, 12_000_000).copy([bytes(32_000)], 560)
    assert transactions[0][0] < 70 and transactions[1][0] < 70 and transactions[2][0] < 30


@pytest.mark.parametrize("large_bytes", [2_000, 20_000, 500_000])
def test_a_few_large_records_do_not_keep_the_queue_nearly_empty(large_bytes: int) -> None:
    held, lengths = 0, []

    def flush(seconds: float) -> int:
        nonlocal held
        lengths.append(held)
        held = max(held - 10, 0)
        return held

    chunk = [bytes(200)] * 60 + [bytes(large_bytes)]
    pacer = TransactionPacer(((chunk, b"") for _ in range(1000)), flush, 200)
    for contents in pacer.next_transaction(10**6, 3600):
        held += len(contents)
    # On average, at least 1 MB of the transaction's 14 to 16 MB is in the queue.
    mean_record_bytes = sum(map(len, chunk)) / len(chunk)
    assert sum(lengths) / len(lengths) * mean_record_bytes > 1_000_000


def test_a_wide_topic_has_a_longer_queue_that_still_drains_at_5_kb_per_second() -> None:
    transactions = ThrottledProducer(5_000, 0).copy([bytes(8000)] * 4, 40, partitions=5000)
    assert all(60 < seconds < 90 for seconds, _ in transactions[:-1]) and len(transactions) > 2


def test_without_a_quota_only_records_and_bytes_end_a_transaction() -> None:
    fast, chunk = ThrottledProducer(10**10, 0), [bytes(8192)] * 4
    assert [records for _, records in fast.copy(chunk, 600)] == [2048, 352]
    assert [records for _, records in fast.copy(chunk, 5, max_records=11)] == [8, 8, 4]


@pytest.mark.parametrize(
    ("version", "status"), [("2.9.0", 2), ("2.16.0", 2), ("2.16.1", 0), ("3.0.0rc1", 0)]
)
def test_a_client_older_than_the_package_allows_is_refused(
    version: str, status: int, capsys: pytest.CaptureFixture[str]
) -> None:
    [required] = re.findall(
        r"confluent-kafka>=([\d.]+)", str(metadata.requires("copartition-copier"))
    )
    client = SimpleNamespace(__spec__=True, __version__=version, libversion=lambda: (version, 0))
    with (
        mock.patch.dict(sys.modules, confluent_kafka=client),
        mock.patch.object(program, "_run", return_value=0),
    ):
        assert program.main(["b", "old", "new", "--check"]) == status
    assert (f"{required} or later, got {version}" in capsys.readouterr().err) == bool(status)


@pytest.mark.parametrize("kind", [ImportError, MemoryError, SystemError, BaseException])
def test_an_unexpected_error_is_not_a_failed_check(
    kind: type[BaseException], capsys: pytest.CaptureFixture[str]
) -> None:
    with mock.patch.object(program, "_require_client", side_effect=kind("odd")):
        assert program.main(["b", "old", "new", "--check"]) == 2
    assert f"{kind.__name__}: odd" in capsys.readouterr().err


@pytest.mark.skipif(sys.platform == "win32", reason="needs a pseudo-terminal")
def test_a_closed_terminal_does_not_change_the_exit_status() -> None:
    controller, terminal = os.openpty()
    os.close(controller)
    command = [sys.executable, "-m", "copartition.copy", "b", "old", "new", "-P", "misspelled"]
    with open(terminal, "wb") as closed:
        assert subprocess.run(command, stderr=closed, timeout=120).returncode == 2


@pytest.mark.parametrize("flags", [[], ["--check"]])
def test_no_client_is_left_to_crash_or_hang_after_a_refused_login(flags: list[str]) -> None:
    with socketserver.TCPServer(("127.0.0.1", 0), RejectCertificate) as server:
        threading.Thread(target=server.serve_forever).start()
        address = f"127.0.0.1:{server.server_address[1]}"
        arguments = [address, "old", "new", "-Xsecurity.protocol=ssl", *flags]
        command = [sys.executable, "-c", COUNT_CLIENTS_AT_EXIT, *arguments]
        try:
            copier = subprocess.run(command, capture_output=True, text=True, timeout=120)
        finally:
            server.shutdown()
    assert "cannot log in" in copier.stderr
    assert (copier.returncode, copier.stdout) == (2, "0\n")


def test_ctrl_c_inside_the_client_is_not_an_unexpected_error() -> None:
    command = [sys.executable, "-c", INTERRUPT_CONSTRUCTOR]
    copier = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert copier.returncode == 130, copier.stderr
    assert "Traceback" not in copier.stderr
