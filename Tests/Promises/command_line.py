"""Commands, options, their values, codes and exit codes."""

import re
import signal

WRONG_USAGE = 64

# What a command needs beside the option that is tried. With a file that is not there it ends right after parsing.
OPERANDS = {
    "diff": "absent absent",
    "observe": "absent absent",
    "export": "absent --to json",
    "import": "absent --from dot",
    "learn": "--list",
    "log": "raft --exhaustive --budget 1",
    "keys": "",
    "explain": "DUP",
    "completions": "",
}

# By the name that the help gives a value, where that is no list of words.
SAMPLES = {
    "duration|states": ["100", "250ms", "30s", "5m", "1h", "1d"],
    "code=off|errors-only|warning|error": ["HW103=off", "HW103=errors-only", "HW103=warning", "HW103=error"],
    "k/n": ["2/4"],
    "yyyy-mm-dd": ["2027-01-31"],
    "1=2,4=1": ["1=2,4=1"],
    "n": ["1"],
    "duration": ["250ms", "30s", "5m", "1h"],
    "60/s": ["60/s", "60/m"],
    "size": ["40x10", "400x200"],
}

ENDINGS = [
    "",
    "--help",
    "--version",
    "nonsense",
    "check",
    "check sound.yaml --nonsense",
    "check sound.yaml",
    "check twice.yaml",
    "check wrong.yaml",
    "check absent.yaml",
    "check sound.yaml --budget 1",
    "check twice.yaml --exit-zero",
    "check sound.yaml --budget 1 --exit-zero",
    "check wrong.yaml --exit-zero",
    "check twice.yaml --baseline known.json",
    "check twice.yaml --baseline absent.json",
    "check sound.yaml --shard 1/1 --output sound.part",
    "merge sound.part",
    "merge sound.part sound.part",
    "check twice.yaml --shard 1/1 --output twice.part",
    "merge twice.part",
    "lint sound.yaml",
    "lint shop.yaml",
    "lint wrong.yaml",
    "lint idle.yaml",
    "lint idle.yaml --fail-on warning",
    "run sound.yaml --save run.json",
    "run twice.yaml --fault '{drop: shop -> web}'",
    "run wrong.yaml",
    "run sound.yaml --scenario absent",
    "replay run.json",
    "replay absent.json",
    "lab sound.yaml",
    "show sound.yaml",
    "show wrong.yaml",
    "coupling shop.yaml",
    "coupling wrong.yaml",
    "compare sound.yaml twice.yaml",
    "compare sound.yaml wrong.yaml",
    "diff sound.yaml sound.yaml",
    "diff shop.yaml sound.yaml",
    "diff shop.yaml sound.yaml --exit-zero",
    "diff sound.yaml wrong.yaml",
    "log raft",
    "log raft --set replicas=0",
    "log raft --exhaustive --budget 1",
    "log raft --exhaustive --elections 2 --unsynced-crashes 1 --weaken persist_vote=off",
    "export sound.yaml --to dot --output sound.dot",
    "export wrong.yaml --to dot",
    "import sound.dot --from dot",
    "import absent --from dot",
    "import compose.yml --from compose",
    "import compose.yml --from compose --strict",
    "explain DUP",
    "explain nonsense",
    "learn --list",
    "learn nonsense",
    "init new",
    "schema",
    "keys",
    "config path",
    "config show",
    "completions bash",
    "completions nonsense",
    "help check",
    "fix sound.yaml",
    "fix twice.yaml",
    "fix wrong.yaml",
    "fix twice.yaml --budget 1",
    "fix absent.yaml",
    "load busy.yaml --logs ideal --at 1/s --fault '{pause: pay, at: 5s, for: 100ms}'",
    "load busy.yaml --logs ideal --at 20/s",
    "load wrong.yaml",
    "record sound.yaml",
    "record wrong.yaml",
    "record sound.yaml --size 1x1",
    "run busy.yaml --scenario steady",
    "run busy.yaml --scenario pay-stops",
    "check cloud/template.yaml",
    "check cloud/template.yaml --fail-on warning",
    "init cloud/template.yaml",
    "init absent.yaml",
    "init --examples examples",
    "init --skill",
    "check race.yaml",
    "record sound.yaml --output run.html",
    "export twice.yaml --to otlp --output calm.jsonl",
    "export twice.yaml --fault '{drop: shop -> web}' --to otlp --output twice.jsonl",
    "observe twice.yaml calm.jsonl",
    "observe twice.yaml twice.jsonl",
    "observe twice.yaml absent.jsonl",
    "observe twice.yaml calm.jsonl --budget 1",
    "check claim.yaml --logs ideal",
    "check doors.yaml",
    "run doors.yaml --start packer",
    "run doors.yaml --start packer --start customer --fault '{hold: shop, before: parcel, until: refund}'",
    "run doors.yaml --start absent",
    "coupling doors.yaml --seed 2 --logs ideal",
    "explain takeover",
    "check parked.yaml --logs ideal",
    "run parked.yaml --scenario redriven",
    "run parked.yaml --scenario misstated",
    "run parked.yaml --fault '{poison: pay/charge}' --fault '{redrive: orders}'",
    "check refused.yaml --logs ideal",
    "check accepted.yaml --logs ideal",
    "check twice.yaml --format concise",
    "compare busy.yaml --edge 'shop -> pay' --logs ideal",
    "compare busy.yaml --edge 'shop -> absent'",
    "coupling sound.yaml --budget 1h",
    "check agent.yaml --logs ideal",
    "check late.yaml",
    "check items.yaml --depth faults",
    "check defaults.yaml",
    "check defaults.yaml --rule HW115=error",
    "check uuid.yaml --write-baseline uuid.json",
    "explain outbox --example outbox.yaml",
]

# Values that are read only together with the design.
LOADS = ["2/s for 2s", "60/m for 2s", "3600/h for 2s", "~2/s for 2s", "1/s..2/s for 2s", "[1/s for 1s, 2/s for 1s]"]
CHANGES = """shop.max_waiting=2 shop.max_wait=1s shop.concurrency=2 web.retry_budget=10% web.breaker=5s web.retry=0
    web.jitter=full""".split()

STORIES = """bookkeeper-unfenced-reads corfu-hole corfu-sealed-epoch corfu-sequencer-at-zero delos-tail-before-seal
    kafka-last-known-leader kafka-last-replica-standing neon-donor object-collected object-orphan object-twice
    raft-figure-8""".split()

# Words that have left the help, and that the program still has to take.
UNLISTED = {"log --without": ["commuting-deliveries"]}


def commands(program):
    def walk(command, path):
        yield f"command {path}"
        operands = [argument for argument in command["arguments"] if argument["kind"] == "positional"]
        for argument in command["arguments"]:
            dashed = [("--" if name["kind"] == "long" else "-") + name["name"] for name in argument.get("names", [])]
            for name in dashed or [f"#{operands.index(argument) + 1}"]:
                yield from describe(argument, f"{path} {name}")
                yield from (f"value {path} {name} {value}" for value in accepted(program, path, argument, name))
        for subcommand in command.get("subcommands", []):
            yield from walk(subcommand, f"{path} {subcommand['commandName']}")

    return walk(program.json("--experimental-dump-help")["command"], "headway")


def describe(argument, name):
    entry = f"{argument['kind']} {name}"
    yield entry
    if argument["isRepeating"]:
        yield f"{entry} repeats"
    if argument["isOptional"] and argument["kind"] == "positional":
        yield f"{entry} may be left out"
    stated = re.search(r"\(default: (\w+)\)", argument.get("abstract", ""))
    if default := stated[1] if stated else argument.get("defaultValue"):
        yield f"{entry} defaults to {default}"


def accepted(program, path, argument, name):
    """The values that the help names and the command really takes."""
    is_option, shape = argument["kind"] == "option", argument.get("valueName", "")
    values = argument.get("allValues") or SAMPLES.get(shape) or (shape.split("|") if is_option and "|" in shape else [])
    command = path.removeprefix("headway ")
    line = f"{command} {OPERANDS.get(command, 'absent')} {name if is_option else ''}"
    values = values + UNLISTED.get(f"{command} {name}", [])
    return [value for value in values if program.status(f"{line} {value}") in range(WRONG_USAGE)]


def knobs(program):
    for protocol in program.json("log --format json")["protocols"]:
        command = f"log {protocol['name']}"
        yield f"command headway {command}"
        guide = program.json(f"{command} --knobs --format json")
        for option, key in ("--set", "settings"), ("--weaken", "knobs"):
            for knob in guide[key]:
                values = [sample for value in knob["values"] for sample in samples(value)]
                yield from (f"value headway {command} {option} {knob['name']}={value}" for value in values)


def samples(value):
    """A word as it is. A range such as `1...9` may grow, so it is promised by numbers that lie in it."""
    if ends := re.fullmatch(r"(\d+)\.\.\.(\d+)", value):
        return [number for number in (0, 1, 3, 5, 9, 100, 1_000, 100_000) if int(ends[1]) <= number <= int(ends[2])]
    return [value]


def loads(program):
    for option, values in ("--load", LOADS), ("--with", CHANGES):
        line = f"run busy.yaml --logs ideal {option}"
        assert program.status(f"{line} nonsense") not in (0, 1), "an option that takes anything proves nothing"
        taken = [value for value in values if program.status(f"{line} '{value}'") in (0, 1)]
        yield from (f"value headway run {option} {value}" for value in taken)


def codes(program):
    # No report prints these verdicts any more, so they are not listed. They can still be looked up.
    former = ["AS DECLARED", "INCONCLUSIVE", "PARTLY CHECKED"]
    yield from (f"code {word}" for word in former if program.status(f"explain '{word}'") == 0)
    yield from (f"code {code}" for code in re.findall(r"^  (\S+(?: \S+)*)  ", program.output("explain"), re.M))
    yield from (f"value headway learn #1 {lesson['id']}" for lesson in program.json("learn --format json")["lessons"])


def stories(program):
    assert not program.shows("quit", "lab nonsense"), "a lab that opens anything proves nothing"
    yield from (f"value headway lab #1 {story}" for story in STORIES if program.shows("quit", f"lab {story}"))


def exit_codes(program):
    yield from (f"exit {program.status(line)} headway {line}".rstrip() for line in ENDINGS)
    for stop in signal.SIGINT, signal.SIGTERM:
        yield f"exit {program.status_after(stop, 'check sound.yaml --watch')} after {stop.name}"


PROBES = [commands, knobs, loads, codes, stories, exit_codes]
