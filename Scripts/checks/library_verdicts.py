"""Requires that `headway check` passes every design. Called by `check-library`; CI checks the library only here."""

import json
import os
import pathlib
import subprocess
import sys
from typing import Any

import core_yaml
from library import projects, standalone_designs, swept_designs


def check(headway: str, *arguments: str | pathlib.Path, faults: int = 1) -> list[Any]:
    command = [headway, "check", "--faults", str(faults), *map(str, arguments), "--format", "json", "--quiet"]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    if run.returncode not in (0, 1, 3):
        sys.exit(f"check-library: headway check ended with {run.returncode}\n{run.stderr}")
    return list(json.loads(run.stdout)["graphs"])


def check_library(headway: str, folder: pathlib.Path) -> list[Any]:
    swept = swept_designs(folder)
    applications = [path for path in standalone_designs(folder) if path not in swept]
    sweep = os.environ.get("HEADWAY_SWEEP", "")
    # The search of one application can cost as much as all the other designs, so the tenths take turns.
    searched = applications[int(sweep) % len(applications) :: 10] if sweep.isdigit() else applications
    graphs = check(headway, *swept, *projects(folder))
    graphs += check(headway, *searched, "--depth", "full" if sweep == "full" else "faults")
    others = [path for path in applications if path not in searched]
    return graphs + (check(headway, *others, faults=0) if others else [])


def missing_scenarios(folder: pathlib.Path) -> list[tuple[pathlib.Path, str]]:
    """Each scenario of an application as found that its repaired design lacks. Readers run both under one name."""
    missing: list[tuple[pathlib.Path, str]] = []
    for found in sorted(folder.rglob("as-found.yaml")):
        repaired = found.with_name("repaired.yaml")
        shown = core_yaml.load(repaired)["scenarios"]
        missing += [(repaired, name) for name in core_yaml.load(found)["scenarios"] if name not in shown]
    return missing


def main() -> None:
    root, *paths = sys.argv[1:]
    headway = f"{root}/Scripts/headway"
    graphs = check(headway, *paths) if paths else check_library(headway, pathlib.Path(root, "Graphs"))
    failed = [graph for graph in graphs if graph["verdict"] != "pass"]
    for graph in failed:
        print(f"FAIL    headway check {graph['file']}: {graph['verdict']}")
    unsettled = [graph for graph in graphs if any(finding["rule"] == "HW115" for finding in graph["findings"])]
    for graph in unsettled:
        print(f"FAIL    headway check {graph['file']}: HW115; state the setting of its client")
    missing = [] if paths else missing_scenarios(pathlib.Path(root, "Graphs"))
    for path, name in missing:
        print(f"FAIL    {path} lacks the scenario {name} of as-found.yaml")
    print(f"{len(graphs) - len(failed)} of {len(graphs)} designs pass")
    sys.exit(1 if failed or unsettled or missing or not graphs else 0)


if __name__ == "__main__":
    main()
