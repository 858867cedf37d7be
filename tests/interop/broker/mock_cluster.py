"""librdkafka's mock of a cluster, for errors that a real broker does not give on demand."""

import contextlib
import ctypes

import confluent_kafka

POINTER, TEXT, NUMBER = ctypes.c_void_p, ctypes.c_char_p, ctypes.c_int


def call(name, returns, *arguments):
    """Calls the librdkafka that confluent-kafka has loaded, since it does not wrap the mock."""
    function = ctypes.CDLL(confluent_kafka.cimpl.__file__)[f"rd_kafka_{name}"]
    function.restype = returns
    return function(*arguments)


@contextlib.contextmanager
def mock_cluster(errors, without_leader=()):
    """Yields the address of a cluster. `errors` has each topic with the error in its metadata.

    Each topic has three partitions, and those in `without_leader` have no leader.
    """
    client = POINTER(call("new", POINTER, 0, None, None, ctypes.c_size_t(0)))
    cluster = POINTER(call("mock_cluster_new", POINTER, client, 1))
    try:
        for topic, error in errors.items():
            assert call("mock_topic_create", NUMBER, cluster, topic.encode(), 3, 1) == 0
            call("mock_topic_set_error", None, cluster, topic.encode(), error)
            for partition in without_leader:
                call("mock_partition_set_leader", NUMBER, cluster, topic.encode(), partition, -1)
        yield call("mock_cluster_bootstraps", TEXT, cluster).decode()
    finally:
        call("mock_cluster_destroy", None, cluster)
        call("destroy", None, client)
