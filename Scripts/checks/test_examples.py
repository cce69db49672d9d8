"""Method: a page with one example goes through the real check and the real program, as it is and made false."""

import subprocess
import tempfile
import unittest
from pathlib import Path

DESIGN = """\
```yaml shop.yaml
nodes:
  web: {kind: client, do: [{call: pay, retry: 2}]}
  pay: {do: [{effect: charge}]}
```
"""
LOST_REPLY = "`{drop: pay -> web}`"


def passes(text: str) -> bool:
    with tempfile.NamedTemporaryFile("w", suffix=".md") as page:
        page.write(text)
        page.flush()
        ended = subprocess.run([Path(__file__).with_name("page"), page.name], capture_output=True, check=False)
    assert ended.stdout.endswith(b" failed\n"), ended.stderr
    return ended.returncode == 0


def holds(header: str, row: str, marker: str = "shop.yaml") -> bool:
    table = f"| {header} |\n|{'---|' * len(header.split('|'))}\n| {row} |\n"
    return passes(f"{DESIGN}\n<!-- examples: {marker} -->\n\n{table}")


class ExampleTests(unittest.TestCase):
    def test_a_true_example_passes(self) -> None:
        for header, row in [
            ("edit | `check`", "none | FAIL `DUP`"),
            ("edit | `check`", "`{effect: charge, key: id}` | PASS"),
            ("edit | `check`", "`pay: {work: idempotent}` | PASS"),
            ("fault | `run`", f"{LOST_REPLY} | `DUP`, `done`"),
            ("edit | fault | `run`", f"`{{effect: charge, key: id}}` | {LOST_REPLY} | PASS"),
        ]:
            with self.subTest(row):
                self.assertTrue(holds(header, row))
        self.assertTrue(holds("edit | `check`", "`{effect: mail, key: id}` | PASS", "shop.yaml, steps of pay"))

    def test_a_false_example_fails(self) -> None:
        for header, row in [
            ("edit | `check`", "none | PASS"),
            ("edit | `check`", "none | FAIL"),
            ("edit | `check`", "none | FAIL `DUP`, `LOST`"),
            ("edit | `check`", "none | FAIL `DUP`, `HW101`"),
            ("edit | `check`", "`{effect: charge, key: id}` | FAIL `DUP`"),
            ("fault | `run`", f"{LOST_REPLY} | `DUP`, `parked`"),
            ("fault | `run`", "`{crash: pay, before: charge, restart: never}` | PASS, with DUP"),
            ("edit | `check`", "`pay: {do: [{stop: closed}, {effect: charge}]}` `expect: {once: [charge]}` | PASS"),
        ]:
            with self.subTest(row):
                self.assertFalse(holds(header, row))

    def test_a_run_has_the_verdict_of_its_last_line(self) -> None:
        known = "`scenarios: {twice: {faults: [{drop: pay -> web}], outcome: [DUP]}}` | `--scenario twice`"
        self.assertTrue(holds("edit | options | `run`", f"{known} | KNOWN `DUP`"))
        self.assertFalse(holds("edit | options | `run`", f"{known} | PASS `DUP`"))

    def test_an_example_that_shows_nothing_fails(self) -> None:
        for header, row in [
            ("edit | `check`", "`{effect: charge}` | FAIL `DUP`"),
            ("edit | `check`", "`{effect: mail}` | FAIL `DUP`"),
            ("edit | `check`", "`pay: {wrok: idempotent}` | FAIL `DUP`"),
            ("edit | `check`", "`pay: {work: idempotent}` | it holds"),
            ("edit | verdict", "`pay: {work: idempotent}` | PASS"),
            ("fault | `run`", "`{drop: pay -> web, nth: 9}` | PASS"),
            ("faults | `run`", f"{LOST_REPLY} | PASS"),
            ("fault | `run`", "{drop: pay -> web} | PASS"),
            ("edit | `check`", "none | FAIL `DUP` |\n\n| none | PASS"),
        ]:
            with self.subTest(row):
                self.assertFalse(holds(header, row))
        self.assertFalse(holds("edit | `check`", "none | FAIL `DUP`", "missing.yaml"))
        self.assertFalse(holds("edit | `check`", "none | PASS", "shop.yaml-->\n<!--"))

    def test_a_hidden_command_is_compared_with_its_block(self) -> None:
        for shown, is_true in [("one", True), ("two", False)]:
            self.assertEqual(passes(f"<!-- $ echo one -->\n\n```text\n{shown}\n```\n"), is_true)
