"""A new Go module uses the library by the manual's line: without Rust, cgo or a download."""

import re

import pytest
from user import KEYS, PARTITIONS, ROOT

PROGRAM = """
package main

import (
    "fmt"
    "os"

    copartition "github.com/copartition/copartition/go"
)

func main() {
    for _, key := range os.Args[1:] {
        partition, _ := copartition.Partition([]byte(key), 6, "java")
        fmt.Println(partition)
    }
}
"""
CLIENTS = {"copsarama": "IBM/sarama", "copfranz": "twmb/franz-go", "copkafka": "segmentio/kafka-go"}


@pytest.mark.go
def test_a_new_module_places_the_keys(user, repository):
    install = re.search(r"^go mod .+", (ROOT / "docs/install.md").read_text(), re.MULTILINE)[
        0
    ].split()
    user.keep_only("go")
    user.env |= {"GOPROXY": "off"}
    (user.folder / "main.go").write_text(PROGRAM)
    user.run("go", "mod", "init", "example.invalid/app")
    user.run(*[word.replace("CHECKOUT", str(repository)) for word in install])
    user.run("go", "mod", "tidy")
    assert user.run("go", "run", ".", *KEYS).split() == PARTITIONS
    assert len(user.run("go", "list", "-m", "all").splitlines()) == 2
    user.run("go", "mod", "vendor")
    [notices] = user.folder.glob("vendor/**/LICENSE-THIRD-PARTY")
    assert "Crate: twox-hash " in notices.read_text()


@pytest.mark.parametrize("adapter", CLIENTS)
def test_an_adapter_brings_only_its_own_client(adapter):
    needed = "".join((ROOT / "go" / adapter / name).read_text() for name in ("go.mod", "go.sum"))
    assert [client for client in CLIENTS.values() if client in needed] == [CLIENTS[adapter]]


@pytest.mark.parametrize("adapter", CLIENTS)
def test_an_adapter_requires_only_the_versions_that_the_docs_name(adapter):
    """`go get` raises them without a word, and they would then be forced on every application."""
    required = (ROOT / "go" / adapter / "go.mod").read_text()
    go = re.search(r"^go (\S+)", required, re.MULTILINE)[1]
    client = re.search(rf"{CLIENTS[adapter]} v(\S+)", required)[1]
    page = (ROOT / "docs/drop-in/go.md").read_text().lower()
    assert f"requires only go {go} " in page
    assert f"{CLIENTS[adapter].partition('/')[2]} {client}" in page
