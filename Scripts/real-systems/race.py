"""An experiment of two database clients: a design, and the SQL that is written beside it."""

import hashlib
import json
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

from experiment import allow, require
from reading import parse
from systems import keys

# All run the experiments in the folder of the first.
DATABASES = ("postgres", "mysql")
CLIENTS = ("a", "b")
# A `tx` that has the first in the design runs under each. One that has another keeps it.
LEVELS = ("read_committed", "repeatable_read", "serializable")

# The keys `a`, `b` and `rows`; Tests/Conformance/README.md describes them.
Outcome = dict[str, Any]
Result = TypeVar("Result")


@dataclass(frozen=True)
class Statement:
    sql: str
    # By what it gave, the statements that replace all later ones.
    then: dict[str, tuple["Statement", ...]] = field(default_factory=dict)
    # Whether a refusal rolls back within the same turn, as a write without `else` does.
    required: bool = False


@dataclass(frozen=True)
class Race:
    system: str
    path: Path
    hash: str
    # By row, the statement that creates a table of that name. One table each, so that no lock covers two rows.
    tables: dict[str, str]
    initial: tuple[str, ...]
    clients: dict[str, tuple[Statement, ...]]

    @property
    def name(self) -> str:
        return self.path.stem

    @property
    def title(self) -> str:
        return f"{self.system}/{self.name}"


def begin(level: str) -> str:
    return f"BEGIN ISOLATION LEVEL {level.replace('_', ' ').upper()}"


def read_race(system: str, path: Path) -> Race:
    return parse(path, partial(read_design, system))


def read_design(system: str, path: Path, design: dict[str, Any], notes: dict[str, Any]) -> Race:
    allow(notes, keys("tables initial a b"), "the lines that begin with `#|`")
    handlers = design["nodes"]["db"]["handlers"]
    require(tuple(handlers) == CLIENTS, "`db` must have the handlers `a` and `b`")
    for row in design.get("rows", {}):
        require(row in notes["tables"], f"the row `{row}` has no table")
    clients = {name: read_statements(notes[name]) for name in CLIENTS}
    for name, statements in clients.items():
        levels = [step.get("isolation") for step in handlers[name] if "tx" in step]
        require(set(levels) <= set(LEVELS), f"each `tx` of `{name}` needs an `isolation`")
        wanted = ["BEGIN" if level == LEVELS[0] else begin(level) for level in levels]
        written = [each.sql for each in statements if each.sql.startswith("BEGIN")]
        require(written == wanted, f"by the design, the transactions of `{name}` begin with {wanted}, not {written}")
    identity = hashlib.sha256(json.dumps([design, notes]).encode()).hexdigest()[:16]
    return Race(system, path, identity, dict(notes["tables"]), tuple(notes.get("initial", ())), clients)


def read_statements(written: list[Any]) -> tuple[Statement, ...]:
    statements = []
    for each in written:
        entry: dict[str, Any] = {"sql": each} if isinstance(each, str) else each
        allow(entry, keys("sql then required"), "a statement")
        then = {str(gave): read_statements(rest) for gave, rest in entry.get("then", {}).items()}
        statements.append(Statement(entry["sql"], then, entry.get("required", False)))
    return tuple(statements)


def every_order(play: Callable[[Callable[[list[str]], str]], Result]) -> Iterator[tuple[str, Result]]:
    """Call `play` once for each order of turns. It passes the clients that can take a turn, and is told which does.

    Which orders exist shows only in a run, since a client may block, branch or be aborted.
    """
    prefixes = [""]
    order = prefix = ""

    def choose(ready: list[str]) -> str:
        nonlocal order
        if len(order) < len(prefix):
            require(prefix[len(order)] in ready, f"not stable: the order `{prefix}` was possible, and now is not")
            order += prefix[len(order)]
        else:
            prefixes.extend(order + other for other in ready[1:])
            order += ready[0]
        return order[-1]

    while prefixes:
        order, prefix = "", prefixes.pop()
        result = play(choose)
        yield order, result


def grouped(runs: dict[tuple[str, str], Outcome]) -> list[Outcome]:
    """Each distinct outcome once, with the orders that have it. The runs are by level and order."""
    groups: dict[str, Outcome] = {}
    for (level, order), outcome in runs.items():
        group = groups.setdefault(json.dumps(outcome), outcome | {"orders": {}})
        group["orders"].setdefault(level, []).append(order)
    return list(groups.values())


def ungrouped(outcomes: list[Outcome]) -> dict[tuple[str, str], Outcome]:
    return {
        (level, order): {key: value for key, value in outcome.items() if key != "orders"}
        for outcome in outcomes
        for level, orders in outcome["orders"].items()
        for order in orders
    }


def summary(outcomes: list[Outcome]) -> str:
    return f"{len(ungrouped(outcomes))} orders, {len(outcomes)} outcomes"


def difference(outcomes: list[Outcome], expected: list[Outcome]) -> str | None:
    now, before = ungrouped(outcomes), ungrouped(expected)
    for key in now | before:
        if now.get(key) != before.get(key):
            new, old = (json.dumps(runs[key]) if key in runs else "no such order" for runs in (now, before))
            return f"`{key[1]}` under {key[0]}: {new}; before: {old}"
    return None
