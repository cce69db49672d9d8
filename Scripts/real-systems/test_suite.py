"""Tests of the suite's own verdicts: a comparison that cannot fail would verify nothing."""

import contextlib
import io
import json
import runpy
import tempfile
import unittest
from pathlib import Path

import traced_run
from experiment import Experiment, Failure, State
from observations import Observations
from outcome import outcome
from reading import read
from real_run import Observation

MAIN = runpy.run_path(str(Path(__file__).with_name("__main__.py")))
Comparison, choose = MAIN["Comparison"], MAIN["choose"]

DESIGN = """
horizon: 30s
channels:
  letters: {product: jetstream, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}, {effect: archive}]}
expect: {ordered: [{letters: customer}]}
scenarios:
  two:
    load: {count: 2, every: 1s, same: [customer]}
    faults: [{crash: mailer, after: mail}]
"""
AGENT = """
#| compare: effects
#| script: [pay]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot: {engine: langgraph, do: [{do: [{choose: {pay: [{effect: refund}], done: []}}], retry: 0}]}
scenarios: {calm: {faults: []}}
"""
POLL = """
#| real: {defaults: [batch]}
horizon: 30s
channels:
  letters: {product: kafka}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: {letters: {batch: 500, on_error: skip}}, do: [{effect: mail}]}
scenarios: {calm: {faults: []}}
"""
LIMIT = "#| limit: {model: [STUCK], because: a reason}\n"
FIRST, SECOND = [("mail", 1), ("archive", 1)], [("mail", 2), ("archive", 2)]


class TracedRunTests(unittest.TestCase):
    def agrees(self, doubled: list[str], exit_code: int, named: list[str], triggers: int = 10) -> bool:
        seen = [{"trace": trace} for trace in named]
        finding = {"rule": "DUP", "severity": "error", "subject": "charge", "count": len(seen), "seen": seen}
        graph = {"findings": [finding] if named else [], "spans": {"triggers": triggers}}
        return traced_run.difference(doubled, exit_code, graph) is None

    def test_only_the_doubled_trace_may_be_named(self) -> None:
        self.assertTrue(self.agrees(["a"], 1, ["a"]))
        self.assertFalse(self.agrees(["a"], 0, ["a"]))
        for named in ([], ["b"], ["a", "b"]):
            self.assertFalse(self.agrees(["a"], 1, named))

    def test_the_control_must_pass_with_every_order(self) -> None:
        self.assertTrue(self.agrees([], 0, []))
        self.assertFalse(self.agrees([], 3, []))
        self.assertFalse(self.agrees([], 0, [], triggers=9))


class SuiteTests(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "jetstream"
        self.folder.mkdir()

    def experiment(self, text: str = DESIGN, name: str = "sample") -> Experiment:
        (self.folder / f"{name}.yaml").write_text(text)
        return read(self.folder / f"{name}.yaml")

    def store(self, experiment: Experiment) -> None:
        Observations(self.folder, "jetstream").record(
            experiment, [Observation("a server", ["DUP"], {}, {})], "a client"
        )

    def exit_code(self, text: str, model: list[str], unstruck: bool = False, trace: str = "") -> int:
        run = {"outcome": model, "complete": True, "endless": False, "unstruck": ["a fault"] * unstruck}
        program = self.folder / "headway"
        report = json.dumps({"graphs": [{"scenarios": [run]}]})
        program.write_text(f"#!/bin/sh\ncase $* in *--story*) echo '{trace}' ;; *) echo '{report}' ;; esac\n")
        program.chmod(0o755)
        comparison = Comparison([self.experiment(text)], str(program))
        with contextlib.redirect_stdout(io.StringIO()):
            comparison.compare_stored()
            return int(comparison.conclude())

    def test_outcomes(self) -> None:
        for effects, state, settled, codes in [
            (FIRST + SECOND, State(), True, []),
            (FIRST + SECOND + SECOND, State(), True, ["DUP"]),
            (FIRST, State(), True, ["LOST"]),
            (FIRST, State(waiting=1), True, ["STUCK"]),
            (FIRST, State(), False, ["STUCK"]),
            ([], State(waiting=1), False, ["LOST", "STUCK"]),
            (FIRST, State(parked=1), True, ["PARKED"]),
            (SECOND, State(parked=1), True, ["OOO", "PARKED"]),
            (SECOND + FIRST, State(), True, ["OOO"]),
            (FIRST + SECOND[:1], State(), True, ["PARTIAL"]),
            (FIRST + SECOND[:1], State(failed=[2]), True, ["SAGA"]),
            (FIRST, State(failed=[2]), True, []),
        ]:
            with self.subTest(effects=effects, state=state):
                self.assertEqual(outcome(self.experiment(), effects, state, settled), codes)

    def test_what_is_not_carried_out_is_refused(self) -> None:
        for old, new in [
            ("lease: 2s", "lease: 2s, counts: calls"),
            ("lease: 2s", "log: {protocol: raft, replicas: 3}"),
            ("trigger: letters", "trigger: letters, work: idempotent"),
            ("{effect: mail}", "{write: mail}"),
            ("crash: mailer, after: mail", "skew: mailer"),
            ("crash: mailer, after: mail", "crash: letters/broker, at: 1s"),
            ("    faults:", "    outcome: []\n    faults:"),
            ("horizon: 30s", ""),
            ("crash: mailer, after: mail", "deploy: mailer, at: 1s"),
            ("crash: mailer, after: mail", "pause: letters/broker, at: 1s"),
            ("{publish: letters}", "{publish: letters, await: false}"),
        ]:
            with self.subTest(new=new), self.assertRaises(Failure):
                self.experiment(DESIGN.replace(old, new))

    def test_exit_codes(self) -> None:
        self.assertEqual(self.exit_code(DESIGN, ["DUP"]), 1, "never observed")
        self.store(self.experiment())
        for why, text, model, code in [
            ("agrees", DESIGN, ["DUP"], 0),
            ("a comment changes nothing", "# New words.\n" + DESIGN, ["DUP"], 0),
            ("differs", DESIGN, [], 1),
            ("stale", DESIGN.replace("2s", "3s"), ["DUP"], 1),
            ("differs as stated", LIMIT + DESIGN, ["STUCK"], 0),
            ("differs in another way", LIMIT + DESIGN, ["LOST"], 1),
            ("no longer differs", LIMIT + DESIGN, ["DUP"], 1),
        ]:
            with self.subTest(why):
                self.assertEqual(self.exit_code(text, model), code)
        self.assertEqual(self.exit_code(DESIGN, ["DUP"], unstruck=True), 1, "a fault did not strike in the model")

    def test_effects_are_compared_by_their_counts(self) -> None:
        text = "#| compare: effects\n" + DESIGN
        experiment = self.experiment(text)
        real = outcome(experiment, [("mail", 1), ("mail", 2)], State(), True)
        self.assertEqual(real, ["mail=2"])
        self.assertEqual(outcome(experiment, [], State(waiting=1), False), ["STUCK"])
        Observations(self.folder, "jetstream").record(experiment, [Observation("a server", real, {}, {})], "a client")
        for effects, codes, code in [
            (["mail", "mail"], [], 0),
            (["mail"], [], 1),
            (["mail", "mail", "archive"], [], 1),
            ([], [], 1),
            (["mail", "mail"], ["STUCK"], 1),
        ]:
            trace = "\n".join(f"mailer  performs {effect} for shop-1" for effect in effects)
            with self.subTest(effects=effects, codes=codes):
                self.assertEqual(self.exit_code(text, codes, trace=trace), code)

    def test_an_agent_has_only_what_its_driver_carries_out(self) -> None:
        self.folder = self.folder.with_name("langgraph")
        self.folder.mkdir()
        self.assertNotEqual(self.experiment(AGENT).hash, self.experiment(AGENT.replace("[pay]", "[done]")).hash)
        for old, new in [
            ("#| compare: effects", ""),
            ("[pay]", "[swap]"),
            ("retry: 0", "retry: 0, within: 5s"),
            (", retry: 0", ""),
            ("{effect: refund}", "{effect: refund, undo: {effect: charge}}"),
            ("{effect: refund}", "{wait: 5s}"),
            ("engine: langgraph", "engine: langgraph, serial: {by: id, busy: join}"),
        ]:
            with self.subTest(new=new), self.assertRaises(Failure):
                self.experiment(AGENT.replace(old, new))

    def test_a_library_is_not_told_its_default(self) -> None:
        self.folder = self.folder.with_name("kafka")
        self.folder.mkdir()
        default, stated = self.experiment(POLL), self.experiment(POLL.replace("[batch]", "[]"))
        self.assertIsNone(default.settings.chosen("batch", 1))
        self.assertEqual(stated.settings.chosen("batch", 1), 500)
        self.assertIs(default.settings.chosen("await", True), True)
        self.assertNotEqual(default.hash, stated.hash)
        for old, new in [
            ("batch: 500, ", ""),
            ("[batch]", "[on_error]"),
            ("skip", "later"),
            ("do: [{effect", "ack: after, do: [{effect"),
            ("{publish: letters}", "{do: [{publish: letters}], within: 5s, on_error: ignore}"),
            ("{publish: letters}", "{publish: letters}, {publish: letters, await: false}"),
        ]:
            with self.subTest(new=new), self.assertRaises(Failure):
                self.experiment(POLL.replace(old, new))

    def test_only_a_sender_that_buffers_can_be_killed(self) -> None:
        self.folder = self.folder.with_name("kafka")
        self.folder.mkdir()
        send = "{publish: letters, await: false}"
        text = POLL.replace("{publish: letters}", send).replace("faults: []", "faults: [{crash: shop, at: 1s}]")
        self.assertEqual([fault.kind for fault in self.experiment(text).faults], ["kill_sender"])
        for old, new in [(send, "{publish: letters}"), ("at: 1s", "after: letters"), ("crash: shop", "pause: shop")]:
            with self.subTest(new=new), self.assertRaises(Failure):
                self.experiment(text.replace(old, new))

    def test_an_observation_needs_its_experiment(self) -> None:
        self.store(self.experiment())
        self.store(self.experiment(name="removed"))
        (self.folder / "removed.yaml").unlink()
        self.assertEqual(self.exit_code(DESIGN, ["DUP"]), 1)
