"""The example designs that expensive checks loop over. As a program, it lists those below the current folder."""

import pathlib

import core_yaml

# A check costs about the square of a design's size, and a larger design has no new kind of step.
LARGE = 15


def is_application(folder: pathlib.Path) -> bool:
    """Whether the folder has a whole application. Its branches and races make it large, however few its nodes."""
    return (folder / "as-found.yaml").exists()


def swept_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """The designs below `folder`, without the whole applications."""
    return [path for path in sorted(folder.rglob("*.yaml")) if not is_application(path.parent)]


def small_designs(folder: pathlib.Path) -> list[pathlib.Path]:
    """Those of `swept_designs` that have fewer than `LARGE` nodes."""
    return [path for path in swept_designs(folder) if len(core_yaml.load(path)["nodes"]) < LARGE]


if __name__ == "__main__":
    print(*small_designs(pathlib.Path()), sep="\n")
