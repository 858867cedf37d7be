"""The npm package, by its types. Its own tests compare them with what it exports."""

from pathlib import Path

from surface import ROOT, assert_only_grows, output


def offered(root):
    program = Path(__file__).with_name("typescript_exports.mjs")
    return output("node", program, ROOT / "target/tools/npm/surface", root / "node").splitlines()


def test_node_keeps_its_exports():
    assert_only_grows("node", offered(ROOT))
