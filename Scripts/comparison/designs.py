"""The designs that two builds are compared on."""

import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import yaml

import core_yaml
from builds import ROOT, SetupError, design_generator
from library import small_designs, swept_designs
from mutants import mutants

LIBRARY = ROOT / "Graphs"


@dataclass(frozen=True)
class Case:
    """One check or other command, which both builds run."""

    group: str
    name: str
    # None for a command that takes none.
    seed: int | None
    logs: str = "replicated"
    # A file is checked in place, since it may refer to its neighbors.
    file: Path | None = None
    # Of a generated design. The first that loads is compared.
    texts: tuple[str, ...] = ()
    # The file or text of a second design, for a command such as `diff`.
    other: Path | str = ""
    # With placeholders. Empty for the comparison of `check`.
    command: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        parts = [f"{self.group}/{self.name}", "" if self.seed is None else f"seed {self.seed}", " ".join(self.command)]
        return ", ".join(filter(None, parts))

    @property
    def slug(self) -> str:
        return re.sub(r"\W+", "-", self.title)[-120:]


def library_cases(seeds: list[int]) -> Iterator[Case]:
    # In this order, the one before a design is mostly a variant of the same system.
    paths = swept_designs(LIBRARY)
    for seed in seeds:
        for number, path in enumerate(paths):
            yield Case("library", str(path.relative_to(LIBRARY)), seed, file=path, other=paths[number - 1])


def file_cases(paths: list[Path], seeds: list[int]) -> Iterator[Case]:
    for number, path in enumerate(paths):
        if not path.exists():
            raise SetupError(f"{path} does not exist")
        for seed in seeds:
            yield Case("files", str(path), seed, file=path.resolve(), other=paths[number - 1].resolve())


def mutant_cases(seeds: list[int]) -> Iterator[Case]:
    copies = ((path, mutant) for path in small_designs(LIBRARY) for mutant in mutants(core_yaml.load(path)))
    for number, (path, ((mistake, place), graph)) in enumerate(copies):
        # A scenario may name the step that the mistake removed.
        graphs = (graph, {key: value for key, value in graph.items() if key != "scenarios"})
        texts = tuple(yaml.safe_dump(each, sort_keys=False, allow_unicode=True) for each in graphs)
        yield generated("mutants", f"{path.relative_to(LIBRARY)}: {mistake}: {place}", number, seeds, texts, path)


def random_cases(count: int, seeds: list[int]) -> Iterator[Case]:
    output = subprocess.check_output([design_generator(), str(count)], encoding="utf-8")
    texts = output.split("\0")[:-1]
    for number, text in enumerate(texts):
        yield generated("random", str(number), number, seeds, (text,), texts[number - 1])


def generated(group: str, name: str, number: int, seeds: list[int], texts: tuple[str, ...], other: Path | str) -> Case:
    """Generated designs are many, so each gets one of the seeds and one kind of log."""
    logs = "replicated" if number % 3 == 0 else "ideal"
    return Case(group, name, seeds[number // 3 % len(seeds)], logs, texts=texts, other=other)
