"""RabbitMQ's quorum queues, classic queues and streams through pika."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import pika

from experiment import Failure, Setup, State
from handler import announce, handle

QUEUE_TYPES = {"rabbitmq": "quorum", "rabbitmq_classic": "classic", "rabbitmq_stream": "stream"}


def queue_type(setup: Setup) -> str:
    return QUEUE_TYPES[setup.experiment.system]


def connect(setup: Setup, heartbeat: int | None = None) -> Any:
    return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", setup.port, heartbeat=heartbeat))


def queue_arguments(setup: Setup) -> dict[str, Any]:
    settings = setup.experiment.settings
    arguments: dict[str, Any] = {"x-queue-type": queue_type(setup)}
    if "max_deliveries" in settings:
        if queue_type(setup) == "quorum":
            arguments["x-delivery-limit"] = settings["max_deliveries"] - 1
        elif (settings["max_deliveries"], settings.get("counts")) != (1, "failures"):
            raise Failure("a classic queue counts nothing; a consumer can only reject without requeueing")
    if settings.get("dlq"):
        arguments |= {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": f"{setup.queue}.dlq"}
    for key, name in (("retention", "x-message-ttl"), ("max_hold", "x-consumer-timeout")):
        if duration := settings.seconds(key):
            arguments[name] = round(duration * 1000)
    if "max_waiting" in settings:
        if settings.get("overflow") != "drop_oldest":
            raise Failure("a full queue drops its oldest messages")
        arguments["x-max-length"] = settings["max_waiting"]
    return arguments


class Client:
    def __init__(self, setup: Setup) -> None:
        self.setup, self.arguments = setup, queue_arguments(setup)
        self.connection: Any = None
        self.open: Any = None

    def channel(self) -> Any:
        if not (self.open and self.open.is_open):
            # It is idle for long, and a blocking connection sends no heartbeats meanwhile.
            self.connection = connect(self.setup, heartbeat=0)
            self.open = self.connection.channel()
            if self.setup.experiment.settings.chosen("await", True):
                self.open.confirm_delivery()
        return self.open

    def prepare(self) -> str:
        self.state()
        return f"RabbitMQ {self.connection._impl.server_properties['version']}"

    def send(self, trigger: int, identity: str) -> None:
        transient = self.setup.experiment.settings.get("unsynced") == "memory"
        properties = pika.BasicProperties(delivery_mode=None if transient else 2)
        self.channel().basic_publish("", self.setup.queue, b"%d" % trigger, properties, mandatory=True)

    def state(self) -> State:
        parked = self.channel().queue_declare(f"{self.setup.queue}.dlq", durable=True)
        ready = self.channel().queue_declare(self.setup.queue, durable=True, arguments=self.arguments)
        if queue_type(self.setup) == "stream":
            # It counts what has been read too, and owes nothing to a consumer that has gone.
            return State()
        return State(ready.method.message_count, parked.method.message_count)


def offset_file(setup: Setup) -> Path:
    """Where an instance stores its offset, since AMQP cannot. A worker runs in the folder of its run."""
    return Path(f"offset-{setup.slot}")


def store_offset(setup: Setup, offset: int) -> None:
    draft = offset_file(setup).with_suffix(".tmp")
    draft.write_text(str(offset))
    draft.replace(offset_file(setup))


def consumer_arguments(setup: Setup) -> dict[str, Any]:
    if offset_file(setup).exists():
        return {"x-stream-offset": int(offset_file(setup).read_text()) + 1}
    if start := setup.experiment.settings.get("start"):
        return {"x-stream-offset": {"earliest": "first", "latest": "next"}[start]}
    return {}


def settle(setup: Setup, channel: Any, tag: int, succeeded: bool) -> None:
    settings = setup.experiment.settings
    if not channel.is_open or settings.get("ack") == "before":
        return
    if succeeded:
        channel.basic_ack(tag)
    elif queue_type(setup) == "classic" and "max_deliveries" in settings:
        channel.basic_reject(tag, requeue=False)
    elif settings.get("counts") == "all":
        channel.basic_reject(tag)
    else:
        channel.basic_nack(tag)


def consume(setup: Setup, threads: ThreadPoolExecutor) -> None:
    settings = setup.experiment.settings
    lease = settings.seconds("lease")
    # The broker gives up a silent connection after three heartbeat timeouts.
    connection = connect(setup, round(lease / 3) if lease else None)
    channel = connection.channel()

    def in_thread(tag: int, trigger: int, headers: Any) -> None:
        # A message that still waits here when its channel closes is already back in the queue.
        if channel.is_open or settings.get("ack") == "before":
            succeeded = handle(setup, trigger)
            if settings.get("resume") == "stored":
                store_offset(setup, headers["x-stream-offset"])
            with suppress(pika.exceptions.AMQPError):
                connection.add_callback_threadsafe(partial(settle, setup, channel, tag, succeeded))

    def receive(_: Any, method: Any, properties: Any, body: bytes) -> None:
        if settings.get("ack") == "before":
            channel.basic_ack(method.delivery_tag)
        if settings.get("blocking"):
            settle(setup, channel, method.delivery_tag, handle(setup, int(body)))
        else:
            threads.submit(in_thread, method.delivery_tag, int(body), properties.headers)

    with connection:
        # A stream refuses a consumer without a limit.
        if "prefetch" in settings or queue_type(setup) == "stream":
            channel.basic_qos(prefetch_count=settings.get("prefetch", 0) + setup.experiment.worker.concurrency)
        channel.basic_consume(setup.queue, receive, arguments=consumer_arguments(setup))
        announce(setup)
        channel.start_consuming()


def work(setup: Setup) -> None:
    threads = ThreadPoolExecutor(setup.experiment.worker.concurrency)
    while True:
        with suppress(pika.exceptions.AMQPError):
            consume(setup, threads)
        time.sleep(1)
