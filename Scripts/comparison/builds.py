"""Builds and caches the programs that a comparison runs."""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CACHE = ROOT / ".build/compare"


class SetupError(Exception):
    """The comparison cannot start."""


def program(name: str) -> Path:
    """The executable file of that name, or else the quick build of that commit."""
    if Path(name).is_file() and os.access(name, os.X_OK):
        return Path(name).resolve()
    query = ["git", "rev-parse", "--quiet", "--verify", "--end-of-options", name + "^{commit}"]
    commit = subprocess.run(query, cwd=ROOT, capture_output=True, text=True, check=False).stdout.strip()
    if not commit:
        raise SetupError(f"'{name}' is neither an executable file nor a commit")
    built = CACHE / f"headway-{commit}"
    if not built.exists():
        print(f"building {name}", file=sys.stderr)
        with tempfile.TemporaryDirectory(dir=CACHE) as folder:
            archive = subprocess.check_output(["git", "archive", commit], cwd=ROOT)
            subprocess.run(["tar", "-xC", folder], input=archive, check=True)
            quick = os.environ | {"HEADWAY_BUILD": "quick"}
            subprocess.run([f"{folder}/Scripts/headway", "--version"], env=quick, stdout=sys.stderr, check=True)
            shutil.move(f"{folder}/.build/release/headway", built)
    return built


def design_generator() -> Path:
    """The random designs of the tests as a program. It compiles in seconds, without the package."""
    sources = sorted((ROOT / "Sources/Kernel/Primitives").rglob("*.swift"))
    kinds = ("Graph", "Rows", "System", "Workflow")
    sources += [ROOT / f"Tests/LabTesting/Random{kind}.swift" for kind in kinds]
    sources.append(Path(__file__).with_name("main.swift"))
    built = CACHE / f"designs-{hashlib.sha256(b''.join(path.read_bytes() for path in sources)).hexdigest()[:16]}"
    if not built.exists():
        print("compiling the generator of random designs", file=sys.stderr)
        with tempfile.TemporaryDirectory(dir=CACHE) as folder:
            # In a module of this name, `import Primitives` does nothing.
            options = ["-module-name", "Primitives", "-package-name", "headway", "-wmo", "-lm", "-suppress-warnings"]
            if subprocess.run(["swiftc", *options, *sources, "-o", f"{folder}/designs"], check=False).returncode:
                raise SetupError("the generator of random designs does not compile")
            shutil.move(f"{folder}/designs", built)
    return built
