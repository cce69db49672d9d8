"""Runs the commands that a text report prints under `look:` and `again:`, as its reader would."""

import json
import re
import shlex
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

import reports
from pairs import Run, Runner
from reports import AS_JSON, Json

HEADING = re.compile(r"(?:error|warning|note)\[(.+?)\]")
COMMAND = re.compile(r" *= (?:look|again): +headway (.*)")
# The end of the lab's key bar, which is drawn once the run has loaded.
LAB_IS_OPEN = b"quit"


def commands(text: str) -> Iterator[tuple[str, str]]:
    """The code of each entry that has a command, and the arguments of that command."""
    code = ""
    for line in text.splitlines():
        if heading := HEADING.match(line):
            code = heading[1]
        elif command := COMMAND.fullmatch(line):
            yield code, command[1]


def values(option: str, arguments: list[str]) -> list[str]:
    return [value for name, value in pairwise(arguments) if name == option]


@dataclass(frozen=True)
class Reader:
    """Follows the commands of one check. `report` is the JSON of that check."""

    program: Path
    runner: Runner
    report: Json
    # Where the check and its commands are run.
    folder: Path

    def follow(self, check: list[str]) -> tuple[int, list[str]]:
        """How many commands work, and what is wrong with the others."""
        # A declared or accepted problem has no entry, so the text need not be made.
        if all(problem["suppressed"] for graph in self.report["graphs"] for problem in graph.get("problems", [])):
            return 0, []
        # The short report has `look:`, and the full one `again:`.
        texts = [self.run(check), self.run([*check, "-v"])]
        if failures := [f"text report: new {text.failure}" for text in texts if text.failure]:
            return 0, failures
        found = dict.fromkeys(entry for text in texts for entry in commands(text.output))
        flaws = [
            f"printed command of {code} {flaw}: headway {line}"
            for code, line in found
            if (flaw := self.flaw(code, shlex.split(line)))
        ]
        return len(found) - len(flaws), flaws

    def run(self, arguments: list[str]) -> Run:
        return self.runner.run([self.program], arguments, self.folder)[0]

    def flaw(self, code: str, arguments: list[str]) -> str | None:
        if arguments[0] == "explain":
            run = self.run(arguments)
            return run.failure or (None if code in run.output else "explains something else")
        is_shrunk = arguments[0] == "lab"
        if is_shrunk:
            if not self.runner.draws(LAB_IS_OPEN, self.program, arguments, self.folder):
                return "does not open"
            # `run` takes the same options, and reports the whole run.
            arguments = ["run", *arguments[1:]]
        with tempfile.TemporaryDirectory() as scratch:
            # The command of an interleaving saves it, which must not litter the current folder.
            saving = [scratch if name == "--save" else word for name, word in pairwise(["", *arguments])]
            run = self.run(saving + AS_JSON)
        if run.failure:
            return run.failure
        return None if self.is_shown(code, arguments, json.loads(run.output), is_shrunk) else "does not show it"

    def is_shown(self, code: str, arguments: list[str], shown: Json, is_shrunk: bool) -> bool:
        """A shrunk run, which `look:` opens, lacks the faults that its violation does not need."""
        graph = shown["graphs"][0]
        if names := values("--scenario", arguments):
            return reports.ending(graph["scenarios"][0]) in self.endings(code, names[0])
        reported = list(self.violations(code))
        if arguments[0] == "check":
            again = {(violation["code"], violation["subject"]) for violation in graph["search"]["violations"]}
            return any((violation["code"], violation["subject"]) in again for violation in reported)
        if arguments[0] == "run":
            # One code can have several entries, and each must lead to its own run.
            faults = values("--fault", arguments)
            reported = [
                violation
                for violation in reported
                if violation["faults"] == faults or (is_shrunk and set(faults) < set(violation["faults"]))
            ]
        return any(reports.shows(shown, violation) for violation in reported)

    def endings(self, code: str, name: str) -> Iterator[set[str]]:
        """How the scenario of that name ended in the check, if it was reported with this code."""
        for graph in self.report["graphs"]:
            if any(
                (problem["code"], problem["subject"]) == (code, f"scenario {name}") for problem in graph["problems"]
            ):
                yield from (reports.ending(scenario) for scenario in graph["scenarios"] if scenario["name"] == name)

    def violations(self, code: str) -> Iterator[Json]:
        """Those that an entry with this code can stand for: as an anomaly, or as the proof of a rule's finding."""
        for graph in self.report["graphs"]:
            # An entry can have the code of a rule, and the run of another of its problems.
            listed = graph["problems"] + graph.get("entries", [])
            proofs = {problem["shownBy"] for problem in listed if problem["code"] == code}
            for index, violation in enumerate(graph["search"]["violations"] if graph["search"] else []):
                if index in proofs or violation["code"] == code:
                    yield violation
