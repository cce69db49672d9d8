"""The example designs that expensive checks loop over. As a program, it lists those below the current folder."""

import pathlib

import core_yaml

# A check costs about the square of a design's size, and a larger design has no new kind of step.
LARGE = 15


def is_application(folder: pathlib.Path) -> bool:
    """Whether the folder has a whole application. Its branches and races make it large, however few its nodes."""
    return (folder / "as-found.yaml").exists()


def projects(folder: pathlib.Path) -> list[pathlib.Path]:
    """The folders that have code. Their designs cite and include other files, so they work only in their place."""
    return [path.parent for path in sorted(folder.glob("*/headway.toml"))]


def standalone_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """The designs below `folder`, without those of projects."""
    left_out = projects(folder)
    return [path for path in sorted(folder.rglob("*.yaml")) if not any(map(path.is_relative_to, left_out))]


def swept_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """Those of `standalone_designs` that are no whole applications."""
    return [path for path in standalone_designs(folder) if not is_application(path.parent)]


def small_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """Those of `swept_designs` that have fewer than `LARGE` nodes."""
    return [path for path in swept_designs(folder) if len(core_yaml.load(path)["nodes"]) < LARGE]


if __name__ == "__main__":
    print(*small_designs(pathlib.Path()), sep="\n")
