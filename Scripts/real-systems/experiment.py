"""What an experiment asks of a real system, and what a driver is given and reports."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, ClassVar, Protocol

UNITS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600}


class Failure(Exception):
    """An experiment cannot be read or carried out. That says nothing about the model."""


def seconds(text: str) -> float:
    if text in ("forever", "never", "none"):
        return float("inf")
    match = re.fullmatch(r"([0-9.]+)(ms|s|m|h)", str(text))
    if not match:
        raise Failure(f"`{text}` is not a duration such as 500ms or 2s")
    return float(match[1]) * UNITS[match[2]]


class Settings(dict[str, Any]):
    """Keys as the design has them. One that is absent stays at the real system's default."""

    def seconds(self, key: str) -> float | None:
        return seconds(self[key]) if key in self else None

    def chosen(self, key: str, careful: Any) -> Any:
        """A setting whose real default is less careful than the model's. None if the library must not be told."""
        return None if key in self.get("defaults", ()) else self.get(key, careful)

    @property
    def only_buffers(self) -> bool:
        """True if a Kafka sender does not even flush."""
        return self.get("await") is False and "within" not in self


def require(condition: object, message: str) -> None:
    if not condition:
        raise Failure(message)


def allow(given: Iterable[str], allowed: Iterable[str], where: str) -> None:
    unknown = sorted(set(given) - set(allowed))
    require(not unknown, f"the real run does not carry out `{'`, `'.join(unknown)}` of {where}")


def without(mapping: dict[str, Any], names: str) -> Settings:
    return Settings({key: value for key, value in mapping.items() if key not in names.split()})


# Compared by identity, because two steps may be written alike.
@dataclass(frozen=True, eq=False)
class Step:
    ANY_ERROR: ClassVar[str] = "*"

    verb: str
    name: str
    options: Settings
    undo: "Step | None"
    # The steps of a block.
    body: "tuple[Step, ...]"
    # The branches of a `choose`, the signals of a wait, or `found` and `missing` of a read.
    arms: "dict[str, tuple[Step, ...]]"
    otherwise: "tuple[Step, ...] | None"
    catches: "dict[str, tuple[Step, ...]]"

    @property
    def is_unit_of_work(self) -> bool:
        return self.verb in ("effect", "compute", "call") or (self.verb == "do" and "retry" in self.options)

    def fallback(self, error: str) -> "tuple[Step, ...] | None":
        return self.catches.get(error, self.catches.get(Step.ANY_ERROR))


def flatten(steps: Iterable[Step]) -> Iterator[Step]:
    for step in steps:
        yield step
        undo = (step.undo,) if step.undo else ()
        for nested in (step.body, *step.arms.values(), step.otherwise or (), *step.catches.values(), undo):
            yield from flatten(nested)


@dataclass(frozen=True)
class Node:
    name: str
    steps: tuple[Step, ...]
    instances: int
    concurrency: int
    latency: float

    @property
    def all_steps(self) -> list[Step]:
        return list(flatten(self.steps))


@dataclass(frozen=True)
class Fault:
    # `restart` stands for the crash of all machines of the server, and `freeze` for a pause before it.
    # `kill_sender` is the crash of the client.
    kind: str
    target: str
    instance: int | None
    options: Settings

    @property
    def point(self) -> str | None:
        return next(
            (f"{key} {self.options[key]}" for key in ("before", "during", "after") if key in self.options), None
        )

    @property
    def at(self) -> float:
        return self.options.seconds("at") or 0

    @property
    def lasts(self) -> float:
        if self.kind in ("crash", "restart"):
            return seconds(self.options.get("restart", "1s"))
        return seconds(self.options.get("for", "10s"))

    def __str__(self) -> str:
        return f"{self.kind} of {self.target} {dict(self.options)}"


@dataclass(frozen=True)
class Limit:
    """A known difference: the outcome that the model gives instead of the real one, and why."""

    model: list[str]
    because: str


@dataclass(frozen=True)
class Experiment:
    path: Path
    hash: str
    scenario: str
    limit: Limit | None
    # The keys of the channel, its log, the reader, the worker and the send, and those of the `real` section.
    settings: Settings
    client: str
    # The channel, or the durable node.
    entry: str
    durable: bool
    # The field that identifies a run, from `serial` or the client's call.
    key: str | None
    worker: Node
    services: dict[str, Node]
    count: int
    every: float
    same: tuple[str, ...]
    ordered: bool
    faults: tuple[Fault, ...]
    horizon: float
    # Empty if the client only sends a message or starts a run.
    client_steps: tuple[Step, ...]
    # True if the outcome is the count of each effect instead of the anomaly codes.
    compares_effects: bool
    # What the language model and the person answer, in the order in which they are asked.
    script: tuple[str, ...]

    @property
    def system(self) -> str:
        return self.path.parent.name

    @property
    def name(self) -> str:
        return self.path.stem

    @property
    def title(self) -> str:
        return f"{self.system}/{self.name}"

    @property
    def restart(self) -> Fault | None:
        return next((fault for fault in self.faults if fault.kind == "restart"), None)

    @property
    def server_faults(self) -> list[Fault]:
        return [fault for fault in self.faults if fault.kind in ("freeze", "restart")]

    def option_number(self, name: str) -> int:
        """The position of a scripted answer among the options of its decision, from 1."""
        numbers = {list(step.arms).index(name) + 1 for step in self.worker.all_steps if name in step.arms}
        require(len(numbers) == 1, f"`{name}` of the script must be an option, with one position in all decisions")
        return numbers.pop()

    def identity(self, trigger: int) -> str:
        return self.value(self.key or "id", trigger)

    def value(self, name: str, trigger: int) -> str:
        """The value of a field of a trigger."""
        return name if name in self.same else f"{name}-{trigger}"


@dataclass(frozen=True)
class Setup:
    """All that a process with a client library is told."""

    experiment: Experiment
    port: int
    # The name of the queue, stream or database; unique among the runs that share a server.
    queue: str
    ledger_port: int
    # Which instance it is, from 0. It stays the same over restarts, and `process` does not.
    slot: int = 0
    process: int = 0


@dataclass(frozen=True)
class State:
    """What the server says that it holds. Records in a live sender's buffer are waiting too."""

    waiting: int = 0
    parked: int = 0
    # Triggers whose durable run has given up.
    failed: list[int] = field(default_factory=list)


class Client(Protocol):
    """A driver's class `Client`, which is made from a `Setup`. Its function `work(setup)` runs a worker.

    For client_script.py, an engine's client also has `signal`, `cancel` and `result`.
    """

    def prepare(self) -> str:
        """Create the queue, and return the name and version that the server reports."""

    def send(self, trigger: int, identity: str) -> str | None:
        """Send, and raise if the library reports a failure; return an engine's refusal. A repeat keeps its identity."""

    def state(self) -> State: ...
