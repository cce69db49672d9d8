"""A Temporal workflow with one activity for each step, through the Python SDK."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import timedelta
from typing import Any

from temporalio import activity, workflow
from temporalio.api.workflowservice.v1 import DescribeNamespaceRequest, GetSystemInfoRequest
from temporalio.client import Client as Connection
from temporalio.common import RetryPolicy
from temporalio.exceptions import ActivityError, ApplicationError, WorkflowAlreadyStartedError
from temporalio.worker import UnsandboxedWorkflowRunner, Worker

from experiment import Settings, Setup, State
from handler import announce, orchestrate, run_step

# The SDK finds workflows and activities at the top of a module, so they get their experiment from here.
current: Setup


def activity_options(settings: Settings) -> dict[str, Any]:
    policy: dict[str, Any] = {}
    if settings.get("retry", "forever") != "forever":
        policy["maximum_attempts"] = settings["retry"] + 1
    if "factor" in settings:
        policy["backoff_coefficient"] = settings["factor"]
    for key, name in (("backoff", "initial_interval"), ("max_backoff", "maximum_interval")):
        if duration := settings.seconds(key):
            policy[name] = timedelta(seconds=duration)
    # Temporal has no default, and wants one to be set.
    timeout = timedelta(seconds=settings.seconds("timeout") or 3600)
    return {"start_to_close_timeout": timeout, "retry_policy": RetryPolicy(**policy)}


@activity.defn
def step(trigger: int, index: int, undo: bool) -> None:
    run_step(current, trigger, index, undo)


@workflow.defn
class Run:
    @workflow.run
    async def run(self, trigger: int) -> None:
        async def recorded(index: int, undo: bool) -> bool:
            own = {"retry": "forever"} if undo else current.experiment.worker.steps[index].options
            options = activity_options(Settings(current.experiment.settings | own))
            try:
                await workflow.execute_activity(step, args=[trigger, index, undo], **options)
            except ActivityError:
                return False
            return True

        if not await orchestrate(current, trigger, recorded, workflow.sleep, workflow.unsafe.is_replaying):
            raise ApplicationError("gave up")


class Client:
    def __init__(self, setup: Setup) -> None:
        self.setup, self.loop = setup, asyncio.Runner()
        self.connection: Any = None
        self.runs: dict[int, list[Any]] = {}

    def prepare(self) -> str:
        self.connection = self.loop.run(Connection.connect(f"127.0.0.1:{self.setup.port}"))
        service = self.connection.workflow_service
        self.loop.run(service.describe_namespace(DescribeNamespaceRequest(namespace="default")))
        return f"Temporal {self.loop.run(service.get_system_info(GetSystemInfoRequest())).server_version}"

    def send(self, trigger: int, identity: str) -> None:
        queue = self.setup.queue
        with suppress(WorkflowAlreadyStartedError):
            start = self.connection.start_workflow(Run.run, trigger, id=f"{queue}-{identity}", task_queue=queue)
            started = self.loop.run(start)
            handle = self.connection.get_workflow_handle(started.id, run_id=started.result_run_id)
            self.runs.setdefault(trigger, []).append(handle)

    def state(self) -> State:
        runs = [(trigger, run) for trigger, handles in self.runs.items() for run in handles]
        states = [(trigger, self.loop.run(run.describe()).status.name) for trigger, run in runs]
        return State(
            waiting=sum(status == "RUNNING" for _, status in states),
            failed=[trigger for trigger, status in states if status not in ("RUNNING", "COMPLETED")],
        )


async def serve(setup: Setup) -> None:
    worker = Worker(
        await Connection.connect(f"127.0.0.1:{setup.port}"),
        task_queue=setup.queue,
        workflows=[Run],
        activities=[step],
        activity_executor=ThreadPoolExecutor(100),
        max_concurrent_activities=setup.experiment.settings.get("concurrency"),
        # The workflow's code reports its points to the ledger, which the sandbox and the deadlock detector forbid.
        workflow_runner=UnsandboxedWorkflowRunner(),
        debug_mode=True,
    )
    async with worker:
        announce(setup)
        await asyncio.Future()


def work(setup: Setup) -> None:
    global current
    current = setup
    asyncio.run(serve(setup))
