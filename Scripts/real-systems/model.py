"""Asks Headway for the outcome of an experiment, and compares it with the real one."""

import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import yaml

from experiment import Experiment, Failure
from outcome import counted


def words(outcome: list[str]) -> str:
    return " ".join(outcome) or "no anomaly"


def require_program(program: str) -> None:
    if subprocess.run([program, "--version"], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL).returncode != 0:
        raise Failure(f"{program} does not run")


def predict(program: str, experiment: Experiment) -> list[str]:
    if experiment.compares_effects:
        run = run_declaring_no_effects(program, experiment)
        effects: dict[str, int] = {}
        for mismatch in run.get("mismatches", []):
            effects |= yaml.safe_load(mismatch["actual"])
        outcome = counted(effects, "STUCK" in run["outcome"])
    else:
        run = run_scenario(program, experiment, experiment.path)
        outcome = sorted(set(run["outcome"]) - {"FAIL"})
    # Every fault struck in the real run, so one that does not is a difference.
    return outcome + (["UNSTRUCK"] if run["unstruck"] else [])


def run_declaring_no_effects(program: str, experiment: Experiment) -> Any:
    """A report has the count of an effect only where the scenario declares another."""
    design = yaml.safe_load(experiment.path.read_text())
    design["scenarios"][experiment.scenario]["effects"] = dict.fromkeys(experiment.effects, 0)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, experiment.path.name)
        path.write_text(yaml.safe_dump(design, sort_keys=False))
        return run_scenario(program, experiment, path)


def run_scenario(program: str, experiment: Experiment, path: Path) -> Any:
    command = [program, "run", str(path), "--scenario", experiment.scenario, "--format", "json", "--quiet"]
    if experiment.script:
        choices = (f"{number}={experiment.option_number(name)}" for number, name in enumerate(experiment.script, 1))
        command += ["--choose", ",".join(choices)]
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
    return run


def difference(experiment: Experiment, model: list[str], real: list[str]) -> str | None:
    limit = experiment.limit
    if limit is None:
        return None if model == real else f"real: {words(real)}; model: {words(model)}"
    if model == real:
        return f"both give {words(real)} now: remove the `limit`, here and from the entry"
    if model != sorted(limit.model):
        return f"real: {words(real)}; model: {words(model)}; its `limit` says {words(limit.model)}"
    return None
