"""The Go modules: their functions, types, fields, constants and errors."""

import os
import re
import shutil

import pytest
from surface import ROOT, assert_only_grows, output

CACHES = {
    "GOPATH": str(ROOT / "target/tools/go"),
    "GOCACHE": str(ROOT / "target/tools/go/cache"),
    "GOFLAGS": "-modcacherw",
}


def offered(module):
    text = output("go", "doc", "-all", cwd=module, env=os.environ | CACHES)
    package = text.split()[1]
    # The comments are indented with spaces, and what is inside of a declaration with a tab.
    for line in re.findall(r"^(?:(?:func|type|const) |\t[A-Z]).*", text, re.M):
        without_names = re.sub(r"(\(|, )\w+ ", r"\1", line)
        yield f"{package}: {' '.join(without_names.split()).removesuffix(' {')}"


@pytest.mark.skipif(not shutil.which("go"), reason="needs Go")
def test_go_keeps_its_functions_and_types():
    modules = [file.parent for file in (ROOT / "go").rglob("go.mod")]
    assert_only_grows("go", [line for module in modules for line in offered(module)])
