"""A JetStream stream with a durable pull consumer, through nats-py. A handler that throws rejects its message."""

import asyncio
import time
from typing import Any

import nats
from nats.js import api
from nats.js.errors import NotFoundError

from experiment import Failure, Setup, State, seconds
from handler import announce, handle

CONSUMER = "workers"
# The server says that a message has used up its deliveries only in an advisory, which this stream keeps.
ADVISORIES = "exhausted"


async def connect(setup: Setup) -> Any:
    return await nats.connect(f"nats://127.0.0.1:{setup.port}", max_reconnect_attempts=-1)


async def declare(setup: Setup, jetstream: Any) -> None:
    settings = setup.experiment.settings
    if "max_waiting" in settings and settings.get("overflow") != "drop_oldest":
        raise Failure("a full stream drops its oldest messages")
    in_memory = settings.get("unsynced") == "memory"
    if settings.get("sync") != ("never" if in_memory else None):
        raise Failure("a stream has the default file storage, or is in memory (`sync: never, unsynced: memory`)")
    await jetstream.add_stream(
        name=setup.queue,
        subjects=[setup.queue],
        storage=api.StorageType.MEMORY if in_memory else None,
        max_age=settings.seconds("retention"),
        max_msgs=settings.get("max_waiting"),
        duplicate_window=settings.seconds("dedup") or 0,
    )
    await jetstream.add_stream(name=ADVISORIES, subjects=["$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>"])


class Client:
    def __init__(self, setup: Setup) -> None:
        self.setup = setup

    def use(self, action: Any) -> Any:
        async def connected() -> Any:
            async with await connect(self.setup) as connection:
                return await action(connection)

        return asyncio.run(connected())

    def prepare(self) -> str:
        async def action(connection: Any) -> str:
            await declare(self.setup, connection.jetstream())
            version = connection.connected_server_version
            return f"nats-server {version.major}.{version.minor}.{version.patch}"

        return str(self.use(action))

    def send(self, trigger: int, identity: str) -> None:
        headers = {"Nats-Msg-Id": identity} if "dedup" in self.setup.experiment.settings else None
        self.use(lambda connection: connection.jetstream().publish(self.setup.queue, b"%d" % trigger, headers=headers))

    def state(self) -> State:
        async def action(connection: Any) -> State:
            jetstream = connection.jetstream()
            try:
                stored = (await jetstream.stream_info(self.setup.queue)).state.messages
            except NotFoundError:
                return State()
            try:
                consumer = await jetstream.consumer_info(self.setup.queue, CONSUMER)
            except NotFoundError:
                return State(stored)
            parked = (await jetstream.stream_info(ADVISORIES)).state.messages
            return State(consumer.num_pending + consumer.num_ack_pending, parked)

        state: State = self.use(action)
        return state


async def consume(setup: Setup, message: Any) -> None:
    settings = setup.experiment.settings
    early = settings.get("ack") == "before"
    if early:
        await message.ack_sync()
    work = asyncio.create_task(asyncio.to_thread(handle, setup, int(message.data)))
    lease, hold = settings.seconds("lease") or 30, settings.seconds("max_hold") or 0
    until = time.monotonic() + hold - lease
    while (await asyncio.wait([work], timeout=lease / 4))[1]:
        if time.monotonic() < until:
            await message.in_progress()
    if early:
        return
    if work.result():
        # Unconfirmed, a late acknowledgement races with the next pull, which may then get the message again.
        await message.ack_sync()
    else:
        delays = settings.get("backoff", ["0s"])
        await message.nak(seconds(delays[min(message.metadata.num_delivered, len(delays)) - 1]) or None)


async def pull(setup: Setup, subscription: Any) -> None:
    while True:
        try:
            for message in await subscription.fetch(setup.experiment.settings.get("batch", 1), timeout=1):
                await consume(setup, message)
        except TimeoutError:
            pass
        except nats.errors.Error:
            await asyncio.sleep(0.5)


async def serve(setup: Setup) -> None:
    settings = setup.experiment.settings
    jetstream = (await connect(setup)).jetstream()
    await declare(setup, jetstream)
    config = api.ConsumerConfig(
        ack_wait=settings.seconds("lease"),
        max_deliver=settings.get("max_deliveries"),
        max_ack_pending=1 if settings.get("fifo") else None,
        deliver_policy=api.DeliverPolicy.NEW if settings.get("start") == "latest" else api.DeliverPolicy.ALL,
    )
    subscriptions = [
        await jetstream.pull_subscribe(setup.queue, CONSUMER, setup.queue, config)
        for _ in range(setup.experiment.worker.concurrency)
    ]
    announce(setup)
    await asyncio.gather(*(pull(setup, subscription) for subscription in subscriptions))


def work(setup: Setup) -> None:
    asyncio.run(serve(setup))
