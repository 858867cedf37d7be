"""Tests the copier with a library that was built without the topic analysis functions.

The file name does not start with `test_`, so pytest runs it only when it is named explicitly.
"""

import pytest

from copartition import Partitioner
from copartition_copier._kafka.login import Login
from copartition_copier._shared.console import CopyError
from copartition_copier._write.hashed_input import partition_keys, print_hashed_input


def test_whole_keys_are_partitioned(capsys: pytest.CaptureFixture[str]) -> None:
    java = Partitioner("java", 6)
    print_hashed_input(java)
    assert capsys.readouterr().err == ""
    assert partition_keys(java, [b"user-1", b"user-3"]) == [2, 5]


def test_a_partitioner_that_hashes_a_part_of_the_key_names_the_complete_build() -> None:
    with pytest.raises(CopyError, match="install it again without build-args"):
        partition_keys(Partitioner("maxwell", 6), [b'{"database": "shop"}'])


def test_java_properties_are_translated() -> None:
    module = "org.apache.kafka.common.security.plain.PlainLoginModule"
    jaas = f'sasl.jaas.config={module} required username="ann" password="a=b";'
    properties = Login([], ["security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", jaas]).properties
    assert (properties["sasl.username"], properties["sasl.password"]) == ("ann", "a=b")
