"""Runs Java programs with the staged jar in a framework, such as Kafka Streams or Spring Boot.

COPARTITION_FRAMEWORKS names a list of those that are downloaded, as `installed.py` reads it: the
`name` with a version, and the entries of the `class_path`. Most are only there with `--all`.
"""

import os
import re
import subprocess

import pytest
from installed import listed, parts
from kafka_broker import JVM_OPTIONS, TARGET

JAR = TARGET / "stage/java/copartition.jar"
PROGRAMS = TARGET.parent / "tests/interop/clients/jvm"
FRAMEWORKS = listed("COPARTITION_FRAMEWORKS", "frameworks.ndjson")


def versions_of(name):
    """Returns the class path of each version as a parameter for pytest."""
    return [
        pytest.param(framework["class_path"], id=framework["name"])
        for framework in FRAMEWORKS
        if parts(framework["name"])[0] == name
    ]


def shown_settings(prefix):
    """Returns the settings with this prefix that the page about Java's client shows."""
    page = (TARGET.parent / "docs/drop-in/kafka-clients.md").read_text("utf-8")
    settings = dict(re.findall(rf"^'?({re.escape(prefix)}[\w.]+)'? ?= ?'?([\w.]+)", page, re.M))
    assert len(settings) == 2, settings
    return settings


def compiled(class_path, folder, program, *others, sources=PROGRAMS):
    """Compiles a program of `sources` into a folder, and returns the command that starts it."""
    joined = os.pathsep.join([str(folder), str(JAR), *class_path])
    options = ["-J-XX:TieredStopAtLevel=1", "-proc:none", "-nowarn", "-d", folder, "-cp", joined]
    subprocess.run(["javac", *options, sources / f"{program}.java", *others], check=True)
    return ["java", *JVM_OPTIONS, "-cp", joined, program]
