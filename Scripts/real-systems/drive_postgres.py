"""Two clients of PostgreSQL that take turns. It uses libpq directly, so one thread can leave a statement waiting."""

import re
import select
import time
from collections.abc import Callable
from typing import Any

from psycopg import pq

from experiment import Failure
from processes import PATIENCE
from race import CLIENTS, LEVELS, Outcome, Race, Statement, begin, every_order, grouped

SETTINGS = {
    "search_path": "race",
    "synchronous_commit": "off",
    # As in a table of real size. A sequential scan would lock the whole table under SERIALIZABLE.
    "enable_seqscan": "off",
    # A statement looks for a deadlock once, after this time, and logs that it still waits if there is none. The next
    # turn comes only after that message, so the victim is always the statement that closes the cycle.
    "deadlock_timeout": "1ms",
    "log_lock_waits": "on",
    "client_min_messages": "log",
}
ABORTS = {
    "could not serialize access due to concurrent": "concurrent_update",
    "could not serialize access due to read/write dependencies": "rw_dependency",
    "deadlock detected": "deadlock",
}
ENDS = {"COMMIT": "committed", "ROLLBACK": "rolled_back"}


def message(result: Any) -> str:
    return bytes(result.error_field(pq.DiagnosticField.MESSAGE_PRIMARY) or b"").decode()


def connect(port: int) -> Any:
    options = " ".join(f"-c {name}={value}" for name, value in SETTINGS.items())
    address = f"host=127.0.0.1 port={port} user=postgres dbname=postgres options='{options}'".encode()
    # The server listens before it accepts clients.
    deadline = time.monotonic() + PATIENCE
    while pq.PGconn.ping(address) == pq.Ping.REJECT and time.monotonic() < deadline:
        time.sleep(0.05)
    connection = pq.PGconn.connect(address)
    if connection.status != pq.ConnStatus.OK:
        raise Failure(connection.error_message.decode().strip())
    return connection


def execute(connection: Any, sql: str) -> Any:
    result = connection.exec_(sql.encode())
    if result.status == pq.ExecStatus.FATAL_ERROR:
        raise Failure(f"`{sql}`: {message(result)}")
    return result


def state(result: Any) -> str:
    if result.ntuples > 1:
        raise Failure("a table has more than one row")
    return bytes(result.get_value(0, 0)).decode() if result.ntuples else "missing"


class Client:
    """One client in one order."""

    def __init__(self, connection: Any, monitor: Any, statements: tuple[Statement, ...], level: str) -> None:
        self.connection, self.monitor, self.level = connection, monitor, level
        self.remaining = list(statements)
        self.open: Statement | None = None
        self.has_sought_deadlock = False
        # The columns that it has received, for `:name` in later statements.
        self.columns: dict[str, str] = {}
        self.gave: list[str] = []
        self.waited: list[int] = []
        self.end = "committed"
        connection.notice_handler = self.on_notice

    def on_notice(self, notice: Any) -> None:
        self.has_sought_deadlock |= "still waiting for" in message(notice)

    def take_turn(self) -> None:
        if (sql := self.remaining[0].sql).startswith("BEGIN"):
            execute(self.connection, begin(self.level) if sql == "BEGIN" else sql)
            del self.remaining[0]
        self.open, self.has_sought_deadlock = self.remaining.pop(0), False
        self.connection.send_query(re.sub(r"(?<!:):(\w+)", lambda name: self.columns[name[1]], self.open.sql).encode())
        self.settle()
        if self.open:
            self.waited.append(len(self.gave))

    def settle(self) -> None:
        """Return when the open statement has ended, or waits for the other client."""
        while self.open:
            self.connection.consume_input()
            if not self.connection.is_busy():
                self.finish(self.open)
            elif self.has_sought_deadlock and self.is_blocked():
                return
            elif not select.select([self.connection.socket], [], [], PATIENCE)[0]:
                raise Failure(f"`{self.open.sql}` hangs")

    def is_blocked(self) -> bool:
        return state(execute(self.monitor, f"SELECT pg_blocking_pids({self.connection.backend_pid})")) != "{}"

    def finish(self, statement: Statement) -> None:
        (result,) = iter(self.connection.get_result, None)
        self.open = None
        gave = self.interpret(statement, result)
        self.gave.append(gave)
        if gave in ABORTS.values():
            self.give_up("aborted")
        elif gave == "refused" and statement.required:
            self.give_up("rolled_back")
        else:
            self.end = ENDS.get(statement.sql, "committed")
            self.remaining = list(statement.then.get(gave, self.remaining))

    def interpret(self, statement: Statement, result: Any) -> str:
        if result.status == pq.ExecStatus.FATAL_ERROR:
            for words, cause in ABORTS.items():
                if message(result).startswith(words):
                    return cause
            raise Failure(f"`{statement.sql}`: {message(result)}")
        for column in range(result.nfields if result.ntuples else 0):
            self.columns[result.fname(column).decode()] = result.get_value(0, column).decode()
        verb: str = result.command_status.decode().split()[0]
        if verb == "SELECT":
            return state(result)
        if verb in ENDS:
            return verb.lower()
        return "wrote" if result.command_tuples else "refused"

    def give_up(self, end: str) -> None:
        self.end, self.remaining = end, []
        if self.in_transaction:
            execute(self.connection, "ROLLBACK")

    @property
    def in_transaction(self) -> bool:
        return bool(self.connection.transaction_status != pq.TransactionStatus.IDLE)


class Database:
    """The tables of one experiment, and a connection for each client."""

    def __init__(self, race: Race, port: int) -> None:
        self.race = race
        self.monitor = connect(port)
        self.monitor.notice_handler = lambda _: None
        self.connections = {name: connect(port) for name in CLIENTS}
        for sql in ("DROP SCHEMA IF EXISTS race CASCADE", "CREATE SCHEMA race", *race.tables.values()):
            execute(self.monitor, sql)

    def play(self, level: str, choose: Callable[[list[str]], str]) -> Outcome:
        race = self.race
        execute(self.monitor, ";".join([*(f"DELETE FROM {table}" for table in race.tables), *race.initial]))
        clients = {name: Client(self.connections[name], self.monitor, race.clients[name], level) for name in CLIENTS}
        while ready := [name for name, client in clients.items() if client.remaining and not client.open]:
            turn = choose(ready)
            clients[turn].take_turn()
            for name, client in clients.items():
                if name != turn:
                    client.settle()
        if any(client.in_transaction for client in clients.values()):
            raise Failure("a client ends without COMMIT or ROLLBACK")
        rows = {table: state(execute(self.monitor, f"SELECT state FROM {table}")) for table in race.tables}
        ends = {name: {"gave": it.gave, "waited": it.waited, "end": it.end} for name, it in clients.items()}
        return {**ends, "rows": rows}

    def orders(self, level: str) -> dict[tuple[str, str], Outcome]:
        return {(level, order): outcome for order, outcome in every_order(lambda choose: self.play(level, choose))}


def observe(race: Race, port: int) -> tuple[str, list[Outcome]]:
    """The server's name and version, and the outcomes of all orders under all levels."""
    database = Database(race, port)
    runs = {key: outcome for level in LEVELS for key, outcome in database.orders(level).items()}
    return f"PostgreSQL {database.monitor.parameter_status(b'server_version').decode()}", grouped(runs)
