"""The topic copier's docstring lists its subpackages in the order in which they may import."""

import re
from pathlib import Path

import copartition_copier


def test_each_subpackage_imports_only_from_those_below_it() -> None:
    root = Path(copartition_copier.__file__).parent
    layers = re.findall(r"^- `(_\w+)`:", copartition_copier.__doc__ or "", re.MULTILINE)
    modules = list(root.glob("*/*.py"))
    assert layers and {module.parent.name for module in modules} == set(layers)
    for module in modules:
        imported = re.findall(r"copartition_copier\.(\w+)", module.read_text("utf-8"))
        assert set(imported) <= set(layers[layers.index(module.parent.name) :]), module
