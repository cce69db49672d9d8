"""Runs many experiments side by side, each on a server that suits it."""

import importlib.metadata
import itertools
import os
import queue
import shutil
import sys
import tempfile
import threading
from collections.abc import Iterator
from multiprocessing import forkserver
from pathlib import Path

import install
from experiment import Experiment, Failure, Settings
from processes import forks, running
from real_run import Host, Observation, RealRun
from servers import SERVERS, Server
from systems import SYSTEMS, System

Result = tuple[Experiment, Observation | Failure]
CLIENT_NAMES = {
    "redis": "redis-py",
    "celery": "Celery",
    "temporalio": "Python SDK",
    "dbos": "DBOS",
    "langgraph": "LangGraph",
}


def client_version(system: str) -> str:
    package = SYSTEMS[system].packages[0].removesuffix(".txt")
    if package == "sidekiq":
        return f"Sidekiq {install.sidekiq_gem().name.removeprefix('sidekiq-')}"
    name = CLIENT_NAMES.get(package, package)
    return f"{name} {importlib.metadata.version(package)}"


class Laboratory:
    def __init__(self, chosen: list[System], jobs: int) -> None:
        self.programs = {system.server: install.server(system.server) for system in chosen}
        paths = sorted({str(install.client(package)) for system in chosen for package in system.packages})
        sys.path += paths
        # Client libraries read addresses of proxies, brokers and telemetry collectors from the environment.
        self.environment = {name: os.environ[name] for name in ("PATH", "PYTHONPYCACHEPREFIX") if name in os.environ}
        self.environment["PYTHONPATH"] = os.pathsep.join([str(install.HERE), *paths])
        forks.set_forkserver_preload(["processes", *sorted({system.driver for system in chosen})])
        self.places = threading.Semaphore(jobs)
        self.folder = Path(tempfile.mkdtemp(prefix="run-", dir=install.FOLDER))
        self.folder.chmod(0o755)
        self.serial = itertools.count(1)
        self.servers: list[Server] = []
        self.start_fork_server()

    def start_fork_server(self) -> None:
        before = dict(os.environ)
        os.environ.clear()
        os.environ.update(self.environment)
        try:
            forkserver.ensure_running()
        finally:
            os.environ.clear()
            os.environ.update(before)

    def close(self, keep_logs: bool) -> None:
        running.closed = True
        try:
            for server in self.servers:
                server.stop()
        finally:
            running.end_all()
        if keep_logs:
            print(f"the logs are in {self.folder}")
        else:
            shutil.rmtree(self.folder, ignore_errors=True)

    def run(self, experiments: list[Experiment]) -> Iterator[Result]:
        """Yield the results as they come. An experiment that is listed twice runs twice."""
        for kind in self.programs:
            batch = [each for each in experiments if SYSTEMS[each.system].server == kind]
            # Long pauses first, or the last run would begin when all others have ended.
            batch.sort(key=lambda each: -sum(fault.lasts for fault in each.faults if fault.kind == "pause"))
            hosts = [(self.host(kind, group), group) for group in groups(kind, batch)]
            # Before any run, because starting takes the processor for a while.
            for host, _ in hosts:
                if host.server.shared:
                    print(f"starting {kind}", flush=True)
                    host.server.start()
            results: queue.Queue[Result] = queue.Queue()
            for host, group in hosts:
                for experiment in group:
                    threading.Thread(target=self.run_one, args=(experiment, host, results), daemon=True).start()
            for _ in batch:
                yield results.get()
            for host, _ in hosts:
                host.server.stop()

    def server(self, kind: str, settings: Settings) -> Server:
        """A server that is not started yet, and that `close` stops."""
        folder = self.folder / f"{kind}-{next(self.serial)}"
        self.servers.append(SERVERS[kind](self.programs[kind], folder, settings))
        return self.servers[-1]

    def host(self, kind: str, group: list[Experiment]) -> Host:
        return Host(self.server(kind, configuration(kind, group[0])), group[0].restart, len(group))

    def run_one(self, experiment: Experiment, host: Host, results: "queue.Queue[Result]") -> None:
        # Runs that wait for each other cannot also wait for a place.
        with self.places if host.begin.parties == 1 else threading.Lock():
            result: Observation | Failure
            try:
                if not host.server.shared:
                    host.server.start()
                name = f"{experiment.name.replace('-', '_')[:50]}_{next(self.serial)}"
                result = RealRun(experiment, host, self.folder / experiment.system / name).observe()
            except Exception as error:
                host.abandon()
                result = error if isinstance(error, Failure) else Failure(repr(error))
            if not host.server.shared:
                host.server.stop()
            results.put((experiment, result))


def configuration(kind: str, experiment: Experiment) -> Settings:
    return Settings(
        {key: experiment.settings[key] for key in SERVERS[kind].configured_by if key in experiment.settings}
    )


def groups(kind: str, experiments: list[Experiment]) -> list[list[Experiment]]:
    """The experiments that can use the same server."""
    if not SERVERS[kind].shared:
        return [[experiment] for experiment in experiments]
    found: dict[str, list[Experiment]] = {}
    for each in experiments:
        faults = [fault.options for fault in each.server_faults]
        found.setdefault(repr((configuration(kind, each), faults)), []).append(each)
    return list(found.values())
