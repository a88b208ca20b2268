#!/usr/bin/env python3
"""Fails if a source compiles only together with the other sources of its unit.

    tests/tidy/sources.py BUILD K N      checks every Nth source, starting with the Kth

Each source must compile alone, because an edit or a new profile takes it out of its unit.
"""

import json
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cmake"))
from build_jobs import build_jobs

FOLDERS = ("model/", "checkers/", "reports/", "scenarios/")


def errors_of(unit: dict, source: str) -> str:
    words = shlex.split(unit["command"])
    # For a header, clang instantiates no function templates, which saves most of the time.
    command = [*words[:words.index("-o")], "-Werror", "-xc++-header", "-", "-o", "/dev/null"]
    done = subprocess.run(command, input=f'#include "{source}"\n', cwd=unit["directory"],
                          capture_output=True, text=True)
    return f"{source} does not compile alone:\n{done.stderr}" if done.returncode else ""


def main(build: str, part: str, parts: str) -> int:
    units = json.loads(Path(build, "compile_commands.json").read_text(encoding="utf-8"))
    sources = [(unit, source) for unit in units if unit["file"].endswith((".hot.cpp", ".cold.cpp"))
               for source in re.findall(r'"(.*)"', Path(unit["file"]).read_text())
               if source.startswith(FOLDERS) and (ROOT / source).exists()]
    sources = sources[int(part) - 1::int(parts)]
    failed = 0
    with ThreadPoolExecutor(build_jobs()) as pool:
        for errors in filter(None, pool.map(lambda each: errors_of(*each), sources)):
            print(errors, flush=True)
            failed += 1
    print(f"{len(sources)} sources, {failed} do not compile alone")
    return 1 if failed or not sources else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
