#!/usr/bin/env python3
"""Measures the speed of Assize itself (docs/internals/benchmarks.md).

The benchmarks commands, hunt, scale, systems and virtual have further options, as
./assize bench hunt --help shows.
"""

import argparse
import os
import subprocess
import sys
from pathlib import Path

USAGE, INTERNAL, CANNOT_WRITE = 64, 70, 74  # As in scenarios/run/exit_code.h.
COMPILED = ["kernel", "cluster", "checkers", "timeline", "serve", "audit", "proxy", "kafka",
            "systematic"]
SCRIPTS = ["commands", "hunt", "page", "scale", "service", "systems", "virtual"]


def fail(code: int, message: str):
    print(f"assize: {message}", file=sys.stderr)
    sys.exit(code)


def measure_into(file: Path, command: list):
    """Writes the file only if the benchmark succeeds, but checks its folder first."""
    if file.is_dir() or not os.access(file if file.exists() else file.parent, os.W_OK):
        fail(CANNOT_WRITE, f"cannot write {file}")
    done = subprocess.run(command, stdout=subprocess.PIPE)
    if done.returncode < 0:
        fail(INTERNAL, f"{command[0]} crashed")
    if done.returncode != 0:
        sys.exit(done.returncode)
    try:
        file.write_bytes(done.stdout)
    except OSError as error:
        fail(CANNOT_WRITE, f"cannot write {file}: {error.strerror}")


def main(programs: Path, arguments: list[str]):
    parser = argparse.ArgumentParser(prog="./assize bench", description=__doc__, allow_abbrev=False,
                                     add_help=not set(arguments[:1]) & set(SCRIPTS))
    parser.error = lambda message: fail(USAGE, message)
    parser.add_argument("benchmark", nargs="?", default="kernel", choices=COMPILED + SCRIPTS)
    parser.add_argument("--json", action="store_true", help="print the result as JSON")
    parser.add_argument("--out", type=Path, metavar="FILE", help="write the result to this file")
    options, rest = parser.parse_known_args(arguments)
    if options.benchmark in SCRIPTS:
        command = [programs / f"assize-bench-{options.benchmark}", programs / "assize", *rest]
    elif rest:
        fail(USAGE, f"`bench {options.benchmark}` does not take {rest[0]}")
    else:
        command = [programs / "assize-bench", options.benchmark]
    if options.json:
        command.append("--json")
    if options.out:
        measure_into(options.out, command)
    else:
        os.execv(command[0], command)


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.argv[2:])
