"""A Temporal workflow with one activity for each step or block with `retry`, through the Python SDK."""

import asyncio
from collections.abc import Awaitable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import timedelta
from typing import Any

from temporalio import activity, workflow
from temporalio.api.workflowservice.v1 import DescribeNamespaceRequest, GetSystemInfoRequest
from temporalio.client import Client as Connection
from temporalio.client import WorkflowFailureError
from temporalio.common import RetryPolicy, WorkflowIDConflictPolicy
from temporalio.exceptions import (
    ActivityError,
    ApplicationError,
    CancelledError,
    RetryState,
    WorkflowAlreadyStartedError,
)
from temporalio.exceptions import TimeoutError as ActivityTimeout
from temporalio.service import RPCError, RPCStatusCode
from temporalio.worker import UnsandboxedWorkflowRunner, Worker

from experiment import Settings, Setup, State, Step
from handler import StepFailed, TerminalError, announce
from workflow_code import WorkflowCode, run_step

RESULTS = {"RUNNING": None, "COMPLETED": "ok", "CANCELED": "replaced", "TERMINATED": "replaced"}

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
    options = {"start_to_close_timeout": timeout, "retry_policy": RetryPolicy(**policy)}
    if deadline := settings.seconds("within"):
        options["schedule_to_close_timeout"] = timedelta(seconds=deadline)
    return options


@activity.defn
def run_activity(trigger: int, number: int) -> None:
    try:
        run_step(current, trigger, number)
    except TerminalError as error:
        raise ApplicationError(str(error), non_retryable=True) from None


def error_name(error: ActivityError) -> str:
    # If the next attempt would begin after the deadline, the cause is the last attempt's error.
    if isinstance(error.cause, ActivityTimeout) or error.retry_state == RetryState.TIMEOUT:
        return "timeout"
    return str(error.cause.message) if error.cause.non_retryable else "failed"


class TemporalCode(WorkflowCode):
    def __init__(self, trigger: int, signals: list[str]) -> None:
        super().__init__(current, trigger)
        self.signals = signals

    async def record(self, step: Step, is_undo: bool = False) -> None:
        own = {"retry": "forever"} if is_undo else step.options
        options = activity_options(Settings(current.experiment.settings | own))
        arguments = [self.trigger, self.node.all_steps.index(step)]
        try:
            await workflow.execute_activity(run_activity, args=arguments, **options)
        except ActivityError as error:
            if isinstance(error.cause, CancelledError):
                raise asyncio.CancelledError from None
            raise StepFailed(error_name(error)) from None

    async def sleep(self, duration: float) -> None:
        await workflow.sleep(duration)

    async def take_signal(self, names: Iterable[str], timeout: float | None) -> str | None:
        try:
            await workflow.wait_condition(lambda: any(name in names for name in self.signals), timeout=timeout)
        except TimeoutError:
            return None
        oldest = next(name for name in self.signals if name in names)
        self.signals.remove(oldest)
        return oldest

    async def limit(self, work: Awaitable[None], duration: float) -> None:
        try:
            await asyncio.wait_for(work, duration)
        except TimeoutError:
            raise StepFailed("timeout") from None

    def is_replaying(self) -> bool:
        return bool(workflow.unsafe.is_replaying())


@workflow.defn
class Run:
    def __init__(self) -> None:
        self.signals: list[str] = []

    @workflow.signal
    def receive(self, name: str) -> None:
        self.signals.append(name)

    @workflow.run
    async def run(self, trigger: int) -> None:
        code = TemporalCode(trigger, self.signals)
        try:
            await code.run()
        except asyncio.CancelledError:
            await code.compensate()
            raise
        except StepFailed:
            raise ApplicationError("gave up") from None


@contextmanager
def ignoring_closed_run() -> Iterator[None]:
    try:
        yield
    except RPCError as error:
        if error.status != RPCStatusCode.NOT_FOUND:
            raise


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

    def send(self, trigger: int, identity: str) -> str | None:
        settings = self.setup.experiment.settings
        busy = settings.get("serial", {}).get("busy")
        latest = self.latest_run(identity)
        policy = WorkflowIDConflictPolicy.UNSPECIFIED
        if busy == "join":
            policy = WorkflowIDConflictPolicy.USE_EXISTING
        elif settings.get("terminate"):
            policy = WorkflowIDConflictPolicy.TERMINATE_EXISTING
        elif busy == "replace":
            # No conflict policy lets the open run compensate.
            with ignoring_closed_run(), suppress(WorkflowFailureError):
                self.loop.run(latest.cancel())
                self.loop.run(latest.result())
        start = self.connection.start_workflow(
            Run.run, trigger, id=latest.id, task_queue=self.setup.queue, id_conflict_policy=policy
        )
        try:
            started = self.loop.run(start)
        except WorkflowAlreadyStartedError:
            return "busy"
        handle = self.connection.get_workflow_handle(started.id, run_id=started.result_run_id)
        self.runs.setdefault(trigger, []).append(handle)
        return None

    def signal(self, identity: str, name: str) -> None:
        with ignoring_closed_run():
            self.loop.run(self.latest_run(identity).signal(Run.receive, name))

    def cancel(self, identity: str) -> None:
        with ignoring_closed_run():
            self.loop.run(self.latest_run(identity).cancel())

    def result(self, trigger: int) -> str | None:
        """`ok` or the error; nothing while the run is open."""
        status = self.loop.run(self.runs[trigger][-1].describe()).status.name
        return RESULTS.get(status, "failed")

    def latest_run(self, identity: str) -> Any:
        return self.connection.get_workflow_handle(f"{self.setup.queue}-{identity}")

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
        activities=[run_activity],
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
