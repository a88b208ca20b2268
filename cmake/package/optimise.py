#!/usr/bin/python3
"""Builds the packaged program with a profile and link-time optimisation
(docs/internals/building.md#packages).

    optimise.py

The program is build/package/bin/assize. The script fails if the optimisation changes a trace.
"""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/package"
VERDICTS, INTERNAL = (0, 1, 2), 70  # As in scenarios/run/exit_code.h.

# The training. The swarm reaches most of the model and of the checkers, and the scenarios add
# Kafka's default settings. Single runs add the event log and the reports.
HUNTS = [["--runs", "150"], ["leader_crash", "exactly_once_pipeline", "--runs", "20"]]
RUNS = ["leader_crash", "acks_one_loses", "exactly_once_pipeline"]


def build(profile: str):
    subprocess.run(["cmake", "--preset", "package", f"-DASSIZE_PROFILE={profile}"], cwd=ROOT,
                   check=True)
    subprocess.run(["cmake", "--build", "--preset", "package"], cwd=ROOT, check=True)


def hash_of(*arguments: str) -> str:
    """Runs a command of the program, and returns the hash of its traces."""
    with tempfile.TemporaryDirectory() as folder:
        command = [BUILD / "bin/assize", *arguments, "--seed", "1", "--json"]
        done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE)
    # A seed that violates a guarantee, or that is undecided, is just as good for the training.
    if done.returncode not in VERDICTS:
        done.check_returncode()
    return json.loads(done.stdout)["trace_hash"]


def train() -> list[str]:
    return ([hash_of("hunt", *each, "--no-shrink") for each in HUNTS] +
            [hash_of("run", each) for each in RUNS])


def main():
    # A program adds to the counters that it finds, and these can belong to other code.
    for old in BUILD.rglob("*.gcda"):
        old.unlink()
    build("generate")
    before = train()
    build("use")
    after = train()
    if after != before:
        print(f"assize: the optimisation changed the trace hashes from {before} to {after}",
              file=sys.stderr)
        sys.exit(INTERNAL)


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"assize: {error}", file=sys.stderr)
        sys.exit(INTERNAL)
