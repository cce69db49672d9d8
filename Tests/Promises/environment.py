"""Environment variables. Each counts only where setting it has its effect."""

import shutil

from program import Program

COLOUR = "\x1b["
SETTINGS = {"theme": "mono", "glyphs": "ascii", "mouse": "false", "animation": "false", "speed": "50"}


def effects(program):
    def changes(line, variable, value):
        result = program.run(line, **{variable: value})
        return variable, result.returncode in (0, 1) and result.stdout != program.output(line)

    for setting, value in SETTINGS.items():
        yield changes("config show", f"HEADWAY_{setting.upper()}", value)
    for variable in "HOME", "XDG_CONFIG_HOME":
        yield changes("config path", variable, program.folder / "other")
    for variable in "LC_ALL", "LC_CTYPE", "LANG":
        yield changes("run sound.yaml", variable, "C")
    # The year 2100, when the waiver of this design has ended.
    yield changes("lint shop.yaml", "SOURCE_DATE_EPOCH", "4102444800")

    program.run("learn 1 --plain", typed="step\nquit\n", XDG_STATE_HOME=program.folder / "state")
    yield "XDG_STATE_HOME", (program.folder / "state/headway").is_dir()

    # Inside a clone, the program finds its examples without unpacking them.
    copied = Program(shutil.copy(program.executable, program.folder / "copied"), program.folder)
    copied.run("learn --list", XDG_DATA_HOME=program.folder.parent / "data")
    yield "XDG_DATA_HOME", (program.folder.parent / "data/headway").is_dir()

    is_coloured = program.shows(COLOUR, "lint shop.yaml")
    for variable, value in ("NO_COLOR", "1"), ("TERM", "dumb"):
        yield variable, is_coloured and not program.shows(COLOUR, "lint shop.yaml", **{variable: value})
    for variable in "VISUAL", "EDITOR":
        yield variable, program.shows("EDITED", "lab sound.yaml --fresh", "E", **{variable: "echo EDITED"})
    yield "TMUX", program.shows("\x1bPtmux;", "lab sound.yaml --fresh", "y\r", TMUX="1")
    library = program.write("../library/borrowed.yaml", "nodes: {web: {kind: client}}").parent
    # The designs of the current folder would push the library off the screen.
    alone = Program(program.executable, program.write("../empty/.keep", "").parent)
    # The first screen does not list the examples, but a search does. A part of the name keeps its echo from matching.
    yield "HEADWAY_LIBRARY", alone.shows("borrowed", "", "/borr", HEADWAY_LIBRARY=library)


def variables(program):
    return (f"environment {variable}" for variable, has_effect in effects(program) if has_effect)


PROBES = [variables]
