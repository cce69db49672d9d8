"""The keys and values of what people write: graph files, lessons and settings."""

import json
import re

# The program has no command that lists the following, so each word is tried.
SETTINGS = {
    "theme": ["terminal", "dark", "light", "high-contrast", "mono"],
    "glyphs": ["auto", "unicode", "ascii"],
    "mouse": [True, False],
    "animation": [True, False],
    "speed": [1, 2, 5, 10, 20, 50, 100, 500],
}
KEY_NAMES = """Space Up Down Left Right Home End PgUp PageUp PgDn PageDown Enter Return Esc Escape Tab S-Tab Shift-Tab
    BkSp Backspace Del Delete F1 F12 Ctrl-X C-x ^X""".split()
VIEWS = "graph inspector time log events lanes properties progress coupling why check compare load".split()
VIEWS += ["anatomy", "boundaries"]
MOVES = [
    "step",
    "step 5",
    "back",
    "back 5",
    "go 4",
    "go start",
    "go end",
    "next",
    "previous",
    "until ended",
    "fault {crash: shop}",
    "heal",
    "heal shop",
    "quiet",
    "input",
    "input web",
    "choose web",
    "run calm",
    "branch calm",
    "undo",
    "redo",
    "select shop",
    "check",
    "finding DUP",
    "why",
    "design shop.yaml",
    "bench",
    "answer yes",
    "apply",
    "decide yes",
    *(f"show {view}" for view in VIEWS),
]
GOALS = [
    "shop.state",
    "step",
    "tip",
    "ended",
    "branches",
    "checked",
    "seen(any)",
    "seen(DUP, order)",
    "times(order)",
    "struck(any)",
    "struck(crash, shop)",
    "selected(shop)",
    "viewed(graph)",
    "found(DUP)",
    "found(DUP, order)",
    "lint(error)",
    "lint(HW201, shop)",
    "metric(M2)",
    "metric(M5, shop) > 99.5%",
    "trigger(shop) = 'rpc'",
    "kind(shop)",
    "committed(orders)",
    "copies(orders)",
    "log(orders, leader)",
    "bench(pass)",
    "lost",
    "chain",
    "decided(yes)",
    "not (ended)",
    *(f"step {operator} tip" for operator in "= != < <= > >= + - and or".split()),
]
BOUNDS = """appends reads elections reconfigurations crashes unsynced-crashes wipes pauses drops duplicates partitions
    clients states late-answers""".split()
LESSON_PARTS = [
    {},
    {"about": ["a"]},
    {"minutes": 5},
    {"needs": ["break-it"]},
    {"own": True},
    {"read": [{"explain": "DUP"}]},
    {"read": [{"source": "a", "for": "b"}]},
]
STEP_PARTS = [
    {"begin": ["step"]},
    {"view": "events"},
    {"guess": True},
    {"edit": "changed.yaml", "solution": ["apply"]},
    {"ask": "a", "answer": "b"},
    {"ask": "a", "choices": [{"right": "b"}, {"wrong": "c", "because": "d"}]},
    {"ask": "a", "value": "step", "within": 1},
    {"dead_end": {"when": "ended", "say": "a", "way": ["step"]}},
    {"dead_end": [{"when": "ended", "say": "a"}]},
    {"bench": {"protocol": "raft", "set": {}, "weaken": {}}},
    *({"bench": {"protocol": "raft", bound: 1}} for bound in BOUNDS),
    {"ask": "a", "ask_first": True, "choices": [{"right": "b"}, {"wrong": "c", "because": "d"}]},
    {"log": {"protocol": "kafka", "set": {}, "weaken": {}}, "beside": "raft"},
    {"challenge": {"counts": "faults", "par": 1, "budget": 3, "without": ["wipe"]}},
    {"goal": None, "challenge": {"counts": "edits", "par": 1, "fixed": ["web"], "fields": [], "answers_within": "1s"}},
]

# A pattern may grow, so what is promised is the spellings that it matches.
SPELLINGS = [
    "1ms",
    "1.5s",
    "1m",
    "1h",
    "1d",
    "~1s",
    "1s..2s",
    "0.5%",
    "1/s for 1m",
    "1/m for 1m",
    "1/h for 1m",
    "HW201",
    "every 1m",
    "cron 1h",
    "a -> b",
    "~1/s for 1m",
    "1/s..2/s for 1m",
    "~1/s..2/s for 1m",
    "1/s",
    "1/m",
    "1/h",
]


def graph_files(program):
    """From the JSON Schema, which is written from the tables that the reader checks files against."""
    schema = program.json("schema")
    texts = {f"#/definitions/{name}": value for name, value in schema["definitions"].items() if "pattern" in value}
    schema = inlined(schema, texts)
    yield from shapes(schema, "graph $")
    for name, definition in schema["definitions"].items():
        yield from shapes(definition, f"graph {name}")


def inlined(schema, definitions):
    """The spellings of a value are promised where it stands, wherever the schema defines them."""
    if isinstance(schema, list):
        return [inlined(part, definitions) for part in schema]
    if not isinstance(schema, dict):
        return schema
    return definitions.get(schema.get("$ref")) or {key: inlined(part, definitions) for key, part in schema.items()}


def shapes(schema, path):
    if "$ref" in schema:
        yield f"{path} is {schema['$ref'].split('/')[-1]}"
    types = schema.get("type", [])
    if "pattern" in schema and types == "string":
        yield from (f"{path} = {text}" for text in SPELLINGS if re.search(schema["pattern"], text))
    else:
        yield from (f"{path} is {name}" for name in ([types] if isinstance(types, str) else types))
    yield from (f"{path} = {word}" for word in schema.get("enum", []))
    for key, value in schema.get("properties", {}).items():
        yield f"{path}.{key}"
        yield from shapes(value, f"{path}.{key}")
    for keyword, suffix in ("items", "[]"), ("additionalProperties", ".*"):
        if schema.get(keyword):
            yield from shapes(schema[keyword], path + suffix)
    # The variants of a definition have keys of their own: `retry` of a `call` is not that of a `send`.
    is_definition = "." not in path and not path.endswith("$")
    for variant in schema.get("anyOf", []) + schema.get("allOf", []):
        yield from shapes(variant, f"{path}({variant_name(variant)})" if is_definition else path)


def variant_name(schema):
    """The protocol of a log; the verb of a step or fault, which is its first key."""
    key, value = next(iter(schema["properties"].items()))
    return value.get("anyOf", [value])[0]["enum"][0] if key == "protocol" else key


def lessons(program):
    program.write("lesson/shop.yaml", (program.folder / "shop.yaml").read_text(encoding="utf-8"))
    program.write("lesson/changed.yaml", (program.folder / "sound.yaml").read_text(encoding="utf-8"))

    def lesson(**more):
        step = {"say": "a", "task": "b", "done": "c", "goal": "ended", "hints": ["d"], "solution": ["step"], **more}
        step = {key: value for key, value in step.items() if value is not None}
        return {"title": "a", "summary": "b", "design": "shop.yaml", "aha": "c", "steps": [step]}

    def is_read(document):
        program.write("lesson/lesson.yaml", json.dumps(document))
        return program.status("learn ./lesson --solution") == 0

    for wrong in lesson() | {"nonsense": 1}, lesson(nonsense=1), lesson(begin=["nonsense"]), lesson(goal="nonsense(a)"):
        assert not is_read(wrong), "a reader that takes anything proves nothing"
    for document in [lesson() | part for part in LESSON_PARTS] + [lesson(**part) for part in STEP_PARTS]:
        if is_read(document):
            yield from key_paths(document, "lesson $")
    yield from (f"lesson move {move}" for move in MOVES if is_read(lesson(solution=[move], edit="changed.yaml")))
    yield from (f"lesson goal {goal}" for goal in GOALS if is_read(lesson(goal=goal)))


def key_paths(value, path):
    if isinstance(value, dict):
        for key, member in value.items():
            yield f"{path}.{key}"
            yield from key_paths(member, f"{path}.{key}")
    elif isinstance(value, list):
        for element in value:
            yield from key_paths(element, f"{path}[]")


def settings(program):
    """By their effect: a setting that is passed over with a warning is gone all the same."""
    for name, values in SETTINGS.items():
        for line in (f"{name} = {json.dumps(value)}" for value in values):
            program.write("headway.toml", line)
            if re.search(f"^{line} +#.*headway.toml", program.output("config show --origin"), re.M):
                yield f"setting {line}"
    for grade in "off", "warning", "error":
        program.write("headway.toml", f'[rules]\nHW201 = "{grade}"\nHW103 = "{grade}"')
        findings = program.json("lint shop.yaml --format json")["graphs"][0]["findings"]
        grades = {finding["severity"] for finding in findings if finding["rule"] in ("HW201", "HW103")}
        if (grades or {"off"}) == {grade}:
            yield f'setting [rules] CODE = "{grade}"'
    for depth in "faults", "full":
        program.write("headway.toml", f'depth = "{depth}"')
        if program.json("check late.yaml --format json")["graphs"][0]["search"]["depth"] == depth:
            yield f'setting depth = "{depth}"'
    # In this design, HW201 is an error and HW103 a warning.
    program.write("headway.toml", '[rules]\nHW201 = "errors-only"\nHW103 = "errors-only"')
    findings = program.json("lint shop.yaml --format json")["graphs"][0]["findings"]
    if {finding["rule"] for finding in findings} & {"HW201", "HW103"} == {"HW201"}:
        yield 'setting [rules] CODE = "errors-only"'


def keys(program):
    def bound(choices):
        lines = [f"{action} = {json.dumps(names)}" for action, names in choices.items()]
        program.write("headway.toml", "\n".join(["[keys]", *lines]))
        table = json.loads(program.output("keys --format json") or '{"keys": []}')
        return {row["action"]: row["keys"] for row in table["keys"]}

    usual = bound({})
    yield from (f"key {action} {key}" for action, names in usual.items() for key in names)
    yield from (f"setting [keys] {action}" for action in usual if bound({action: "é"}).get(action) == ["é"])
    none = {action: [] for action in usual}
    yield from (f"setting [keys] ACTION = {name}" for name in KEY_NAMES if bound(none | {"undo": name}).get("undo"))


PROBES = [graph_files, lessons, settings, keys]
