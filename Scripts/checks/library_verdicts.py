"""Requires that `headway check` passes every design. Called by `check-library`; CI checks the library only here."""

import json
import subprocess
import sys


def main() -> None:
    headway, *paths = sys.argv[1:]
    command = [headway, "check", "--faults", "1", *paths, "--format", "json", "--quiet"]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    if run.returncode not in (0, 1, 3):
        sys.exit(f"check-library: headway check ended with {run.returncode}\n{run.stderr}")
    graphs = json.loads(run.stdout)["graphs"]
    failed = [graph for graph in graphs if graph["verdict"] != "pass"]
    for graph in failed:
        print(f"FAIL    headway check {graph['file']}: {graph['verdict']}")
    unsettled = [graph for graph in graphs if any(finding["rule"] == "HW115" for finding in graph["findings"])]
    for graph in unsettled:
        print(f"FAIL    headway check {graph['file']}: HW115; state the setting of its client")
    print(f"{len(graphs) - len(failed)} of {len(graphs)} designs pass")
    sys.exit(1 if failed or unsettled or not graphs else 0)


if __name__ == "__main__":
    main()
