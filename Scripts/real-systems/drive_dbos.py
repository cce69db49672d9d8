"""A DBOS workflow on PostgreSQL, without Conductor. Each instance is an executor that keeps its id over restarts."""

import asyncio
import threading
from typing import Any

import psycopg

from dbos import DBOS, DBOSClient
from experiment import Settings, Setup, State, Step
from handler import StepFailed, announce
from workflow_code import WorkflowCode, run_step

APPLICATION = "experiment"
QUEUE = "starts"
OPEN = ("ENQUEUED", "PENDING")


def address(setup: Setup, database: str) -> str:
    return f"postgresql://postgres@127.0.0.1:{setup.port}/{database}"


def step_options(settings: Settings) -> dict[str, Any]:
    options: dict[str, Any] = {}
    if settings.get("retry"):
        options |= {"retries_allowed": True, "max_attempts": settings["retry"] + 1}
    if "factor" in settings:
        options["backoff_rate"] = settings["factor"]
    names = {"backoff": "interval_seconds", "max_backoff": "max_interval_seconds", "timeout": "timeout_seconds"}
    return options | {name: settings.seconds(key) for key, name in names.items() if key in settings}


def configuration(setup: Setup) -> dict[str, Any]:
    config = {"name": APPLICATION, "system_database_url": address(setup, setup.queue), "application_version": "1"}
    if not setup.experiment.settings.get("default_executor_id"):
        config["executor_id"] = f"executor-{setup.slot}"
    # This version has no admin server, and reports to nobody without an endpoint or a Conductor key.
    return config | {"enable_otlp": False}


class Client:
    def __init__(self, setup: Setup) -> None:
        self.setup = setup
        self.client: Any = None
        self.triggers: dict[str, int] = {}

    def prepare(self) -> str:
        with psycopg.connect(address(self.setup, "postgres")) as connection:
            version = connection.info.parameter_status("server_version")
        # Launching creates the database, which a client needs even while no worker is up.
        DBOS(config=configuration(self.setup))
        try:
            DBOS.launch()
        finally:
            DBOS.destroy()
        self.client = DBOSClient(system_database_url=address(self.setup, self.setup.queue))
        return f"PostgreSQL {version}"

    def send(self, trigger: int, identity: str) -> None:
        self.client.enqueue({"workflow_name": "run", "queue_name": QUEUE, "workflow_id": identity}, trigger)
        self.triggers.setdefault(identity, trigger)

    def state(self) -> State:
        runs = self.client.list_workflows(load_input=False, load_output=False)
        return State(
            waiting=sum(run.status in OPEN for run in runs),
            failed=[self.triggers[run.workflow_id] for run in runs if run.status not in (*OPEN, "SUCCESS")],
        )


class DBOSCode(WorkflowCode):
    async def record(self, step: Step, is_undo: bool = False) -> None:
        async def body(number: int) -> None:
            await asyncio.to_thread(run_step, self.setup, self.trigger, number)

        options = step_options(Settings(self.setup.experiment.settings | ({} if is_undo else step.options)))
        try:
            await DBOS.run_step_async(options, body, self.node.all_steps.index(step))
        except Exception:
            if not is_undo:
                raise StepFailed("failed") from None

    async def sleep(self, duration: float) -> None:
        await DBOS.sleep_async(duration)


def work(setup: Setup) -> None:
    settings = setup.experiment.settings

    async def run(trigger: int) -> None:
        await DBOSCode(setup, trigger).run()

    DBOS(config=configuration(setup))
    DBOS.workflow(name="run")(run)
    DBOS.launch()
    DBOS.register_queue(QUEUE, worker_concurrency=settings.get("concurrency"))
    announce(setup)
    threading.Event().wait()
