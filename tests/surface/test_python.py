"""The Python package, as griffe reads it. stubtest compares its stubs with the native module."""

import griffe
from surface import ROOT, assert_only_grows

Kind = griffe.ParameterKind
POSITIONAL = (Kind.positional_only, Kind.positional_or_keyword)


def calls(path, function):
    """Yields lines that stay true if a function gets optional parameters, and only then."""
    parameters = [it for it in function.parameters if it.name not in ("self", "cls")]
    positional = [it for it in parameters if it.kind in POSITIONAL]
    needed = [it for it in parameters if it.required and "var" not in it.kind.name]
    keywords = "".join(f", {it.name}=" for it in needed if it.kind is Kind.keyword_only)
    for count in range(sum(it.required for it in positional), len(positional) + 1):
        names = ("_" if it.kind is Kind.positional_only else it.name for it in positional[:count])
        yield f"{path}({', '.join(names)}{keywords})"
    for it in parameters:
        if it.kind is Kind.keyword_only:
            yield f"{path}(..., {it.name}=)"
        if it.default is not None and "var" not in it.kind.name:
            yield f"{path}: {it.name} is {it.default} by default"


def is_public(name, member):
    owner = member.parent
    if owner.is_class:
        return not name.startswith("_") or name.endswith("__")
    if member.is_alias:
        return name in (owner.exports or ())
    if member.is_module or not owner.exports:
        return not name.startswith("_")
    return name in owner.exports


def items(path, owner):
    for name, member in owner.all_members.items():
        if not is_public(name, member):
            continue
        own = f"{path}.{name}"
        yield own
        if any(str(it.value) == "takes_unkeyed" for it in getattr(member, "decorators", ())):
            yield f"{own}(..., unkeyed=)"
        if member.is_function:
            for function in member.overloads or [member]:
                yield from calls(own, function)
        elif member.is_class or member.is_module:
            yield from items(own, member.final_target if member.is_alias else member)


def add_overloaded(owner):
    """griffe has no member for a function of a stub that only has overloads."""
    for name, overloads in owner.overloads.items():
        if overloads and name not in owner.members:
            owner.set_member(name, overloads[0])
            overloads[0].overloads = overloads
    for member in owner.members.values():
        if not member.is_alias and (member.is_module or member.is_class):
            add_overloaded(member)


def offered(root):
    package = griffe.load("copartition", search_paths=[root / "python/src"], allow_inspection=False)
    add_overloaded(package)
    return items("copartition", package)


def test_python_keeps_its_names_and_signatures():
    assert_only_grows("python", offered(ROOT))
