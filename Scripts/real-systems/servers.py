"""The real servers: one node each, on 127.0.0.1, with their defaults unless the design says otherwise."""

import os
import random
import shutil
import signal
import socket
import subprocess
import threading
import time
from contextlib import suppress
from pathlib import Path

from experiment import Failure, Settings
from mock_cluster import MockCluster
from processes import PATIENCE, Program, Remote, running

# Below the range from which Linux numbers outgoing connections, which could take the port of a killed server.
ports = random.sample(range(20000, 32000), 12000)
ports_lock = threading.Lock()


def free_port() -> int:
    with ports_lock:
        while ports:
            port = ports.pop()
            with suppress(OSError), socket.socket() as probe:
                probe.bind(("127.0.0.1", port))
                return port
    raise Failure("no port is free")


class Server:
    # Whether runs share it, each with a queue of its own, because it is expensive to start.
    shared = True
    # The settings that go into its configuration.
    configured_by: tuple[str, ...] = ()

    def __init__(self, programs: Path, folder: Path, settings: Settings) -> None:
        self.programs, self.folder, self.settings = programs, folder, settings
        self.data = folder / "data"
        self.port = free_port()
        self.program: Program | None = None

    def launch(self) -> Program:
        raise NotImplementedError

    def start(self) -> None:
        self.data.mkdir(parents=True, exist_ok=True)
        self.program = self.launch()
        self.await_port(self.program, self.port)

    def await_port(self, program: Program, port: int) -> None:
        deadline = time.monotonic() + PATIENCE
        while program.process.poll() is None and time.monotonic() < deadline:
            with suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                return
            time.sleep(0.1)
        raise Failure(f"the server did not start; see {self.folder}/server.log")

    def freeze(self) -> None:
        if not self.program:
            raise Failure("this system has no server to pause")
        running.signal(self.program.process.pid, signal.SIGSTOP)

    def kill(self, wipe: bool = False) -> None:
        if self.program:
            self.program.kill()
        if wipe:
            shutil.rmtree(self.data, ignore_errors=True)

    def stop(self) -> None:
        self.kill(wipe=True)


class Embedded(Server):
    """For a library that keeps its state in files of the worker."""

    shared = False

    def start(self) -> None:
        pass

    def stop(self) -> None:
        pass

    def kill(self, wipe: bool = False) -> None:
        raise Failure("this system has no server to crash")


class MockKafka(Server):
    """It has no disk, so its crash only closes its port and connections, and the records stay."""

    shared = False
    cluster: Remote | None = None

    def start(self) -> None:
        if self.cluster:
            self.cluster.ask("set_up")
            return
        self.folder.mkdir(parents=True)
        self.cluster = Remote(self.folder / "server.log", MockCluster)
        self.port = self.cluster.ask("port")

    def kill(self, wipe: bool = False) -> None:
        if wipe:
            raise Failure("the mock cluster has no disk to wipe")
        if self.cluster:
            self.cluster.ask("set_down")

    def stop(self) -> None:
        if self.cluster:
            self.cluster.kill()


class Redis(Server):
    shared = False
    configured_by = ("sync", "unsynced")

    def launch(self) -> Program:
        command = [f"{self.programs}/redis-server", "--bind", "127.0.0.1", "--port", str(self.port), "--dir", "data"]
        if self.settings.get("unsynced") == "cache" or self.settings.get("sync") == "always":
            policy = {"always": "always", "1s": "everysec", "never": "no"}[self.settings["sync"]]
            command += ["--appendonly", "yes", "--appendfsync", policy]
        elif self.settings:
            raise Failure("Redis has its default snapshots, or an append-only file (`unsynced: cache`)")
        return Program(command, self.folder, {})


class Nats(Server):
    shared = False

    def launch(self) -> Program:
        options = ["--addr", "127.0.0.1", "--port", str(self.port), "--jetstream", "--store_dir", str(self.data)]
        return Program([f"{self.programs}/nats-server", *options], self.folder, {})


class RabbitMQ(Server):
    configured_by = ("sweep",)

    def __init__(self, programs: Path, folder: Path, settings: Settings) -> None:
        super().__init__(programs, folder, settings)
        self.epmd_port, self.distribution_port = free_port(), free_port()
        self.epmd: Program | None = None

    def launch(self) -> Program:
        # Otherwise Erlang starts a port mapper that listens everywhere and outlives the server.
        if not self.epmd:
            command = [f"{self.programs}/epmd", "-address", "127.0.0.1", "-port", str(self.epmd_port)]
            self.epmd = Program(command, self.folder, {})
            self.await_port(self.epmd, self.epmd_port)
        (self.folder / "rabbitmq.conf").write_text(
            f"listeners.tcp.1 = 127.0.0.1:{self.port}\ndistribution.listener.interface = 127.0.0.1\n"
        )
        sweep = self.settings.seconds("sweep")
        environment = {
            "LANG": "C.UTF-8",
            "ERL_EPMD_ADDRESS": "127.0.0.1",
            "ERL_EPMD_PORT": str(self.epmd_port),
            # One scheduler that does not spin while it is idle.
            "ERL_AFLAGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false "
            "-kernel inet_dist_use_interface {127,0,0,1}",
            "RABBITMQ_NODENAME": "rabbit@localhost",
            "RABBITMQ_DIST_PORT": str(self.distribution_port),
            "RABBITMQ_CONFIG_FILE": f"{self.folder}/rabbitmq.conf",
            "RABBITMQ_ENABLED_PLUGINS_FILE": f"{self.folder}/plugins",
            "RABBITMQ_MNESIA_BASE": str(self.data),
            "RABBITMQ_LOG_BASE": str(self.folder),
            "RABBITMQ_LOGS": "-",
            "RABBITMQ_SERVER_START_ARGS": f"-rabbit channel_tick_interval {round(sweep * 1000)}" if sweep else "",
        }
        return Program([f"{self.programs}/rabbitmq-server"], self.folder, environment)

    def stop(self) -> None:
        super().stop()
        if self.epmd:
            self.epmd.kill()


class Temporal(Server):
    def launch(self) -> Program:
        command = [f"{self.programs}/temporal", "server", "start-dev", "--headless", "--ip", "127.0.0.1"]
        command += ["--port", str(self.port), "--http-port", str(free_port()), "--metrics-port", str(free_port())]
        command += ["--db-filename", f"{self.data}/temporal.db"]
        command += ["--dynamic-config-value", "frontend.enableServerVersionCheck=false"]
        return Program(command, self.folder, {"TEMPORAL_VERSION_CHECK_DISABLED": "1"})


class SQLServer(Server):
    # They refuse to run as root.
    user = "nobody" if os.getuid() == 0 else None

    def initialize(self, command: list[str]) -> None:
        """Fill the data folder, unless this is a restart."""
        if any(self.data.iterdir()):
            return
        if self.user:
            shutil.chown(self.data, self.user)
        program = Program(command, self.folder, {}, self.user)
        program.process.wait()
        program.kill()


class PostgreSQL(SQLServer):
    def launch(self) -> Program:
        initdb = [f"{self.programs}/initdb", "--username=postgres", "--auth=trust", "--no-sync", "-E", "UTF8"]
        self.initialize([*initdb, str(self.data)])
        options = ["-h", "127.0.0.1", "-p", str(self.port), "-k", "", "-N", "500"]
        # Segments in /dev/shm would outlive a kill.
        options += ["-c", "dynamic_shared_memory_type=mmap"]
        return Program([f"{self.programs}/postgres", "-D", str(self.data), *options], self.folder, {}, self.user)

    def stop(self) -> None:
        # Only a server that ends by itself frees its System V segment.
        if self.program:
            self.program.process.send_signal(signal.SIGQUIT)
            with suppress(subprocess.TimeoutExpired):
                self.program.process.wait(10)
        super().stop()


class MySQL(SQLServer):
    def launch(self) -> Program:
        command = [f"{self.programs}/mysqld", "--no-defaults", f"--datadir={self.data}", "--secure-file-priv=NULL"]
        # No experiment kills it, so nothing has to be durable.
        command += ["--skip-log-bin", "--innodb-flush-method=nosync", "--innodb-flush-log-at-trx-commit=0"]
        command += ["--innodb-doublewrite=OFF", "--innodb-file-per-table=OFF", "--innodb-stats-persistent=OFF"]
        # Listing the locks takes time in proportion to the pool.
        command += ["--innodb-buffer-pool-size=32M"]
        self.initialize([*command, "--initialize-insecure"])
        options = ["--bind-address=127.0.0.1", f"--port={self.port}", "--socket=", "--mysqlx=OFF", "--tls-version="]
        return Program([*command, *options], self.folder, {}, self.user)


SERVERS: dict[str, type[Server]] = {
    "embedded": Embedded,
    "mock_kafka": MockKafka,
    "redis": Redis,
    "nats": Nats,
    "rabbitmq": RabbitMQ,
    "temporal": Temporal,
    "postgresql": PostgreSQL,
    "mysql": MySQL,
}
