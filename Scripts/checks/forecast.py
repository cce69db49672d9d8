"""What the structure of a graph foretells, against what its runs show. Called by `check-library`."""

import collections
import json
import subprocess
import sys


def report(headway, *arguments):
    """Findings are no failure here; input that cannot be judged is."""
    run = subprocess.run([headway, *arguments, "--format", "json", "--quiet"], capture_output=True, text=True)
    if run.returncode not in (0, 1, 3):
        sys.exit(f"check-library: headway {arguments[0]} ended with {run.returncode}\n{run.stderr}")
    return json.loads(run.stdout)["graphs"]


def main():
    headway, *paths = sys.argv[1:]
    checks = report(headway, "check", "--faults", "1", *paths)
    structure = report(headway, "coupling", *paths)
    foretold = {graph["file"]: set(graph["metrics"]["M24"]["forecast"]) for graph in structure}
    missed = 0
    named, shown = collections.Counter(), collections.Counter()
    for graph in checks:
        search = graph["search"]
        seen = {finding["code"] for finding in search["violations"] + search["observed"]}
        forecast = foretold[graph["file"]]
        for code in sorted(seen - forecast):
            print(f"MISSED  {graph['file']}: a run shows {code}, and nothing foretold it")
            missed += 1
        named.update(forecast)
        shown.update(forecast & seen)
    for code in sorted(named):
        print(f"{code:8} foretold {named[code]:3} times, shown {shown[code]:3}")
    total, true = sum(named.values()), sum(shown.values())
    share = 100 * true // max(1, total)
    print(f"{len(checks)} graphs: {missed} anomalies missed; {share} % of what was foretold came true")
    # CI checks the library only here.
    failed = [graph for graph in checks if graph["verdict"] != "pass"]
    for graph in failed:
        print(f"FAIL    headway check {graph['file']}: {graph['verdict']}")
    sys.exit(1 if missed or failed or not checks else 0)


main()
