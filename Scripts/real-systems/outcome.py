"""Turns the effects of a real run and the server's final state into anomaly codes, as docs/glossary.md has them."""

from collections import Counter
from collections.abc import Iterable, Mapping

from experiment import Experiment, State, Step


def effects_of(experiment: Experiment, steps: Iterable[Step]) -> set[str]:
    found = set()
    for step in steps:
        if step.verb == "effect":
            found.add(step.name)
        elif step.verb == "call":
            found |= effects_of(experiment, experiment.services[step.name].steps)
    return found


def is_compensated(experiment: Experiment, done: set[str]) -> bool:
    return all(
        not effects_of(experiment, [step]) & done or (step.undo and effects_of(experiment, [step.undo]) <= done)
        for step in experiment.worker.steps
    )


def is_out_of_order(effects: list[tuple[str, int]], parked: list[int]) -> bool:
    newest: Counter[str] = Counter()
    for effect, trigger in effects:
        if trigger < newest[effect] or any(older < trigger for older in parked):
            return True
        newest[effect] = trigger
    return False


def counted(effects: Mapping[str, int], is_stuck: bool) -> list[str]:
    """The outcome under `compare: effects`."""
    return sorted([f"{name}={count}" for name, count in effects.items()] + ["STUCK"] * is_stuck)


def outcome(experiment: Experiment, effects: list[tuple[str, int]], state: State, settled: bool) -> list[str]:
    if experiment.compares_effects:
        return counted(Counter(effect for effect, _ in effects), not settled or state.waiting > 0)
    done = {
        trigger: {effect for effect, owner in effects if owner == trigger} for trigger in range(1, experiment.count + 1)
    }
    own = {step.name for step in experiment.worker.steps if step.verb == "effect"}
    every = effects_of(experiment, experiment.worker.steps)
    going = [trigger for trigger in done if trigger not in state.failed]
    untouched = [trigger for trigger in going if not done[trigger]]
    # Servers report counts, not identities. A message that circles is often in no count, being with a consumer.
    waiting = state.waiting if settled else max(state.waiting, 1)
    found = {
        "DUP": len(set(effects)) < len(effects),
        "LOST": len(untouched) > waiting + state.parked,
        "OOO": experiment.ordered and is_out_of_order(effects, untouched[: state.parked]),
        "PARKED": state.parked > 0,
        "PARTIAL": any(own & done[trigger] and own - done[trigger] for trigger in going),
        "SAGA": any(every - done[each] and not is_compensated(experiment, done[each]) for each in state.failed),
        "STUCK": waiting > 0,
    }
    return [code for code, happened in found.items() if happened]
