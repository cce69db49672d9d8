"""kafka-python on librdkafka's mock cluster. It says nothing about the Java client."""

from kafka.consumer import KafkaConsumer
from kafka.producer import KafkaProducer

from experiment import Setup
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
        options = {"linger_ms": 60_000} if self.batch_size > 1 else {}
        self.producer = KafkaProducer(bootstrap_servers=address(setup), api_version=API_VERSION, **options)

    def send(self, trigger: int, identity: str) -> None:
        """Every sender flushes. Only one that awaits reads the result."""
        self.unsent.append(trigger)
        if len(self.unsent) < self.batch_size:
            return
        batch, self.unsent = self.unsent, []
        results = [self.producer.send(TOPIC, b"%d" % each) for each in batch]
        self.producer.flush()
        if self.awaits:
            for result in results:
                result.get()


class Consumer:
    def __init__(self, setup: Setup) -> None:
        config = {name.replace(".", "_"): value for name, value in consumer_configuration(setup).items()}
        if batch := setup.experiment.settings.chosen("batch", 1):
            config["max_poll_records"] = batch
        self.consumer = KafkaConsumer(TOPIC, api_version=API_VERSION, **config)

    def poll(self) -> list[int]:
        return [int(record.value) for records in self.consumer.poll(timeout_ms=1000).values() for record in records]

    def finish_poll(self) -> None:
        """The library commits by itself, in a later poll or when it is closed."""

    def close(self) -> None:
        self.consumer.close()


def work(setup: Setup) -> None:
    consume(setup, Consumer, setup.experiment.settings.get("on_error", "retry"))
