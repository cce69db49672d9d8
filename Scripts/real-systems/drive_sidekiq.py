"""Debian's Sidekiq on Redis. The job and the sender are in sidekiq_job.rb."""

import json
import os
import subprocess
from typing import Any

import install
from experiment import Setup, State, Step, allow

JOB = str(install.HERE / "sidekiq_job.rb")
LOAD_PATH = (
    "share/rubygems-integration/all/gems/*/lib",
    "lib/ruby/vendor_ruby",
    "lib/ruby/3.1.0",
    "lib/*/ruby/3.1.0",
)


def ruby(*arguments: str) -> list[str]:
    return [str(install.client("sidekiq") / "usr/bin/ruby3.1"), *arguments]


def describe(step: Step) -> dict[str, Any]:
    allow([step.verb, *step.options], "effect compute takes read write row found missing".split(), "a Sidekiq job")
    return {
        "verb": step.verb,
        "name": step.name,
        "takes": step.options.seconds("takes") or 0,
        "row": step.options.get("row"),
        "arms": {name: [describe(each) for each in steps] for name, steps in step.arms.items()},
    }


def environment(setup: Setup) -> dict[str, str]:
    """The packages are unpacked, not installed, so Ruby has to be told where its own files are."""
    prefix, worker = install.client("sidekiq") / "usr", setup.experiment.worker
    steps = [describe(step) for step in worker.steps]
    return {
        "LD_LIBRARY_PATH": os.pathsep.join(map(str, prefix.glob("lib/*-linux-*"))),
        "RUBYLIB": os.pathsep.join(str(path) for pattern in LOAD_PATH for path in prefix.glob(pattern)),
        "REDIS_URL": f"redis://127.0.0.1:{setup.port}",
        "SETUP": json.dumps({"port": setup.ledger_port, "node": worker.name, "process": setup.process, "steps": steps}),
    }


class Client:
    def __init__(self, setup: Setup) -> None:
        pipe = subprocess.PIPE
        self.sender = subprocess.Popen(ruby(JOB), env=environment(setup), stdin=pipe, stdout=pipe, text=True)

    def ask(self, *request: object) -> Any:
        assert self.sender.stdout
        print(json.dumps(request), file=self.sender.stdin, flush=True)
        return json.loads(self.sender.stdout.readline())

    def prepare(self) -> str:
        return f"Redis {self.ask('version')}"

    def send(self, trigger: int, identity: str) -> None:
        self.ask("send", trigger)

    def state(self) -> State:
        return State(**self.ask("state"))


def work(setup: Setup) -> None:
    settings = setup.experiment.settings
    command = ruby(str(install.sidekiq_gem() / "bin" / "sidekiq"), "--require", JOB)
    if concurrency := settings.chosen("concurrency", 1):
        command += ["--concurrency", str(concurrency)]
    if settings.chosen("grace", None):
        command += ["--timeout", f"{settings.seconds('grace'):.0f}"]
    os.execve(command[0], command, environment(setup))
