"""Rejects the versions of confluent-kafka that are not built on librdkafka."""

from types import ModuleType

# The argument for `pip install` that selects a supported version, quoted for a shell.
REQUIREMENT = '"confluent-kafka<3"'


def require_librdkafka(confluent_kafka: ModuleType) -> None:
    """Raises `ImportError` for the rewrite of confluent-kafka that follows version 2.

    The rewrite ignores unknown settings, so it would send with its own partitioner without an
    error. It may keep `libversion` for compatibility, so its version, 4, is checked too.
    """
    version = str(getattr(confluent_kafka, "__version__", "unknown"))
    major = version.partition(".")[0]
    if not hasattr(confluent_kafka, "libversion") or (major.isdecimal() and int(major) >= 4):
        raise ImportError(
            f"confluent-kafka must be version 2, which is built on librdkafka, got {version}: "
            f"pip install {REQUIREMENT}"
        )
