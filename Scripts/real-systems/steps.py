"""Reads the steps of an experiment. Each place allows only the verbs and keys that its driver carries out."""

from dataclasses import dataclass
from typing import Any

from experiment import Step, allow, require, without
from systems import keys


@dataclass(frozen=True)
class Grammar:
    # The keys of each verb. `timer` is a `wait` for a duration.
    verbs: dict[str, str]
    # For the body of a block with `retry`.
    activity: "Grammar | None" = None


RETRIES = "retry backoff factor max_backoff"
HANDLER = Grammar({"effect": "key", "compute": "takes", "call": "timeout", "read": "row found missing", "write": "row"})
SENDER = Grammar({"send": "await", "publish": "await"})
CLIENT = Grammar({"call": "await reliable key timeout on_error", "timer": "", "signal": "", "effect": ""})
DURABLE = {
    "effect": "key undo recorded",
    "compute": "takes",
    "call": f"undo timeout {RETRIES}",
    "timer": "",
    "fail": "",
}
ACTIVITY = {"effect": "key", "compute": "takes", "call": "", "fail": "retry"}
TEMPORAL = {
    "call": f"undo timeout within on_error {RETRIES}",
    "do": f"timeout within on_error {RETRIES}",
    "wait": "timeout else",
    "reply": "",
}
ENGINES = {
    "dbos": Grammar(DURABLE),
    "temporal": Grammar(DURABLE | TEMPORAL, Grammar(ACTIVITY)),
    "langgraph": Grammar(
        {"do": "retry", "choose": "loop by", "wait": "from takes"},
        Grammar(ACTIVITY | {"effect": "key recorded", "choose": "loop by recorded", "wait": "from takes"}),
    ),
}


def read_steps(written: list[dict[str, Any]], grammar: Grammar) -> tuple[Step, ...]:
    return tuple(read_step(step, grammar) for step in written)


def read_step(step: dict[str, Any], grammar: Grammar) -> Step:
    verb, subject = next(iter(step.items()))
    is_timer = verb == "wait" and isinstance(subject, str) and subject[0].isdigit()
    kind = "timer" if is_timer else verb
    allow([kind], grammar.verbs, "this node")
    allow(without(step, verb), keys(grammar.verbs[kind]), f"a step `{verb}`")
    body: tuple[Step, ...] = ()
    if verb == "do" and grammar.activity and "retry" in step:
        body = read_steps(subject, grammar.activity)
    elif verb == "do":
        require("within" in step or "on_error" in step, "a block needs `retry`, `within` or `on_error`")
        allow(step, keys("do within on_error"), "a block without `retry`")
        body = read_steps(subject, grammar)
    arms = subject if isinstance(subject, dict) else {}
    if verb == "wait" and not arms and not is_timer:
        arms = {subject: []}
    if verb in ("read", "write"):
        require("row" in step, f"a `{verb}` needs a `row`")
        arms = {name: step[name] for name in ("found", "missing") if name in step}
    catches = step.get("on_error", {})
    if isinstance(catches, list):
        catches = {Step.ANY_ERROR: catches}
    return Step(
        verb,
        subject if isinstance(subject, str) else verb,
        without(step, f"{verb} undo on_error"),
        undo=read_step(step["undo"], grammar) if "undo" in step else None,
        body=body,
        arms={name: read_steps(steps, grammar) for name, steps in arms.items()},
        otherwise=read_steps(step["else"], grammar) if "else" in step else None,
        catches={name: read_steps(steps, grammar) for name, steps in catches.items()},
    )
