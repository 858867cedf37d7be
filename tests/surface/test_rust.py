"""The published crates, by the anchors of their documentation.

Deprecated items are not in it: `tests/deprecated.rs` of the core uses them.
"""

import re

from surface import ROOT, assert_only_grows

CRATES = ["copartition", "copartition_rdkafka"]
MEMBER = r'id="(?:method|tymethod|variant|structfield|associatedconstant)\.([\w.]+)'
# Newer compilers know more of the traits that every type has, so only these count.
TRAITS = "Clone|Copy|Debug|Default|Display|Eq|Error|Hash|Ord|Send|Sync"


def offered(docs):
    for crate in CRATES:
        index = (docs / crate / "all.html").read_text("utf-8")
        for page, name in re.findall(r'<li><a href="([^"#]+\.html)">([\w:]+)</a>', index):
            yield f"{crate}::{name}"
            text = (docs / crate / page).read_text("utf-8")
            own = re.split('id="(?:trait|synthetic)-implementations"', text)[0]
            yield from (f"{crate}::{name}::{member}" for member in re.findall(MEMBER, own))
            for trait, line in re.findall(rf'id="impl-({TRAITS})-for-(.*?)</h3>', text, re.DOTALL):
                if not line.startswith('T"') and " !" not in line:
                    yield f"{crate}::{name} is {trait}"


def test_rust_keeps_its_items():
    assert_only_grows("rust", offered(ROOT / "target/surface/doc"))
