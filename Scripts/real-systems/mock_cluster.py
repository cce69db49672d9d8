"""librdkafka's mock cluster, with one broker on 127.0.0.1 and one partition. It speaks Kafka's protocol from memory."""

import ctypes
import importlib.metadata
from typing import Any

from experiment import require

TOPIC = "records"
BROKER = 1
PRODUCER = 0


class MockCluster:
    """Through the C interface, because confluent-kafka's own cannot take the broker down."""

    def __init__(self) -> None:
        files = importlib.metadata.files("confluent-kafka") or []
        (library,) = (file for file in files if file.match("librdkafka*.so*"))
        self.library = ctypes.CDLL(str(library.locate()))
        error = ctypes.create_string_buffer(512)
        owner = self.call("new", ctypes.c_void_p, PRODUCER, None, error, ctypes.c_size_t(len(error)))
        require(owner, error.value.decode())
        self.cluster = ctypes.c_void_p(self.call("mock_cluster_new", ctypes.c_void_p, ctypes.c_void_p(owner), 1))
        require(self.cluster, "the mock cluster did not start")
        partitions, replicas = 1, 1
        self.change("mock_topic_create", TOPIC.encode(), partitions, replicas)

    def port(self) -> int:
        return int(self.call("mock_cluster_bootstraps", ctypes.c_char_p, self.cluster).removeprefix(b"127.0.0.1:"))

    def set_down(self) -> None:
        self.change("mock_broker_set_down", BROKER)

    def set_up(self) -> None:
        self.change("mock_broker_set_up", BROKER)

    def change(self, name: str, *arguments: object) -> None:
        code = self.call(name, ctypes.c_int, self.cluster, *arguments)
        require(code == 0, f"{name} failed with code {code}")

    def call(self, name: str, result: type, *arguments: object) -> Any:
        function = getattr(self.library, f"rd_kafka_{name}")
        function.restype = result
        return function(*arguments)
