"""Copies the manual into a package, and reads the links of its pages. Called by `Scripts/package`.

    manual_pages.py FOLDER

FOLDER already has Graphs and Tutorials. It gets README.md, docs, and every page that they lead to, each at its path in
the source tree. A link to any other file, such as source code, becomes text that names the file.
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FENCE = r"^```.*?^```$"
# Code is matched too, so that what looks like a link inside it is passed over.
CODE_OR_LINK = re.compile(FENCE + r"|`[^`\n]*`|!?\[(?P<text>[^\[\]]*)\]\((?P<link>[^):\s]+)\)", re.M | re.S)


def links(page: Path) -> list[str]:
    """The relative links of a page, with their anchors."""
    return [match["link"] for match in CODE_OR_LINK.finditer(page.read_text(encoding="utf-8")) if match["link"]]


def target(page: Path, link: str) -> Path:
    """The file or folder that a link on this page leads to."""
    return Path(os.path.normpath(page.parent / (link.partition("#")[0] or page.name)))


def copy(path: Path, folder: Path) -> None:
    (folder / path).parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(ROOT / path, folder / path)


def unlink_sources(page: Path, folder: Path) -> None:
    def rewritten(match: re.Match[str]) -> str:
        if not match["link"]:
            return match[0]
        path = target(page, match["link"])
        # A link that is broken in the source tree stays, so that the check of the package finds it.
        if (folder / path).exists() or not (ROOT / path).exists():
            return match[0]
        return f"{match['text']} (`{path}` in the source)"

    text = (folder / page).read_text(encoding="utf-8")
    (folder / page).write_text(CODE_OR_LINK.sub(rewritten, text), encoding="utf-8")


def main() -> None:
    folder = Path(sys.argv[1])
    listed = subprocess.check_output(["git", "-C", ROOT, "ls-files", "-z"], encoding="utf-8")
    tracked = {Path(name) for name in listed.split("\0") if name}
    for path in sorted(tracked):
        if path.parts[0] in ("README.md", "docs"):
            copy(path, folder)
    pages = sorted(page.relative_to(folder) for page in folder.rglob("*.md"))
    # The list grows while it is read.
    for page in pages:
        for link in links(folder / page):
            path = target(page, link)
            if path.suffix == ".md" and path in tracked and path not in pages:
                copy(path, folder)
                pages.append(path)
    for page in pages:
        unlink_sources(page, folder)


if __name__ == "__main__":
    main()
