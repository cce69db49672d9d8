"""The example designs that expensive checks loop over. As a program, it lists those below the current folder."""

import pathlib

import core_yaml

# A check costs about the square of a design's size, and a larger design has no new kind of step.
LARGE = 15


def small_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """The designs below `folder` that have fewer than `LARGE` nodes."""
    return [path for path in sorted(folder.rglob("*.yaml")) if len(core_yaml.load(path)["nodes"]) < LARGE]


if __name__ == "__main__":
    print(*small_designs(pathlib.Path()), sep="\n")
