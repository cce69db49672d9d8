"""What the drivers of both Kafka clients share: the group's settings and offsets, and the code around a poll."""

from collections.abc import Callable
from contextlib import closing, suppress
from typing import Any, Protocol

import confluent_kafka

from experiment import Setup, State
from handler import StepFailed, announce, handle
from mock_cluster import TOPIC


def address(setup: Setup) -> str:
    return f"127.0.0.1:{setup.port}"


def consumer_configuration(setup: Setup) -> dict[str, Any]:
    settings = setup.experiment.settings
    config: dict[str, Any] = {"bootstrap.servers": address(setup), "group.id": setup.queue}
    if "start" in settings:
        config["auto.offset.reset"] = settings["start"]
    for key, name in (("lease", "session.timeout.ms"), ("max_hold", "max.poll.interval.ms")):
        if duration := settings.seconds(key):
            config[name] = round(duration * 1000)
    if "ack" in settings:
        config["enable.auto.commit"] = False
    return config


class GroupClient:
    """A driver's `Client` but for `send` and `buffered`. It reads the offsets without joining the group."""

    def __init__(self, setup: Setup) -> None:
        self.awaits = setup.experiment.settings.chosen("await", True)
        self.flushes = not setup.experiment.settings.only_buffers
        self.observer = confluent_kafka.Consumer(consumer_configuration(setup))

    def buffered(self) -> int:
        """How many records the producer still tries to deliver."""
        raise NotImplementedError

    def prepare(self) -> str:
        self.state()
        return f"the mock cluster of librdkafka {confluent_kafka.libversion()[0]}"

    def state(self) -> State:
        # First, so that a record that arrives meanwhile is not missed.
        buffered = self.buffered()
        partition = confluent_kafka.TopicPartition(TOPIC, 0)
        _, end = self.observer.get_watermark_offsets(partition, timeout=20)
        (committed,) = self.observer.committed([partition], timeout=20)
        # The offset is negative until the first commit.
        return State(waiting=buffered + end - max(committed.offset, 0))


class Consumer(Protocol):
    """It calls `announce` on every assignment, also on an empty one."""

    def poll(self) -> list[int]:
        """The triggers of the next records."""

    def commit(self) -> None: ...

    def close(self) -> None: ...


def process(setup: Setup, trigger: int, on_error: str) -> None:
    while not handle(setup, trigger):
        if on_error == "skip":
            return
        if on_error == "skip_rest":
            # The code only lets the error end its loop. What becomes of the rest is up to the library.
            raise StepFailed


def consume(setup: Setup, connect: Callable[[Setup], Consumer], on_error: str) -> None:
    """Poll until an error ends the loop, close the consumer, and begin again as a restarted process would."""
    # Without `ack`, the library commits by itself.
    ack = setup.experiment.settings.get("ack")
    while True:
        with suppress(StepFailed), closing(connect(setup)) as consumer:
            # Several announce themselves only when the group has formed: the mock may need more than one rebalance.
            if setup.experiment.worker.instances == 1:
                announce(setup)
            while True:
                if triggers := consumer.poll():
                    if ack == "before":
                        consumer.commit()
                    for trigger in triggers:
                        process(setup, trigger, on_error)
                    if ack == "after":
                        consumer.commit()
