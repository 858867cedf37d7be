"""The codec of a copy, as the broker's log files show it."""

import os
from unittest import mock

import pytest
from copy_lab import Lab, Record, after_first_transaction, by_key
from kafka.record import MemoryRecords

from copartition_copier._kafka import cluster, reader
from copartition_copier._kafka.cluster import Cluster

# A codec's index is its number in the attributes of a batch.
CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]
RECORDS = [Record(b"key-%d" % n, b'{"status":"shipped"}' * 50, n % 2) for n in range(200)]


@pytest.fixture(scope="module")
def lab(broker):
    return Lab(broker.bootstrap_servers)


def stored_codecs(broker, topic):
    codecs = set()
    for segment in broker.folder.glob(f"data-1/{topic}-*/*.log"):
        batches = MemoryRecords(segment.read_bytes())
        while batch := batches.next_batch():
            if not batch.is_control_batch:
                codecs.add(CODECS[batch.compression_type])
    return codecs


@pytest.mark.parametrize(
    ("old_codecs", "flags", "expected"),
    [
        *(([codec], [], codec) for codec in CODECS),
        (["zstd", "none"], [], "zstd"),
        (["none", "lz4"], [], "lz4"),
        (["lz4"], ["-X", "compression.type=none"], "none"),
        (["none"], ["-X", "compression.codec=lz4"], "lz4"),
    ],
)
def test_the_copy_has_the_old_codec_or_else_gzip(lab, broker, old_codecs, flags, expected):
    old, new = lab.topic(2), lab.topic(1)
    for codec in old_codecs:
        lab.send(old, RECORDS, codec, transaction=old).commit_transaction(120)
    assert stored_codecs(broker, old) == set(old_codecs)
    assert f"with compression.type={expected}" in lab.run(old, new, "-P", "java", *flags)
    assert stored_codecs(broker, new) == {expected}
    assert by_key(lab.read(new)) == by_key(lab.read(old))


def hide_batches(lab, topic, codecs):
    """Writes one compressed record for each codec, at offsets that no sample reaches."""
    filler = [Record(b"key-%d" % number, b"v" * 1000) for number in range(500)]
    for codec in [*codecs, *["none"] * (8 - len(codecs))]:
        lab.send(topic, filler[:250])
        lab.send(topic, [Record(b"job", bytes(1000))], codec)
        lab.send(topic, filler[250:])
    return 8 * (len(filler) + 1)


@pytest.mark.parametrize(("hidden", "expected"), [(["zstd"], "zstd"), (["lz4", "zstd"], "gzip")])
def test_a_codec_that_the_samples_miss_is_found_before_any_write(lab, broker, hidden, expected):
    old, new = lab.topic(1), lab.topic(2)
    count = hide_batches(lab, old, hidden)
    printed = lab.run(old, new, "-P", "java", "-X", "max.partition.fetch.bytes=1000")
    assert f"switching to {expected}" in printed and f"copied {count:,} records" in printed
    assert stored_codecs(broker, new) == {expected}
    assert by_key(lab.read(new)) == by_key(lab.read(old))


def test_a_resumed_copy_can_change_its_codec(lab, broker):
    def interrupt():
        raise KeyboardInterrupt

    old, new = lab.topic(1, [Record(b"k", b"%d" % number) for number in range(20)]), lab.topic(2)
    with after_first_transaction(interrupt):
        lab.run(old, new, "-P", "java", "--transaction-records=10", status=130)
    count = hide_batches(lab, old, ["none", "lz4"])
    printed = lab.run(old, new, "-X", "max.partition.fetch.bytes=1000")
    assert f"copied {count + 10:,} records" in printed
    assert stored_codecs(broker, new) == {"none", "lz4"}
    assert by_key(lab.read(new)) == by_key(lab.read(old))


def test_the_readers_log_is_printed_only_on_request(lab):
    old, new = lab.topic(2, RECORDS), lab.topic(1)
    assert "#consumer" not in lab.run(old, new, "--dry-run")
    assert "Sent FetchRequest" in lab.run(old, new, "--dry-run", "-X", "debug=protocol")


def test_fetches_fit_the_users_limit_for_responses(lab):
    old, new = lab.topic(2, RECORDS * 25), lab.topic(2)
    for flags in ([], ["--check"]):
        lab.run(old, new, "-X", "receive.message.max.bytes=2097152", *flags)


def test_a_zstd_batch_above_the_users_limit_names_that_limit(lab):
    old, new = lab.topic(1), lab.topic(1)
    lab.send(old, [Record(b"k", bytes(3_000_000))], "zstd")
    setting = "receive.message.max.bytes"
    assert f"must fit {setting}" in lab.refusal(old, new, "-X", f"{setting}=2097152")
    assert "copied 1 record" in lab.run(old, new, "-X", f"{setting}=20000000")


@pytest.mark.parametrize("codec", ["none", "zstd"])
def test_a_record_that_fits_only_if_compressed_is_copied_with_gzip(lab, broker, codec):
    old, new = lab.topic(1), lab.topic(1, config={"max.message.bytes": "10000"})
    lab.send(old, [Record(b"k", bytes(100_000))], codec)
    assert "copied 1 record" in lab.run(old, new, "-P", "java")
    assert stored_codecs(broker, new) == {"gzip"}
    lab.send(old, [Record(b"k", os.urandom(100_000))])
    assert "too little for the largest record" in lab.refusal(old, new)


@pytest.mark.parametrize(
    ("last_codec", "count", "is_large"),
    [("none", 1000, True), ("none", 999, False), ("gzip", 1000, False)],
)
def test_only_a_long_uncompressed_read_has_large_fetches(lab, last_codec, count, is_large):
    old, new = lab.topic(2, [Record(b"k", b"v")] * (count - len(RECORDS))), lab.topic(1)
    lab.send(old, RECORDS, last_codec)
    original = Cluster.create_consumer
    with mock.patch.object(Cluster, "create_consumer", autospec=True, side_effect=original) as spy:
        lab.run(old, new, "--check", status=1)
    largest = max(call.kwargs.get("fetch_bytes", 0) for call in spy.call_args_list)
    assert (largest > cluster.DEFAULT_FETCH_BYTES) == is_large


def test_highly_compressed_records_are_read_in_small_fetches_and_batches(lab):
    old, new = lab.topic(1), lab.topic(1)
    lab.send(old, [Record(b"k", os.urandom(200) + bytes(50_000))] * 1000, "zstd")
    original = Cluster.create_consumer
    with (
        mock.patch.object(Cluster, "create_consumer", autospec=True, side_effect=original) as spy,
        mock.patch.object(reader, "_take_records", wraps=reader._take_records) as take,
    ):
        lab.run(old, new, "--check", status=1)
    assert max(call.kwargs.get("fetch_bytes", 0) for call in spy.call_args_list) < 200_000
    assert max(len(call.args[1]) for call in take.call_args_list) < 100
