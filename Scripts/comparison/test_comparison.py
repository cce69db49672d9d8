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
COMMANDS = [
    "fix {} --format json",
    "diff {other} {} --format json",
    "export {} --to json",
    "run {} --fault '{crash: pay, after: work}'",
    "record {} --still text",
    "explain HW001",
]
OTHER_VERSION = r"real | sed -E 's/\b0\.[0-9]+\.[0-9]+\b/9.9.9/'"


class ComparisonTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "design.yaml").write_text(DESIGN)

    def start(self, script: str, *arguments: str) -> subprocess.Popen[str]:
        new = self.folder / "new"
        real = f'arguments=("$@"); real() {{ {shlex.quote(PROGRAM)} "${{arguments[@]}}"; }}'
        # The lab needs its terminal, which a pipe in the script would take away.
        lab = f'[ "$1" != lab ] || exec {shlex.quote(PROGRAM)} "$@"'
        new.write_text(f"#!/bin/bash\nset -o pipefail\n{lab}\n{real}\n{script}\n")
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
        self.expect(self.start("real", "--hashes", "--random=10", "--match", titles), 0, "; 0 fail in neither")
        self.assertEqual(list(self.folder.glob("kept/*")), [])

    def test_each_kind_of_difference_fails_and_is_kept(self) -> None:
        cases = {
            "real; exit 0": "exit code: 1 -> 0",
            "real | sed '/verdict/s/fail/pass/'": "verdict: fail -> pass",
            "real | sed '/subject/s/charge/other/'": "only old: violation DUP",
            "real | sed '/complete/s/true/false/'": "search complete: True -> False",
            "real | sed '/state/s/broken/held/'": "expectation once charge: broken -> held",
            "real | sed '/outcome/s/]/\"LOST\"]/'": "scenario calm: outcome: [] -> ['LOST']",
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

    def test_hashes_and_step_counts_are_compared_on_request(self) -> None:
        other_hash = 'real | sed \'s/"stateHash": "/&1/\''
        cases = {
            other_hash: "scenarios[0].stateHash: ",
            "real | sed -E 's/\"steps\": [1-9]/&1/'": "violations[0].steps: ",
            f"if [ $1 = run ]; then {other_hash}; else real; fi": '": headway run ',
        }
        for script, text in cases.items():
            with self.subTest(script):
                self.expect(self.start(script, "design.yaml", "--hashes"), 1, text)
        self.expect(self.start(OTHER_VERSION, "design.yaml", "--hashes"), 0, "0 differ")

    def test_printed_commands_must_load_and_show_the_anomaly(self) -> None:
        self.expect(self.start("real", "design.yaml"), 0, "\n2 printed commands show")
        cases = {
            "real | sed '/look:/s/--fault/--flaw/'": "does not open: headway lab",
            "real | sed '/look:/s/ --fault.*//'": "does not show it: headway lab",
            "real | sed '/again:/s/design.yaml/absent.yaml/'": "ended with exit code 2",
            "real | sed '/again:/s/ --fault.*/ --scenario calm/'": "does not show it: headway run",
            "real | sed '/look:/s/headway.*/headway explain LOST/'": "explains something else",
        }
        for script, text in cases.items():
            with self.subTest(script):
                self.expect(self.start(script, "design.yaml"), 1, text)

    def test_printed_commands_of_scenarios_and_interleavings_are_run(self) -> None:
        (self.folder / "design.yaml").write_text(DESIGN.replace("outcome: []", "outcome: [LOST]"))
        self.expect(self.start("real", "design.yaml"), 0, "\n4 printed commands show")
        # This one lies outside the current folder.
        race = Path(self.enterContext(tempfile.TemporaryDirectory())) / "order.yaml"
        race.write_text((ROOT / "Tests/Fixtures/stored/0.3.0/order.yaml").read_text())
        options = "--options=--faults 0 --exhaustive --logs ideal"
        self.expect(self.start("real", str(race), options), 0, "\n2 printed commands show")
        self.assertFalse(race.with_name("runs").exists())

    def test_verdicts_are_listed_after_one_check_each(self) -> None:
        script = "echo $1 >>started; real | sed '/verdict/s/fail/pass/'"
        listed = "1 verdicts changed\n  fail -> pass  files/design.yaml, seed 1\n"
        self.expect(self.start(script, "design.yaml", "--verdicts"), 1, listed)
        self.assertEqual((self.folder / "started").read_text(), "check\n")

    def test_commands_must_print_the_same_apart_from_the_version(self) -> None:
        arguments = ["design.yaml", *(f"--command={command}" for command in COMMANDS)]
        total = len(COMMANDS)
        self.expect(self.start(OTHER_VERSION, *arguments), 0, f"{total} of {total} commands compared, 0 differ")
        self.expect(self.start("real | sed s/pay/pax/", *arguments), 1, f"compared, {total - 2} differ")
        self.assertEqual(len(list(self.folder.glob("kept/*/*/new.stdout"))), total - 2)
        self.expect(self.start("real; exit 3", "design.yaml", "--command=run {}"), 1, "exit code: 0 -> 3")

    def test_a_command_gets_each_design_seed_and_topic(self) -> None:
        mutants = ["--group=mutants", "--match=naive-checkout", "--every=99", "--command=diff {other} {} --format json"]
        self.expect(self.start('cmp -s "$2" "$3" || real', *mutants), 0, "1 commands compared, 0 differ")
        seeds = ["design.yaml", "--seeds=1,2", "--command=run {} --seed {seed} --logs {logs}", "--command=run {}"]
        self.expect(self.start("real", *seeds), 0, "3 commands compared, 0 differ")
        topics = ["--command=explain {topic}", "--match=topics/(DUP|HW201),"]
        self.expect(self.start("real | sed s/HW201/HW202/", *topics), 1, "DIFFERS  topics/HW201, explain")

    def test_a_command_must_work_and_write_no_file(self) -> None:
        self.expect(self.start("real", "design.yaml", "--command=run {} --flaw"), 1, "old ended with exit code 64")
        self.expect(self.start("real", "design.yaml", "--command=fix {} --apply 1"), 2, "writes only to stdout")
        self.assertEqual((self.folder / "design.yaml").read_text(), DESIGN)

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
