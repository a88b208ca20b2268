#!/usr/bin/python3
"""`./assize bench service`: a session with PostgreSQL and one crash, in virtual and in real time.

The session is the example of docs/guides/services.md. The CPU time includes the database
and the consumer.
"""

import argparse
import json
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

EXAMPLE = Path(__file__).resolve().with_name("service_example")
VIRTUAL_SESSIONS = 3


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def session(program: str, *options: str) -> dict:
    with tempfile.TemporaryDirectory() as folder:
        cpu, wall = cpu_seconds(), time.monotonic()
        done = subprocess.run([program, "serve", EXAMPLE / "scenario.toml", "--allow-commands",
                               "--port", "0", "--out", folder, *options, "--", "/usr/bin/python3",
                               EXAMPLE / "buggy.py"], capture_output=True, text=True, check=False)
        if done.returncode != 1:
            sys.exit(f"{done.stdout}{done.stderr}\nThe session did not find the repeated bills")
        return {"cpu_s": cpu_seconds() - cpu, "wall_s": time.monotonic() - wall}


def main():
    parser = argparse.ArgumentParser(prog="./assize bench service")
    parser.add_argument("program")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    # Only the first session has to create the empty database.
    virtual = [session(options.program, "--virtual-time") for _ in range(VIRTUAL_SESSIONS)]
    figures = {"virtual": min(virtual, key=lambda each: each["cpu_s"]),
               "real": session(options.program)}
    if options.json:
        print(json.dumps(figures))
        return
    print(f"{'':14}{'CPU seconds (aim: 3)':>22}{'real seconds':>14}")
    for clock, each in figures.items():
        print(f"{clock + ' time':14}{each['cpu_s']:22.2f}{each['wall_s']:14.2f}")


if __name__ == "__main__":
    main()
