"""`compare-builds` on the program that `PROGRAM` names, against wrappers that falsify its output."""

import os
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from builds import ROOT

PROGRAM = os.environ.get("PROGRAM", str(ROOT / ".build/release/headway"))
DESIGN = """
nodes:
  web: {kind: client, do: [{call: pay, retry: 2}]}
  pay: {do: [{effect: charge}]}
expect: {once: [charge]}
scenarios: {calm: {outcome: []}}
"""


class ComparisonTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "design.yaml").write_text(DESIGN)

    def start(self, script: str, *arguments: str) -> subprocess.Popen[str]:
        new = self.folder / "new"
        real = f'arguments=("$@"); real() {{ {shlex.quote(PROGRAM)} "${{arguments[@]}}"; }}'
        new.write_text(f"#!/bin/bash\nset -o pipefail\n{real}\n{script}\n")
        new.chmod(0o755)
        command = [sys.executable, str(ROOT / "Scripts/comparison"), PROGRAM, "new", "--seeds=1", "--keep=kept"]
        return subprocess.Popen(
            [*command, *arguments], cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        )

    def expect(self, process: subprocess.Popen[str], status: int, text: str) -> None:
        output = process.communicate()[0]
        self.assertIn(text, output)
        self.assertEqual(process.returncode, status, output)

    def test_a_build_agrees_with_itself_on_every_group(self) -> None:
        titles = "(library|mutants)/naive-checkout|random/[059],"
        self.expect(self.start("real", "--exact", "--random=10", "--match", titles), 0, "; 0 fail in neither")
        self.assertEqual(list(self.folder.glob("kept/*")), [])

    def test_each_kind_of_difference_fails_and_is_kept(self) -> None:
        cases = {
            "real; exit 0": "only new: exit code 0",
            "real | sed '/verdict/s/fail/pass/'": "only new: verdict pass",
            "real | sed '/subject/s/charge/other/'": "only old: violation DUP",
            "real | sed '/complete/s/true/false/'": "only new: search complete: False",
            "real | sed '/state/s/broken/held/'": "only new: expectation once",
            "real | sed '/outcome/s/]/\"LOST\"]/'": "only new: scenario calm: outcome",
            "[ $1 = check ] || arguments=(run $2 --format json); real": "no longer fails: headway run",
            "[ $1 = check ] || exit 2; real": "new ended with exit code 2: headway run",
            "real; kill -KILL $$": "new ended with signal 9",
            "echo '{'": "malformed report",
            "echo '{}'": "malformed report",
        }
        for script, text in cases.items():
            with self.subTest(script):
                self.expect(self.start(script, "design.yaml"), 1, text)
        self.assertEqual(len(list(self.folder.glob("kept/*/*/old.json"))), len(cases))

    def test_exact_mode_allows_only_hashes_and_trace_lengths_to_differ(self) -> None:
        more_runs = "real | sed 's/\"runs\": /&1/'"
        self.expect(self.start(more_runs, "design.yaml"), 0, "0 differ")
        self.expect(self.start(more_runs, "design.yaml", "--exact"), 1, "search.runs: ")
        other_steps = 'real | sed -E \'s/"steps": [1-9]|"stateHash": "/&1/\''
        self.expect(self.start(other_steps, "design.yaml", "--exact"), 0, "0 differ")

    def test_comparing_nothing_does_not_pass(self) -> None:
        self.expect(self.start("real", "design.yaml", "--match=absent"), 2, "no design is selected")
        (self.folder / "design.yaml").write_text("nodes: 1")
        self.expect(self.start("real", "design.yaml"), 1, "old ended with exit code 2")

    def test_a_program_that_hangs_is_stopped(self) -> None:
        self.expect(self.start("sleep infinity", "design.yaml", "--timeout=1"), 1, "new timed out")
        os.mkfifo(self.folder / "pid")
        process = self.start("echo $$ >pid; sleep infinity", "design.yaml")
        pid = int((self.folder / "pid").read_text())
        process.send_signal(signal.SIGINT)
        self.expect(process, 130, "0 of 1 checks compared")
        self.assertFalse(Path(f"/proc/{pid}").exists())

    def test_a_timed_command_needs_the_same_exit_code(self) -> None:
        self.expect(self.start("real", "--time=check design.yaml"), 0, "  check design.yaml")
        self.expect(self.start("true", "--time=check design.yaml"), 1, "new ended with exit code 0")
