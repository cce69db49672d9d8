"""Redis Streams with a consumer group, through redis-py."""

import threading
import time
from contextlib import suppress

import redis

from experiment import Failure, Setup, State
from handler import announce, handle

GROUP = "workers"


def connect(setup: Setup) -> redis.Redis:
    return redis.Redis("127.0.0.1", setup.port, decode_responses=True, protocol=2)


class Client:
    def __init__(self, setup: Setup) -> None:
        self.stream, self.settings, self.redis = setup.queue, setup.experiment.settings, connect(setup)
        if "max_waiting" in self.settings and self.settings.get("overflow") != "drop_oldest":
            raise Failure("MAXLEN drops the oldest entries")

    def prepare(self) -> str:
        return f"Redis {self.redis.info('server')['redis_version']}"

    def send(self, trigger: int, identity: str) -> None:
        self.redis.xadd(self.stream, {"trigger": trigger}, maxlen=self.settings.get("max_waiting"), approximate=False)

    def state(self) -> State:
        parked = self.redis.xlen(f"{self.stream}.dlq")
        if not self.redis.exists(self.stream):
            return State(parked=parked)
        for group in self.redis.xinfo_groups(self.stream):
            unread = self.redis.xrange(self.stream, f"({group['last-delivered-id']}")
            return State(group["pending"] + len(unread), parked)
        return State(self.redis.xlen(self.stream), parked)


class Consumer:
    """Takes a new name at each start. With a `lease` it claims idle entries whenever it is free."""

    def __init__(self, setup: Setup) -> None:
        self.setup, self.stream, self.settings = setup, setup.queue, setup.experiment.settings
        self.redis, self.name = connect(setup), f"consumer-{setup.process}"
        self.lease = self.settings.seconds("lease")
        self.early = self.settings.get("ack") == "before"

    def join(self) -> None:
        start = {"earliest": "0", "latest": "$"}[self.settings["start"]]
        try:
            self.redis.xgroup_create(self.stream, GROUP, start, mkstream=True)
        except redis.ResponseError as error:
            if "BUSYGROUP" not in str(error):
                raise

    def fetch(self) -> list[tuple[str, dict[str, str]]]:
        count = self.settings.get("batch", 1)
        if self.lease:
            claimed = self.redis.xautoclaim(self.stream, GROUP, self.name, round(self.lease * 1000), count=count)[1]
            if claimed:
                return list(claimed)
        read = self.redis.xreadgroup(GROUP, self.name, {self.stream: ">"}, count, block=250)
        return list(read[0][1]) if read else []

    def is_exhausted(self, entry: str) -> bool:
        """Redis counts deliveries, and leaves the limit to the consumer."""
        limit = self.settings.get("max_deliveries")
        pending = self.redis.xpending_range(self.stream, GROUP, entry, entry, 1) if limit else []
        return any(each["times_delivered"] > limit for each in pending)

    def renew(self, entry: str, done: threading.Event) -> None:
        hold = self.settings.seconds("max_hold")
        if self.lease and hold:
            until = time.monotonic() + hold - self.lease
            while not done.wait(self.lease / 4) and time.monotonic() < until:
                self.redis.xclaim(self.stream, GROUP, self.name, 0, [entry], justid=True)

    def consume(self, entry: str, fields: dict[str, str]) -> None:
        if self.is_exhausted(entry):
            if self.settings.get("dlq"):
                self.redis.xadd(f"{self.stream}.dlq", fields)
            self.redis.xack(self.stream, GROUP, entry)
            return
        if self.early:
            self.redis.xack(self.stream, GROUP, entry)
        done = threading.Event()
        threading.Thread(target=self.renew, args=(entry, done), daemon=True).start()
        succeeded = handle(self.setup, int(fields["trigger"]))
        done.set()
        if succeeded and not self.early:
            self.redis.xack(self.stream, GROUP, entry)


def work(setup: Setup) -> None:
    consumer = Consumer(setup)
    consumer.join()
    announce(setup)
    while True:
        try:
            for entry, fields in consumer.fetch():
                consumer.consume(entry, fields)
        except (redis.ConnectionError, redis.TimeoutError):
            time.sleep(0.2)
        except redis.ResponseError as error:
            if "NOGROUP" not in str(error):
                raise
            with suppress(redis.ConnectionError):
                consumer.join()
