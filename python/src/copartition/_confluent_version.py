"""Rejects the versions of confluent-kafka that are not built on librdkafka, and mocks of it."""

from importlib.machinery import ModuleSpec
from types import ModuleType, resolve_bases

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


def require_base_classes(confluent_kafka: ModuleType) -> None:
    """Raises `ImportError` unless the module has producer classes that the drop-in can extend.

    A test's hand-written module with those classes is accepted if it claims no version.
    """
    has_classes = _has_producer_classes()
    is_installed = isinstance(getattr(confluent_kafka, "__spec__", None), ModuleSpec)
    if hasattr(confluent_kafka, "__version__") or (is_installed and not has_classes):
        require_librdkafka(confluent_kafka)
    if not has_classes:
        raise ImportError(
            "confluent_kafka seems to be a mock, because cimpl.Producer or "
            "serializing_producer.SerializingProducer is not a class. Replace "
            'copartition.confluent too: sys.modules["copartition.confluent"] = MagicMock()'
        )


def _has_producer_classes() -> bool:
    """Returns whether the modules of confluent-kafka that define its producers have base classes.

    Sphinx's mocks qualify: they are not classes, but name one through `__mro_entries__`.
    """
    try:
        from confluent_kafka import cimpl, serializing_producer

        bases = resolve_bases((cimpl.Producer, serializing_producer.SerializingProducer))
    except ImportError, AttributeError, TypeError:
        return False
    return all(isinstance(base, type) for base in bases)
