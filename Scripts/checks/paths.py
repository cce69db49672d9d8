"""Checks that the pages, anchors and examples which the program names exist, and that the manual's links work.

    paths.py PROGRAM FOLDER

FOLDER has docs, Graphs and Tutorials: it is the source tree (`check-docs`) or share/headway (`check-package`).

No list of commands reaches every message, so this reads the strings in the program's file: help, errors, articles,
reports, lessons and the crash message. A path that is put together at run time is not seen, except in the skill.
"""

import functools
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from manual_pages import FENCE, links, target

PATH = re.compile(r"(?<![\w/.-])(?:docs|Graphs|Tutorials)/[\w./#-]*\w")
# `explain` prints the links in the description of a key as paths below docs.
KEY_LINK = re.compile(r"\]\(([a-z-]+\.md(?:#[\w-]+)?)\)")
# The articles on products cite the documentation in other projects' repositories.
SOURCES = re.compile(r"^## Sources\n.*?(?=^#)", re.M | re.S)
SWIFT_RUNTIME_PAGES = {"docs/Backtracing.rst"}


@functools.cache
def anchors(page: Path) -> list[str]:
    """As GitHub derives them from headings."""
    prose = re.sub(FENCE, "", page.read_text(encoding="utf-8"), flags=re.M | re.S)
    return [re.sub(r"[^\w-]", "", title.lower().replace(" ", "-")) for title in re.findall(r"^#+ (.*)", prose, re.M)]


def resolves(page: Path, link: str) -> bool:
    path, anchor = target(page, link), link.partition("#")[2]
    return (path.is_file() and anchor in anchors(path)) if anchor else path.exists()


def named_paths(program: Path) -> set[str]:
    content = program.read_bytes()
    marks = (match.start() for mark in (b"s/", rb"\.md") for match in re.finditer(mark, content))
    strings = {content[content.rfind(b"\0", 0, mark) + 1 : content.find(b"\0", mark)] for mark in marks}
    text = "\n".join(SOURCES.sub("", string.decode(errors="replace")) for string in strings)
    return {*PATH.findall(text), *(f"docs/{link}" for link in KEY_LINK.findall(text))} - SWIFT_RUNTIME_PAGES


def broken_links(folder: Path, pages: list[Path]) -> Iterator[str]:
    for page in pages:
        for link in links(page):
            if not resolves(page, link):
                yield f"{page.relative_to(folder)} links to {link}"


def main() -> None:
    program, folder = (Path(argument).resolve() for argument in sys.argv[1:])
    paths = named_paths(program)
    if "docs/commands.md#crashes" not in paths:
        sys.exit(f"FAIL  the messages of {program} cannot be read")
    with tempfile.TemporaryDirectory() as scratch:
        subprocess.run([program, "init", "--skill"], cwd=scratch, check=True, capture_output=True)
        skill = sorted(Path(scratch).rglob("*.md"))
        problems = list(broken_links(Path(scratch), skill))
        paths.update(path for page in skill for path in PATH.findall(page.read_text(encoding="utf-8")))
    problems += [f"the program names {path}" for path in sorted(paths) if not resolves(folder / "README.md", path)]
    # `CitationTests` checks the links of the source tree.
    if not (folder / "Package.swift").exists():
        problems += broken_links(folder, sorted(folder.rglob("*.md")))
    if problems:
        sys.exit("\n".join(f"FAIL  {problem}, which does not exist" for problem in problems))
    print(f"paths: all {len(paths)} that the program names exist")


if __name__ == "__main__":
    main()
