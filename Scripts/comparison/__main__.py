"""Compares two builds of Headway: what `check` finds, how much work it does, and its processor time.

Old witnesses must still fail. Each command that the new build prints under `look:` or `again:` must load, and show
the reported anomaly.
"""

import argparse
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import replace
from pathlib import Path

import builds
import designs
import outputs
from compare import SIDES, Comparison, Result
from pairs import Runner

GROUPS = ("library", "mutants", "random")
MOST_LINES = 12
EPILOG = """placeholders of --command:
  {}        each design
  {other}   a second design: the original of a mutant, or else the design before it
  {seed}    the seed of the design's check; without it, each design is run once
  {logs}    the kind of log of that check
  {topic}   each entry that `explain` of the old build lists, in place of designs
A command without {} or {topic} is run once. The versions of the two builds are masked in its output.

examples:
  Scripts/compare-builds OLD NEW --group library --seeds 1 --verdicts
  Scripts/compare-builds OLD NEW --command 'fix {} --budget 2000 --jobs 1 --format json'
  Scripts/compare-builds OLD NEW --command 'diff {other} {} --format json' --command 'explain {topic}'

Exit code 0: no difference. 1: a difference. 2: nothing was compared. 130: interrupted."""
SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def positive(text: str) -> int:
    if int(text) < 1:
        raise ValueError(text)
    return int(text)


def numbers(text: str) -> list[int]:
    return [int(word) for word in text.split(",")]


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="Scripts/compare-builds",
        description=__doc__,
        epilog=EPILOG,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("old", help="a program, or a commit to build")
    add("new", help="a program, or a commit to build")
    add("files", nargs="*", default=[], type=Path, help="compare these files or folders instead of the three groups")
    add("--group", action="append", choices=GROUPS, help="compare this group; repeatable")
    add("--match", default="", metavar="REGEX", help="only checks whose title matches, such as 'random/17,'")
    add("--every", type=positive, default=1, metavar="N", help="only every Nth check")
    add("--random", type=positive, default=600, metavar="N", help="the number of random designs (600)")
    add("--seeds", type=numbers, default=[1, 2, 3], metavar="1,2,3", help="the seeds of the checks")
    add("--exact", action="store_true", help="only state hashes and the lengths of traces may differ")
    add("--hashes", action="store_true", help="like --exact, but those must be equal too, also in the witnesses")
    add("--verdicts", action="store_true", help="quick: run no witnesses or printed commands, and list every change")
    add("--command", type=shlex.split, action="append", help="compare its stdout and exit code instead; repeatable")
    add("--options", type=shlex.split, default=[], help="more options of check, as in --options='--faults 2'")
    add("--time", type=shlex.split, action="append", metavar="COMMAND", help="only time this command; repeatable")
    add("--timeout", type=positive, default=900, metavar="SECONDS", help="wall-clock limit of one pair (900)")
    add("--jobs", type=positive, default=len(os.sched_getaffinity(0)), metavar="N", help="pairs at once (one per core)")
    add("--keep", type=Path, default=builds.CACHE, metavar="FOLDER", help="where differing designs go (.build/compare)")
    asked = parser.parse_intermixed_args()
    is_about_check = asked.exact or asked.hashes or asked.verdicts or asked.options
    if asked.time and (asked.files or asked.group or asked.command or is_about_check):
        parser.error("--time takes a whole command, and compares only its exit code")
    if asked.command and is_about_check:
        parser.error("--command takes a whole command, and compares all of its output")
    for command in asked.command or []:
        if not command or any(outputs.WRITING.fullmatch(word) for word in command):
            parser.error("--command needs a command that writes only to stdout")
    return asked


def design_cases(asked: argparse.Namespace) -> list[designs.Case]:
    groups = {
        "library": designs.library_cases(asked.seeds),
        "mutants": designs.mutant_cases(asked.seeds),
        "random": designs.random_cases(asked.random, asked.seeds),
    }
    cases = list(designs.file_cases(asked.files, asked.seeds))
    for group in asked.group or ([] if asked.files else GROUPS):
        cases += groups[group]
    return cases


def command_cases(asked: argparse.Namespace, runner: Runner, old: Path) -> list[designs.Case]:
    # Generating the designs takes seconds, and a compiler.
    needs_designs = any(outputs.mentions(command, outputs.DESIGN) for command in asked.command)
    checks = design_cases(asked) if needs_designs else []
    cases = []
    for command in asked.command:
        if outputs.mentions(command, outputs.TOPIC):
            subjects = outputs.topic_cases(runner, old)
        elif not outputs.mentions(command, outputs.DESIGN):
            subjects = [designs.Case("commands", command[0], None)]
        elif outputs.mentions(command, outputs.SEED):
            subjects = checks
        else:
            subjects = list(dict.fromkeys(replace(case, seed=None) for case in checks))
        cases += [replace(case, command=tuple(command)) for case in subjects]
    return cases


def select_cases(asked: argparse.Namespace, runner: Runner, old: Path) -> list[designs.Case]:
    cases = command_cases(asked, runner, old) if asked.command else design_cases(asked)
    cases = [case for case in cases if re.search(asked.match, case.title)][:: asked.every]
    if not cases:
        raise builds.SetupError("no design is selected")
    return cases


class Progress:
    """One line on a terminal, and a line every half minute elsewhere."""

    def __init__(self) -> None:
        self.shown = time.monotonic()

    def show(self, text: str) -> None:
        if sys.stderr.isatty():
            print(f"\r\033[K{text}", end="", file=sys.stderr, flush=True)
        elif text and time.monotonic() - self.shown >= 30:
            self.shown = time.monotonic()
            print(text, file=sys.stderr)


def ratio(old: float, new: float) -> str:
    return f"{old / new:.2f}" if old and new else "-"


def print_result(result: Result, is_whole: bool) -> None:
    lines = result.differences + result.unrepeatable
    if len(lines) > MOST_LINES and not is_whole:
        lines[MOST_LINES:] = [f"and {len(lines) - MOST_LINES} more"]
    if lines:
        print(f"{'DIFFERS' if result.differences else 'note'}  {result.case.title}", *lines, sep="\n  ", flush=True)


def print_work(results: list[Result]) -> None:
    print(f"\n{'':26}{'old':>14}{'new':>14}{'old/new':>9}")
    for group in ("files", *GROUPS):
        pairs = [result.work for result in results if result.case.group == group and result.work]
        old = sum((pair[0] for pair in pairs), Counter[str]())
        new = sum((pair[1] for pair in pairs), Counter[str]())
        for key in sorted(old | new):
            cells = "".join(f"{side[key]:14,}" if key in side else f"{'-':>14}" for side in (old, new))
            print(f"{group:9}{key:17}{cells}{ratio(old[key], new[key]):>9}")
    timed = [([work["processor ms"] for work in result.work], result.case.title) for result in results if result.work]
    for (before, after), title in sorted(timed, key=lambda entry: -max(entry[0]))[:3]:
        print(f"{'slowest':9}{'processor ms':17}{before:14,}{after:14,}{ratio(before, after):>9}  {title}")


def print_checks(results: list[Result], has_repeated_runs: bool) -> None:
    print_work(results)
    changed = [(result.verdicts, result.case.title) for result in results if result.verdicts]
    lines = sorted(f"{old} -> {new}  {title}" for (old, new), title in changed if old != new)
    print(f"\n{len(lines)} verdicts changed", *lines, sep="\n  ")
    if has_repeated_runs:
        witnesses = sum(result.witnesses for result in results)
        unrepeatable = sum(len(result.unrepeatable) for result in results)
        print(f"{witnesses} old witnesses still fail; {unrepeatable} fail in neither build when run by their faults")
        print(f"{sum(result.commands for result in results)} printed commands show what was reported")


def compare_all(
    comparison: Comparison | outputs.OutputComparison, cases: list[designs.Case], asked: argparse.Namespace
) -> int:
    asked.keep.mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix="differences-", dir=asked.keep)).resolve()
    results: list[Result] = []
    differing = 0
    progress = Progress()
    pool = ThreadPoolExecutor(asked.jobs)
    try:
        futures = [pool.submit(comparison.check, case, folder / f"{n}-{case.slug}") for n, case in enumerate(cases)]
        for future in as_completed(futures):
            results.append(future.result())
            differing += bool(results[-1].differences)
            progress.show("")
            print_result(results[-1], asked.verdicts)
            progress.show(f"{len(results)} of {len(cases)} compared, {differing} differ")
    finally:
        comparison.runner.stopped.set()
        pool.shutdown(cancel_futures=True)
        progress.show("")
        if not asked.command:
            print_checks(results, not asked.verdicts)
        if any(folder.iterdir()):
            print(f"designs and reports: {folder}")
        else:
            folder.rmdir()
        print(
            f"{len(results)} of {len(cases)} {'commands' if asked.command else 'checks'} compared, {differing} differ"
        )
    return 1 if differing else 0


def time_commands(runner: Runner, programs: list[Path], commands: list[list[str]]) -> int:
    status = 0
    print(f"{'old s':>9}{'new s':>9}{'old/new':>9}  command", flush=True)
    for command in commands:
        old, new = runner.run(programs, command)
        if old.failure or new.failure or old.status != new.status:
            status = 1
            print(f"DIFFERS  {shlex.join(command)}")
            for side, run in zip(SIDES, (old, new), strict=True):
                print(f"  {side} {run.failure or f'ended with exit code {run.status}'}", flush=True)
        else:
            times = f"{old.seconds:9.2f}{new.seconds:9.2f}{ratio(old.seconds, new.seconds):>9}"
            print(f"{times}  {shlex.join(command)}", flush=True)
    return status


def main() -> int:
    asked = parse_arguments()
    builds.CACHE.mkdir(parents=True, exist_ok=True)
    runner = Runner(asked.timeout)
    with tempfile.TemporaryDirectory(dir=builds.CACHE) as copies:
        # Copies, so that a build that ends meanwhile cannot replace a program.
        programs = [Path(shutil.copy(builds.program(getattr(asked, side)), f"{copies}/{side}")) for side in SIDES]
        if asked.time:
            return time_commands(runner, programs, asked.time)
        cases = select_cases(asked, runner, programs[0])
        if asked.command:
            versions = outputs.versions(runner, programs)
            return compare_all(outputs.OutputComparison(programs, runner, versions), cases, asked)
        comparison = Comparison(programs, runner, asked.options, asked.exact, asked.hashes, not asked.verdicts)
        return compare_all(comparison, cases, asked)


def interrupt(*_: object) -> None:
    # A second signal must not cut short the stopping of the programs.
    for number in SIGNALS:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


if __name__ == "__main__":
    for ending in SIGNALS:
        signal.signal(ending, interrupt)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        print("compare-builds: interrupted", file=sys.stderr)
        sys.exit(130)
    except (builds.SetupError, OSError, re.error, subprocess.CalledProcessError) as error:
        print(f"compare-builds: {error}", file=sys.stderr)
        sys.exit(2)
