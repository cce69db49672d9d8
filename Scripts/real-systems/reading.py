"""Reads an experiment from a design. Whatever the real run would not carry out is an error."""

import hashlib
import json
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

import yaml

from experiment import Experiment, Failure, Fault, Limit, Node, Settings, Step, allow, require, seconds, without
from steps import CLIENT, ENGINES, HANDLER, SENDER, read_steps
from systems import SYSTEMS, keys

Parsed = TypeVar("Parsed")

FAULTS = {
    "crash": "at before during after nth restart disk",
    "pause": "at before during after nth for",
    "down": "at for",
    "slow": "at by for",
    "deploy": "at grace",
    "poison": "nth",
    "drop": "nth",
    "delay": "nth by",
    "duplicate": "nth",
}


def read(path: Path) -> Experiment:
    return parse(path, read_design)


def parse(path: Path, reader: Callable[[Path, dict[str, Any], dict[str, Any]], Parsed]) -> Parsed:
    """Give the reader the design, and the YAML of the lines that begin with `#|`."""
    try:
        text = path.read_text()
        notes = yaml.safe_load("\n".join(line[2:] for line in text.splitlines() if line.startswith("#|"))) or {}
        return reader(path, yaml.safe_load(text), notes)
    except Failure as error:
        raise Failure(f"{path}: {error}") from None
    except (yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError) as error:
        raise Failure(f"{path}: not in the form of an experiment: {error!r}") from None


def read_design(path: Path, design: dict[str, Any], notes: dict[str, Any]) -> Experiment:
    system = path.parent.name
    require(system in SYSTEMS, f"there is no driver for `{system}`")
    allow(notes, keys("real limit exploratory compare script"), "the lines that begin with `#|`")
    require(notes.get("compare", "effects") == "effects", "`compare` can only be `effects`")
    allow(design, keys("horizon channels nodes expect scenarios"), "the design")
    allow(design.get("expect", {}), keys("ordered all_or_none"), "`expect`")
    require("horizon" in design, "`horizon` must say how long to wait before the outcome is STUCK")
    require(len(design["scenarios"]) == 1, "an experiment has one scenario")
    ((scenario_name, scenario),) = design["scenarios"].items()
    require("outcome" not in scenario, "an experiment has no `outcome`: only a real run says what it is")
    allow(scenario, keys("load faults"), "the scenario")

    nodes = dict(design["nodes"])
    (client,) = (name for name, node in nodes.items() if node.get("kind") == "client")
    (name,) = (name for name, node in nodes.items() if "trigger" in node or "engine" in node)
    allow(nodes[client], keys("kind do"), client)
    client_steps = nodes.pop(client)["do"]
    send, worker = client_steps[0], nodes.pop(name)
    if "handlers" in worker:
        worker = read_cancellable(worker)
    durable = "engine" in worker
    entry, settings = (name, read_engine(system, worker)) if durable else read_channel(system, design, worker, send)
    settings.update(without(worker, "trigger engine journal do instances latency"), **notes.get("real", {}))
    has_buffer = SYSTEMS[system].server == "mock_kafka" and settings.only_buffers
    faults = read_faults(scenario.get("faults", []), entry, name, durable, client if has_buffer else None)
    settings.update(read_grace(faults))
    check_settings(system, settings)
    for service, node in nodes.items():
        allow(node, keys("kind do latency concurrency"), service)

    load = scenario.get("load", {"count": 1, "every": "0s"})
    allow(load, keys("count every same"), "`load`")
    method = [notes[key] for key in ("compare", "script") if key in notes]
    identity = json.dumps([design, notes.get("real", {}), *method], sort_keys=True)
    experiment = Experiment(
        path=path,
        hash=hashlib.sha256(identity.encode()).hexdigest()[:16],
        scenario=scenario_name,
        limit=Limit(**notes["limit"]) if "limit" in notes else None,
        settings=settings,
        client=client,
        entry=entry,
        durable=durable,
        key=settings["serial"]["by"] if "serial" in settings else send.get("key"),
        worker=read_node(name, worker),
        services={service: read_node(service, node) for service, node in nodes.items()},
        count=load["count"],
        every=seconds(load["every"]),
        same=tuple(load.get("same", ())),
        ordered="ordered" in design.get("expect", {}),
        faults=faults,
        horizon=seconds(design["horizon"]),
        client_steps=read_client(client_steps, durable),
        compares_effects="compare" in notes,
        script=tuple(notes.get("script", ())),
    )
    check_comparison(experiment)
    return experiment


def read_grace(faults: tuple[Fault, ...]) -> dict[str, str]:
    """A real worker is told its grace when it starts, so that is a setting."""
    graces = {fault.options.get("grace", "30s") for fault in faults if fault.kind == "deploy"}
    require(len(graces) <= 1, "all deploys have the same `grace`")
    return {"grace": graces.pop()} if graces else {}


def check_settings(system: str, settings: Settings) -> None:
    allow(without(settings, "defaults"), SYSTEMS[system].settings, f"`{system}`")
    defaults = settings.get("defaults", [])
    allow(defaults, SYSTEMS[system].careful, "`defaults`")
    for key in defaults:
        require(key in settings, f"the design must state the `{key}` that it claims to be the default")
    require("within" not in settings or "within" in defaults, "a sender can only have its default `within`")
    allow([settings.get("on_error", "retry")], keys("retry skip skip_rest"), "`on_error`")
    if SYSTEMS[system].server == "mock_kafka":
        is_known = (settings.get("commit"), settings.get("ack")) in ((None, None), (None, "before"), ("batch", "after"))
        require(is_known, "the consumer commits by itself, has `ack: before`, or both `commit: batch` and `ack: after`")


def check_comparison(experiment: Experiment) -> None:
    """outcome.py derives anomaly codes only for runs that are started and then go straight through their steps."""
    steps = experiment.worker.all_steps
    has_branches = any(step.body or step.arms or step.catches for step in steps)
    is_straight = not (has_branches or experiment.client_steps or "serial" in experiment.settings)
    require(is_straight or experiment.compares_effects, "this design needs `#| compare: effects`")
    require(all(step.verb != "reply" for step in steps[1:]), "a `reply` must come first: it confirms the start")
    for decision in experiment.script:
        experiment.option_number(decision)


def read_client(steps: list[dict[str, Any]], durable: bool) -> tuple[Step, ...]:
    """Nothing if the client only sends a message or starts a run."""
    first = steps[0]
    if not durable:
        require(all(step == first for step in steps), "the client of a channel can only repeat its send")
        return read_steps(steps, SENDER) if len(steps) > 1 else ()
    if len(steps) == 1 and first.get("reliable") and first.get("await") is False:
        allow(first, keys("call await reliable key"), "the client's call")
    else:
        require("call" in first, "the client begins with the call that starts the run")
        return read_steps(steps, CLIENT)
    return ()


def read_cancellable(worker: dict[str, Any]) -> dict[str, Any]:
    """The node with its handler `run` as its only steps. The engine itself does the work of `cancel`."""
    handlers = worker["handlers"]
    require(without(handlers, "run") == {"cancel": [{"reply": "ok"}]}, "beside `run`, `cancel` may only reply `ok`")
    require(worker["serial"]["busy"] == "replace", "a cancellation needs `busy: replace`")
    return without(worker, "handlers") | {"do": handlers["run"]}


def read_engine(system: str, worker: dict[str, Any]) -> Settings:
    require(worker["engine"] == system, f"the engine must be `{system}`")
    require(worker.get("kind", "agent") == "agent", "a durable node has no `kind` but `agent`")
    if "serial" in worker:
        allow(worker["serial"], keys("by busy"), "`serial`")
        allow([worker["serial"]["busy"]], SYSTEMS[system].busy, "`busy`")
    require("latency" not in worker, "a durable node takes its time in a `compute` step")
    require(worker.get("journal", {"replicas": 1})["replicas"] == 1, "the real server is one node")
    return Settings()


def read_channel(
    system: str, design: dict[str, Any], worker: dict[str, Any], send: dict[str, Any]
) -> tuple[str, Settings]:
    ((name, channel),) = design["channels"].items()
    require(channel.get("product") == system, f"the product must be `{system}`")
    require(channel.get("partitions", 1) == 1, "the real channel has one partition")
    log = channel.get("log", {})
    require(log.get("replicas", 1) == 1, "the real server is one node")
    reader = worker["trigger"][name] if isinstance(worker["trigger"], dict) else {}
    if "do" in send:
        send = read_deadline(send)
    settings = without(channel, "product partitions log")
    settings.update(without(log, "protocol replicas"), **reader, **without(send, "send publish"))
    return name, settings


def read_deadline(block: dict[str, Any]) -> dict[str, Any]:
    """A library that gives up after `within`, and code that does not ask for the result."""
    allow(block, keys("do within on_error"), "the client's block")
    require(block.get("on_error") == "ignore", "the client's block needs `on_error: ignore`")
    (send,) = block["do"]
    allow(send, keys("send publish"), "a send in a block")
    return {**send, "await": False, "within": block["within"]}


def read_node(name: str, node: dict[str, Any]) -> Node:
    steps = read_steps(node["do"], ENGINES[node["engine"]] if "engine" in node else HANDLER)
    return Node(name, steps, node.get("instances", 1), node.get("concurrency", 1), seconds(node.get("latency", "10ms")))


def read_faults(
    written: list[dict[str, Any]], entry: str, worker: str, durable: bool, sender: str | None
) -> tuple[Fault, ...]:
    """`sender` is the client, if it can be killed: its sends must return while the server is away."""
    faults: list[Fault] = []
    machines: dict[str, Settings] = {}
    for fault in written:
        kind, target = next(iter(fault.items()))
        allow([kind], FAULTS, "`faults`")
        options = without(fault, kind)
        allow(options, keys(FAULTS[kind]), f"a fault `{kind}`")
        node, _, instance = target.partition("/")
        if (kind, target) == ("crash", sender):
            allow(options, keys("at"), "the crash of a sender")
            faults.append(Fault("kill_sender", target, None, options))
        elif kind == "poison" or not instance:
            faults.append(Fault(kind, target, None, options))
        elif instance.isdigit():
            faults.append(Fault(kind, node, int(instance), options))
        elif (kind, target) == ("pause", f"{entry}/broker"):
            allow(options, keys("at for"), "the pause of a server")
            faults.append(Fault("freeze", entry, None, options))
        else:
            require(kind == "crash", "a server can only crash, and its broker pause before that")
            machines[target] = options
    for each in faults:
        require("disk" not in each.options, "only a server has a disk")
        require(
            each.kind not in ("crash", "pause", "deploy") or each.target == worker, f"only `{worker}` can {each.kind}"
        )
        if each.kind == "down" and each.target == worker:
            require(each.at == 0 and each.instance is None, f"`{worker}` can only be down as a whole and from 0s")
    if machines:
        whole = [f"{entry}/journal/1"] if durable else [f"{entry}/broker", f"{entry}/log/1"]
        require(sorted(machines) == whole, f"the server is one process: crash {' and '.join(whole)}")
        options = machines[whole[-1]]
        allow(options, keys("at restart disk"), "the crash of a server")
        require(machines[whole[0]] | options == options, "the machines of a server crash together")
        require(options.get("disk", "keep") in ("keep", "wipe"), "a power failure cannot be staged")
        faults.append(Fault("restart", entry, None, options))
    for freeze in (each for each in faults if each.kind == "freeze"):
        ends_in_crash = machines and freeze.at < faults[-1].at < freeze.at + freeze.lasts
        require(ends_in_crash, "a paused server must crash before it resumes")
    return tuple(faults)
