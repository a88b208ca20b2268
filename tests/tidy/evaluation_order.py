#!/usr/bin/env python3
"""Fails if the program has an expression that evaluation_order.query describes.

    tests/tidy/evaluation_order.py BUILD K N      checks every Nth unit, starting with the Kth
"""

import json
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cmake"))
from build_jobs import build_jobs

PLANTED = """
#include <string>
struct Random { int next(); };
int sum(Random& random) { return random.next() - random.next(); }
void take(std::string, unsigned long);
void give(std::string text) { take(std::move(text), text.size()); }
"""


def mistakes(*arguments: str) -> set[str]:
    output = subprocess.check_output(
        ["clang-query-19", "-f", Path(__file__).with_suffix(".query"), *arguments], text=True)
    return {f"{place}: {kind} in an unspecified order; use a variable" for place, kind in
            re.findall(r'^(.*): note: "(two draws|use and move)"', output, re.MULTILINE)}


def main(build: str, part: str, parts: str) -> int:
    with tempfile.NamedTemporaryFile(suffix=".cpp") as planted:
        Path(planted.name).write_text(PLANTED)
        if len(mistakes(planted.name, "--")) != 2:
            sys.exit("the query does not find the two planted mistakes")
    units = [unit["file"] for unit in json.loads(Path(build, "compile_commands.json").read_text())
             if re.search(r"/assize_(sim|native|model|checkers|reports|scenarios|tools)\.dir/units",
                          unit["command"])][int(part) - 1::int(parts)]
    with ThreadPoolExecutor(build_jobs()) as pool:
        found = set().union(*pool.map(lambda unit: mistakes("-p", build, unit), units))
    print(*sorted(found), f"{len(units)} units, {len(found)} mistakes", sep="\n")
    return 1 if found or not units else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
