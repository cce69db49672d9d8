"""Carries out the steps of a design inside a real worker.

The handler asks the ledger before it goes on, and waits for the answer. So a fault strikes exactly at its point,
however busy the machine is.
"""

import json
import os
import socket
import time
from collections.abc import Awaitable, Callable
from typing import Any, Self

from experiment import Node, Settings, Setup, Step, seconds


class StepFailed(Exception):
    """What a handler throws."""


class Attempt:
    """One attempt at some work. To the ledger it is in progress for as long as its connection is open."""

    def __init__(self, setup: Setup, trigger: int, node: Node | None = None) -> None:
        self.setup, self.trigger, self.node = setup, trigger, node or setup.experiment.worker
        self.connection = socket.create_connection(("127.0.0.1", setup.ledger_port))
        self.answers = self.connection.makefile()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.answers.close()
        self.connection.close()

    def ask(self, what: str, name: str = "", **more: Any) -> None:
        sender = {"node": self.node.name, "process": self.setup.process, "pid": os.getpid()}
        request = {"what": what, "name": name, "trigger": self.trigger, **sender, **more}
        self.connection.sendall(json.dumps(request).encode() + b"\n")
        answer = json.loads(self.answers.readline())
        if "error" in answer:
            raise StepFailed(answer["error"])
        time.sleep(answer.get("sleep", 0))

    def begin(self) -> None:
        self.ask("begin")

    def perform(self, step: Step, timeout: float | None) -> None:
        self.ask("before", step.name)
        if step.verb == "effect":
            key = step.options.get("key")
            self.ask("effect", step.name, key=key and self.setup.experiment.value(key, self.trigger))
        elif step.verb == "compute":
            time.sleep(step.options.seconds("takes") or 0)
        else:
            with Attempt(self.setup, self.trigger, self.node) as call:
                call.connection.settimeout(timeout)
                try:
                    call.ask("call", step.name)
                except TimeoutError:
                    raise StepFailed(f"{step.name} timed out") from None
        self.ask("during", step.name)


def announce(setup: Setup) -> None:
    """Tell the ledger that this worker is connected and takes work."""
    with Attempt(setup, 0) as attempt:
        attempt.ask("ready")


def handle(setup: Setup, trigger: int, node: Node | None = None) -> bool:
    """Run the whole handler of a consumer or service, and return whether it succeeded."""
    with Attempt(setup, trigger, node) as attempt:
        try:
            attempt.begin()
            for step in attempt.node.steps:
                attempt.perform(step, step.options.seconds("timeout") or 1)
                attempt.ask("after", step.name)
            attempt.ask("after", "work")
        except StepFailed:
            return False
    return True


def run_step(setup: Setup, trigger: int, index: int, undo: bool) -> None:
    """The body of an activity or step."""
    step = setup.experiment.worker.steps[index]
    timeout = Settings(setup.experiment.settings | step.options).seconds("timeout")
    with Attempt(setup, trigger) as attempt:
        if index == 0 and not undo:
            attempt.begin()
        # The engine's timeout comes first. This one only ends the wait for a reply that was lost.
        attempt.perform(step.undo if undo and step.undo else step, timeout and 2 * timeout)


def pass_point(setup: Setup, trigger: int, name: str) -> None:
    with Attempt(setup, trigger) as attempt:
        attempt.ask("after", name)


async def orchestrate(
    setup: Setup,
    trigger: int,
    recorded: Callable[[int, bool], Awaitable[bool]],
    sleep: Callable[[float], Awaitable[None]],
    replaying: Callable[[], bool],
) -> bool:
    """The body of a workflow. `recorded` has the engine run a step or its undo, and returns whether it succeeded."""
    steps = setup.experiment.worker.steps
    for index, step in enumerate(steps):
        if step.verb == "wait":
            await sleep(seconds(step.name))
        elif not step.options.get("recorded", True):
            run_step(setup, trigger, index, False)
        elif step.verb == "fail" or not await recorded(index, False):
            for begun in reversed(range(index + 1)):
                if steps[begun].undo:
                    await recorded(begun, True)
            return False
        if not replaying():
            pass_point(setup, trigger, step.name)
    return True
