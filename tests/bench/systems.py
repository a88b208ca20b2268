#!/usr/bin/python3
"""`./assize bench systems`: the cases that a hunt in virtual time tries in a CPU minute.

With --against, another build of Assize hunts in the same systems. Release 1.1.0 has no kind for
Kafka Connect, so it starts Debezium with the scripts in the folder systems.
"""

import argparse
import json
import os
import resource
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path("@PROJECT_SOURCE_DIR@")
SOURCES = ROOT / "tests/bench/systems"
BILLING = ROOT / "docs/examples/services/billing"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "assize"
SYSTEMS = ("debezium", "node", "python")


def cpu_of(command: list[str | Path], folder: Path) -> tuple[float, str]:
    """Returns the CPU seconds of a command and its descendants, and its output."""
    def used() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime
    before = used()
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False,
                          env=os.environ | {"KAFKA_JARS": str(CACHE / "jars-4.4.0")})
    return used() - before, done.stdout or done.stderr


def prepare(system: str, folder: Path) -> tuple[list[str], list[str]]:
    """Returns the arguments of the hunt for this release, and for release 1.1.0."""
    shutil.copytree(SOURCES, folder, dirs_exist_ok=True)
    if system == "debezium":
        shutil.copytree(ROOT / "docs/examples/connectors/outbox", folder, dirs_exist_ok=True)
        subprocess.run(["mvn", "--quiet", "--batch-mode"], cwd=folder, check=True)
        return ["scenario.toml", "--allow-jars=plugins"], ["scripted.toml", "--", "sh", "worker.sh"]
    shutil.copytree(BILLING, folder, dirs_exist_ok=True)
    command = ["/usr/bin/python3", "correct.py"]
    if system == "node":
        subprocess.run(["npm", "install", "--silent", "kafkajs", "pg"], cwd=folder, check=True)
        command = ["node", "billing.js"]
    arguments = ["scenario.toml", "--set=fault=[]", "--", *command]
    return arguments, arguments


def cases_per_minute(program: str, arguments: list[str], cases: int, folder: Path) -> float:
    hunt = [program, "hunt", "--allow-commands", "--virtual-time", "--seed=1", "-j1", "--json",
            "--no-shrink", "--budget=30m"]
    cpu_of([*hunt, "--runs=1", *arguments], folder)  # This fills the caches.
    seconds, output = cpu_of([*hunt, f"--runs={cases}", *arguments], folder)
    if not output.startswith("{") or json.loads(output)["runs"] != cases:
        sys.exit(f"{output}\nThe hunt did not try {cases} cases")
    return cases * 60 / seconds


def main() -> None:
    parser = argparse.ArgumentParser(prog="./assize bench systems")
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--against", type=os.path.abspath, metavar="PROGRAM")
    parser.add_argument("--only", default=",".join(SYSTEMS))
    parser.add_argument("--cases", type=int, default=10)
    parser.add_argument("--within", help="replaces the time for which late outputs are awaited")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    if not set(options.only.split(",")) <= set(SYSTEMS):
        parser.error(f"--only accepts {', '.join(SYSTEMS)}")
    within = [f"--set=app.delivery.0.within={options.within}"] if options.within else []
    figures: dict[str, dict[str, float]] = {}
    for system in options.only.split(","):
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            own, old = prepare(system, folder)
            row = {"this": cases_per_minute(options.program, within + own, options.cases, folder)}
            if options.against:
                row["other"] = cases_per_minute(options.against, old, options.cases, folder)
            figures[f"{system}, cases per CPU minute"] = row
    with tempfile.TemporaryDirectory() as name:
        tick: list[str | Path] = ["node", SOURCES / "tick.js"]
        served = [options.program, "serve", "--virtual-time", "--", *tick]
        figures["tick.js, CPU seconds (other: without Assize)"] = {
            "this": cpu_of(served, Path(name))[0], "other": cpu_of(tick, Path(name))[0]}
    if options.json:
        print(json.dumps(figures))
        return
    for label, row in figures.items():
        print(f"{label:46}" + "".join(f"{key:>8} {value:6.2f}" for key, value in row.items()))


if __name__ == "__main__":
    main()
