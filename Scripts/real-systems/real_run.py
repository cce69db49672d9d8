"""Does the scenario of one experiment to a real server."""

import heapq
import itertools
import os
import signal
import threading
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

from client_script import ClientScript
from experiment import Experiment, Failure, Fault
from ledger import Ledger
from outcome import outcome
from processes import PATIENCE, RemoteClient, Worker, running
from servers import Server

# How long nothing may happen, with nothing left in the server, before a run counts as settled.
QUIET = 2.0
# Celery looks at its pool every 5 s, and waits 10 s more for the result of a child that has died.
LOST_CHILD = 20.0
TIMED_FAULTS = ("crash", "pause", "deploy", "freeze", "restart", "kill_sender", "slow", "down")


@dataclass(frozen=True)
class Observation:
    server: str
    outcome: list[str]
    attempts: dict[str, int]
    effects: dict[str, int]


class Host:
    """A server and its users. Runs that restart it do so together, and so also begin together."""

    def __init__(self, server: Server, restart: Fault | None, runs: int) -> None:
        self.server = server
        wipe = restart is not None and restart.options.get("disk") == "wipe"
        self.begin = threading.Barrier(runs if restart else 1)
        self.freeze = threading.Barrier(runs, server.freeze)
        self.kill = threading.Barrier(runs, lambda: server.kill(wipe))
        self.start = threading.Barrier(runs, server.start)

    def abandon(self) -> None:
        if self.begin.parties > 1:
            for barrier in (self.begin, self.freeze, self.kill, self.start):
                barrier.abort()


class RealRun:
    """The scenario's clock stands still while an event is carried out, so events keep their order under any load."""

    def __init__(self, experiment: Experiment, host: Host, folder: Path) -> None:
        self.experiment, self.host, self.folder = experiment, host, folder
        folder.mkdir(parents=True)
        self.ledger = Ledger(experiment, host.server.port, folder.name, self.strike)
        self.client = RemoteClient(self.ledger.setup, folder)
        self.events: list[tuple[float, int, Callable[[], object]]] = []
        self.serial = itertools.count()
        self.now = 0.0
        self.last_event = 0.0
        self.is_server_away = False
        # A send to a server that is away may block until a later event, so it cannot stop the clock.
        self.sender = ThreadPoolExecutor(1)
        self.late_sends: list[Future[None]] = []

    def observe(self) -> Observation:
        try:
            server = self.ask_until_answered("prepare")
            self.plan()
            self.host.begin.wait()
            settled = self.play()
            self.kill_workers()
            # A broker may show the messages that a consumer held only once the consumer is gone.
            time.sleep(0.5)
            state = self.ask_until_answered("state")
        finally:
            self.kill_workers()
            self.client.kill()
            self.sender.shutdown(wait=False, cancel_futures=True)
            self.ledger.close()
        if settled and state.waiting:
            raise Failure("the run seemed settled while a consumer still held a message")
        for fault in self.experiment.faults:
            if fault not in self.ledger.struck:
                raise Failure(f"the {fault} never struck")
        if self.ledger.decisions > len(self.experiment.script):
            raise Failure("the script has too few answers")
        effects = list(self.ledger.effects)
        return Observation(
            server,
            outcome(self.experiment, effects, state, settled),
            dict(sorted(self.ledger.attempts.items())),
            dict(sorted(Counter(effect for effect, _ in effects).items())),
        )

    def ask_until_answered(self, method: str, *arguments: object, outage: float = 0) -> Any:
        """A server accepts connections some time before it can answer."""
        deadline = time.monotonic() + PATIENCE + outage
        while True:
            try:
                return self.client.ask(method, *arguments, patience=PATIENCE + outage)
            except Failure:
                if time.monotonic() > deadline:
                    raise
                time.sleep(1)

    def plan(self) -> None:
        experiment, slots = self.experiment, list(range(self.experiment.worker.instances))
        absent = False
        for fault in experiment.faults:
            if fault.kind == "down" and fault.target == experiment.worker.name:
                absent = True
                self.ledger.struck.append(fault)
                self.schedule(fault.lasts, partial(self.start_workers, slots))
            elif fault.kind in TIMED_FAULTS and fault.point is None:
                self.schedule(fault.at, partial(self.inject, fault))
        if not absent:
            self.start_workers(slots)
        for index in range(experiment.count):
            self.schedule(index * experiment.every, partial(self.send, index + 1))
            # Time 0 is when the first work begins, however long the system takes to deliver it.
            if index == 0 and not absent and "delay" not in experiment.settings:
                self.schedule(0, partial(self.wait_for, self.ledger.begun, "no work began"))

    def schedule(self, delay: float, action: Callable[[], object]) -> None:
        if delay != float("inf"):
            with self.ledger.lock:
                heapq.heappush(self.events, (self.now + delay, next(self.serial), action))

    def play(self) -> bool:
        """Carry out the events, and return whether the system came to rest within the horizon."""
        next_look = 0.0
        delay = self.experiment.settings.seconds("delay") or 0
        while self.events or self.now < self.last_event + delay + self.experiment.horizon:
            with self.ledger.lock:
                due = heapq.heappop(self.events) if self.events and self.events[0][0] <= self.now else None
            if due:
                due[2]()
                self.last_event = self.now
                continue
            tick = min(0.1, self.events[0][0] - self.now + 0.001) if self.events else 0.1
            time.sleep(tick)
            self.now += tick
            if self.now >= next_look:
                next_look = self.now + 1
                self.check_workers()
                if self.is_quiet(delay) and self.ask_until_answered("state").waiting == 0 and self.is_quiet(delay):
                    return True
        return False

    def is_quiet(self, delay: float) -> bool:
        return not self.events and self.now > self.last_event + delay + QUIET and self.ledger.quiet_for() > QUIET

    def wait_for(self, event: threading.Event, complaint: str) -> None:
        deadline = time.monotonic() + PATIENCE
        while not event.wait(0.5):
            self.check_workers()
            if time.monotonic() > deadline:
                raise Failure(complaint)

    def check_workers(self) -> None:
        for worker in self.ledger.workers:
            if worker.has_died() and not worker.is_stopping:
                if not (self.experiment.settings.get("exits") and worker.ready.is_set()):
                    raise Failure("a worker ended by itself")
                worker.kill()

    def start_workers(self, slots: list[int]) -> None:
        for slot in slots:
            with self.ledger.lock:
                setup = replace(self.ledger.setup, slot=slot, process=len(self.ledger.workers))
                self.ledger.workers.append(Worker(setup, self.folder))
        for worker in self.ledger.workers[-len(slots) :]:
            self.wait_for(worker.ready, "a worker did not get ready")

    def kill_workers(self) -> None:
        for worker in self.ledger.workers:
            worker.kill()

    def send(self, trigger: int) -> None:
        experiment = self.experiment
        if experiment.client_steps:
            return ClientScript(trigger, self.client, self.ledger, self.schedule).play(experiment.client_steps)
        identity = experiment.identity(trigger)
        # To the server, a sender that missed the confirmation is one that sends again.
        repeats = [("drop", f"{experiment.entry} -> {experiment.client}")]
        repeats += [("duplicate", f"{experiment.client} -> {experiment.entry}")]
        again = self.ledger.occurrence("send", lambda fault: (fault.kind, fault.target) in repeats)
        for _ in range(1 + len(again)):
            if self.is_server_away:
                self.late_sends.append(self.sender.submit(self.send_until_no_error, trigger, identity))
            else:
                self.client.ask("send", trigger, identity)

    def send_until_no_error(self, trigger: int, identity: str) -> None:
        """Whatever is lost in spite of this was lost without an error."""
        outage = sum(fault.lasts for fault in self.experiment.server_faults)
        self.ask_until_answered("send", trigger, identity, outage=outage)

    def inject(self, fault: Fault) -> None:
        self.ledger.struck.append(fault)
        if fault.kind == "deploy":
            self.deploy([each for each in self.ledger.workers if not each.killed])
        elif fault.kind == "freeze":
            self.is_server_away = True
            self.host.freeze.wait()
        elif fault.kind == "restart":
            self.is_server_away = True
            self.host.kill.wait()
            self.schedule(fault.lasts, self.restart_server)
        elif fault.kind == "kill_sender":
            self.kill_sender()
        elif fault.kind in ("slow", "down"):
            self.ledger.windows.append(fault)
            # One that outlasts the horizon stands for a lasting condition, and the run does not wait for its end.
            if fault.lasts <= self.experiment.horizon:
                self.schedule(fault.lasts, partial(self.ledger.windows.remove, fault))
        else:
            self.strike(fault, None, None)

    def kill_sender(self) -> None:
        """Kill it once its library has accepted every send so far, and start another."""
        for send in self.late_sends:
            send.result()
        self.client.kill()
        self.client = RemoteClient(self.ledger.setup, self.folder)

    def restart_server(self) -> None:
        self.host.start.wait()
        self.is_server_away = False
        for send in self.late_sends:
            send.result()
        self.ask_until_answered("state")

    def deploy(self, workers: list[Worker]) -> None:
        """Replace the workers one after another. Each ends its grace itself, so none is killed."""
        if workers:
            workers[0].ask_to_stop()
            self.replace_when_stopped(workers, self.now + (self.experiment.settings.seconds("grace") or 0) + PATIENCE)

    def replace_when_stopped(self, workers: list[Worker], deadline: float) -> None:
        if workers[0].has_died():
            workers[0].kill()
            self.schedule(1, partial(self.start_workers, [workers[0].slot]))
            self.schedule(1, partial(self.deploy, workers[1:]))
        elif self.now > deadline:
            raise Failure("a worker did not stop")
        else:
            self.schedule(0.2, partial(self.replace_when_stopped, workers, deadline))

    def strike(self, fault: Fault, worker: Worker | None, pid: int | None) -> None:
        """Crash or pause instances. `worker` is at the fault's point, and `pid` is its process that does the work."""
        with self.ledger.lock:
            self.last_event = self.now
            # For Celery, `on_crash` says that the worker outlives the child of its pool, and reacts.
            if pid and "on_crash" in self.experiment.settings and fault.kind == "crash":
                os.kill(pid, signal.SIGKILL)
                self.schedule(LOST_CHILD, lambda: None)
                return
            alive = [each for each in self.ledger.workers if not each.killed]
            # The others go first, so that none of them is given the work of the one at the point.
            victims = [each for each in alive if self.ledger.is_instance(each.slot, fault.instance)]
            victims.sort(key=lambda each: each is worker)
            for victim in victims:
                if fault.kind == "crash":
                    victim.kill()
                    # It may have been given work before it could report.
                    victim.ready.set()
                else:
                    running.signal(victim.pid, signal.SIGSTOP)
                    self.schedule(fault.lasts, partial(running.signal, victim.pid, signal.SIGCONT))
            if fault.kind == "crash":
                self.schedule(fault.lasts, partial(self.start_workers, [victim.slot for victim in victims]))
