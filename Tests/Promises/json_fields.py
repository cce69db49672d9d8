"""The fields of every JSON document that the program writes for other programs, with their types.

The commands are chosen so that each field that is only sometimes there shows at least once.
"""

import json
import re
import textwrap

BROKEN_RAFT = "log raft --elections 2 --unsynced-crashes 1 --weaken persist_vote=off"

# Their values are words that scripts compare, so they are promised as well.
WORDS = {"schema", "command", "verdict", "severity", "level", "logs", "checks", "mode", "weight", "foundBy"}
WORDS |= {"result", "overload", "measure", "topic", "formats", "soundness"}
WORDS |= {"told", "check", "question", "counts", "stoppedBy", "roundsLeft", "afterRecovery"}
# Keys that hold such a word in one place, and a number or free text in another.
IS_WORD = {
    "json report $.graphs[].problems[].cause": True,
    "json report $.graphs[].entries[].cause": True,
    "json report $.graphs[].entries[].blame": True,
    "json report $.graphs[].excused[].kind": True,
    "json report $.graphs[].sources[].state": True,
    "json edge $.kind": True,
    "json edge $.columns[].kind": True,
    "json report $.graphs[].limits[].kind": True,
    "json report $.graphs[].limits[].bound": True,
    "json report $.graphs[].scenarios[].anomalies[].recovery": True,
    "json report $.graphs[].search.violations[].recovery": True,
}
# These are lines for the shell.
SHELL_LINES = tuple(f".{name}[].command" for name in ("excused", "limits", "limitsMidRequest", "incidents", "problems"))
TYPES = {dict: "object", list: "list", str: "string", bool: "boolean", int: "number", float: "number"}


def fields(value, path, key=None):
    # Work below a step has the fields of all work, however deep it lies.
    path = re.sub(r"(\.steps\[\]\.below\[\])+", "", path)
    if value is None:
        yield f"{path} null"
        return
    yield f"{path} {TYPES[type(value)]}"
    if isinstance(value, dict):
        for name, member in value.items():
            yield from fields(member, f"{path}.{name}", name)
    elif isinstance(value, list):
        for element in value:
            yield from fields(element, f"{path}[]", key)
    elif IS_WORD.get(path, key in WORDS) and not path.endswith(SHELL_LINES):
        yield f"{path} = {value}"


def printed(program, name, *lines, option="--format json"):
    for line in lines:
        yield from fields(program.json(f"{line} {option}"), f"json {name} $")


def written(program, name, pattern):
    for path in program.folder.glob(pattern):
        yield from fields(json.loads(path.read_bytes()), f"json {name} $")


def edit(program, source, target, change):
    document = json.loads((program.folder / source).read_bytes())
    change(document)
    program.write(target, json.dumps(document))


def reports(program):
    yield from printed(
        program,
        "report",
        "check shop.yaml twice.yaml choice.yaml wrong.yaml --rule HW309=off --save headway-regressions",
        "check shop.yaml twice.yaml idle.yaml --write-baseline all.json",
        "check twice.yaml --faults 0 --seeds 30",
        "check sound.yaml --budget 1",
        "check sound.yaml --exhaustive --logs ideal",
        "check sound.yaml --exhaustive --faults 0 --budget 2",
        "lint sound.yaml --baseline stale.json",
        "run sound.yaml --fault '{crash: nobody}'",
        "run shop.yaml --scenario outage --save run.json",
        "replay run.json",
        "run twice.yaml --fault '{drop: shop -> web}' --shrink --save headway-regressions/short.json",
    )
    edit(program, "run.json", "other.json", lambda run: run.update(engine="0.0.1", actions=run["actions"][::-1]))
    yield from printed(program, "report", "replay other.json")
    yield from printed(
        program, "sarif", "check shop.yaml twice.yaml --baseline known.json --rule HW309=off", option="--format sarif"
    )
    yield from written(program, "baseline", "all.json")
    yield from written(program, "saved-run", "run.json")
    yield from written(program, "saved-run", "headway-regressions/*.json")


def analyses(program):
    yield from printed(program, "coupling", "coupling shop.yaml idle.yaml wrong.yaml")
    yield from printed(program, "compare", "compare shop.yaml sound.yaml", "compare sound.yaml wrong.yaml")
    yield from printed(program, "diff", "diff shop.yaml sound.yaml", "diff sound.yaml shop.yaml")
    yield from printed(program, "keys", "keys")
    yield from printed(program, "lessons", "learn --list")


def remedies(program):
    yield from printed(program, "fix", "fix sound.yaml", "fix shop.yaml --logs ideal --budget 300", "fix twice.yaml")
    # This budget reaches a partial remedy that leaves an expectation broken.
    yield from printed(program, "fix", "fix shop.yaml --logs ideal --budget 400")
    # This budget reaches a partial remedy that needs something of the database.
    yield from printed(program, "fix", "fix shop.yaml --logs ideal --budget 500")
    yield from printed(program, "fix", "fix twice.yaml --entry 1", "fix twice.yaml --entry 1 --budget 1")
    yield from printed(program, "sarif", "check twice.yaml", option="--format sarif")
    yield from printed(program, "fix", "fix twice.yaml --apply 1")


def load(program):
    yield from printed(
        program, "report", "run busy.yaml --scenario steady --save run.json", "run busy.yaml --scenario pay-stops"
    )
    yield from written(program, "saved-run", "run.json")
    yield from printed(program, "compare", "compare busy.yaml sound.yaml --scenario steady")
    yield from printed(
        program, "load", "load busy.yaml --logs ideal --budget 1h --fault '{pause: pay, at: 5s, for: 10s}'"
    )


def large_designs(program):
    """So many faults that the search tries only representatives."""
    size = range(32)
    calls = [[{"call": f"writer{number}"}] for number in size]
    nodes = {"web": {"kind": "client", "do": [{"parallel": calls}]}}
    nodes |= {f"writer{number}": {"do": [{"publish": "bus"}]} for number in size}
    nodes |= {f"reader{number}": {"trigger": "bus", "do": [{"effect": f"mail{number}"}]} for number in size}
    expect = {"once": [f"mail{number}" for number in size]}
    program.write("bus.yaml", json.dumps({"channels": {"bus": {"kind": "topic"}}, "nodes": nodes, "expect": expect}))
    yield from printed(program, "report", "check bus.yaml --logs ideal")


def recordings(program):
    program.run("record sound.yaml --output run.cast")
    header, first, *_ = (program.folder / "run.cast").read_text(encoding="utf-8").splitlines()
    yield from fields(json.loads(header), "json asciicast $")
    yield f"json asciicast $.version = {json.loads(header)['version']}"
    yield from fields(json.loads(first), "json asciicast-event $")
    # Three steps, a pause by hand, and the export of that branch.
    program.shows(".json", "lab sound.yaml --fresh", "...fzxr")
    yield from written(program, "saved-run", "sound-*.json")


def exports(program):
    saga = {"work": "durable", "do": [{"effect": "book", "undo": {"effect": "cancel"}}]}
    program.write(
        "saga.yaml", json.dumps({"nodes": {"web": {"kind": "client", "do": [{"call": "trip"}]}, "trip": saga}})
    )
    yield from printed(program, "graph", "export shop.yaml", "export saga.yaml", option="--to json")
    for name, language in ("story", "json"), ("trace", "trace"), ("itf", "itf"):
        yield from printed(program, name, "export shop.yaml --scenario outage", option=f"--to {language}")


def races(program):
    yield from printed(program, "report", "check race.yaml --save races")
    yield from written(program, "saved-run", "races/*.json")


def rows(program):
    yield from printed(
        program,
        "report",
        "check claim.yaml doors.yaml --logs ideal --save found",
        "run claim.yaml --fault '{crash: worker, before: archive}'",
    )
    yield from written(program, "saved-run", "found/*.json")
    yield from printed(
        program, "graph", "export claim.yaml", "export doors.yaml", "export sweep.yaml", option="--to json"
    )
    yield from printed(program, "coupling", "coupling doors.yaml")
    yield from printed(program, "story", "export claim.yaml --calm", option="--to json")


def results(program):
    designs = "parked.yaml refused.yaml accepted.yaml endless.yaml undone.yaml"
    yield from printed(
        program,
        "report",
        f"check {designs} --logs ideal --save found",
        "run refused.yaml --fault '{crash: worker, before: report}'",
        "run accepted.yaml --fault '{poison: mailer/mail}'",
        "run endless.yaml --fault '{poison: worker/label}'",
    )
    yield from written(program, "saved-run", "found/*.json")
    yield from printed(program, "graph", "export parked.yaml", "export accepted.yaml", option="--to json")
    yield from printed(program, "coupling", "coupling parked.yaml --logs ideal")
    yield from printed(program, "compare", "compare parked.yaml accepted.yaml --logs ideal")
    patient = (program.folder / "accepted.yaml").read_text(encoding="utf-8")
    program.write("hasty.yaml", patient.replace("max_deliveries: 4", "max_deliveries: 2"))
    yield from printed(program, "diff", "diff accepted.yaml hasty.yaml")


def workflows(program):
    designs = "agent.yaml defaults.yaml items.yaml late.yaml uuid.yaml"
    yield from printed(program, "report", f"check {designs} --logs ideal -v --save found")
    yield from written(program, "saved-run", "found/*.json")
    yield from printed(program, "report", "check store.yaml --logs ideal --depth faults")
    yield from printed(program, "graph", *(f"export {design}" for design in designs.split()), option="--to json")
    yield from printed(program, "coupling", "coupling uuid.yaml --logs ideal")


def ways(program):
    program.run("check mail.yaml uuid.yaml --logs ideal --write-baseline ways.json")
    yield from written(program, "baseline", "ways.json")
    program.write("always.yaml", (program.folder / "mail.yaml").read_text(encoding="utf-8").replace("when: paid, ", ""))
    program.write("sender.yaml", (program.folder / "mail.yaml").read_text(encoding="utf-8").replace("mailer", "sender"))
    yield from printed(program, "diff", "diff mail.yaml always.yaml", "diff mail.yaml sender.yaml")
    (program.folder / "always.yaml").replace(program.folder / "mail.yaml")
    yield from printed(program, "report", "check mail.yaml --logs ideal --baseline ways.json")


def edges(program):
    lines = "compare busy.yaml --edge 'shop -> pay'", "compare parked.yaml --edge 'web -> worker'"
    yield from printed(program, "edge", *lines, option="--logs ideal --format json")


def rare_fields(program):
    """Each design shows a field that no other probe does."""
    designs = {
        "both.yaml": """
            channels: {mails: {kind: queue, dlq: true}, parcels: {kind: queue, dlq: true}}
            nodes:
              web: {kind: client, do: [{send: mails}, {send: parcels}]}
              mailer: {trigger: mails, do: [{effect: email}]}
              packer: {trigger: parcels, do: [{effect: parcel}]}
            """,
        "film.yaml": """
            rows: {film: {by: id, states: [queued, ready], initial: queued}}
            nodes:
              web: {kind: client, do: [{call: studio, key: id}]}
              studio: {work: durable, do: [{reply: ok}, {call: encoder, retry: 0}, {write: film, to: ready}]}
              encoder: {do: [{effect: encode, key: id}]}
            expect: {ends: {film: [ready]}, eventually: [encode]}
            """,
        "flow.yaml": """
            nodes:
              web: {kind: client, do: [{call: flow}]}
              flow: {work: durable, do: [{reply: ok}, {call: pay, retry: 0}]}
              pay: {do: [{effect: charge}]}
            expect: {eventually: [charge]}
            """,
        "slow.yaml": """
            rows: {quote: {by: id, states: [valid], expires: 2h}}
            nodes:
              web: {kind: client, do: [{call: flow, key: id}]}
              flow:
                work: durable
                do: [{write: quote, to: valid}, {reply: ok}, {wait: approved, from: outside}, {effect: trade, key: id}]
            workflow: {unique: [id]}
            max_outage: 10m
            expect: {implies: [{if: trade, then: {quote: valid}, always: true}]}
            """,
        "crowd.yaml": """
            channels: {jobs: {kind: queue, max_waiting: 5, overflow: drop_oldest, dlq: true}}
            nodes:
              web: {kind: client, do: [{send: jobs}]}
              worker: {trigger: jobs, do: [{effect: charge, key: id}]}
            expect: {rides_out: {worker: 1m}}
            scenarios: {steady: {load: 1/s for 10s}}
            """,
        "jitter.yaml": """
            nodes:
              web: {kind: client, do: [{call: pay, retry: 30, backoff: 10s, max_backoff: 1m, jitter: full}]}
              pay: {do: [{effect: charge, key: id}]}
            expect: {rides_out: {pay: 2m}}
            """,
        "fallback.yaml": """
            nodes:
              web: {kind: client, do: [{call: pay, on_error: [{effect: invoice, key: id}]}]}
              pay: {do: [{choose: {fine: [{effect: charge, key: id}], declined: [{fail: Declined}]}}]}
            """,
        "prepaid.yaml": """
            nodes:
              web: {kind: client, do: [{call: pay}, {effect: parcel, key: id}]}
              pay: {do: [{effect: charge, key: id}]}
            expect: {all_or_none: [], implies: [{if: parcel, then: charge, always: true}]}
            """,
    }
    for name, text in designs.items():
        program.write(name, textwrap.dedent(text))
    option = "--logs ideal --format json"
    yield from printed(
        program,
        "report",
        "run both.yaml --fault '{poison: mailer/email}' --fault '{poison: packer/parcel}'",
        "run flow.yaml --fault '{drop: flow -> pay}'",
        "check film.yaml slow.yaml crowd.yaml jitter.yaml",
        option=option,
    )
    lines = (f"compare {name} --edge 'web -> pay'" for name in ("fallback.yaml", "prepaid.yaml"))
    yield from printed(program, "edge", *lines, option=option)


def cited_code(program):
    """A shared file, and a place in each state."""
    code = "def pay():\n    bank.charge(key)\ndef order():\n    pay()\ndef ship():\n    post()\n"
    design = """
        include: paying.yaml
        nodes:
          web: {kind: client, source: shop.py#order, do: [{call: pay, retry: 2}]}
          post: {source: shop.py#ship, do: [{effect: parcel}]}
        expect: {once: [charge, parcel]}
        """
    shared = """
        shared: true
        nodes:
          pay: {source: shop.py#pay, do: [{effect: charge, key: id}, {call: post}]}
        """
    program.write("cited/shop.py", code)
    program.write("cited/shop.yaml", textwrap.dedent(design))
    program.write("cited/paying.yaml", textwrap.dedent(shared))
    yield from printed(program, "report", "lint cited", "lint cited --confirm")
    program.write("cited/shop.py", code.replace("(key)", "()").replace("order", "buy"))
    yield from printed(program, "report", "check cited --logs ideal")
    yield from printed(program, "sarif", "check cited --logs ideal", option="--format sarif")


def scores(program):
    program.run("learn charge-twice --plain", typed="fault {drop: orders -> shop}\ngo end\nquit\n")
    yield from printed(program, "lessons", "learn --list")


def spans(program):
    program.run("export twice.yaml --fault '{drop: shop -> web}' --to otlp --output twice.jsonl")
    for line in (program.folder / "twice.jsonl").read_text(encoding="utf-8").splitlines():
        yield from fields(json.loads(line), "json otlp $")
    program.run("run busy.yaml --logs ideal --load '2/s for 20s' --save many.json")
    program.run("export many.json --to otlp --output many.jsonl")
    yield from printed(
        program,
        "report",
        "observe twice.yaml twice.jsonl --save fitted",
        "observe twice.yaml many.jsonl --save fitted",
        "observe race.yaml twice.jsonl",
        "observe busy.yaml many.jsonl --complete",
    )
    yield from written(program, "saved-run", "fitted/*.json")


def logs(program):
    program.write("empty.steps", "")
    protocols = [f"log {protocol['name']}" for protocol in program.json("log --format json")["protocols"]]
    yield from printed(
        program,
        "log",
        *protocols,
        "log raft --script empty.steps",
        "log raft --exhaustive --budget 1 --timing",
        f"{BROKEN_RAFT} --seeds 2000 --save runs/random",
        f"{BROKEN_RAFT} --exhaustive --save runs/all",
        f"{BROKEN_RAFT} --exhaustive --late-answers 1 --save runs/late",
    )
    yield from printed(program, "log", *(f"replay '{path}'" for path in program.folder.glob("runs/*/*")))
    yield from written(program, "saved-log-run", "runs/*/*")
    yield from printed(program, "protocols", "log")
    yield from printed(program, "knobs", "log raft --knobs")
    yield from printed(program, "log-comparison", "log raft --compare")


PROBES = [reports, analyses, remedies, load, large_designs, recordings, exports, races, rows, spans, logs]
PROBES += [results, edges, scores, workflows, ways, rare_fields, cited_code]
