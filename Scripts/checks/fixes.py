"""Broken designs, and what `headway fix` makes of them. Called by `check-library`."""

import argparse
import collections
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import yaml

import core_yaml
from library import small_designs
from mutants import mutants

FOUND = ("holds", "passes")
UNFINISHED = ("lost", "partial")
# In runs, so that the share does not depend on the machine. A design without a remedy uses all of them.
BUDGET = 6000


def designs(root: pathlib.Path, every: int) -> Iterator[tuple[str, str, list[str]]]:
    """(group, name, texts): of the texts the first that loads counts."""
    library = small_designs(root / "Graphs")
    for group, paths in (("library", library), ("reports", sorted((root / "Tests/Fixtures/reports").glob("*.yaml")))):
        for path in paths:
            yield group, str(path.relative_to(root)), [path.read_text(encoding="utf-8")]
    copies = [(path, kind, wrong) for path in library for kind, wrong in mutants(core_yaml.load(path))]
    for path, (mistake, place), wrong in copies[::every]:
        # A scenario may strike at the very step that the mistake removed.
        graphs = (wrong, {key: value for key, value in wrong.items() if key != "scenarios"})
        texts = [yaml.safe_dump(graph, sort_keys=False, allow_unicode=True) for graph in graphs]
        yield "wrong copies", f"{path.relative_to(root)}: {mistake}: {place}", texts


def run(program: pathlib.Path, command: str, path: pathlib.Path, *options: str) -> subprocess.CompletedProcess[bytes]:
    jobs = () if command == "run" else ("--jobs", "1")
    return subprocess.run(
        [program, command, str(path), "--format", "json", "--quiet", *jobs, *options],
        capture_output=True,
        stdin=subprocess.DEVNULL,
        check=False,
    )


def comments(text: str) -> collections.Counter[str]:
    return collections.Counter(re.findall(r"(?:^|\s)(#.*)", text))


def new_harm(program: pathlib.Path, original: pathlib.Path, check: bytes) -> str | None:
    """Runs the original under the fault of each repeat or unfinished request that the check of its remedy lists."""
    for incident in json.loads(check)["graphs"][0].get("incidents", []):
        is_repeat = incident.get("code") == "DUP"
        if "because" in incident or not (is_repeat or incident.get("result") in UNFINISHED):
            continue
        before = run(program, "run", original, *shlex.split(incident["command"])[3:])
        # The fault may need a step or a queue that only the remedy has.
        if before.returncode == 2 or (scenario := json.loads(before.stdout)["graphs"][0]["scenarios"][0])["unstruck"]:
            continue
        if is_repeat:
            known = incident["subject"] in [seen["subject"] for seen in scenario["anomalies"] if seen["code"] == "DUP"]
        else:
            known = any(request["result"] in UNFINISHED for request in scenario["results"])
        if not known:
            return f"{incident.get('subject') or incident['result']} with {incident['faults']}"
    return None


def outcome(program: pathlib.Path, path: pathlib.Path, texts: list[str]) -> tuple[str, str]:
    """One of `sound`, `holds`, `passes` (its check), `none` and `wrong`, with what there is to say."""
    for text in texts:
        path.write_text(text, encoding="utf-8")
        fixed = run(program, "fix", path, "--apply", "1", "--budget", str(BUDGET))
        if fixed.returncode != 2:
            break
    if fixed.returncode not in (0, 1, 3):
        return "wrong", fixed.stderr.decode()
    plan = json.loads(fixed.stdout)
    if plan["holds"]:
        return "sound", ""
    if not plan["remedies"]:
        return "none", "; ".join(flaw["message"] for flaw in plan["remaining"][:2]) or "the budget ended"
    checked = run(program, "check", path)
    if checked.returncode != 0:
        return "wrong", "the changed design does not pass its check"
    original = path.with_suffix(".original.yaml")
    original.write_text(text, encoding="utf-8")
    if harm := new_harm(program, original, checked.stdout):
        return "wrong", f"new harm: {harm}"
    if comments(text) - comments(path.read_text(encoding="utf-8")):
        return "wrong", "a comment is gone"
    remedy = plan["remedies"][0]
    return "passes" if remedy["stillBroken"] else "holds", remedy["title"]


def share(name: str, counts: collections.Counter[str]) -> float:
    broken = sum(counts.values()) - counts["sound"]
    found = sum(counts[word] for word in FOUND)
    percent = 100 * found / broken if broken else 0
    print(
        f"{name}: a remedy for {found} of {broken} broken designs, {percent:.1f} %;"
        f" {counts['passes']} of them leave what the file declares"
    )
    return percent


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("root", type=pathlib.Path)
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--least", type=float, default=90)
    parser.add_argument("--every", type=int, default=1)
    asked = parser.parse_args()
    program = asked.root / ".build/release/headway"
    counts: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as pool:
        jobs = [
            (group, name, pool.submit(outcome, program, pathlib.Path(folder) / f"{number}.yaml", texts))
            for number, (group, name, texts) in enumerate(designs(asked.root, asked.every))
        ]
        for group, name, job in jobs:
            word, detail = job.result()
            counts[group][word] += 1
            if word in ("none", "wrong") or asked.list and word in FOUND:
                print(f"{word:7} {name}: {detail}", flush=True)
    for group, tally in counts.items():
        share(group, tally)
    total: collections.Counter[str] = sum(counts.values(), collections.Counter())
    percent = share("all", total)
    sys.exit(2 if total["wrong"] else 0 if percent >= asked.least else 1)


if __name__ == "__main__":
    main()
