"""Runs programs at once on one core, so that a change in the machine's speed affects them alike."""

import os
import pty
import queue
import select
import signal
import subprocess
import tempfile
import threading
import time
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO


@dataclass(frozen=True)
class Run:
    # Negative for a signal, and None for a timeout.
    status: int | None
    output: str
    errors: str
    seconds: float

    @property
    def failure(self) -> str | None:
        """Why there is no verdict."""
        if self.status in (0, 1, 3):
            return None
        if self.status is None:
            return "timed out"
        cause = f"signal {-self.status}" if self.status < 0 else f"exit code {self.status}"
        return ": ".join([f"ended with {cause}", *self.errors.splitlines()[:1]])


class Runner:
    """Shared by threads. Each call has a core to itself."""

    def __init__(self, timeout: float) -> None:
        self.timeout = timeout
        self.stopped = threading.Event()
        self.cores: queue.SimpleQueue[int] = queue.SimpleQueue()
        for core in sorted(os.sched_getaffinity(0)):
            self.cores.put(core)

    def run(self, programs: Sequence[Path], arguments: Sequence[str], folder: Path | None = None) -> list[Run]:
        with ExitStack() as stack:
            core = self.cores.get()
            stack.callback(self.cores.put, core)
            deadline = time.monotonic() + self.timeout
            started = []
            for program in programs:
                output = stack.enter_context(tempfile.TemporaryFile("w+", encoding="utf-8", errors="replace"))
                errors = stack.enter_context(tempfile.TemporaryFile("w+", encoding="utf-8", errors="replace"))
                command = ["taskset", "--cpu-list", str(core), str(program), *arguments]
                process = subprocess.Popen(
                    command, cwd=folder, stdin=subprocess.DEVNULL, stdout=output, stderr=errors, process_group=0
                )
                stack.callback(kill, process)
                started.append((process, output, errors))
            return [self.finish(*each, deadline) for each in started]

    def draws(self, text: bytes, program: Path, arguments: Sequence[str], folder: Path) -> bool:
        """Whether the program writes the text to a terminal. It neither reads nor leaves sessions or settings."""
        with ExitStack() as stack:
            core = self.cores.get()
            stack.callback(self.cores.put, core)
            home = stack.enter_context(tempfile.TemporaryDirectory())
            ours, theirs = pty.openpty()
            stack.callback(os.close, ours)
            with open(theirs, "r+b", buffering=0) as terminal:
                process = subprocess.Popen(
                    ["taskset", "--cpu-list", str(core), str(program), *arguments],
                    cwd=folder,
                    stdin=terminal,
                    stdout=terminal,
                    stderr=terminal,
                    env={"PATH": os.environ["PATH"], "HOME": home, "TERM": "xterm", "LANG": "C.UTF-8"},
                    start_new_session=True,
                )
            stack.callback(kill, process)
            seen, deadline = b"", time.monotonic() + self.timeout
            # Reading fails once the program has ended.
            with suppress(OSError):
                while text not in seen and not self.stopped.is_set() and time.monotonic() < deadline:
                    if select.select([ours], [], [], 0.05)[0]:
                        seen += os.read(ours, 1 << 16)
            return text in seen

    def finish(self, process: subprocess.Popen[bytes], output: IO[str], errors: IO[str], deadline: float) -> Run:
        while True:
            pid, status, usage = os.wait4(process.pid, os.WNOHANG)
            if pid:
                break
            if self.stopped.wait(0.005) or time.monotonic() > deadline:
                return Run(None, "", "", 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        output.seek(0)
        errors.seek(0)
        return Run(process.returncode, output.read(), errors.read(), usage.ru_utime + usage.ru_stime)


def kill(process: subprocess.Popen[bytes]) -> None:
    if process.returncode is None:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
