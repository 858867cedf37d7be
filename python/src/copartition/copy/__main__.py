"""Runs `python -m copartition.copy`."""

import gc
import re
import sys
import traceback
from importlib.util import find_spec

from copartition import Error
from copartition.copy._console import CannotTellError, CopyError, print_note, write_stderr
from copartition.copy._options import Options, parse_options


def main(arguments: list[str]) -> int:
    """Copies or checks, and returns the exit status."""
    options = parse_options(arguments)
    try:
        _require_client(options)
        return _run(options)
    except CannotTellError as error:
        print_note(f"cannot tell: {error}")
        return 3
    except (CopyError, Error, OSError) as error:
        print_note(str(error))
        return 2
    except KeyboardInterrupt:
        print_note("interrupted. It is safe to run this again")
        return 130
    # Python would exit with 1, which means that the check failed. A Rust panic is no Exception.
    except BaseException:
        write_stderr(traceback.format_exc())
        print_note("stopped by the unexpected error above. Please report it")
        return 2


def _require_client(options: Options) -> None:
    if find_spec("confluent_kafka") is None:
        raise CopyError("confluent-kafka is missing: pip install confluent-kafka")
    import confluent_kafka

    def number(version: str) -> list[int]:
        return [int(it) for it in re.findall(r"\d+", version)]

    # A build from source can have a newer librdkafka than the wheel of its version.
    package, library = str(confluent_kafka.__version__), confluent_kafka.libversion()[0]
    # These added the keyword arguments of AdminClient, and metadata.recovery.strategy.
    if number(package) < [2, 5] or number(library) < [2, 10]:
        raise CopyError(
            f"confluent-kafka must be 2.10.0 or later, got {package} with librdkafka {library}: "
            "pip install --upgrade confluent-kafka"
        )
    # Earlier versions renew a token only while the program polls.
    if (options.token_command or options.new_token_command) and number(package) < [2, 13]:
        raise CopyError(
            f"for --token-command, confluent-kafka must be 2.13.0 or later, got {package}: "
            "pip install --upgrade confluent-kafka"
        )


def _run(options: Options) -> int:
    # These come late, so that --help works without confluent-kafka.
    from confluent_kafka import KafkaException

    from copartition.copy._check import check
    from copartition.copy._copier import copy
    from copartition.copy._kafka_errors import format_kafka_error

    try:
        if options.check:
            return 0 if check(options) else 1
        copy(options)
    except KafkaException as error:
        raise CopyError(format_kafka_error(error.args[0])) from error
    return 0


if __name__ == "__main__":
    # Records form no cycles, and by default each batch of them starts several collections.
    gc.set_threshold(100_000)
    sys.exit(main(sys.argv[1:]))
