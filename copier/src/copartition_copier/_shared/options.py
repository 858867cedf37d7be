"""Defines and parses the topic copier's command-line arguments."""

import argparse
import re
from dataclasses import dataclass
from itertools import pairwise

# The values of --allow, each with its line in --help.
ALLOW_CHOICES = {
    "differences": "NEW has other records than those copied: copy what it lacks",
    "expired": "OLD may have deleted any records, even uncopied or tombstones",
    "headers": "the check ignores headers",
    "placement": "continue although another partitioner has placed keys of NEW",
    "retention": "NEW may delete or compact records that OLD keeps",
    "split-order": "a key from two partitions or producers may be out of time order",
    "times": "times may change, and the check ignores them",
    "whole-key": "hash whole keys, although OLD is partitioned by a part of them",
    "windowed": "place keys by all their bytes, although they look windowed",
}

_EXAMPLES = """examples:
  python -m copartition.copy localhost:9092 orders orders-v2 -P java
  python -m copartition.copy localhost:9092 orders orders-v2 --check"""

# The end of --help.
_DETAILS = (
    "--check with --dry-run only checks that nothing is left to copy. Use it to find\n"
    "a producer that still writes to OLD after the others have moved to NEW.\n\n"
    "values of --allow:\n"
    + "".join(f"  {name:13}{meaning}\n" for name, meaning in ALLOW_CHOICES.items())
    + "\nexit status: 0 done, 1 the check failed, 2 refused or an error, 3 cannot tell\n\n"
    "docs/tasks/new-topic.md has the steps of a migration, and docs/copier.md the\n"
    "permissions and limits."
)


@dataclass(frozen=True)
class Options:
    """The parsed arguments. `parse_options` has the help text of each."""

    bootstrap: str
    old: str
    new: str
    partitioner: str | None
    config: list[str]
    properties: list[str]
    token_command: str | None
    dry_run: bool
    check: bool
    new_bootstrap: str | None
    new_config: list[str]
    new_token_command: str | None
    allow: list[str]
    temp_dir: str | None
    transaction_records: int
    timeout: int
    top: int


def parse_options(arguments: list[str]) -> Options:
    """Returns the options, or prints the usage and exits with 2 if they are invalid."""
    is_short_help = "-h" in arguments
    parser = argparse.ArgumentParser(
        prog="python -m copartition.copy",
        usage="%(prog)s [OPTIONS] BOOTSTRAP OLD NEW",
        description="Copies the committed records of a topic to a new one, each key to the\n"
        "partition that a partitioner gives it. Run it again, and it continues.",
        epilog=_EXAMPLES if is_short_help else f"{_EXAMPLES}\n\n{_DETAILS}",
        add_help=False,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    add = parser.add_argument

    def long_only(text: str) -> str:
        return argparse.SUPPRESS if is_short_help else text

    def add_list(*flags: str, dest: str, metavar: str, text: str) -> None:
        add(*flags, dest=dest, metavar=metavar, help=text, action="append", default=[])

    def add_number(flag: str, default: int, text: str) -> None:
        add(
            flag,
            type=_parse_count,
            default=default,
            metavar="N",
            help=long_only(f"{text} (default: {default})"),
        )

    add("bootstrap", metavar="BOOTSTRAP", help="the brokers, as HOST:PORT,...")
    add("old", metavar="OLD", type=_parse_topic_name, help="the topic to read")
    add("new", metavar="NEW", type=_parse_topic_name, help="the topic to write; it must exist")
    add(
        "-P",
        "--partitioner",
        metavar="NAME",
        help="default: that of the last run, or java if it fits OLD",
    )
    add_list("-F", "--config", dest="config", metavar="FILE", text="the login, for Java or kcat")
    add_list("-X", dest="properties", metavar="NAME=VALUE", text="one property")
    add(
        "--token-command",
        metavar="PROGRAM",
        help=long_only("prints a token, a space, and its expiry"),
    )
    add("--dry-run", action="store_true", help="read-only: print what a run would do")
    add("--check", action="store_true", help="read-only: compare the records of both topics")
    add(
        "--new-bootstrap",
        metavar="BOOTSTRAP",
        help=long_only("for --check: NEW is in this other cluster"),
    )
    add_list(
        "--new-config",
        dest="new_config",
        metavar="FILE",
        text=long_only("that cluster's properties"),
    )
    add("--new-token-command", metavar="PROGRAM", help=long_only("prints that cluster's token"))
    add(
        "--allow",
        action="append",
        default=[],
        choices=ALLOW_CHOICES,
        metavar="WHAT",
        help=long_only("see below"),
    )
    add(
        "--temp-dir", metavar="FOLDER", help=long_only("where records are sorted (default: TMPDIR)")
    )
    add_number("--transaction-records", 100_000, "the most records per transaction")
    add_number("--timeout", 90, "seconds to wait for a broker or an open transaction")
    add_number("--top", 10, "how many keys to name")
    add("-h", "--help", action="help", help="-h prints a summary, and --help all options")

    values, unrecognized = parser.parse_known_args(arguments)
    if unrecognized:
        parser.error(_describe_unrecognized(unrecognized, arguments))
    options = Options(**vars(values))
    if options.new_bootstrap and not options.check:
        parser.error("--new-bootstrap needs --check: a transaction cannot span two clusters")
    if options.new_bootstrap and options.dry_run:
        parser.error("--dry-run needs the progress of a copy, so it cannot have --new-bootstrap")
    if options.partitioner and options.check:
        parser.error("--check compares the content; for the partitions, use copartition verify -P")
    if (options.new_config or options.new_token_command) and not options.new_bootstrap:
        parser.error("--new-config or --new-token-command needs --new-bootstrap")
    if options.old == options.new and not options.new_bootstrap:
        parser.error(f"OLD and NEW must differ, got {options.old} twice")
    return options


def _describe_unrecognized(unrecognized: list[str], arguments: list[str]) -> str:
    """Returns an error that repeats only the names of flags. Any other word may be a password."""
    detached_values = {word for previous, word in pairwise(arguments) if previous.endswith("=")}
    shown = []
    for word in unrecognized:
        name = word.partition("=")[0]
        is_flag = re.fullmatch(r"-[A-Za-z]|--[a-z_.-]+", name) and word not in detached_values
        shown.append(name if is_flag else "...")

    message = f"unrecognized arguments: {' '.join(shown)}"
    if "--partitions" in shown or "-n" in shown:
        message += (
            "\nThe copier creates no topic: create NEW with the partition count that you want."
        )
    elif "..." in shown:
        message += (
            "\nValues are hidden, because they may be passwords. Pass BOOTSTRAP OLD NEW, and"
            "\nwrite -X NAME=VALUE without spaces around =. Quote a value that has spaces."
        )
    return message


def _parse_count(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= 1_000_000:
        raise argparse.ArgumentTypeError(f"must be 1 to 1000000, got {text!r}")
    return int(text)


def _parse_topic_name(text: str) -> str:
    """Returns `text` if it has the length and the characters of a Kafka topic name."""
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,249}", text):
        # The text is not repeated, because a stray space in -X can put a password here.
        raise argparse.ArgumentTypeError(
            "must be 1 to 249 letters, digits, dots, underscores and hyphens"
        )
    return text
