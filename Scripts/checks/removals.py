"""Mutants that lack one sweep, compensation or guard. Called by `mutants.py`.

A fixed example is a design in which no run breaks an expectation. Without any one of these parts, a run must break an
expectation that held before. A design rule, another outcome of a scenario or a new anomaly is not enough, except
for the parts in `SHOWN_BY`.
"""

import copy
import json
import pathlib
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import Executor, Future
from typing import Any, NamedTuple

import yaml

import core_yaml
from library import swept_designs

Map = dict[str, Any]

IN_ORDER = (
    "with one slot, the undo waits behind the request that it takes back; "
    "overtaking it takes two faults, a delayed request and an outage that uses up its retries"
)
# Why no single fault needs a part, by file and part. Each survivor needs an entry, and each entry a survivor.
REDUNDANT = {
    "bank-transfer/saga-with-hold.yaml": {
        "cancels of giver.release/released": IN_ORDER,
        "cancels of taker.reverse/reversed": IN_ORDER,
    },
    "bank-transfer/two-phase-commit.yaml": {
        "cancels of giver.rollback/giver_freed": IN_ORDER,
        "cancels of taker.rollback/taker_freed": IN_ORDER,
    },
    "checkout/durable-orchestrator.yaml": {
        "cancels of stock.release/released": IN_ORDER,
        "cancels of pay.refund/refunded": IN_ORDER,
        "cancels of ship.cancel/cancelled": IN_ORDER,
    },
    "invoice-sweep/lock-and-condition.yaml": {
        "serial of sweeper": "the lock only saves work; the conditional write prevents the second invoice",
    },
    "job-table/claim-and-watchdog.yaml": {
        "from of worker/job": "the claim only saves work; a second worker repeats the job, and `archive` has a key",
        "from of worker/job-2": "the worker has made the archive by then, so `done` is true in any state of the row",
        "older of watchdog/job": "a job that is queued again too early only runs twice, and `archive` has a key",
        "from of watchdog/job-2": "a finished job that is queued again runs to `done` again, and `archive` has a key",
    },
    "marketplace/durable-saga.yaml": {
        "cancels of stock.release/released": IN_ORDER,
        "cancels of pay.refund/refund": IN_ORDER,
        "cancels of ship.cancel/void": IN_ORDER,
    },
    "online-pharmacy/ack-late-and-park.yaml": {
        "handler help-desk": "it only opens a case; the job stays parked either way, and a redrive finishes it",
    },
    "order-cancellation/claim-then-ship.yaml": {
        "from of warehouse/order-2": "after the claim, the order is `packing` or already `shipped`",
    },
    "oversold-stock/guarded-decrement.yaml": {
        "is 0 of shop/stock": "the read only saves work; the decrement has the same condition",
    },
    "payout/again-on-saturday.yaml": {
        "handler on-call": "it spells out the queue's `redrive`, which the check runs itself if no node does",
        "on_error of on-call/bank": "it only opens a case; without it the run gives up, which is on record too",
    },
    "trip-booking/events-that-take-back.yaml": {
        "on_error of car.flights/rental.book": "the booking is then redelivered or parked, and a redrive completes it",
        "cancels of rental.cancel/car_cancelled": IN_ORDER,
    },
    "trip-booking/plan-that-remembers.yaml": {
        "cancels of hotel.cancel/hotel_cancelled": IN_ORDER,
        "cancels of car.cancel/car_cancelled": IN_ORDER,
    },
    "user-sign-up/core-and-event.yaml": {
        "cancels of profile.delete/profile_gone": IN_ORDER,
        "cancels of billing.close/billing_gone": IN_ORDER,
    },
}

# Parts that end a failed request sooner, which these designs' expectations do not ask for. Each names a scenario that
# must fail without it.
SHOWN_BY = {
    "checkout/choreographed-saga.yaml": {
        "on_error of stock.orders/do": "stock-never-works",
        "on_error of pay.reservations/do": "payment-never-works",
        "on_error of ship.payments/do": "shipping-never-works",
        "handler tracker.failures": "refund-before-the-deadline",
        "else of tracker.orders/wait": "shipping-is-down-for-an-hour",
    },
}

# The scenarios alone often decide, and cost far less than the search.
FAULTS = (0, 1)
CONDITIONS = ("from", "if", "older")
# A fallback without any of these only ends the handler, and compensates nothing.
ACTIONS = ("call", "send", "publish", "write", "effect", "signal")


class Handler(NamedTuple):
    node: str
    # None for a node's `do`.
    name: str | None
    triggers: list[str]
    steps: list[Map]

    @property
    def place(self) -> str:
        return self.node if self.name is None else f"{self.node}.{self.name}"


def handlers(graph: Map) -> Iterator[Handler]:
    for name, node in graph["nodes"].items():
        if isinstance(node, dict) and "do" in node:
            trigger = node.get("trigger", [])
            entries = trigger if isinstance(trigger, list) else [trigger]
            triggers = [word for entry in entries for word in (entry if isinstance(entry, dict) else [entry])]
            yield Handler(name, None, triggers, steps_in(node["do"]))
        elif isinstance(node, dict):
            for method, steps in node.get("handlers", {}).items():
                yield Handler(name, method, [method], steps_in(steps))


def steps_in(value: Any) -> list[Map]:
    """The steps of a list, with all that are nested in them, in the order of the file."""
    if isinstance(value, list):
        return [step for item in value for step in steps_in(item)]
    if not isinstance(value, dict):
        return []
    steps = [value]
    for key, inner in value.items():
        if key in ("choose", "wait", "is", "on_error") and isinstance(inner, dict):
            steps += steps_in(list(inner.values()))
        elif key in ("tx", "do", "parallel", "undo", "else", "on_error", "found", "missing"):
            steps += steps_in(inner)
    return steps


def values(steps: list[Map], *keys: str) -> set[str]:
    return {str(step[key]) for step in steps for key in keys if key in step}


def is_sweep(graph: Map, handler: Handler) -> bool:
    """A timer that looks only at rows of its own is the work itself, and repairs nothing."""
    others = [step for other in handlers(graph) if other.place != handler.place for step in other.steps]
    is_timer = any(word.startswith(("every ", "cron ", "on boot")) for word in handler.triggers)
    return is_timer and bool(values(handler.steps, "scan", "read") & values(others, "write"))


def is_compensation(graph: Map, handler: Handler) -> bool:
    """Whether it undoes an effect, consumes dead letters, or is started by an `undo` or an `on_error`."""
    steps = [step for other in handlers(graph) for step in other.steps]
    undoing = {str(name) for name in graph.get("expect", {}).get("compensated_by", {}).values()}
    if values(handler.steps, "cancels") or values(handler.steps, "write", "effect") & undoing:
        return True
    fallbacks = [inner for step in steps for inner in steps_in({key: step.get(key) for key in ("undo", "on_error")})]
    ordinary = [step for step in steps if not any(step is fallback for fallback in fallbacks)]
    started = values(fallbacks, "call", "send", "publish") - values(ordinary, "call", "send", "publish")
    channels = [channel for channel in graph.get("channels", {}).values() if isinstance(channel, dict)]
    started |= values(channels, "dlq")
    return handler.place in started or any(word in started or word.endswith(".dlq") for word in handler.triggers)


def without_handler(graph: Map, handler: Handler) -> Map:
    wrong = copy.deepcopy(graph)
    node = wrong["nodes"][handler.node]
    if any(handler.place in values(other.steps, "call") for other in handlers(graph)):
        # Its callers are told that it worked. The steps stay, because they say which effect is the compensation.
        owner, key = (node, "do") if handler.name is None else (node["handlers"], handler.name)
        owner[key] = [{"stop": "removed"}, *owner[key]]
    elif len(node.get("handlers", {})) > 1:
        del node["handlers"][handler.name]
    else:
        del wrong["nodes"][handler.node]
    drop_references(wrong, names(graph) - names(wrong))
    return wrong


def names(graph: Map) -> set[str]:
    return set(graph["nodes"]).union(*(values(handler.steps, "write", "effect") for handler in handlers(graph)))


def drop_references(graph: Map, gone: set[str]) -> None:
    """Takes names out of all that is not itself an expectation."""
    workflow, expect = graph.get("workflow", {}), graph.get("expect", {})
    if "core" in workflow:
        workflow["core"] = [name for name in workflow["core"] if name not in gone]
    if "compensated_by" in expect:
        expect["compensated_by"] = {done: undo for done, undo in expect["compensated_by"].items() if undo not in gone}
    for owner, key, subject in ((expect, "tolerate", "of"), (graph, "allow", "on")):
        if key in owner:
            owner[key] = [entry for entry in owner[key] if entry.get(subject) not in gone]


def parts(step: Map) -> Iterator[tuple[str, ...]]:
    """The compensations and guards of a step, each as the keys that lead to it."""
    for key in ("undo", *CONDITIONS, "version", "lock", "isolation", "cancels"):
        # The `from` of a wait says who answers, and guards nothing.
        if step.get(key, False) is not False and not (key == "from" and "wait" in step):
            yield (key,)
    for key in ("on_error", "else", "found", "missing", "is"):
        value = step.get(key)
        for error, branch in value.items() if isinstance(value, dict) else [(None, value)]:
            if values(steps_in(branch), *(ACTIONS if key in ("on_error", "else") else ("stop", "fail"))):
                yield (key,) if error is None else (key, error)


def remove(graph: Map, step: Map, part: tuple[str, ...]) -> None:
    key = part[0]
    if key == "cancels":
        # Only the refusal goes. The step still compensates.
        compensations = graph.setdefault("expect", {}).setdefault("compensated_by", {})
        compensations.setdefault(step[key], step.get("effect", step.get("write")))
    if len(part) > 1 and len(step[key]) > 1:
        del step[key][part[1]]
    else:
        del step[key]
    if key in CONDITIONS and not values([step], *CONDITIONS):
        step.pop("else", None)


def step_names(steps: list[Map]) -> Iterator[str]:
    """Repeats in a handler are numbered, as in a fault."""
    seen: Counter[str] = Counter()
    for step in steps:
        verbs = ("call", "write", "effect", "read", "scan", "wait", "send", "publish", "tx", "do")
        verb = next((verb for verb in verbs if verb in step), "step")
        name = step[verb] if isinstance(step.get(verb), str) else verb
        seen[name] += 1
        yield name if seen[name] == 1 else f"{name}-{seen[name]}"


def removals(graph: Map) -> Iterator[tuple[str, Map]]:
    """Pairs of a part and the graph without it."""
    for name, node in graph["nodes"].items():
        if isinstance(node, dict) and "serial" in node:
            wrong = copy.deepcopy(graph)
            del wrong["nodes"][name]["serial"]
            yield f"serial of {name}", wrong
    for number, handler in enumerate(handlers(graph)):
        if is_sweep(graph, handler):
            yield f"sweep {handler.place}", without_handler(graph, handler)
        elif is_compensation(graph, handler):
            yield f"handler {handler.place}", without_handler(graph, handler)
        for position, (step, name) in enumerate(zip(handler.steps, step_names(handler.steps), strict=True)):
            for part in parts(step):
                wrong = copy.deepcopy(graph)
                remove(wrong, list(handlers(wrong))[number].steps[position], part)
                drop_references(wrong, names(graph) - names(wrong))
                yield f"{' '.join(map(str, part))} of {handler.place}/{name}", wrong


class Invalid(Exception):
    """The program gave no verdict."""


def check(program: pathlib.Path, path: pathlib.Path, faults: int) -> Map:
    options = ["--faults", str(faults), "--logs", "ideal", "--format", "json", "--quiet", "--jobs", "1"]
    run = subprocess.run(
        [program, "check", path, *options], capture_output=True, stdin=subprocess.DEVNULL, text=True, check=False
    )
    if run.returncode not in (0, 1):
        raise Invalid(f"exit code {run.returncode}\n{run.stdout}{run.stderr}")
    return dict(json.loads(run.stdout)["graphs"][0])


def expectations(program: pathlib.Path, path: pathlib.Path, faults: int) -> dict[str, str]:
    """The state of each expectation after a check."""
    report = check(program, path, faults)
    states = {entry["name"]: entry["state"] for entry in report["expectations"]}
    return states | {name: "broken" for scenario in report["scenarios"] for name in scenario["violated"]}


def held_if_fixed(program: pathlib.Path, path: pathlib.Path) -> set[str] | None:
    """The expectations that hold, or None if one is broken."""
    for faults in FAULTS:
        states = expectations(program, path, faults)
        if "broken" in states.values():
            return None
    return {name for name, state in states.items() if state == "held"}


def broken(program: pathlib.Path, path: pathlib.Path, wrong: Map, held: set[str], shown_by: str = "") -> list[str]:
    """The scenario `shown_by` if the mutant fails it, or else the expectations among `held` that a run breaks."""
    path.write_text(yaml.safe_dump(wrong, sort_keys=False, allow_unicode=True), encoding="utf-8")
    if shown_by and any(run["name"] == shown_by and not run["passed"] for run in check(program, path, 0)["scenarios"]):
        return [f"scenario {shown_by}"]
    for faults in FAULTS:
        try:
            states = expectations(program, path, faults)
        except Invalid:
            if faults or "scenarios" not in wrong:
                raise
            # A scenario may strike at the very part that is gone.
            return broken(program, path, {key: value for key, value in wrong.items() if key != "scenarios"}, held)
        if found := [name for name, state in states.items() if state == "broken" and name in held]:
            return found
    return []


def label(path: pathlib.Path) -> str:
    return "/".join(path.resolve().parts[-2:])


def check_removals(
    program: pathlib.Path, library: pathlib.Path, named: list[pathlib.Path], pool: Executor, is_listing: bool
) -> int:
    """Tries every removal in the fixed examples among the named files, or else the library. Returns the exit code."""
    files = named or swept_designs(library)
    designs = [(path, wrongs) for path in files if (wrongs := list(removals(core_yaml.load(path))))]
    originals = [pool.submit(held_if_fixed, program, path) for path, _ in designs]
    unused = {(name, part) for name in (map(label, named) if named else REDUNDANT) for part in REDUNDANT.get(name, {})}
    counts: Counter[str] = Counter()

    def tell(result: str, name: str, text: str) -> None:
        counts[result] += 1
        if is_listing or result != "caught":
            print(f"{result:<9} {name}: {text}")

    with tempfile.TemporaryDirectory() as folder:
        jobs: list[tuple[str, str, Future[list[str]]]] = []
        for (path, wrongs), original in zip(designs, originals, strict=True):
            try:
                held = original.result()
            except Invalid as trouble:
                tell("INVALID", label(path), str(trouble))
                continue
            if held is not None:
                for part, wrong in wrongs:
                    mutant = pathlib.Path(folder) / f"{len(jobs)}.yaml"
                    shown_by = SHOWN_BY.get(label(path), {}).get(part, "")
                    jobs.append((label(path), part, pool.submit(broken, program, mutant, wrong, held, shown_by)))
        for name, part, job in jobs:
            try:
                found = job.result()
            except Invalid as trouble:
                tell("INVALID", name, f"without {part}: {trouble}")
                continue
            if found:
                tell("caught", name, f"without {part}: {'; '.join(found)}")
            elif reason := REDUNDANT.get(name, {}).get(part):
                unused.discard((name, part))
                tell("redundant", name, f"{part}: {reason}")
            else:
                tell("SURVIVED", name, f"without {part}: no expectation breaks, and removals.py has no reason")
    for name, part in sorted(unused):
        tell("UNUSED", name, f"{part}: no such mutant survives; take its reason out of removals.py")
    print(
        f"{counts['caught']} of {len(jobs)} removals from {len({name for name, _, _ in jobs})} fixed examples caught, "
        f"{counts['redundant']} redundant; {counts['SURVIVED']} survive without a known reason, and none may"
    )
    return 2 if counts["INVALID"] else 1 if counts["SURVIVED"] or unused or not (named or counts["caught"]) else 0
