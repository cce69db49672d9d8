"""Generates the table in the README of a folder of example designs. Called by `check-docs`."""

import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
START, END = "<!-- table -->\n", "<!-- end of table -->\n"


def main() -> None:
    page = Path(sys.argv[-1])
    stored = page.read_text(encoding="utf-8")
    if START not in stored or END not in stored:
        sys.exit(f"FAIL  the page lacks the lines {START.strip()} and {END.strip()}")
    # The default budget would make the table depend on how busy the machine is.
    options = ["--format", "markdown", "--quiet", "--budget", "1h"]
    table = subprocess.check_output([ROOT / "Scripts/headway", "compare", page.parent, *options], encoding="utf-8")
    generated = f"{stored.partition(START)[0]}{START}\n{table}\n{END}{stored.partition(END)[2]}"
    # The program embeds these pages, so writing an unchanged one would build it again.
    if generated != stored and "--accept" in sys.argv:
        page.write_text(generated, encoding="utf-8")
    elif generated != stored:
        sys.exit(f"FAIL  the table is out of date; type: Scripts/check-docs --accept {page.relative_to(ROOT)}")


if __name__ == "__main__":
    main()
