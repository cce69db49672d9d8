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

SIDES = ("old", "new")
AS_JSON = ["--format", "json", "--quiet"]
MALFORMED = (ValueError, LookupError, TypeError, AttributeError)


@dataclass
class Result:
    case: Case
    differences: list[str] = field(default_factory=list)
    # Of the old and the new build. Empty unless both gave a report.
    work: list[Counter[str]] = field(default_factory=list)
    witnesses: int = 0
    # Commands of witnesses that neither build repeats from their faults, such as interleavings.
    unrepeatable: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class Comparison:
    programs: list[Path]
    runner: Runner
    options: list[str]
    is_exact: bool

    def check(self, case: Case, folder: Path) -> Result:
        """Leaves the design, the command and both reports in `folder` if there is something to inspect."""
        folder.mkdir()
        path = case.file or folder / "design.yaml"
        arguments = ["check", str(path), "--seed", str(case.seed), "--logs", case.logs, "--jobs", "1"]
        arguments += AS_JSON + self.options
        for text in case.texts or [None]:
            if text is not None:
                path.write_text(text, encoding="utf-8")
            runs = self.runner.run(self.programs, arguments)
            if any(run.status != 2 for run in runs):
                break
        result = self.judge(case, path, runs)
        if self.runner.stopped.is_set() or not (result.differences or result.unrepeatable):
            shutil.rmtree(folder)
            return result
        lines = [shlex.join(["headway", *arguments]), *result.differences, *result.unrepeatable, ""]
        (folder / "differences.txt").write_text("\n".join(lines), encoding="utf-8")
        for side, run in zip(SIDES, runs, strict=True):
            (folder / f"{side}.json").write_text(run.output, encoding="utf-8")
            if run.errors:
                (folder / f"{side}.stderr").write_text(run.errors, encoding="utf-8")
        return result

    def judge(self, case: Case, path: Path, runs: list[Run]) -> Result:
        result = Result(case, [f"{side} {run.failure}" for side, run in zip(SIDES, runs, strict=True) if run.failure])
        if result.differences:
            return result
        try:
            old = json.loads(runs[0].output)
            new = json.loads(runs[1].output)
            before = reports.facts(old) | {f"exit code {runs[0].status}"}
            after = reports.facts(new) | {f"exit code {runs[1].status}"}
            result.differences += [f"only old: {fact}" for fact in sorted(before - after)]
            result.differences += [f"only new: {fact}" for fact in sorted(after - before)]
            if self.is_exact:
                result.differences += reports.exact_differences(old, new)
            result.work = [reports.work(old), reports.work(new)]
            for work, run in zip(result.work, runs, strict=True):
                work["processor ms"] = round(run.seconds * 1000)
            for graph in old["graphs"]:
                file = graph["file"] if path.is_dir() else str(path)
                for violation in graph["search"]["violations"] if graph["search"] else []:
                    self.rerun(["run", file, *reports.witness_options(old, violation)], violation, result)
        except MALFORMED as error:
            result.differences.append(f"malformed report: {error!r}")
        return result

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
