"""Tests a wheel that was built without the topic analysis functions (`--no-default-features`).

The file name does not start with `test_`, so pytest runs it only when it is named explicitly.
"""

import pytest

import copartition

# The arguments `keys`, `observed` and `partitions`.
RECORDS = (["user-3"], [5], 6)
ARGUMENTS_BY_FUNCTION = {
    "check_config": ("librdkafka",),
    "choose_key": ([{"id": 1}],),
    "compare": (copartition.Topic("a", *RECORDS), copartition.Topic("b", *RECORDS)),
    "explain": ("user-3", 6),
    "identify": RECORDS,
    "keys_for": (6,),
    "plan": (6,),
    "probe_keys": (6,),
    "split_keys": RECORDS,
    "spread": (["user-3"], 6),
    "verify": RECORDS,
}


@pytest.mark.parametrize("name", ARGUMENTS_BY_FUNCTION)
def test_an_analysis_function_raises_an_error_with_install_instructions(name: str) -> None:
    with pytest.raises(copartition.Error, match="install it again without build-args") as raised:
        getattr(copartition, name)(*ARGUMENTS_BY_FUNCTION[name])
    assert raised.value.code == "no_analysis"


def test_every_name_can_still_be_imported() -> None:
    assert all(hasattr(copartition, name) for name in copartition.__all__)
