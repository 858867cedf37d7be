"""The topic copier's entry point: checks the Kafka client and maps errors to exit statuses."""

import gc
import re
import sys
import traceback
from importlib.util import find_spec
from typing import NoReturn

from copartition import Error
from copartition._confluent_version import REQUIREMENT, require_librdkafka
from copartition_copier._shared.console import CannotTellError, CopyError, print_note, write_stderr
from copartition_copier._shared.options import Options, parse_options

# The oldest confluent-kafka that pyproject.toml allows. Another package can still downgrade it.
_MIN_CLIENT_VERSION = "2.16.1"

_EXIT_SUCCESS = 0
_EXIT_CHECK_FAILED = 1
_EXIT_ERROR = 2
_EXIT_CANNOT_TELL = 3
_EXIT_INTERRUPTED = 130


def run_program() -> NoReturn:
    """Runs `python -m copartition.copy` in this process, and exits."""
    # Records contain no reference cycles, but with the default threshold each batch of records
    # would trigger several garbage collections.
    gc.set_threshold(100_000)
    sys.exit(main(sys.argv[1:]))


def main(arguments: list[str]) -> int:
    """Copies or checks, and returns the exit status."""
    options = parse_options(arguments)
    try:
        _require_client()
        return _run(options)
    except CannotTellError as error:
        print_note(f"cannot tell: {error}")
        return _EXIT_CANNOT_TELL
    except (CopyError, Error, OSError) as error:
        print_note(str(error))
        return _EXIT_ERROR
    # Python exits with 1 after an uncaught exception, which here means that the check failed. A
    # Rust panic derives from BaseException, not from Exception.
    except BaseException as error:
        if _is_interrupt(error):
            print_note("interrupted. It is safe to run this again")
            return _EXIT_INTERRUPTED
        write_stderr(traceback.format_exc())
        print_note("stopped by the unexpected error above. Please report it")
        return _EXIT_ERROR


def _is_interrupt(error: BaseException | None) -> bool:
    """Returns whether Ctrl-C caused an error. confluent-kafka can turn it into a SystemError."""
    while isinstance(error, SystemError):
        error = error.__cause__
    return isinstance(error, KeyboardInterrupt)


def _require_client() -> None:
    """Raises `CopyError` if confluent-kafka is missing, too new or too old."""
    if find_spec("confluent_kafka") is None:
        raise CopyError(f"confluent-kafka is missing: pip install {REQUIREMENT}")
    import confluent_kafka

    try:
        require_librdkafka(confluent_kafka)
    except ImportError as error:
        raise CopyError(str(error)) from None

    def parse_version(version: str) -> list[int]:
        return [int(digits) for digits in re.findall(r"\d+", version)]

    version = str(confluent_kafka.__version__)
    if parse_version(version) < parse_version(_MIN_CLIENT_VERSION):
        raise CopyError(
            f"confluent-kafka must be {_MIN_CLIENT_VERSION} or later, got {version}: "
            f"pip install --upgrade {REQUIREMENT}"
        )


def _run(options: Options) -> int:
    """Runs the check or the copy, and returns the exit status."""
    # These imports are deferred so that --help works without confluent-kafka.
    from confluent_kafka import KafkaException

    from copartition_copier._commands.check import check
    from copartition_copier._commands.copier import copy
    from copartition_copier._kafka.kafka_errors import format_kafka_error

    try:
        if options.check:
            return _EXIT_SUCCESS if check(options) else _EXIT_CHECK_FAILED
        copy(options)
    except KafkaException as error:
        raise CopyError(format_kafka_error(error.args[0])) from error
    return _EXIT_SUCCESS
