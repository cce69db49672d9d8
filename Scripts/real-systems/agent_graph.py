"""Builds a LangGraph graph from an agent's steps. Each block, and each decision or wait outside one, is a node."""

import uuid
from collections.abc import Iterable
from functools import partial
from typing import Any, TypedDict

from langchain_core.language_models.fake_chat_models import GenericFakeChatModel
from langchain_core.messages import AIMessage
from langgraph.func import task
from langgraph.graph import END, START, StateGraph
from langgraph.types import Command, RetryPolicy, interrupt

from experiment import Setup, Step
from handler import Attempt, StepFailed, TerminalError


class Thread(TypedDict):
    trigger: int
    # The id of the current tool call, under the `by` of its loop.
    fields: dict[str, str]
    # The turns that each open loop has taken, by the name of its node.
    turns: dict[str, int]


class AgentGraph:
    def __init__(self, setup: Setup) -> None:
        self.setup, self.steps = setup, setup.experiment.worker.all_steps
        self.builder = StateGraph(Thread)

    def compile(self, checkpointer: Any) -> Any:
        self.builder.add_edge(START, self.add_nodes(self.setup.experiment.worker.steps, END))
        return self.builder.compile(checkpointer=checkpointer)

    def add_nodes(self, steps: tuple[Step, ...], following: str) -> str:
        """Add nodes that lead to `following`, and return the name of the first."""
        for step in reversed(steps):
            name = f"{step.verb}_{self.steps.index(step)}"
            if step.body:
                policy = RetryPolicy(max_attempts=step.options["retry"] + 1, retry_on=is_transient)
                self.builder.add_node(name, partial(self.run_block, step), retry_policy=policy)
                self.builder.add_edge(name, following)
            else:
                after_arm = name if "loop" in step.options else following
                targets = {arm: self.add_nodes(body, after_arm) for arm, body in step.arms.items() if body}
                self.builder.add_node(name, partial(self.route, step, name, targets, following))
            following = name
        return following

    def route(self, step: Step, name: str, targets: dict[str, str], following: str, state: Thread) -> Any:
        turns = state["turns"].get(name, 0)
        if turns < step.options.get("loop", float("inf")):
            arm, fields = self.decide(step, state["trigger"])
            if arm in targets:
                update = {"fields": state["fields"] | fields, "turns": state["turns"] | {name: turns + 1}}
                return Command(goto=targets[arm], update=update)
        return Command(goto=following, update={"turns": state["turns"] | {name: 0}})

    def run_block(self, block: Step, state: Thread) -> None:
        self.run_steps(block.body, state["trigger"], state["fields"])

    def run_steps(self, steps: Iterable[Step], trigger: int, fields: dict[str, str]) -> None:
        for step in steps:
            if not step.arms:
                call(step, self.perform, trigger, fields)
                with Attempt(self.setup, trigger) as attempt:
                    attempt.ask("after", step.name)
                continue
            for _ in range(step.options.get("loop", 1)):
                arm, own_fields = call(step, self.decide, trigger)
                if not step.arms[arm]:
                    break
                self.run_steps(step.arms[arm], trigger, fields | own_fields)

    def perform(self, step: Step, trigger: int, fields: dict[str, str]) -> None:
        with Attempt(self.setup, trigger) as attempt:
            attempt.perform(step, None, fields)

    def decide(self, step: Step, trigger: int) -> tuple[str, dict[str, str]]:
        """The arm that the person or the model takes, and the fields of that turn."""
        if step.verb == "wait":
            return interrupt(self.steps.index(step)), {}
        with Attempt(self.setup, trigger) as attempt:
            # A provider makes a new id for every tool call that it returns.
            scripted = AIMessage("", tool_calls=[{"name": attempt.decide(), "args": {}, "id": str(uuid.uuid4())}])
        (tool_call,) = GenericFakeChatModel(messages=iter([scripted])).invoke("What next?").tool_calls
        return tool_call["name"], {step.options["by"]: tool_call["id"]} if "by" in step.options else {}


def call(step: Step, function: Any, *arguments: object) -> Any:
    """Call the function for a step; as a task, whose result is saved, if the step is `recorded`."""

    def body() -> Any:
        return function(step, *arguments)

    return task(body)().result() if step.options.get("recorded") else body()


def is_transient(error: Exception) -> bool:
    return isinstance(error, StepFailed) and not isinstance(error, TerminalError)
