"""Compares two builds on one design."""

import json
import shlex
import shutil
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path

import reports
from designs import Case
from pairs import Run, Runner
from printed import Reader
from reports import AS_JSON

SIDES = ("old", "new")
MALFORMED = (ValueError, LookupError, TypeError, AttributeError)


@dataclass
class Result:
    case: Case
    differences: list[str] = field(default_factory=list)
    # Of the old and the new build. Empty unless both gave a report.
    work: list[Counter[str]] = field(default_factory=list)
    verdicts: tuple[str, str] | None = None
    witnesses: int = 0
    # Commands in the text reports of the new build that show what they are printed for.
    commands: int = 0
    # Commands of witnesses that neither build repeats from their faults, such as interleavings.
    unrepeatable: list[str] = field(default_factory=list)


def run_design(runner: Runner, programs: list[Path], arguments: list[str], case: Case, path: Path) -> list[Run]:
    """Writes a generated design to `path` first."""
    for text in case.texts or [None]:
        if text is not None:
            path.write_text(text, encoding="utf-8")
        runs = runner.run(programs, arguments)
        if any(run.status != 2 for run in runs):
            break
    return runs


def failures(runs: list[Run]) -> list[str]:
    return [f"{side} {run.failure}" for side, run in zip(SIDES, runs, strict=True) if run.failure]


def keep(result: Result, folder: Path, command: str, runs: list[Run], extension: str, runner: Runner) -> None:
    """Adds the command and both outputs to `folder` if there is something to inspect, and else removes it."""
    if runner.stopped.is_set() or not (result.differences or result.unrepeatable):
        shutil.rmtree(folder)
        return
    lines = [command, *result.differences, *result.unrepeatable, ""]
    (folder / "differences.txt").write_text("\n".join(lines), encoding="utf-8")
    for side, run in zip(SIDES, runs, strict=True):
        (folder / f"{side}.{extension}").write_text(run.output, encoding="utf-8")
        if run.errors:
            (folder / f"{side}.stderr").write_text(run.errors, encoding="utf-8")


@dataclass(frozen=True)
class Comparison:
    programs: list[Path]
    runner: Runner
    options: list[str]
    is_exact: bool
    compares_hashes: bool
    # Whether old witnesses and printed commands are run.
    repeats_runs: bool

    def check(self, case: Case, folder: Path) -> Result:
        """Leaves the design, the command and both reports in `folder` if there is something to inspect."""
        folder.mkdir()
        path = case.file or folder / "design.yaml"
        check = ["check", str(path), "--seed", str(case.seed), "--logs", case.logs, "--jobs", "1", *self.options]
        runs = run_design(self.runner, self.programs, check + AS_JSON, case, path)
        result = Result(case, failures(runs))
        if not result.differences:
            try:
                self.judge(check, path, runs, result)
            except MALFORMED as error:
                result.differences.append(f"malformed report: {error!r}")
        keep(result, folder, shlex.join(["headway", *check, *AS_JSON]), runs, "json", self.runner)
        return result

    def judge(self, check: list[str], path: Path, runs: list[Run], result: Result) -> None:
        old = json.loads(runs[0].output)
        new = json.loads(runs[1].output)
        before = reports.facts(old) | {f"exit code: {runs[0].status}"}
        after = reports.facts(new) | {f"exit code: {runs[1].status}"}
        result.verdicts = (old["verdict"], new["verdict"])
        result.differences += reports.changed_facts(before, after)
        if self.is_exact or self.compares_hashes:
            ignored = reports.VERSION if self.compares_hashes else reports.UNSTABLE
            result.differences += reports.exact_differences(old, new, ignored)
        result.work = [reports.work(old), reports.work(new)]
        for work, run in zip(result.work, runs, strict=True):
            work["processor ms"] = round(run.seconds * 1000)
        if not self.repeats_runs:
            return
        for graph in old["graphs"]:
            file = graph["file"] if path.is_dir() else str(path)
            for violation in graph["search"]["violations"] if graph["search"] else []:
                arguments = ["run", file, *reports.witness_options(old, violation)]
                self.rerun(arguments, violation, result)
                if self.compares_hashes:
                    self.compare_hashes(arguments, result)
        # A report shortens a path outside the current folder to its name, also in commands.
        folder = Path.cwd() if path.is_relative_to(Path.cwd()) else path.parent
        result.commands, flaws = Reader(self.programs[1], self.runner, new, folder).follow(check)
        result.differences += flaws

    def compare_hashes(self, arguments: list[str], result: Result) -> None:
        """A check reports state hashes only for scenarios, which in many designs have no fault."""
        runs = self.runner.run(self.programs, arguments + AS_JSON)
        changes = failures(runs) or reports.exact_differences(
            json.loads(runs[0].output), json.loads(runs[1].output), reports.VERSION
        )
        result.differences += [f"{change}: {shlex.join(['headway', *arguments])}" for change in changes]

    def rerun(self, arguments: list[str], violation: reports.Json, result: Result) -> None:
        """A witness of the old build must still fail in the new one."""
        name = f"witness of {violation['code']} {violation['subject']}"
        command = shlex.join(["headway", *arguments])
        for side, program in (("new", self.programs[1]), ("old", self.programs[0])):
            [run] = self.runner.run([program], arguments + AS_JSON)
            if run.failure:
                result.differences.append(f"{name}: {side} {run.failure}: {command}")
                return
            if reports.shows(json.loads(run.output), violation):
                if side == "new":
                    result.witnesses += 1
                else:
                    result.differences.append(f"{name} no longer fails: {command}")
                return
        # Only an interleaving may need more than its faults.
        lines = result.unrepeatable if "--exhaustive" in self.options else result.differences
        lines.append(f"{name} fails in neither build: {command}")
