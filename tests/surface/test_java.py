"""The jar: its public classes with their methods and constants."""

import re
import shutil
import zipfile

import pytest
from surface import STAGE, assert_only_grows, output

JAR = STAGE / "java/copartition.jar"


def offered():
    with zipfile.ZipFile(JAR) as jar:
        names = [re.fullmatch(r"(io/github/copartition/\w+)\.class", it) for it in jar.namelist()]
    listing = output("javap", "-public", "-constants", "-cp", JAR, *[it[1] for it in names if it])
    for head, body in re.findall(r"^(public .*?) \{\n(.*?)^\}", listing, re.M | re.S):
        name = re.search(r"io\.github\.copartition\.(\w+)", head)[1]
        yield f"{name}: {head}"
        yield from (f"{name}: {member.strip()}" for member in body.splitlines())


@pytest.mark.skipif(not shutil.which("mvn"), reason="needs Java and Maven")
def test_java_keeps_its_classes_and_methods():
    lines = list(offered())

    def has_gained_interfaces(old):
        return any(line.startswith((f"{old} implements ", f"{old}, ")) for line in lines)

    assert_only_grows("java", lines, has_gained_interfaces)
