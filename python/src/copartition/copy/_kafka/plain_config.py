"""Reads client properties if the package was built without the topic analysis.

Such a build cannot translate Java's properties or run a token command, so only librdkafka's own
`name=value` properties work. `login.py` uses this module as its fallback.
"""

import re
from collections.abc import Sequence
from pathlib import Path

from copartition.copy._shared.console import NEEDS_ANALYSIS, CopyError

# A reference to one of Java's config providers, such as `${file:/etc/secrets:password}`.
_CONFIG_PROVIDER_REFERENCE = re.compile(r"\$\{\w+:.*\}")


def read_plain_properties(
    files: Sequence[str], pairs: Sequence[str], token_command: str | None
) -> dict[str, str]:
    """Returns the properties of the -F `files` and the -X `pairs`. A name's last value wins.

    Errors omit values, which may be secret.
    """
    if token_command is not None:
        raise CopyError(f"--token-command {NEEDS_ANALYSIS}")
    lines = [
        (f"{file}:{number}", line)
        for file in files
        for number, line in enumerate(_read_text(file).split("\n"), 1)
        if line.strip() and not line.lstrip().startswith(("#", "!"))
    ]

    properties = {}
    for location, line in lines + [("-X", pair) for pair in pairs]:
        name, equals, value = (part.strip() for part in line.partition("="))
        if not equals or not re.fullmatch(r"[\w.]+", name):
            raise CopyError(f"{location}: property must have the form name=value")
        is_java_property = name.startswith(("sasl.jaas.", "ssl.truststore."))
        if is_java_property or _CONFIG_PROVIDER_REFERENCE.search(value):
            raise CopyError(f"{location}: Java's form of {name} {NEEDS_ANALYSIS}")
        properties[name] = value
    return properties


def _read_text(file: str) -> str:
    """Returns the text of a UTF-8 file, without a byte order mark."""
    try:
        return Path(file).read_text("utf-8-sig")
    except UnicodeError:
        raise CopyError(f"{file}: properties must be UTF-8, got other bytes") from None
    except OSError as error:
        raise CopyError(f"{file}: {error.strerror}") from error
