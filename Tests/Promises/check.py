"""Takes the inventory of a program by using it, and compares it with those of the releases."""

import argparse
import pathlib
import shutil
import subprocess
import sys
import tempfile
import traceback

import command_line
import environment
import infrastructure
import input_files
import json_fields
from program import Program

HERE = pathlib.Path(__file__).parent
ROOT = HERE.resolve().parents[1]
PROBES = command_line.PROBES + json_fields.PROBES + input_files.PROBES + infrastructure.PROBES + environment.PROBES
# Standard keys of the lab that do something else now. No file is written against one, and a setting gives it back.
MOVED_KEYS = {"key zoom_in =": "key side_by_side ="}


def take_inventory(executable):
    """The entries that the probes find, and whether all of them ran to their end."""
    entries, is_whole = set(), True
    for probe in PROBES:
        with tempfile.TemporaryDirectory() as scratch:
            folder = shutil.copytree(HERE / "designs", pathlib.Path(scratch) / "designs")
            try:
                entries.update(probe(Program(executable, folder)))
            except Exception:  # The other probes still have something to say.
                traceback.print_exc()
                is_whole = False
    return entries, is_whole


def check_page(entries, accept):
    """Whether docs/json.md has the fields of this inventory."""
    command = [sys.executable, "-B", ROOT / "Scripts/checks/json_page.py", ROOT / "docs/json.md"]
    command += ["--accept"] if accept else []
    return subprocess.run(command, input="\n".join(entries), encoding="utf-8").returncode == 0


def main():
    parser = argparse.ArgumentParser()
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--list", action="store_true")
    mode.add_argument("--accept", action="store_true")
    parser.add_argument("program", type=pathlib.Path)
    arguments = parser.parse_args()
    entries, is_whole = take_inventory(arguments.program.resolve())
    if arguments.list:
        print(*sorted(entries), sep="\n")
        return is_whole
    releases = sorted(HERE.glob("*.txt"), reverse=True)
    promised = {entry: path.stem for path in releases for entry in path.read_text(encoding="utf-8").splitlines()}
    moved = [old for old, new in MOVED_KEYS.items() if new in entries]
    gone = sorted(promised.keys() - entries - set(moved))
    for entry in moved:
        print(f"moved {entry}: now {MOVED_KEYS[entry]}")
    for entry in gone:
        print(f"FAIL  promised by {promised[entry]}, and gone: {entry}")
    print(f"promises: {len(promised) - len(gone) - len(moved)} kept, {len(moved)} moved, {len(gone)} broken")
    return is_whole and check_page(entries, arguments.accept) and promised and not gone


sys.exit(0 if main() else 1)
