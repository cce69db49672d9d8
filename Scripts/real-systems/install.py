"""Installs servers and client libraries under .build/conformance, without root."""

import fcntl
import hashlib
import shutil
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
FOLDER = ROOT / ".build" / "conformance"
CONDA = {
    "redis": "redis-server=8.8.0",
    "rabbitmq": "rabbitmq-server=4.2.5",
    "temporal": "temporalio-cli=1.7.0",
    "postgresql": "postgresql=18.6",
    "mysql": "mysql-server=9.6.0",
}
# Ruby with the libraries that it links, and the gems of a worker. Those of Sidekiq's web interface are left out.
SIDEKIQ = ("ruby3.1", "libruby3.1", "libgmp10", "libyaml-0-2", "ruby-sidekiq", "ruby-redis", "ruby-connection-pool")


class Unavailable(Exception):
    """Something cannot be installed on this machine."""


def run(*command: str | Path, folder: Path = ROOT) -> None:
    done = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if done.returncode != 0:
        raise Unavailable(f"`{' '.join(map(str, command))}` failed:\n{(done.stdout + done.stderr)[-2000:]}")


def installed(name: str, install: Callable[[Path], None]) -> Path:
    folder, mark = FOLDER / name, FOLDER / f"{name}.installed"
    FOLDER.mkdir(parents=True, exist_ok=True)
    with open(FOLDER / f"{name}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (mark.exists() and folder.exists()):
            print(f"installing {name}", flush=True)
            mark.unlink(missing_ok=True)
            shutil.rmtree(folder, ignore_errors=True)
            install(folder)
            mark.touch()
    return folder


def server(kind: str) -> Path:
    """The folder that has the server's programs."""
    if kind in ("embedded", "mock_kafka"):
        return FOLDER
    if kind == "nats":
        return installed("nats-server", partial(unpack, ("nats-server",))) / "usr" / "sbin"

    def create(folder: Path) -> None:
        if not shutil.which("micromamba"):
            raise Unavailable(
                f"{CONDA[kind]} comes from conda-forge, and micromamba is not on the PATH. It is one program and needs "
                "no root: https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html"
            )
        run("micromamba", "create", "-q", "-y", "-p", folder, "--override-channels", "-c", "conda-forge", CONDA[kind])

    return installed(CONDA[kind].replace("=", "-"), create) / "bin"


def unpack(packages: tuple[str, ...], folder: Path) -> None:
    if not shutil.which("apt-get"):
        raise Unavailable(f"{packages[0]} is taken from Debian's package, and this machine has no apt-get")
    (folder / "lists" / "partial").mkdir(parents=True)
    try:
        run("apt-get", "download", *packages, folder=folder)
    except Unavailable:
        # The machine's package lists are missing or old, and only root may update them.
        own = ("-o", f"Dir::State::Lists={folder}/lists", "-o", f"Dir::Cache={folder}/lists")
        run("apt-get", *own, "update")
        run("apt-get", *own, "download", *packages, folder=folder)
    shutil.rmtree(folder / "lists")
    for archive in folder.glob("*.deb"):
        run("dpkg-deb", "--extract", archive, folder)


def sidekiq_gem() -> Path:
    (gem,) = client("sidekiq").glob("usr/share/rubygems-integration/all/gems/sidekiq-*")
    return gem


def client(package: str) -> Path:
    """The folder that has the library. A name that ends in .txt is a file of pinned packages, installed together."""
    if package == "sidekiq":
        return installed(package, partial(unpack, SIDEKIQ))
    is_list = package.endswith(".txt")
    pins = HERE / (package if is_list else "clients.txt")
    wanted = ("--requirement", pins) if is_list else ("--constraint", pins, package)
    pip = (sys.executable, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-compile")
    name = f"python-{package.removesuffix('.txt')}-{hashlib.sha256(pins.read_bytes()).hexdigest()[:8]}"
    return installed(name, lambda folder: run(*pip, "--target", folder, *wanted))
