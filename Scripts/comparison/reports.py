"""What is compared in two JSON reports of `check`."""

import json
from collections import Counter
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

# The version, state hashes, and positions in a trace or counts of its actions.
UNSTABLE = {"engine", "stateHash", "step", "steps", "actions"}


def facts(report: Json) -> set[str]:
    """The results that do not depend on which runs a search makes. A missing field raises an error."""
    if not report["graphs"]:
        raise ValueError("no design was checked")
    found = {f"verdict {report['verdict']}", f"complete: {report['complete']}"}
    for graph in report["graphs"]:
        prefix = f"{graph['file']}: " if len(report["graphs"]) > 1 else ""
        found |= {prefix + fact for fact in graph_facts(graph)}
    return found


def graph_facts(graph: Json) -> Iterator[str]:
    yield f"design's verdict {graph['verdict']}"
    for finding in graph["findings"]:
        yield f"{finding['severity']} {finding['rule']} {finding['subject']}"
    for expectation in graph["expectations"]:
        yield f"expectation {expectation['name']}: {expectation['state']}"
    for goal in graph["sometimes"]:
        yield f"sometimes {goal['name']}: {goal['reached']}"
    for saved in graph.get("regressions", []):
        yield f"saved run {saved['run']}: {saved['state']}"
    for scenario in graph["scenarios"]:
        for key in ("outcome", "passed", "violated", "complete", "unstruck"):
            yield f"scenario {scenario['name']}: {key}: {scenario[key]}"
        for anomaly in scenario["anomalies"]:
            yield f"scenario {scenario['name']}: {anomaly['code']} {anomaly['subject']}"
    if search := graph["search"]:
        yield f"search complete: {search['complete']}"
        for violation in search["violations"]:
            yield f"violation {violation['code']} {violation['subject']}" + " (declared)" * violation["declared"]
        for anomaly in search["observed"]:
            yield f"observed {anomaly['code']}"


def exact_differences(old: object, new: object, path: str = "") -> Iterator[str]:
    """Every field of `old` that `new` lacks or has changed, except the unstable ones. New fields are allowed."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            if key not in new:
                yield f"{path}.{key}: missing in new"
            # A list of `steps` is a handler's progress, not the length of a trace.
            elif key not in UNSTABLE or isinstance(value, list):
                yield from exact_differences(value, new[key], f"{path}.{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, pair in enumerate(zip(old, new, strict=True)):
            yield from exact_differences(*pair, f"{path}[{index}]")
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
    if violation.get("same") == []:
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
    is_clean_failure = violation["code"] == "LOST" and has_given_up and bool(violation["expectations"])
    # The expectations are those of all runs with this violation, so one run may break only some.
    breaks = not violation["expectations"] or any(name in run["violated"] for name in violation["expectations"])
    return breaks and ((violation["code"], violation["subject"]) in anomalies or is_clean_failure)
