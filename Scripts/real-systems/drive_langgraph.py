"""A program around a LangGraph graph with the SQLite checkpointer.

LangGraph is a library, so the program does what a server would: it takes starts and answers from a table, and after a
crash it continues the thread that it was running, unless the experiment leaves that to the library.
"""

import importlib.metadata
import sqlite3
import time
from typing import Any

from langgraph.checkpoint.sqlite import SqliteSaver
from langgraph.types import Command

from agent_graph import AgentGraph
from experiment import Setup, State
from handler import Attempt, StepFailed, announce


class Inbox:
    """Requests in the run's folder, which is the working directory of the client and of every worker."""

    def __init__(self) -> None:
        self.database = sqlite3.connect("inbox.db", isolation_level=None, timeout=60)
        self.query("CREATE TABLE IF NOT EXISTS requests (thread, trigger, answer, due, state DEFAULT 'new')")
        self.query("CREATE TABLE IF NOT EXISTS threads (thread PRIMARY KEY, trigger, state)")

    def query(self, sql: str, *values: object) -> list[Any]:
        return self.database.execute(sql, values).fetchall()

    def add(self, thread: str, trigger: int | None = None, answer: str | None = None, delay: float = 0) -> None:
        self.query("INSERT INTO requests VALUES (?, ?, ?, ?, 'new')", thread, trigger, answer, time.time() + delay)


class Client:
    def __init__(self, setup: Setup) -> None:
        self.inbox = Inbox()

    def prepare(self) -> str:
        return f"SqliteSaver {importlib.metadata.version('langgraph-checkpoint-sqlite')}"

    def send(self, trigger: int, identity: str) -> None:
        self.inbox.add(identity, trigger)

    def signal(self, identity: str, name: str) -> None:
        self.inbox.add(identity, answer=name)

    def state(self) -> State:
        waiting = self.inbox.query(
            "SELECT thread FROM requests UNION SELECT thread FROM threads WHERE state = 'interrupted'"
        )
        failed = self.inbox.query("SELECT trigger FROM threads WHERE state = 'failed'")
        return State(waiting=len(waiting), failed=[trigger for (trigger,) in failed])


def advance(setup: Setup, graph: Any, inbox: Inbox, thread: str, given: object) -> None:
    """Run a thread to its end or its next interrupt."""
    config = {"configurable": {"thread_id": thread}}
    try:
        result = graph.invoke(given, config, durability="sync")
        interrupts = result.get("__interrupt__", [])
        state = "interrupted" if interrupts else "done"
    except StepFailed:
        interrupts, state = [], "failed"
    trigger = graph.get_state(config).values["trigger"]
    inbox.query("REPLACE INTO threads VALUES (?, ?, ?)", thread, trigger, state)
    for each in interrupts:
        wait = setup.experiment.worker.all_steps[each.value]
        if "from" in wait.options:
            with Attempt(setup, trigger) as person:
                inbox.add(thread, answer=person.decide(), delay=wait.options.seconds("takes") or 0)


def work(setup: Setup) -> None:
    inbox = Inbox()
    graph = AgentGraph(setup).compile(SqliteSaver(sqlite3.connect("checkpoints.db", check_same_thread=False)))
    resumes = setup.experiment.settings.chosen("on_restart", "resume") == "resume"
    announce(setup)
    while True:
        due = inbox.query("SELECT rowid, * FROM requests WHERE due <= ? ORDER BY due", time.time())
        for row, thread, trigger, answer, _, state in due:
            inbox.query("UPDATE requests SET state = 'begun' WHERE rowid = ?", row)
            if state == "begun" and not resumes:
                # The checkpointer is only asked whether the thread has nodes left.
                if graph.get_state({"configurable": {"thread_id": thread}}).next:
                    continue
            elif state == "begun":
                # No input: whether an answer survives the crash is up to the checkpointer.
                advance(setup, graph, inbox, thread, None)
            elif answer:
                advance(setup, graph, inbox, thread, Command(resume=answer))
            else:
                with Attempt(setup, trigger) as attempt:
                    attempt.begin()
                advance(setup, graph, inbox, thread, {"trigger": trigger, "fields": {}, "turns": {}})
            inbox.query("DELETE FROM requests WHERE rowid = ?", row)
        time.sleep(0.1)
