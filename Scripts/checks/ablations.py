"""Generates the table that ends Sources/Logs/README.md from Scripts/protocols.txt. Called by `check-docs`."""

import functools
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
HEADER = "| invariant | setting that breaks it | command that shows it |\n|---|---|---|\n"


@functools.cache
def title(invariant: str) -> str:
    article = subprocess.check_output([ROOT / "Scripts/headway", "explain", invariant], encoding="utf-8")
    return " ".join(article.splitlines()[0].split())


def cause(arguments: str) -> str:
    """The weakened rules, or else a setting at the end of the line, or else the faults."""
    settings = re.findall(r"--weaken (\S+)", arguments) or re.findall(r"--set (\S+)$", arguments)
    faults = " ".join(re.findall(r"--(?:crashes|unsynced-crashes|wipes) \d+", arguments))
    if not settings and not faults:
        sys.exit(f"protocols.txt: put the setting that breaks the invariant last: {arguments}")
    return " and ".join(f"`{setting}`" for setting in settings or [faults])


def rows() -> Iterator[str]:
    table = (ROOT / "Scripts/protocols.txt").read_text(encoding="utf-8")
    for verdict, invariants, arguments in re.findall(r"(?m)^\w.*\| *(fail|beyond) (.*)\|.*\| *(.*)", table):
        titles = ", ".join(map(title, invariants.split()))
        tolerance = " (beyond tolerance)" if verdict == "beyond" else ""
        yield f"| {titles} | {cause(arguments)}{tolerance} | `headway log {arguments}` |\n"


def main() -> None:
    page = ROOT / "Sources/Logs/README.md"
    stored = page.read_text(encoding="utf-8")
    generated = stored.partition(HEADER)[0] + HEADER + "".join(rows())
    if sys.argv[1:] == ["--accept"]:
        page.write_text(generated, encoding="utf-8")
    elif generated != stored:
        sys.exit("FAIL  the table is out of date; type: Scripts/check-docs --accept Sources/Logs/README.md")


if __name__ == "__main__":
    main()
