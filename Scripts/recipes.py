"""Follows the pipeline recipes of docs/ci.md and docs/ci-recipes.md as written, with the archive that they unpack.

    recipes.py GUIDE ARCHIVE

GitHub's own actions and Slurm's queue are played here; every command of the pages really runs.
"""

import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from typing import Any

import yaml

guide, archive = (pathlib.Path(argument).resolve() for argument in sys.argv[1:])
recipes = guide.with_name("ci-recipes.md")

# Two effects that happen twice; the finding about one of them is waived.
DESIGN = """
nodes:
  web: {kind: client, do: [{call: shop, retry: 2}]}
  shop: {do: [{call: pay}, {write: order}]}
  pay: {do: [{effect: charge}]}
expect: {once: [charge, order]}
allow: [{rule: HW202, on: pay, because: it is refunded}]
"""


def block(containing: str, page: pathlib.Path = recipes) -> str:
    blocks: list[str] = re.findall(r"^```\w.*?\n(.*?)^```", page.read_text("utf-8"), re.M | re.S)
    return next(text for text in blocks if containing in text)


def create_repository(folder: pathlib.Path) -> None:
    for name in "designs", "tools":
        (folder / name).mkdir(parents=True)
    (folder / "designs/shop.yaml").write_text(DESIGN)
    (folder / "tools/headway.tar.gz").symlink_to(archive)


def shell(script: str, folder: pathlib.Path, path: Sequence[str] = (), **variables: str | pathlib.Path) -> int:
    variables |= {"PATH": ":".join([*path, "/usr/bin", "/bin"]), "HOME": folder, "LC_ALL": "C.UTF-8"}
    return subprocess.run(["bash", "-c", script], cwd=folder, env=variables, stdin=subprocess.DEVNULL).returncode


def run_job(job: dict[str, Any], shard: int | None, runner: pathlib.Path) -> int:
    """On a runner with nothing installed. Returns the exit code of the step that failed, or 0."""
    repository, artifacts = runner.with_name("repository"), runner.with_name("artifacts")
    work, added_path, status = runner / "work", runner / "path", 0
    work.mkdir(parents=True)
    added_path.touch()
    for step in json.loads(json.dumps(job["steps"]).replace("${{ matrix.shard }}", str(shard))):
        action, given = step.get("uses", "").split("@")[0], step.get("with", {})
        if status and "!cancelled()" not in step.get("if", ""):
            continue
        if action == "actions/checkout":
            shutil.copytree(repository, work, symlinks=True, dirs_exist_ok=True)
        elif action == "actions/download-artifact":
            shutil.copytree(artifacts, work, dirs_exist_ok=True)
        elif action:
            shutil.copy(work / (given.get("path") or given["sarif_file"]), artifacts)
        else:
            path = added_path.read_text().splitlines()
            status = shell(f"set -e\n{step['run']}", work, path, RUNNER_TEMP=runner, GITHUB_PATH=added_path)
    return status


def gate(scratch: pathlib.Path) -> None:
    job, repository = yaml.safe_load(block("runs-on", guide))["jobs"]["check"], scratch / "repository"
    create_repository(repository)
    design = repository / "designs/shop.yaml"
    design.write_text(block("nodes:", guide))
    assert shell(block("export PATH") + "headway check designs --write-baseline known.json", repository) == 0
    shutil.rmtree(repository / ".local")
    assert run_job(job, None, scratch / "unchanged") == 0, "the baseline accepts the known failures"
    design.write_text(design.read_text().replace(", key: order_id", ""))
    assert run_job(job, None, scratch / "regressed") == 1, "a new failure fails the job"


def shards(scratch: pathlib.Path) -> None:
    create_repository(scratch / "repository")
    jobs, artifacts = yaml.safe_load(block("runs-on"))["jobs"], scratch / "artifacts"
    artifacts.mkdir()
    for shard in jobs["check"]["strategy"]["matrix"]["shard"]:
        assert run_job(jobs["check"], shard, scratch / f"runner{shard}") in (0, 1)
    assert run_job(jobs["report"], None, scratch / "runner") == 1
    results = json.loads((artifacts / "report.sarif").read_bytes())["runs"][0]["results"]
    assert results and not any("suppressions" in result for result in results)


def by_hand(home: pathlib.Path) -> None:
    create_repository(home)
    install = block("export PATH")
    assert shell(f"set -e\n{install}headway learn --check 1", home) == 0, "the unpacked program finds its lessons"
    tasks = int(re.findall(r"--array=1-(\d+)", block("#SBATCH"))[0])
    array = f"for SLURM_ARRAY_TASK_ID in $(seq {tasks}); do\n{block('#SBATCH')}done\n"
    merge = re.findall("--wrap '(.*)'", block("--wrap"))[0]
    assert shell(install + array + merge, home, SLURM_ARRAY_TASK_COUNT=str(tasks), SLURM_CPUS_PER_TASK="1") == 1
    assert shell(install + block("parallel headway"), home) == 1


for recipe in gate, shards, by_hand:
    with tempfile.TemporaryDirectory() as temporary:
        recipe(pathlib.Path(temporary))
