"""Compares the stdout and the exit code of any command in two builds."""

import difflib
import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from builds import SetupError
from compare import SIDES, Result, failures, keep, run_design
from designs import Case
from pairs import Runner

DESIGN, OTHER, SEED, LOGS, TOPIC = "{}", "{other}", "{seed}", "{logs}", "{topic}"
# Both builds run at once, and the library is read in place.
WRITING = re.compile(r"(--apply|--interactive|--output|--save|--write-baseline|--example)(=.*)?|-o")


def mentions(command: Sequence[str], *placeholders: str) -> bool:
    return any(placeholder in word for word in command for placeholder in placeholders)


def topic_cases(runner: Runner, program: Path) -> list[Case]:
    [listing] = runner.run([program], ["explain"])
    return [Case("topics", topic, None) for topic in re.findall(r"^  (\S+(?: \S+)*)  ", listing.output, re.M)]


def versions(runner: Runner, programs: list[Path]) -> re.Pattern[str]:
    """Matches the version of either build. Both are masked on both sides, since a text may name a release."""
    runs = runner.run(programs, ["--version"])
    numbers = [number for run in runs for number in re.findall(r"^headway (\S+)$", run.output, re.M)]
    if len(numbers) != len(programs):
        raise SetupError("a program does not tell its version")
    return re.compile(rf"(?<![\d.])({'|'.join(map(re.escape, numbers))})(?!\.?\d)")


@dataclass(frozen=True)
class OutputComparison:
    programs: list[Path]
    runner: Runner
    versions: re.Pattern[str]

    def check(self, case: Case, folder: Path) -> Result:
        """Leaves the designs, the command and both outputs in `folder` if they differ."""
        folder.mkdir()
        path, other = case.file or folder / "design.yaml", folder / "other.yaml"
        if isinstance(case.other, Path):
            other = case.other
        elif mentions(case.command, OTHER):
            other.write_text(case.other, encoding="utf-8")
        fillings = {DESIGN: path, OTHER: other, SEED: case.seed, LOGS: case.logs, TOPIC: case.name}
        # Other braces stay, as in `--fault '{crash: pay}'`.
        arguments = [
            re.sub(r"\{\w*\}", lambda word: str(fillings.get(word[0], word[0])), each) for each in case.command
        ]
        runs = run_design(self.runner, self.programs, arguments, case, path)
        result = Result(case, failures(runs))
        if not result.differences:
            old, new = runs
            if old.status != new.status:
                result.differences.append(f"exit code: {old.status} -> {new.status}")
            result.differences += changed_lines(*(self.versions.sub("VERSION", run.output) for run in runs))
        keep(result, folder, shlex.join(["headway", *arguments]), runs, "stdout", self.runner)
        return result


def changed_lines(old: str, new: str) -> list[str]:
    # Splitting at line feeds alone keeps a change of the line ends visible.
    lines = difflib.unified_diff(old.split("\n"), new.split("\n"), *SIDES, n=0, lineterm="")
    return [f"{line:.200}" for line in list(lines)[2:]]
