"""Carries out the steps of a design inside a real worker.

The handler asks the ledger before it goes on, and waits for the answer. So a fault strikes exactly at its point,
however busy the machine is.
"""

import json
import os
import socket
import time
from typing import Any, Self

from experiment import Node, Setup, Step


class StepFailed(Exception):
    """What a handler throws."""


class TerminalError(StepFailed):
    """An error that an engine is told not to retry."""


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

    def ask(self, what: str, name: str = "", **more: Any) -> Any:
        sender = {"node": self.node.name, "process": self.setup.process, "pid": os.getpid()}
        request = {"what": what, "name": name, "trigger": self.trigger, **sender, **more}
        self.connection.sendall(json.dumps(request).encode() + b"\n")
        answer = json.loads(self.answers.readline())
        if "error" in answer:
            raise StepFailed(answer["error"])
        time.sleep(answer.get("sleep", 0))
        return answer

    def decide(self) -> str:
        """The next answer of the script. The ledger keeps the position, so a crash does not reset it."""
        return str(self.ask("decide")["option"])

    def begin(self) -> None:
        self.ask("begin")

    def perform(self, step: Step, timeout: float | None, fields: dict[str, str] | None = None) -> None:
        self.ask("before", step.name)
        if step.verb == "effect":
            key = step.options.get("key")
            value = key and (fields or {}).get(key, self.setup.experiment.value(key, self.trigger))
            self.ask("effect", step.name, key=value)
        elif step.verb in ("read", "write"):
            answer = self.ask(step.verb, step.name, row=step.options["row"])
            self.perform_all(step.arms.get(answer["state"], ()))
        elif step.verb == "fail":
            raise StepFailed(step.name) if step.options.get("retry") else TerminalError(step.name)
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

    def perform_all(self, steps: tuple[Step, ...]) -> None:
        for step in steps:
            self.perform(step, step.options.seconds("timeout") or 1)
            self.ask("after", step.name)


def announce(setup: Setup) -> None:
    """Tell the ledger that this worker is connected and takes work."""
    with Attempt(setup, 0) as attempt:
        attempt.ask("ready")


def handle(setup: Setup, trigger: int, node: Node | None = None) -> bool:
    """Run the whole handler of a consumer or service, and return whether it succeeded."""
    with Attempt(setup, trigger, node) as attempt:
        try:
            attempt.begin()
            attempt.perform_all(attempt.node.steps)
            attempt.ask("after", "work")
        except StepFailed:
            return False
    return True
