"""A client that does more than one send or start: it sends again, waits, signals, cancels and reads replies."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from experiment import Step, seconds
from ledger import Ledger
from processes import RemoteClient

POLL = 0.5


@dataclass(frozen=True)
class ClientScript:
    """The steps of one trigger. They are events of the scenario, so they keep their order with its faults."""

    trigger: int
    client: RemoteClient
    ledger: Ledger
    schedule: Callable[[float, Callable[[], object]], None]

    def play(self, steps: tuple[Step, ...]) -> None:
        if not steps:
            return
        experiment, step, rest = self.ledger.experiment, steps[0], steps[1:]
        identity = experiment.identity(self.trigger)
        if step.verb == "wait":
            return self.schedule(seconds(step.name), partial(self.play, rest))
        if step.verb == "effect":
            self.ledger.apply(step.name, self.trigger, None)
        elif step.verb in ("send", "publish"):
            self.client.ask("send", self.trigger, identity)
        elif step.verb == "signal":
            self.client.ask("signal", identity, step.name)
        elif step.name == f"{experiment.entry}.cancel":
            self.client.ask("cancel", identity)
        elif error := self.client.ask("send", self.trigger, identity):
            return self.catch(error, step, rest)
        elif step.options.get("await", True) and experiment.worker.steps[0].verb != "reply":
            return self.await_result(step, rest, step.options.seconds("timeout") or 1)
        self.play(rest)

    def await_result(self, call: Step, rest: tuple[Step, ...], time_left: float) -> None:
        result = self.client.ask("result", self.trigger)
        if result == "ok":
            self.play(rest)
        elif result or time_left <= 0:
            self.catch(result or "timeout", call, rest)
        else:
            self.schedule(POLL, partial(self.await_result, call, rest, time_left - POLL))

    def catch(self, error: str, call: Step, rest: tuple[Step, ...]) -> None:
        if (fallback := call.fallback(error)) is not None:
            self.play(fallback + rest)
