"""RabbitMQ's quorum and classic queues through pika, with publisher confirms."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from typing import Any

import pika

from experiment import Failure, Setup, State
from handler import announce, handle


def connect(setup: Setup, heartbeat: int | None = None) -> Any:
    return pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", setup.port, heartbeat=heartbeat))


def queue_arguments(setup: Setup) -> dict[str, Any]:
    settings = setup.experiment.settings
    quorum = setup.experiment.system == "rabbitmq"
    arguments: dict[str, Any] = {"x-queue-type": "quorum" if quorum else "classic"}
    if "max_deliveries" in settings:
        if quorum:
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
        return State(ready.method.message_count, parked.method.message_count)


def settle(setup: Setup, channel: Any, tag: int, succeeded: bool) -> None:
    settings = setup.experiment.settings
    if not channel.is_open or settings.get("ack") == "before":
        return
    if succeeded:
        channel.basic_ack(tag)
    elif setup.experiment.system == "rabbitmq_classic" and "max_deliveries" in settings:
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

    def in_thread(tag: int, trigger: int) -> None:
        # A message that still waits here when its channel closes is already back in the queue.
        if channel.is_open or settings.get("ack") == "before":
            succeeded = handle(setup, trigger)
            with suppress(pika.exceptions.AMQPError):
                connection.add_callback_threadsafe(partial(settle, setup, channel, tag, succeeded))

    def receive(_: Any, method: Any, properties: Any, body: bytes) -> None:
        if settings.get("ack") == "before":
            channel.basic_ack(method.delivery_tag)
        if settings.get("blocking"):
            settle(setup, channel, method.delivery_tag, handle(setup, int(body)))
        else:
            threads.submit(in_thread, method.delivery_tag, int(body))

    with connection:
        if "prefetch" in settings:
            channel.basic_qos(prefetch_count=settings["prefetch"] + setup.experiment.worker.concurrency)
        channel.basic_consume(setup.queue, receive)
        announce(setup)
        channel.start_consuming()


def work(setup: Setup) -> None:
    threads = ThreadPoolExecutor(setup.experiment.worker.concurrency)
    while True:
        with suppress(pika.exceptions.AMQPError):
            consume(setup, threads)
        time.sleep(1)
