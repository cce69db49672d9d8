"""Asks Headway for the outcome of an experiment, and compares it with the real one."""

import json
import re
import subprocess
from collections import Counter

from experiment import Experiment, Failure
from outcome import counted


def words(outcome: list[str]) -> str:
    return " ".join(outcome) or "no anomaly"


def require_program(program: str) -> None:
    if subprocess.run([program, "--version"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL).returncode != 0:
        raise Failure(f"{program} does not run")


def run_scenario(program: str, experiment: Experiment, *options: str) -> "subprocess.CompletedProcess[str]":
    command = [program, "run", str(experiment.path), "--scenario", experiment.scenario, "--quiet", *options]
    if experiment.script:
        choices = (f"{number}={experiment.option_number(name)}" for number, name in enumerate(experiment.script, 1))
        command += ["--choose", ",".join(choices)]
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)


def count_effects(program: str, experiment: Experiment) -> Counter[str]:
    """From the trace, because the JSON report does not list effects."""
    trace = run_scenario(program, experiment, "--story", "--color", "never").stdout
    return Counter(re.findall(r" {2}performs (?:the effect )?(\w+) for ", trace))


def predict(program: str, experiment: Experiment) -> list[str]:
    done = run_scenario(program, experiment, "--format", "json")
    try:
        (graph,) = json.loads(done.stdout)["graphs"]
    except (ValueError, KeyError):
        raise Failure(f"the model gave no report: {done.stderr.strip()[-500:]}") from None
    if not graph["scenarios"]:
        raise Failure(f"the model cannot run it: {'; '.join(each['message'] for each in graph['diagnostics'])}")
    (run,) = graph["scenarios"]
    if not run["complete"] and not run["endless"]:
        raise Failure("the model's run was cut short")
    outcome = sorted(set(run["outcome"]) - {"FAIL"})
    if experiment.compares_effects:
        outcome = counted(count_effects(program, experiment), "STUCK" in outcome)
    # Every fault struck in the real run, so one that does not is a difference.
    return outcome + (["UNSTRUCK"] if run["unstruck"] else [])


def difference(experiment: Experiment, model: list[str], real: list[str]) -> str | None:
    limit = experiment.limit
    if limit is None:
        return None if model == real else f"real: {words(real)}; model: {words(model)}"
    if model == real:
        return f"both give {words(real)} now: remove the `limit`, here and from the entry"
    if model != sorted(limit.model):
        return f"real: {words(real)}; model: {words(model)}; its `limit` says {words(limit.model)}"
    return None
