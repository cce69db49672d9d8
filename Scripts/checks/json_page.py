"""Compares docs/json.md with the fields that the program writes. Called by `Scripts/check-promises`.

    json_page.py PAGE [--accept] <INVENTORY

The table below a line `<!-- fields: NAME -->` lists the objects of that document of the inventory, with their fields.
--accept writes these tables.

In the other text, a code span that looks like a field or a path of fields must be one, in a document of its section.
A section without a document may name the fields of any. So values stand in quotes, and commands after `headway`.
"""

import argparse
import re
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path

from manual_pages import FENCE

Objects = dict[str, set[str]]

TABLE = re.compile(r"^<!-- fields: (\S+) -->\n(?:\n*(?:\|.*\n)+)?", re.M)
FIELD = re.compile(r"`((?:[A-Za-z]\w*(?:\[\])?\.?)+)`")
LITERALS = {"true", "false", "null"}
# The keys in these objects are names from the design or the protocol.
NAMED_KEYS = re.compile(r"graphs\[\]\.metrics\..*|config")


def documents(inventory: Iterable[str]) -> dict[str, set[str]]:
    """The paths of the fields in each document, such as `graphs[].verdict`."""
    paths: dict[str, set[str]] = defaultdict(set)
    for entry in inventory:
        if match := re.match(r"json (\S+) \$\.(\S+)", entry):
            paths[match[1]].add(match[2])
    return paths


def objects(paths: set[str]) -> Objects:
    fields: Objects = defaultdict(set)
    for path in paths:
        owner, _, name = path.rpartition(".")
        if not name.endswith("[]") and not NAMED_KEYS.fullmatch(owner):
            fields[owner].add(name)
    return fields


def spans(names: Iterable[str]) -> str:
    """In alphabetical order, but M2 before M10."""
    ordered = sorted(names, key=lambda name: re.sub(r"\d+", lambda number: number[0].zfill(3), name))
    return ", ".join(f"`{name}`" if name else "the document" for name in ordered)


def table(name: str, paths: set[str]) -> str:
    """Objects with the same fields share a row."""
    owners: dict[str, list[str]] = defaultdict(list)
    for owner, fields in sorted(objects(paths).items()):
        owners[spans(fields)].append(owner)
    rows = "".join(f"| {spans(alike)} | {fields} |\n" for fields, alike in owners.items())
    return f"<!-- fields: {name} -->\n\n| object | fields |\n|---|---|\n{rows}"


def unknown_names(page: str, paths: dict[str, set[str]]) -> Iterator[str]:
    for section in re.split(r"^(?=## )", re.sub(FENCE, "", page, flags=re.M | re.S), flags=re.M):
        names = TABLE.findall(section)
        yield from (name for name in names if not paths.get(name))
        known = [f".{path}" for name in names or TABLE.findall(page) for path in paths.get(name, ())]
        for field in FIELD.findall(TABLE.sub("", section)):
            if field not in LITERALS and not any(path.endswith(f".{field}") for path in known):
                yield field


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("page", type=Path)
    parser.add_argument("--accept", action="store_true")
    arguments = parser.parse_args()
    page, paths = arguments.page.read_text(encoding="utf-8"), documents(sys.stdin)
    problems = [f"names `{name}`, which no command of the inventory writes" for name in unknown_names(page, paths)]
    generated = TABLE.sub(lambda match: table(match[1], paths.get(match[1], set())), page)
    if arguments.accept:
        arguments.page.write_text(generated, encoding="utf-8")
    elif generated != page:
        rows = "\n".join(sorted(set(generated.splitlines()) ^ set(page.splitlines())))
        problems.append(f"differs from the program in these rows; Scripts/check-promises --accept writes them\n{rows}")
    if problems:
        sys.exit("\n".join(f"FAIL  {arguments.page.name} {problem}" for problem in problems))
    print(f"{arguments.page.name}: its fields are those of the program")


if __name__ == "__main__":
    main()
