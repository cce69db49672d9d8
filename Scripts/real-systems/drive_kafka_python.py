"""kafka-python on librdkafka's mock cluster. It says nothing about the Java client."""

from typing import Any

from kafka.consumer import KafkaConsumer
from kafka.consumer.subscription_state import ConsumerRebalanceListener
from kafka.errors import InvalidRequestError
from kafka.producer import KafkaProducer

from experiment import Setup
from handler import announce
from kafka_group import GroupClient, address, consume, consumer_configuration
from mock_cluster import TOPIC

# kafka-python cannot decode the mock's answer to a newer ApiVersions request.
API_VERSION = (2, 3)


class Client(GroupClient):
    def __init__(self, setup: Setup) -> None:
        super().__init__(setup)
        # A fetch from the mock returns one of the producer's batches, where Kafka returns all that fit.
        self.batch_size = setup.experiment.count if setup.experiment.settings.get("one_batch") else 1
        self.unsent: list[int] = []
        self.results: list[Any] = []
        options = {"linger_ms": 60_000} if self.batch_size > 1 else {}
        self.producer = KafkaProducer(bootstrap_servers=address(setup), api_version=API_VERSION, **options)

    def send(self, trigger: int, identity: str) -> None:
        """Only a sender that awaits reads the result."""
        self.unsent.append(trigger)
        if len(self.unsent) < self.batch_size:
            return
        batch, self.unsent = self.unsent, []
        results = [self.producer.send(TOPIC, b"%d" % each) for each in batch]
        self.results += results
        if self.flushes:
            self.producer.flush()
        if self.awaits:
            for result in results:
                result.get()

    def buffered(self) -> int:
        return sum(not result.is_done for result in self.results)


class Announcer(ConsumerRebalanceListener):  # type: ignore[misc]
    def __init__(self, setup: Setup) -> None:
        self.setup = setup

    def on_partitions_revoked(self, revoked: object) -> None:
        pass

    def on_partitions_assigned(self, assigned: object) -> None:
        announce(self.setup)


class Consumer:
    def __init__(self, setup: Setup) -> None:
        config = {name.replace(".", "_"): value for name, value in consumer_configuration(setup).items()}
        if batch := setup.experiment.settings.chosen("batch", 1):
            config["max_poll_records"] = batch
        self.consumer = KafkaConsumer(api_version=API_VERSION, **config)
        self.consumer.subscribe([TOPIC], listener=Announcer(setup))

    def poll(self) -> list[int]:
        try:
            polled = self.consumer.poll(timeout_ms=1000)
        except InvalidRequestError as error:
            # The mock refuses a SyncGroup that comes after the leader's. The next poll joins again.
            print(error, flush=True)
            return []
        return [int(record.value) for records in polled.values() for record in records]

    def commit(self) -> None:
        self.consumer.commit()

    def close(self) -> None:
        self.consumer.close()


def work(setup: Setup) -> None:
    consume(setup, Consumer, setup.experiment.settings.get("on_error", "retry"))
