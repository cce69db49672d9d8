"""The world outside the workers of one run: it receives effects, plays the plain services, and injects faults."""

import json
import socket
import threading
import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from experiment import Experiment, Fault, Setup
from handler import handle
from processes import Worker

Message = dict[str, Any]


class Ledger:
    def __init__(self, experiment: Experiment, port: int, queue: str, strike: Callable[[Fault, Worker, int], None]):
        self.experiment, self.strike = experiment, strike
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.setup = Setup(experiment, port, queue, self.listener.getsockname()[1])
        self.lock = threading.RLock()
        self.workers: list[Worker] = []
        # Slots in the order of their first work. The model gives work to instance 1 first; a broker gives it to any.
        self.instances: list[int] = []
        self.places = {name: threading.Semaphore(node.concurrency) for name, node in experiment.services.items()}
        # The `slow` and `down` faults that are in force.
        self.windows: list[Fault] = []
        self.struck: list[Fault] = []
        self.seen: Counter[tuple[str, int]] = Counter()
        self.poisoned: dict[str, int] = {}
        self.keys: set[tuple[str, str]] = set()
        self.rows: set[tuple[str, str, str]] = set()
        self.effects: list[tuple[str, int]] = []
        self.attempts: Counter[str] = Counter()
        self.decisions = 0
        self.begun = threading.Event()
        self.open = 0
        self.last_activity = time.monotonic()
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def quiet_for(self) -> float:
        with self.lock:
            return 0 if self.open else time.monotonic() - self.last_activity

    def is_instance(self, slot: int, instance: int | None) -> bool:
        with self.lock:
            unused = [each for each in range(self.experiment.worker.instances) if each not in self.instances]
            return instance is None or (self.instances + unused)[instance - 1] == slot

    def occurrence(self, place: str, matches: Callable[[Fault], bool]) -> list[Fault]:
        """Count one more occurrence for each fault that matches, and return those whose turn it is."""
        due = []
        with self.lock:
            for index, fault in enumerate(self.experiment.faults):
                if matches(fault):
                    self.seen[place, index] += 1
                    if self.seen[place, index] == fault.options.get("nth", 1):
                        due.append(fault)
            self.struck += due
        return due

    def accept(self) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def serve(self, connection: socket.socket) -> None:
        self.count_open(1)
        # The other side may be killed at any time.
        with suppress(OSError), connection, connection.makefile() as requests:
            for line in requests:
                if (answer := self.answer(json.loads(line))) is not None:
                    connection.sendall(json.dumps(answer).encode() + b"\n")
        self.count_open(-1)

    def count_open(self, change: int) -> None:
        with self.lock:
            self.open += change
            self.last_activity = time.monotonic()

    def answer(self, request: Message) -> Message | None:
        """Nothing if a message is lost."""
        what = request["what"]
        if what == "call":
            return self.call(request["node"], request["name"], request["trigger"])
        if what == "decide":
            return self.decide()
        if what in ("read", "write"):
            return self.access_row(request)
        if what == "ready":
            self.workers[request["process"]].ready.set()
        elif what == "begin":
            return self.begin(request)
        elif what == "effect":
            self.apply(request["name"], request["trigger"], request["key"])
        else:
            self.reach(f"{what} {request['name']}", request)
            if what == "before" and self.is_poisoned(f"{request['node']}/{request['name']}", request["trigger"]):
                return {"error": "poison"}
        return {}

    def access_row(self, request: Message) -> Message:
        row = (request["node"], request["name"], self.experiment.value(request["row"], request["trigger"]))
        with self.lock:
            if request["what"] == "write":
                self.rows.add(row)
            return {"state": "found" if row in self.rows else "missing"}

    def decide(self) -> Message:
        with self.lock:
            remaining = self.experiment.script[self.decisions :]
            self.decisions += 1
        return {"option": remaining[0]} if remaining else {"error": "the script has ended"}

    def begin(self, request: Message) -> Message:
        node = self.experiment.services.get(request["node"], self.experiment.worker)
        with self.lock:
            slot = self.workers[request["process"]].slot
            if node is self.experiment.worker and slot not in self.instances:
                self.instances.append(slot)
            self.attempts[node.name] += 1
            slow = [fault for fault in self.in_force("slow", node.name) if self.is_instance(slot, fault.instance)]
        self.begun.set()
        self.reach("before work", request)
        return {"sleep": node.latency + sum(fault.options.seconds("by") or 1 for fault in slow)}

    def in_force(self, kind: str, node: str) -> list[Fault]:
        with self.lock:
            return [fault for fault in self.windows if fault.kind == kind and fault.target == node]

    def reach(self, point: str, request: Message) -> None:
        worker = self.workers[request["process"]]

        def matches(fault: Fault) -> bool:
            here = fault.target == request["node"] and fault.point == point
            return here and self.is_instance(worker.slot, fault.instance)

        for fault in self.occurrence(point, matches):
            self.strike(fault, worker, request["pid"])

    def is_poisoned(self, step: str, trigger: int) -> bool:
        with self.lock:
            if self.occurrence(step, lambda fault: fault.kind == "poison" and fault.target == step):
                self.poisoned[step] = trigger
            return self.poisoned.get(step) == trigger

    def apply(self, effect: str, trigger: int, key: str | None) -> None:
        with self.lock:
            if key is None or (effect, key) not in self.keys:
                self.effects.append((effect, trigger))
            if key is not None:
                self.keys.add((effect, key))

    def call(self, caller: str, callee: str, trigger: int) -> Message | None:
        """A plain service: it knows nothing of earlier attempts, and goes on when its caller has gone."""
        if not self.arrives(f"{caller} -> {callee}"):
            return None
        if self.in_force("down", callee):
            return {"error": "refused"}
        with self.places[callee]:
            succeeded = handle(self.setup, trigger, self.experiment.services[callee])
        if not self.arrives(f"{callee} -> {caller}"):
            return None
        return {} if succeeded else {"error": "failed"}

    def arrives(self, link: str) -> bool:
        faults = self.occurrence(link, lambda fault: fault.kind in ("drop", "delay") and fault.target == link)
        time.sleep(sum(fault.options.seconds("by") or 1 for fault in faults if fault.kind == "delay"))
        return all(fault.kind != "drop" for fault in faults)
