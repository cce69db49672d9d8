"""The systems that the suite can run, by the name of their entry in Headway."""

from dataclasses import dataclass


@dataclass(frozen=True)
class System:
    server: str
    driver: str
    # The first is the library that observations name as the client.
    packages: tuple[str, ...]
    # The keys that the driver carries out. Any other is an error, so that a design cannot say more than is done.
    settings: frozenset[str]
    # The values of `busy` that the driver carries out.
    busy: frozenset[str] = frozenset()
    # The settings that the driver gives the model's careful value, unless an experiment lists them under `defaults`.
    careful: frozenset[str] = frozenset()


def keys(text: str) -> frozenset[str]:
    return frozenset(text.split())


RABBITMQ = keys(
    "lease max_hold max_deliveries counts dlq dlq_expired retention max_waiting overflow prefetch ack concurrency "
    "sweep blocking await"
)
CELERY = keys("lease max_deliveries backoff factor prefetch ack max_runtime delay sweep on_crash exits concurrency")
KAFKA = keys("lease max_hold start batch on_error await within ack")
ENGINE = keys("timeout retry backoff factor max_backoff concurrency")

SYSTEMS = {
    "redis_stream": System(
        "redis",
        "drive_redis",
        ("redis",),
        keys("lease max_hold max_deliveries dlq start max_waiting overflow batch ack sync unsynced"),
    ),
    "jetstream": System(
        "nats",
        "drive_jetstream",
        ("nats-py",),
        keys(
            "lease max_hold max_deliveries backoff dedup fifo start retention max_waiting overflow batch ack "
            "concurrency sync unsynced"
        ),
    ),
    "rabbitmq": System("rabbitmq", "drive_rabbitmq", ("pika",), RABBITMQ, careful=keys("await")),
    "rabbitmq_classic": System(
        "rabbitmq", "drive_rabbitmq", ("pika",), RABBITMQ | keys("sync unsynced"), careful=keys("await")
    ),
    "rabbitmq_stream": System("rabbitmq", "drive_rabbitmq", ("pika",), keys("start resume")),
    "celery_redis": System(
        "redis", "drive_celery", ("celery", "redis"), CELERY | keys("sync unsynced"), careful=keys("concurrency")
    ),
    "celery_rabbitmq": System(
        "rabbitmq", "drive_celery", ("celery",), CELERY | keys("max_hold await"), careful=keys("concurrency await")
    ),
    "sidekiq": System(
        "redis", "drive_sidekiq", ("sidekiq",), keys("concurrency grace"), careful=keys("concurrency grace")
    ),
    "kafka": System(
        "mock_kafka",
        "drive_kafka_python",
        ("kafka-python", "confluent-kafka"),
        KAFKA | keys("one_batch"),
        careful=keys("await within batch"),
    ),
    "kafka_librdkafka": System(
        "mock_kafka", "drive_librdkafka", ("confluent-kafka",), KAFKA | keys("commit"), careful=keys("await within")
    ),
    "temporal": System(
        "temporal", "drive_temporal", ("temporalio",), ENGINE | keys("serial terminate"), keys("join refuse replace")
    ),
    "langgraph": System(
        "embedded",
        "drive_langgraph",
        ("langgraph.txt",),
        keys("kind serial on_restart"),
        keys("replace"),
        careful=keys("on_restart"),
    ),
    "dbos": System("postgresql", "drive_dbos", ("dbos",), ENGINE | keys("default_executor_id")),
    # No entries: their experiments test rows and transactions, and race.py reads them.
    "postgres": System("postgresql", "drive_postgres", ("psycopg", "psycopg-binary"), frozenset()),
    "mysql": System("mysql", "drive_mysql", ("PyMySQL",), frozenset()),
}
