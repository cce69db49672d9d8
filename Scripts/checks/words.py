#!/usr/bin/env python3
"""Counts the hand-written words of the manual, as `wc -w` does, and fails above the limit."""

import pathlib
import re
import sys

LIMIT = 57_000
ROOT = pathlib.Path(__file__).resolve().parents[2]
GENERATED = {"rules.md", "keys.md", "real-systems.md", "coupling.md"}
GENERATED_TABLES = {"failure-tables.md": r"<!-- generated.*?-->\n+(\|.*\n)+", "ablations.md": r"(?m)^\|.*\n"}


def words(page: pathlib.Path) -> int:
    if page.name in GENERATED or page.parent.name == "concepts":
        return 0
    text = page.read_text(encoding="utf-8")
    if page.name in GENERATED_TABLES:
        text = re.sub(GENERATED_TABLES[page.name], "", text)
    return len(text.split())


total = sum(words(page) for page in [ROOT / "README.md", *(ROOT / "docs").rglob("*.md")])
print(f"the manual has {total:,} hand-written words; the limit is {LIMIT:,}")
sys.exit(total > LIMIT)
