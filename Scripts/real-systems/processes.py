"""Starts the processes of the suite, each in a process group of its own, and sees to it that all of them end."""

import importlib
import multiprocessing
import os
import signal
import subprocess
import threading
import traceback
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any

from experiment import Failure, Setup
from systems import SYSTEMS

# Only a bound on how long a broken run hangs. Nothing is measured by it.
PATIENCE = 180

# Forked from one process that has imported the client libraries, a worker restarts without that cost.
forks = multiprocessing.get_context("forkserver")


class Running:
    """The processes that were started and not yet ended."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.pids: set[int] = set()
        self.closed = False

    def start(self, launch: Callable[[], int | None]) -> int:
        with self.lock:
            pid = None if self.closed else launch()
            if pid is None:
                raise Failure("interrupted")
            self.pids.add(pid)
            return pid

    def signal(self, pid: int, number: int) -> None:
        """Signal a process and all below it, as if their machine had died or frozen."""
        with self.lock:
            if pid not in self.pids:
                return
            for member in family(pid):
                with suppress(ProcessLookupError):
                    os.kill(member, number)
            if number == signal.SIGKILL:
                # Children whose parent has already died are still in its group.
                with suppress(ProcessLookupError):
                    os.killpg(pid, number)
                self.pids.remove(pid)

    def end_all(self) -> None:
        with self.lock:
            self.closed = True
        for pid in list(self.pids):
            self.signal(pid, signal.SIGKILL)


running = Running()


def family(pid: int) -> list[int]:
    """A process and its descendants, parents first. Those of PostgreSQL and Erlang leave its process group."""
    children: dict[int, list[int]] = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError, IndexError), open(f"/proc/{name}/stat", "rb") as status:
            children.setdefault(int(status.read().rpartition(b")")[2].split()[1]), []).append(int(name))
    members = [pid]
    for member in members:
        members += children.get(member, [])
    return members


class Program:
    """A server's process. It inherits no environment, so no setting of the user's can change it."""

    def __init__(self, command: list[str], folder: Path, environment: dict[str, str], user: str | None = None) -> None:
        def launch() -> int:
            with open(folder / "server.log", "ab") as log:
                self.process = subprocess.Popen(
                    command,
                    cwd=folder,
                    env={"PATH": f"{Path(command[0]).parent}:/usr/bin:/bin", "HOME": str(folder), **environment},
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    process_group=0,
                    user=user,
                )
            return self.process.pid

        running.start(launch)

    def kill(self) -> None:
        running.signal(self.process.pid, signal.SIGKILL)
        self.process.wait()


def enter(log: Path, main: Callable[..., None], *arguments: object) -> None:
    os.setpgid(0, 0)
    os.chdir(log.parent)
    with open(log, "ab") as file:
        os.dup2(file.fileno(), 1)
        os.dup2(file.fileno(), 2)
    main(*arguments)


def driver(setup: Setup) -> Any:
    return importlib.import_module(SYSTEMS[setup.experiment.system].driver)


class Child:
    def __init__(self, log: Path, main: Callable[..., None], *arguments: object) -> None:
        self.process = forks.Process(target=enter, args=(log, main, *arguments))
        self.killed = False

        def launch() -> int | None:
            self.process.start()
            return self.process.pid

        self.pid = running.start(launch)

    def kill(self) -> None:
        self.killed = True
        running.signal(self.pid, signal.SIGKILL)

    def has_died(self) -> bool:
        # Starting a process polls all others, and two polls of one process at a time lose its exit code.
        with running.lock:
            return not self.process.is_alive() and not self.killed


def run_worker(setup: Setup) -> None:
    driver(setup).work(setup)


class Worker(Child):
    def __init__(self, setup: Setup, folder: Path) -> None:
        self.slot = setup.slot
        self.ready = threading.Event()
        self.is_stopping = False
        super().__init__(folder / f"worker-{setup.process}.log", run_worker, setup)

    def ask_to_stop(self) -> None:
        self.is_stopping = True
        running.signal(self.pid, signal.SIGTERM)


def serve(create: Callable[[], object], pipe: Connection) -> None:
    target = create()
    while True:
        method, arguments = pipe.recv()
        try:
            pipe.send(getattr(target, method)(*arguments))
        except Exception as error:
            traceback.print_exc()
            pipe.send(Failure(f"{method}: {error!r}"))


class Remote(Child):
    """An object in a process of its own, so that a library that hangs cannot hang the suite."""

    def __init__(self, log: Path, create: Callable[[], object]) -> None:
        self.pipe, theirs = forks.Pipe()
        self.lock = threading.Lock()
        super().__init__(log, serve, create, theirs)
        theirs.close()

    def ask(self, method: str, *arguments: object, patience: float = PATIENCE) -> Any:
        with self.lock:
            self.pipe.send((method, arguments))
            if not self.pipe.poll(patience):
                raise TimeoutError(f"the library hangs in `{method}`")
            answer = self.pipe.recv()
        if isinstance(answer, Failure):
            raise answer
        return answer


def create_client(setup: Setup) -> Any:
    return driver(setup).Client(setup)


class RemoteClient(Remote):
    """A driver's `Client`."""

    def __init__(self, setup: Setup, folder: Path) -> None:
        super().__init__(folder / "client.log", partial(create_client, setup))
