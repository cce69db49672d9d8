"""The steps of a durable node as the code of a workflow, for the engines that replay such code."""

from collections.abc import Awaitable, Iterable

from experiment import Settings, Setup, Step, seconds
from handler import Attempt, StepFailed


def run_step(setup: Setup, trigger: int, number: int) -> None:
    """The body of an activity or step. `number` is its position in `Node.all_steps`."""
    step = setup.experiment.worker.all_steps[number]
    timeout = Settings(setup.experiment.settings | step.options).seconds("timeout")
    with Attempt(setup, trigger) as attempt:
        if number == 0:
            attempt.begin()
        for each in step.body or [step]:
            # The engine's timeout comes first. This one only ends the wait for a reply that was lost.
            attempt.perform(each, timeout and 2 * timeout)
            if step.body:
                attempt.ask("after", each.name)


class WorkflowCode:
    """One run. A driver implements the engine's operations that its grammar in steps.py needs."""

    def __init__(self, setup: Setup, trigger: int) -> None:
        self.setup, self.trigger, self.node = setup, trigger, setup.experiment.worker
        self.undos: list[Step] = []

    async def record(self, step: Step, is_undo: bool = False) -> None:
        """Have the engine call `run_step`, and raise `StepFailed` if it gives up."""
        raise NotImplementedError

    async def sleep(self, duration: float) -> None:
        raise NotImplementedError

    async def take_signal(self, names: Iterable[str], timeout: float | None) -> str | None:
        raise NotImplementedError

    async def limit(self, work: Awaitable[None], duration: float) -> None:
        raise NotImplementedError

    def is_replaying(self) -> bool:
        return False

    async def run(self) -> None:
        if not self.node.steps[0].is_unit_of_work:
            self.report("begin")
        try:
            await self.run_steps(self.node.steps)
        except StepFailed:
            await self.compensate()
            raise

    async def compensate(self) -> None:
        while self.undos:
            await self.record(self.undos.pop(), is_undo=True)

    async def run_steps(self, steps: Iterable[Step]) -> None:
        for step in steps:
            if step.undo:
                self.undos.append(step.undo)
            try:
                following = await self.perform(step)
            except StepFailed as error:
                if (fallback := step.fallback(str(error))) is None:
                    raise
                following = fallback
            else:
                self.report("after", step.name)
            await self.run_steps(following)

    async def perform(self, step: Step) -> tuple[Step, ...]:
        """Return the branch that the step selects."""
        if step.arms:
            if signal := await self.take_signal(step.arms, step.options.seconds("timeout")):
                return step.arms[signal]
            if step.otherwise is None:
                raise StepFailed("timeout")
            return step.otherwise
        if step.verb == "wait":
            await self.sleep(seconds(step.name))
        elif step.verb == "fail":
            raise StepFailed(step.name)
        elif not step.options.get("recorded", True):
            run_step(self.setup, self.trigger, self.node.all_steps.index(step))
        elif step.is_unit_of_work:
            await self.record(step)
        elif deadline := step.options.seconds("within"):
            await self.limit(self.run_steps(step.body), deadline)
        else:
            await self.run_steps(step.body)
        return ()

    def report(self, what: str, name: str = "") -> None:
        if not self.is_replaying():
            with Attempt(self.setup, self.trigger) as attempt:
                attempt.ask(what, name)
