"""Edits flawed designs, and checks each edit against the design's baseline. Called by `check-library`."""

import argparse
import copy
import dataclasses
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import yaml

import core_yaml
from library import small_designs
from mutants import mutants, steps_of

Design = dict[str, Any]
Edits = Iterator[tuple[str, Design]]


def mistakes(design: Design) -> Edits:
    """The usual mutants mostly need a fault, so this adds mistakes that can fail without one."""
    for (mistake, place), wrong in mutants(design):
        yield f"{mistake}: {place}", wrong
    for name, node in design["nodes"].items():
        for index, (_, _, step) in enumerate(steps_of(node or {})):
            for mistake in ["repeated", "removed", *(key for key in ("when", "from") if key in step)]:
                wrong = copy.deepcopy(design)
                steps, position, own = list(steps_of(wrong["nodes"][name]))[index]
                if mistake == "repeated":
                    steps.insert(position, copy.deepcopy(own))
                elif mistake == "removed":
                    del steps[position]
                else:
                    del own[mistake]
                yield f"step {index} of {name}: {mistake}", wrong


def harmless_edits(design: Design, generator: random.Random) -> Edits:
    moved = dict(reversed(design.items()))
    for part in ("nodes", "channels"):
        if design.get(part):
            # The first client is the default start.
            first, *rest = design[part].items()
            moved[part] = dict([first, *generator.sample(rest, len(rest))])
    yield "lines moved", moved
    names = [name for name, node in design["nodes"].items() if node and node.get("kind") != "client"]
    names = [name for name in names if "latency" not in design["nodes"][name]]
    for name in generator.sample(names, min(2, len(names))):
        slower = copy.deepcopy(design)
        slower["nodes"][name]["latency"] = f"{generator.randint(2, 30)}ms"
        yield f"{name} with latency {slower['nodes'][name]['latency']}", slower


@dataclasses.dataclass
class Gate:
    """One design file and its baseline."""

    program: pathlib.Path
    folder: pathlib.Path

    def report(self, command: str, design: Design, *options: str) -> Any:
        (self.folder / "design.yaml").write_text(yaml.safe_dump(design, sort_keys=False), encoding="utf-8")
        arguments = [str(self.program), command, "design.yaml", "--logs", "ideal", "--format", "json", "-q", *options]
        return json.loads(subprocess.run(arguments, cwd=self.folder, capture_output=True, check=False).stdout)

    def broken_without_fault(self, design: Design) -> set[str]:
        """By `run`, which shares no code with the search or the baseline."""
        return {name for run in self.report("run", design)["graphs"][0]["scenarios"] for name in run["violated"]}

    def violations(self, design: Design, option: str) -> list[Any]:
        report = self.report("check", design, option, "known.json", "--depth", "faults", "--jobs", "1")
        return list(report["graphs"][0]["search"]["violations"])

    def new_failures(self, design: Design) -> list[str]:
        """Without the findings of rules, which would catch many mistakes by themselves."""
        violations = self.violations(design, "--baseline")
        new = [found for found in violations if not (found.get("known") or found["declared"])]
        return [f"{found['code']} {found['subject']} ({found.get('worse', 'new')})" for found in new]


@dataclasses.dataclass
class Result:
    mistakes: int = 0
    harmless: int = 0
    errors: list[str] = dataclasses.field(default_factory=list)


def judge(program: pathlib.Path, path: pathlib.Path, seed: int) -> Result:
    result = Result()
    # A scenario's `outcome` would declare the failures.
    design = {key: value for key, value in core_yaml.load(path).items() if key != "scenarios"}
    with tempfile.TemporaryDirectory() as folder:
        gate = Gate(program, pathlib.Path(folder))
        if not any(found.get("known") for found in gate.violations(design, "--write-baseline")):
            return result
        before = gate.broken_without_fault(design)
        for name, wrong in mistakes(design):
            if gate.broken_without_fault(wrong) - before:
                result.mistakes += 1
                if not gate.new_failures(wrong):
                    result.errors.append(f"missed       {path}: {name}")
        for name, edited in harmless_edits(design, random.Random(f"{seed} {path.name}")):
            # A latency that decides a race without any fault is not harmless.
            if gate.broken_without_fault(edited) == before:
                result.harmless += 1
                result.errors += [f"false alarm  {path}: {name}: {found}" for found in gate.new_failures(edited)]
    return result


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("root", type=pathlib.Path)
    parser.add_argument("files", nargs="*", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=1)
    asked = parser.parse_intermixed_args()
    program = asked.root.resolve() / ".build/release/headway"
    every = 1 if os.environ.get("HEADWAY_SWEEP") == "full" else 5
    files = asked.files or list(small_designs(asked.root / "Graphs"))[::every]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda path: judge(program, path, asked.seed), files))
    errors = [error for result in results for error in result.errors]
    wrong, harmless = sum(result.mistakes for result in results), sum(result.harmless for result in results)
    print(*errors, f"{wrong} mistakes and {harmless} harmless edits against baselines: {len(errors)} errors", sep="\n")
    return 1 if errors or not wrong or not harmless else 0


if __name__ == "__main__":
    sys.exit(main())
