"""Reads librdkafka's own properties in a package without the analysis, which translates none."""

import re
from collections.abc import Sequence
from pathlib import Path

from copartition.copy._console import NEEDS_ANALYSIS, CopyError


def read_plain_properties(
    files: Sequence[str], pairs: Sequence[str], token_command: str | None
) -> dict[str, str]:
    """Returns the properties; the last of a name wins. Errors omit values, which may be secret."""
    if token_command is not None:
        raise CopyError(f"--token-command {NEEDS_ANALYSIS}")
    lines = [
        (f"{file}:{number}", line)
        for file in files
        for number, line in enumerate(_read_text(file).split("\n"), 1)
        if line.strip() and not line.lstrip().startswith(("#", "!"))
    ]
    properties = {}
    for place, line in lines + [("-X", pair) for pair in pairs]:
        name, equals, value = (part.strip() for part in line.partition("="))
        if not equals or not re.fullmatch(r"[\w.]+", name):
            raise CopyError(f"{place}: property must be name=value, got something else")
        if name.startswith(("sasl.jaas.", "ssl.truststore.")) or re.search(r"\$\{\w+:.*\}", value):
            raise CopyError(f"{place}: Java's form of {name} {NEEDS_ANALYSIS}")
        properties[name] = value
    return properties


def _read_text(file: str) -> str:
    try:
        return Path(file).read_text("utf-8-sig")
    except UnicodeError:
        raise CopyError(f"{file}: properties must be UTF-8, got other bytes") from None
    except OSError as error:
        raise CopyError(f"{file}: {error.strerror}") from error
