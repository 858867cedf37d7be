"""The user's properties for librdkafka."""

import re
from pathlib import Path

from copartition.copy._console import CopyError, note

# A file may be shared with an application, whose group and transactions the copy must not touch.
_OWN = re.compile(
    r"group\..*|transactional\.id|isolation\.level|enable\.(auto\..*|idempotence|partition\.eof)"
    r"|auto\.(commit\..*|offset\.reset)|(request\.required\.)?acks|(message\.send\.max\.)?retries"
    r"|max\.in\.flight.*|partitioner|batch\.size|message\.max\.bytes|allow\.auto\.create\.topics"
    r"|queue\.buffering\.max\.(messages|kbytes)|compression\.level"
    r"|bootstrap\.servers|metadata\.broker\.list"
)
_JAVA = {
    "sasl.jaas.config": "sasl.username and sasl.password",
    "ssl.truststore.location": "ssl.ca.location, with a PEM file",
}


def read_properties(files: list[str], pairs: list[str]) -> dict[str, str]:
    """Returns the properties; the last of a name wins. Errors omit values, which may be secret."""
    lines = [
        (f"{file}:{number}", line)
        for file in files
        for number, line in enumerate(_text(file).split("\n"), 1)
        if line.strip() and not line.lstrip().startswith(("#", "!"))
    ]
    properties = {}
    for place, line in lines + [("-X", pair) for pair in pairs]:
        name, equals, value = (part.strip() for part in line.partition("="))
        if not equals or not re.fullmatch(r"[\w.]+", name):
            raise CopyError(f"{place}: property must be name=value, got something else")
        if name in _JAVA:
            raise CopyError(f"{place}: {name} is for Java; librdkafka needs {_JAVA[name]}")
        if re.search(r"\$\{\w+:.*\}", value):
            raise CopyError(f"{place}: {name} has a config provider of Java; write its value")
        # librdkafka accepts a topic's properties with this prefix too.
        plain = name.removeprefix("topic.")
        if _OWN.fullmatch(plain):
            note(f"{place}: ignoring {name}, which the copy sets itself")
        elif plain in ("compression.codec", "compression.type"):
            properties["compression.type"] = value
        else:
            properties[name] = value
    return properties


def _text(file: str) -> str:
    try:
        return Path(file).read_text("utf-8-sig")
    except UnicodeError:
        raise CopyError(f"{file}: properties must be UTF-8, got other bytes") from None
    except OSError as error:
        raise CopyError(f"{file}: {error.strerror}") from error
