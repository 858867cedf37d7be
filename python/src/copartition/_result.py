"""The base of the results: views of an answer's JSON."""

from __future__ import annotations

import json
import os
from keyword import iskeyword
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from _typeshed import StrPath


class Result:
    """An answer or a part of it. Its fields cannot be changed."""

    def __init__(self, given: dict[str, Any]) -> None:
        """Takes the JSON object."""
        self._given = given

    def to_dict(self) -> dict[str, Any]:
        """Returns the same as JSON, as the command prints it with `--format json`.

        >>> copartition.plan(6, to=12).to_dict()['expected_share']
        0.5
        """
        copy: dict[str, Any] = json.loads(json.dumps(self._given))
        return copy

    def _made(self, kind: Any, name: str) -> Any:
        """Returns a field as a result or a list of results. They are made only once."""
        made = vars(self)
        if name not in made:
            given: Any = self._given.get(name)
            is_list = isinstance(given, list)
            made[name] = [kind(it) for it in given] if is_list else given and kind(given)
        return made[name]

    def __bool__(self) -> bool:
        """False for the comparison of two topics, unless they are co-partitioned."""
        return bool(self._given.get("copartitioned", "yes") == "yes")

    def __eq__(self, other: object) -> bool:
        return type(self) is type(other) and vars(other)["_given"] == self._given

    def __repr__(self) -> str:
        fields = (
            f"{name}{'_' * iskeyword(name)}={short(value)}" for name, value in self._given.items()
        )
        return f"{type(self).__name__}({', '.join(fields)})"


class Answer(Result):
    """The whole answer of a function. It prints as one sentence; `report` has more."""

    def __init__(
        self, given: dict[str, Any], texts: tuple[str, str, str, str], passed: bool = True
    ) -> None:
        """Takes the report as a sentence, as text, as a part of a page and as a page."""
        super().__init__(given)
        self._texts = texts
        self._passed = passed

    @property
    def report(self) -> str:
        """The report as text, with the numbered repair steps if there is a fault.

        >>> print(copartition.split_keys(['a', 'b'], [0, 1], 6).report)
        the topic: each key is on one partition (2 keys checked)
        <BLANKLINE>
        """
        return self._texts[1]

    def __bool__(self) -> bool:
        """Whether a check passed, so that `assert copartition.verify(...)` means what it says.

        The results of `verify`, `compare`, `split_keys`, `identify`, `plan` and `check_config` are
        true only if their `passed` is `True`: "cannot tell" is false. All others are true.

        >>> bool(copartition.verify(['user-1', 'user-3'], [2, 0], 6))
        False
        """
        return self._passed

    def to_html(self, path: StrPath) -> None:
        """Writes the report as a page: one file that needs no network.

        Only you can read a new file, since it has keys.

        >>> import tempfile
        >>> with tempfile.TemporaryDirectory() as folder:
        ...     copartition.plan(6, to=12).to_html(f'{folder}/plan.html')
        """
        with open(path, "w", encoding="utf-8", opener=private) as page:
            page.write(self._texts[3])

    def _repr_html_(self) -> str:
        return self._texts[2]

    def __str__(self) -> str:
        return self._texts[0]

    def __repr__(self) -> str:
        return f"<{type(self).__name__}: {self}>"


def private(path: str, flags: int) -> int:
    """Opens a file that only its owner can read."""
    return os.open(path, flags, 0o600)


def short(value: object) -> str:
    """Shows a long list or object as its size."""
    if isinstance(value, (list, dict)) and (len(value) > 9 or len(repr(value)) > 60):
        return f"<{len(value)} item{'s' * (len(value) != 1)}>"
    return repr(value)
