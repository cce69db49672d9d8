"""Compares two builds of Headway: what `check` finds, how much work it does, and its processor time."""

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
from pathlib import Path

import builds
import designs
from compare import SIDES, Comparison, Result
from pairs import Runner

GROUPS = ("library", "mutants", "random")
MOST_LINES = 12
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
        epilog="Exit code 0: no difference. 1: a difference. 2: nothing was compared. 130: interrupted.",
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
    add("--options", type=shlex.split, default=[], help="more options of check, as in --options='--faults 2'")
    add("--time", type=shlex.split, action="append", metavar="COMMAND", help="only time this command; repeatable")
    add("--timeout", type=positive, default=900, metavar="SECONDS", help="wall-clock limit of one pair (900)")
    add("--jobs", type=positive, default=len(os.sched_getaffinity(0)), metavar="N", help="pairs at once (one per core)")
    add("--keep", type=Path, default=builds.CACHE, metavar="FOLDER", help="where differing designs go (.build/compare)")
    asked = parser.parse_intermixed_args()
    if asked.time and (asked.files or asked.group or asked.exact or asked.options):
        parser.error("--time takes a whole command, and compares only its exit code")
    return asked


def select_cases(asked: argparse.Namespace) -> list[designs.Case]:
    groups = {
        "library": designs.library_cases(asked.seeds),
        "mutants": designs.mutant_cases(asked.seeds),
        "random": designs.random_cases(asked.random, asked.seeds),
    }
    cases = list(designs.file_cases(asked.files, asked.seeds))
    for group in asked.group or ([] if asked.files else GROUPS):
        cases += groups[group]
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


def print_result(result: Result) -> None:
    lines = result.differences + result.unrepeatable
    if len(lines) > MOST_LINES:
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


def compare_all(comparison: Comparison, cases: list[designs.Case], jobs: int, folder: Path) -> int:
    results: list[Result] = []
    differing = 0
    progress = Progress()
    pool = ThreadPoolExecutor(jobs)
    try:
        futures = [pool.submit(comparison.check, case, folder / f"{n}-{case.slug}") for n, case in enumerate(cases)]
        for future in as_completed(futures):
            results.append(future.result())
            differing += bool(results[-1].differences)
            progress.show("")
            print_result(results[-1])
            progress.show(f"{len(results)} of {len(cases)} compared, {differing} differ")
    finally:
        comparison.runner.stopped.set()
        pool.shutdown(cancel_futures=True)
        progress.show("")
        print_work(results)
        witnesses = sum(result.witnesses for result in results)
        unrepeatable = sum(len(result.unrepeatable) for result in results)
        print(f"\n{witnesses} old witnesses still fail; {unrepeatable} fail in neither build when run by their faults")
        if any(folder.iterdir()):
            print(f"designs and reports: {folder}")
        else:
            folder.rmdir()
        print(f"{len(results)} of {len(cases)} checks compared, {differing} differ")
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
    cases = [] if asked.time else select_cases(asked)
    runner = Runner(asked.timeout)
    with tempfile.TemporaryDirectory(dir=builds.CACHE) as copies:
        # Copies, so that a build that ends meanwhile cannot replace a program.
        programs = [Path(shutil.copy(builds.program(getattr(asked, side)), f"{copies}/{side}")) for side in SIDES]
        if asked.time:
            return time_commands(runner, programs, asked.time)
        asked.keep.mkdir(parents=True, exist_ok=True)
        folder = Path(tempfile.mkdtemp(prefix="differences-", dir=asked.keep))
        return compare_all(Comparison(programs, runner, asked.options, asked.exact), cases, asked.jobs, folder)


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
