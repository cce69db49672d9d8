"""librdkafka through confluent-kafka, on its mock cluster."""

import confluent_kafka

from experiment import Setup, require
from handler import announce
from kafka_group import GroupClient, address, consume, consumer_configuration
from mock_cluster import TOPIC


class Client(GroupClient):
    def __init__(self, setup: Setup) -> None:
        super().__init__(setup)
        self.producer = confluent_kafka.Producer({"bootstrap.servers": address(setup)})

    def send(self, trigger: int, identity: str) -> None:
        """Only a sender that awaits reads the delivery report."""
        errors: list[object] = []
        options = {"on_delivery": lambda error, _: errors.append(error)} if self.awaits else {}
        self.producer.produce(TOPIC, b"%d" % trigger, **options)
        if self.flushes:
            require(self.producer.flush() == 0, "a record is still in the buffer")
        require(not any(errors), f"not delivered: {errors}")

    def buffered(self) -> int:
        # The length includes delivery reports until they are polled.
        self.producer.poll(0)
        return len(self.producer)


class Consumer:
    def __init__(self, setup: Setup) -> None:
        self.settings = setup.experiment.settings
        self.consumer = confluent_kafka.Consumer(consumer_configuration(setup))
        self.consumer.subscribe([TOPIC], on_assign=lambda *_: announce(setup))

    def poll(self) -> list[int]:
        messages = self.consumer.consume(self.settings.get("batch", 1), timeout=1)
        return [int(message.value()) for message in messages if not message.error()]

    def commit(self) -> None:
        try:
            self.consumer.commit(asynchronous=False)
        except confluent_kafka.KafkaException as error:
            # A member that has lost its partition joins again with its next poll.
            print(error, flush=True)

    def close(self) -> None:
        self.consumer.close()


def work(setup: Setup) -> None:
    settings = setup.experiment.settings
    consume(setup, Consumer, settings.get("on_error", "retry" if "commit" in settings else "skip"))
