"""What is compared in two JSON reports of `check`."""

import json
from collections import Counter
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

AS_JSON = ["--format", "json", "--quiet"]
VERSION = frozenset({"engine"})
# Also state hashes, and positions in a trace or counts of its actions.
UNSTABLE = VERSION | {"stateHash", "step", "steps", "actions"}


def facts(report: Json) -> set[str]:
    """The results that do not depend on which runs a search makes. A missing field raises an error."""
    if not report["graphs"]:
        raise ValueError("no design was checked")
    found = {f"verdict: {report['verdict']}", f"complete: {report['complete']}"}
    for graph in report["graphs"]:
        prefix = f"{graph['file']}: " if len(report["graphs"]) > 1 else ""
        found |= {prefix + fact for fact in graph_facts(graph)}
    return found


def changed_facts(old: set[str], new: set[str]) -> Iterator[str]:
    """A fact of the form `name: value` that only has another value takes one line. The verdict comes first."""
    names: dict[str, tuple[list[str], list[str]]] = {}
    for side, changed in enumerate((old - new, new - old)):
        for fact in sorted(changed):
            names.setdefault(fact.rpartition(": ")[0] or fact, ([], []))[side].append(fact)
    for name in sorted(names, key=lambda name: (name != "verdict", name)):
        before, after = names[name]
        if len(before) == len(after) == 1:
            yield f"{before[0]} -> {after[0].rpartition(': ')[2]}"
        else:
            yield from (f"only old: {fact}" for fact in before)
            yield from (f"only new: {fact}" for fact in after)


def graph_facts(graph: Json) -> Iterator[str]:
    yield f"design's verdict: {graph['verdict']}"
    for finding in graph["findings"]:
        yield f"{finding['severity']} {finding['rule']} {finding['subject']}"
    for expectation in graph["expectations"]:
        yield f"expectation {expectation['name']}: {expectation['state']}"
    for goal in graph["sometimes"]:
        yield f"sometimes {goal['name']}: {goal['reached']}"
    for saved in graph.get("regressions", []):
        yield f"saved run {saved['run']}: {saved['state']}"
    for scenario in graph["scenarios"]:
        yield from (f"scenario {scenario['name']}: {fact}" for fact in ending(scenario))
    if search := graph["search"]:
        yield f"search complete: {search['complete']}"
        for violation in search["violations"]:
            yield f"violation {violation['code']} {violation['subject']}" + " (declared)" * violation["declared"]
        for anomaly in search["observed"]:
            yield f"observed {anomaly['code']}"


def ending(scenario: Json) -> set[str]:
    found = {f"{key}: {scenario[key]}" for key in ("outcome", "passed", "violated", "complete", "unstruck")}
    return found | {f"{anomaly['code']} {anomaly['subject']}" for anomaly in scenario["anomalies"]}


def exact_differences(old: object, new: object, ignored: frozenset[str], path: str = "") -> Iterator[str]:
    """Every field of `old` that `new` lacks or has changed, except the ignored ones. New fields are allowed."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            if key not in new:
                yield f"{path}.{key}: missing in new"
            # A list of `steps` is a handler's progress, not the length of a trace.
            elif key not in ignored or isinstance(value, list):
                yield from exact_differences(value, new[key], ignored, f"{path}.{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new, strict=True)):
            yield from exact_differences(*pair, ignored, f"{path}[{index}]")
    elif old != new:
        yield f"{path}: {json.dumps(old):.100} -> {json.dumps(new):.100}"


def work(report: Json) -> Counter[str]:
    counts: Counter[str] = Counter()
    for graph in report["graphs"]:
        counts["scenario actions"] += sum(scenario["steps"] for scenario in graph["scenarios"])
        if search := graph["search"]:
            counts["search runs"] += search["runs"]
            counts["search states"] += search["states"]
            counts["witness actions"] += sum(violation["steps"] for violation in search["violations"])
            if "actions" in search:
                counts["search actions"] += search["actions"]
    return counts


COMPLETION = ("must_complete", "eventually ")


def witness_options(report: Json, violation: Json) -> list[str]:
    """The options of `run` that repeat a violation, as the text report prints them."""
    options = ["--seed", str(violation.get("seed", report["seed"])), "--logs", report["logs"]]
    for fault in violation["faults"]:
        options += ["--fault", fault]
    if "load" in violation:
        options += ["--load", violation["load"]]
    elif violation.get("same") == []:
        options += ["--load", "1"]
    for field in violation.get("same", []):
        options += ["--same", field]
    for entry in violation.get("starts", []):
        options += ["--start", entry]
    if "choices" in violation:
        options += ["--choose", violation["choices"]]
    return options


def shows(report: Json, violation: Json) -> bool:
    """Whether a report of `run` has the violation."""
    run = report["graphs"][0]["scenarios"][0]
    anomalies = {(anomaly["code"], anomaly["subject"]) for anomaly in run["anomalies"]}
    # An error that a caller is truthfully told is reported as LOST if the work must complete, but is no anomaly.
    # So is a durable run that gives up, which only the expectation that it breaks shows in a report.
    has_given_up = run["failed"] > 0 or any(name.startswith(COMPLETION) for name in run["violated"])
    has_no_anomaly = has_given_up or "LOST" in run.get("unexplained", [])
    is_clean_failure = violation["code"] == "LOST" and has_no_anomaly and bool(violation["expectations"])
    # The expectations are those of all runs with this violation, so one run may break only some.
    breaks = not violation["expectations"] or any(name in run["violated"] for name in violation["expectations"])
    # A missed `rides_out` is named after the result of a request, which need not be an anomaly.
    is_missed_limit = any(name.startswith("rides_out") for name in violation["expectations"])
    return breaks and ((violation["code"], violation["subject"]) in anomalies or is_clean_failure or is_missed_limit)
