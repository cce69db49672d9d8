"""Asks Headway for the outcome of an experiment, and compares it with the real one."""

import json
import subprocess

from experiment import Experiment, Failure


def words(outcome: list[str]) -> str:
    return " ".join(outcome) or "no anomaly"


def require_program(program: str) -> None:
    if subprocess.run([program, "--version"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL).returncode != 0:
        raise Failure(f"{program} does not run")


def predict(program: str, experiment: Experiment) -> list[str]:
    command = [program, "run", str(experiment.path), "--scenario", experiment.scenario, "--format", "json", "--quiet"]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    try:
        (graph,) = json.loads(done.stdout)["graphs"]
    except (ValueError, KeyError):
        raise Failure(f"the model gave no report: {done.stderr.strip()[-500:]}") from None
    if not graph["scenarios"]:
        raise Failure(f"the model cannot run it: {'; '.join(each['message'] for each in graph['diagnostics'])}")
    (run,) = graph["scenarios"]
    if not run["complete"] and not run["endless"]:
        raise Failure("the model's run was cut short")
    # Every fault struck in the real run, so one that does not is a difference.
    return sorted(set(run["outcome"]) - {"FAIL"}) + (["UNSTRUCK"] if run["unstruck"] else [])


def difference(experiment: Experiment, model: list[str], real: list[str]) -> str | None:
    limit = experiment.limit
    if limit is None:
        return None if model == real else f"real: {words(real)}; model: {words(model)}"
    if model == real:
        return f"both give {words(real)} now: remove the `limit`, here and from the entry"
    if model != sorted(limit.model):
        return f"real: {words(real)}; model: {words(model)}; its `limit` says {words(limit.model)}"
    return None
