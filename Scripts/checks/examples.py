"""Runs the rows of a table of examples. Called by `Scripts/checks/page`, in the folder of the page's designs.

    examples.py FILE [NODE] <TABLE

Each row edits the design in FILE, gives it faults, and states what `check` or `run` then finds. The edits of a row are
dropped after it. docs/contributing.md#tables-of-examples describes the columns.

Prints one line for each row, which starts with `ok` or with `FAIL` and the row's position in the table.
"""

import json
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import yaml

from core_yaml import CoreLoader

Tree = dict[str, Any]

EDIT_COLUMNS = ("edit", "in the design")
FAULT_COLUMNS = ("fault", "options")
COMMAND_COLUMNS = ("check", "run")
SECTIONS = ("nodes", "channels", "rows")
VERDICTS = {0: "PASS", 1: "FAIL", 3: "INCOMPLETE"}
RESULT = re.compile(r"[a-z]+")


class FalseExample(Exception):
    """A row that cannot be run, or whose run differs from what it states."""


def cells(line: str) -> list[str]:
    return [cell.strip().replace(r"\|", "|") for cell in re.split(r"(?<!\\)\|", line.strip())[1:-1]]


def prose(cell: str) -> str:
    return re.sub(r"`[^`]*`", "", cell)


def code_spans(cell: str) -> list[str]:
    return re.findall(r"`([^`]+)`", cell)


def parsed(text: str) -> Any:
    """Without shared objects, so that an edit changes one use of an anchor."""
    try:
        return json.loads(json.dumps(yaml.load(text, CoreLoader)))
    except yaml.YAMLError as error:
        raise FalseExample(f"`{text}` is not YAML") from error


def merge(keys: Tree, target: Tree) -> None:
    """Maps are merged, `null` removes a key, and any other value replaces the old one."""
    for key, value in keys.items():
        if value is None:
            target.pop(key, None)
        elif isinstance(value, dict) and isinstance(target.get(key), dict):
            merge(value, target[key])
        else:
            target[key] = value


def step_lists(value: Any) -> Iterator[list[Any]]:
    if isinstance(value, list):
        yield value
    if isinstance(value, list | dict):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from step_lists(inner)


def replace_step(step: Tree, design: Tree) -> None:
    """Puts it in the place of the one step with the same first key and value, such as `call: pay`."""
    verb, subject = next(iter(step.items()))

    def is_same(other: Any) -> bool:
        if not isinstance(other, dict) or next(iter(other), None) != verb:
            return False
        return isinstance(subject, list | dict) or other[verb] == subject

    places = [(steps, at) for steps in step_lists(design["nodes"]) for at, other in enumerate(steps) if is_same(other)]
    if len(places) != 1:
        raise FalseExample(f"{len(places)} steps begin with `{verb}: {subject}`, and an edit needs exactly one")
    steps, position = places[0]
    steps[position] = step


def edited(text: str, edits: list[str], node: str | None) -> Tree:
    design: Tree = parsed(text)
    own_steps = []
    for edit in edits:
        before = json.dumps(design)
        value = parsed(edit)
        if not isinstance(value, dict):
            raise FalseExample(f"`{edit}` is neither a step nor a name with its keys")
        if edit.startswith("{") and node:
            own_steps.append(value)
            continue
        if edit.startswith("{"):
            replace_step(value, design)
        else:
            owners = [design[section] for section in SECTIONS if value.keys() <= design.get(section, {}).keys()]
            merge(value, owners[0] if owners else design)
        if json.dumps(design) == before:
            raise FalseExample(f"`{edit}` changes nothing")
    if node and own_steps:
        design["nodes"][node]["do"] = own_steps
    return design


def options(cell: str) -> list[str]:
    """A span in braces is a fault, and any other has options."""
    spans = code_spans(cell)
    return [word for span in spans for word in (["--fault", span] if span.startswith("{") else shlex.split(span))]


def headway(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["headway", *words], capture_output=True, text=True, check=False)


def printed_verdict(report: str, exit_code: int) -> str:
    """The word that begins the last line. It says more than the exit code, which is also 0 for a known failure."""
    word = report.rstrip().rpartition("\n")[2].partition(" ")[0]
    if word != VERDICTS[exit_code] and not (exit_code == 0 and word in ("KNOWN", "INCOMPLETE")):
        raise FalseExample(f"the run ends with `{word}`, and exit code {exit_code}")
    return word


def findings(command: str, design: Tree, arguments: list[str]) -> tuple[str, set[str], set[str]]:
    """The verdict, the anomalies, and what else a row may name: the codes of rules and warnings, and results."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", dir=".") as file:
        json.dump(design, file, indent=1)
        file.flush()
        ended = headway(command, file.name, "--format", "json", "--quiet", *arguments)
        report = headway(command, file.name, "--verdict-only", *arguments).stdout if command == "run" else ""
    graph = json.loads(ended.stdout)["graphs"][0] if ended.stdout else {}
    if ended.returncode not in VERDICTS:
        reasons = [ended.stderr, *(problem["message"] for problem in graph.get("diagnostics", []))]
        raise FalseExample(f"exit code {ended.returncode}: {' '.join(' '.join(reasons).split())}")
    others = {problem["code"] for problem in graph["problems"] + graph["diagnostics"]}
    verdict = VERDICTS[ended.returncode]
    if command == "check":
        states = {expectation["state"] for expectation in graph["expectations"]}
        if verdict == "PASS" and states - {"held"}:
            verdict = "KNOWN" if "broken" in states else "INCOMPLETE"
        anomalies = {violation["code"] for violation in (graph["search"] or {}).get("violations", [])}
    else:
        (run,) = graph["scenarios"]
        if run["unstruck"]:
            raise FalseExample(f"the run never injects {', '.join(run['unstruck'])}")
        verdict = printed_verdict(report, ended.returncode)
        anomalies = set(run["outcome"] + run.get("unexplained", []))
        others |= {result["result"] for result in run["results"]}
    return verdict, anomalies, others


def compare(cell: str, verdict: str, anomalies: set[str], others: set[str]) -> None:
    """A cell names all anomalies. It may also name the verdict, some rules and warnings, and all results."""
    named = set(code_spans(cell))
    stated = set(re.findall(r"\b[A-Z]{3,}\b", prose(cell)))
    if not named | stated:
        raise FalseExample("the row states no verdict, anomaly or result")
    complete = anomalies | (set(filter(RESULT.fullmatch, others)) if any(map(RESULT.fullmatch, named)) else set())
    if stated - {verdict} or not complete <= named <= anomalies | others:
        raise FalseExample(f"it states {cell}, and has {' '.join([verdict, *sorted(anomalies | others)])}")


def check_row(row: dict[str, str], text: str, node: str | None) -> None:
    for name, cell in row.items():
        is_input = name in EDIT_COLUMNS + FAULT_COLUMNS
        if "{" in prose(cell) or not is_input and any(span.startswith("{") for span in code_spans(cell)):
            raise FalseExample(f"the edit or fault under `{name}` would not be applied")
    design = edited(text, [span for name in EDIT_COLUMNS for span in code_spans(row.get(name, ""))], node)
    arguments = [word for name in FAULT_COLUMNS for word in options(row.get(name, ""))]
    commands = [command for command in COMMAND_COLUMNS if command in row]
    if not commands:
        raise FalseExample("the table has no column `check` or `run`")
    for command in commands:
        # Beside a run, `check` shows what the search finds on its own.
        compare(row[command], *findings(command, design, arguments if command == commands[-1] else []))


def main() -> None:
    text = Path(sys.argv[1]).read_text(encoding="utf-8")
    node = sys.argv[2] if len(sys.argv) > 2 else None
    lines = sys.stdin.read().splitlines()
    if len(lines) < 3 or not re.fullmatch(r"[-| ]+", lines[1]):
        print("FAIL 0 no table follows")
        return
    header = [name.strip("`") for name in cells(lines[0])]
    for position, line in enumerate(lines[2:], start=2):
        try:
            if len(cells(line)) != len(header):
                raise FalseExample("the row and the header have different numbers of cells")
            check_row(dict(zip(header, cells(line), strict=True)), text, node)
            print(f"ok {position} {line[:100]}")
        except FalseExample as reason:
            print(f"FAIL {position} {reason}")


if __name__ == "__main__":
    main()
