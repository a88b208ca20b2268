#!/usr/bin/env python3
"""Builds the preset `coverage`, hunts, and prints the lines and branches of model/ that the hunt
has executed, by room (docs/findings/measurements.md).

    tests/coverage/measure.py --runs 2000 [--write] [options of `assize hunt`]
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tomllib
from collections import Counter, defaultdict
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
BUILD = ROOT / "build/coverage"
REPORT = BUILD / "report"
PAGE = ROOT / "docs/findings/measurements.md"
PAGE_MARK = "<!-- The rest is written by tests/coverage/measure.py --write. -->\n"

Place = tuple[str, int]  # A path below model/, and a line from 1.


def block_at(lines: list[str], first: int) -> range:
    """Returns the indexes of the statement or function that begins in a line of formatted code."""
    def depth(line: str) -> int:
        return len(line) - len(line.lstrip())

    end = first + 1
    while end < len(lines) and (not lines[end] or depth(lines[end]) > depth(lines[first])):
        end += 1
    is_closed = end < len(lines) and re.fullmatch(rf" {{{depth(lines[first])}}}}}\W*", lines[end])
    return range(first, end + bool(is_closed))


def places_of(part: str, model: Path) -> set[Place]:
    """Returns the lines of one part of unreachable.toml: "GLOB" or "GLOB: REGEX"."""
    glob, _, pattern = part.partition(": ")
    places = set()
    for path in model.glob(glob):
        lines = path.read_text().splitlines()
        blocks = [block_at(lines, i) for i, line in enumerate(lines) if re.search(pattern, line)]
        places |= {(str(path.relative_to(model)), i + 1) for block in blocks for i in block}
    if not places:
        sys.exit(f"unreachable.toml: '{part}' matches no line of {model}")
    return places


def read_unreachable() -> dict[str, set[Place]]:
    """Returns the lines that no scenario can reach, by reason."""
    groups = tomllib.loads((HERE / "unreachable.toml").read_text())["group"]
    return {group["reason"]: set().union(*(places_of(p, ROOT / "model") for p in group["parts"]))
            for group in groups}


def read_lines(report: dict) -> dict[Place, dict]:
    """Returns the lines with code in a JSON report of gcovr."""
    return {(file["file"].removeprefix("model/"), line["line_number"]): line
            for file in report["files"] for line in file["lines"] if not line.get("gcovr/noncode")}


def room_of(path: str) -> str:
    return f"`{path.split('/')[0]}`" if "/" in path else "files of `model/`"


def count_by_room(lines: dict[Place, dict], unreachable: set[Place]) -> dict[str, Counter]:
    rooms = defaultdict(Counter)
    for place, line in lines.items():
        counts = Counter(lines=1, executed=line["count"] > 0)
        if place not in unreachable:
            counts.update(reachable=1, reached=line["count"] > 0, branches=len(line["branches"]),
                          taken=sum(branch["count"] > 0 for branch in line["branches"]))
        rooms[room_of(place[0])] += counts
        rooms["**total**"] += counts
    return dict(sorted(rooms.items(), key=lambda room: (room[0] == "**total**", room[0])))


def table(header: list[str], rows: list[list]) -> str:
    rows = [header, ["---"] * len(header), *rows]
    return "".join("| " + " | ".join(map(str, row)) + " |\n" for row in rows)


def share(part: int, whole: int) -> str:
    return f"{1000 * part // whole / 10}%" if whole else "-"  # Never rounded up.


def totals(lines: dict[Place, dict], by_reason: dict[str, set[Place]]) -> str:
    """Returns the short table for the page of measurements."""
    n = count_by_room(lines, set().union(*by_reason.values()))["**total**"]
    return table(["Code of the model", "Executed"],
                 [[f"All {n['lines']:,} lines", share(n["executed"], n["lines"])],
                  [f"The {n['reachable']:,} reachable lines", share(n["reached"], n["reachable"])],
                  ["The branches of the reachable lines", share(n["taken"], n["branches"])]])


def tables(lines: dict[Place, dict], by_reason: dict[str, set[Place]]) -> str:
    unreachable = set().union(*by_reason.values())
    missed = defaultdict(Counter)
    for (path, number), line in lines.items():
        if not line["count"] and (path, number) not in unreachable:
            missed[room_of(path)][path.split("/", 1)[-1]] += 1
    rooms = [[room, n["lines"], share(n["executed"], n["lines"]), n["reachable"],
              share(n["reached"], n["reachable"]), share(n["taken"], n["branches"]),
              ", ".join(f"`{file}` {count}" for file, count in missed[room].most_common(3))]
             for room, n in count_by_room(lines, unreachable).items()]
    reasons = [[reason, len(places & lines.keys()),
                sum(lines[place]["count"] > 0 for place in places & lines.keys())]
               for reason, places in by_reason.items()]
    return (table(["room", "lines", "executed", "reachable lines", "executed", "their branches",
                   "most reachable lines missed"], rooms) + "\n" +
            table(["no scenario can reach", "lines", "executed all the same"], reasons))


def hunt(runs: int, jobs: int, options: list[str]) -> None:
    subprocess.run(["cmake", "--preset", "coverage"], check=True, stdout=subprocess.DEVNULL)
    subprocess.run(["cmake", "--build", "--preset", "coverage", f"-j{jobs}"], check=True)
    for counters in BUILD.rglob("*.gcda"):
        counters.unlink()
    # An empty corpus: only fresh seeds count.
    shutil.rmtree(BUILD / "hunt", ignore_errors=True)
    code = subprocess.run([BUILD / "bin/assize", "hunt", f"--runs={runs}", f"-j{jobs}",
                           "--no-shrink", "--out", BUILD / "hunt", *options]).returncode
    if code not in (0, 1, 2, 5):  # Failures that the hunt has found do not change the counts.
        sys.exit(f"the hunt ended with exit code {code}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.split("\n\n")[0], allow_abbrev=False)
    parser.add_argument("--runs", type=int, default=2000, help="0: report the last hunt again")
    parser.add_argument("-j", type=int, default=os.cpu_count(), help="the number of processes")
    parser.add_argument("--write", action="store_true", help="put the totals into the manual")
    arguments, options = parser.parse_known_args()
    os.chdir(ROOT)
    by_reason = read_unreachable()
    if arguments.runs:
        hunt(arguments.runs, arguments.j, options)
        REPORT.mkdir(exist_ok=True)
        subprocess.run(["gcovr", "--config", HERE / "gcovr.cfg", f"-j{arguments.j}",
                        "--json", REPORT / "coverage.json", "--html-details", REPORT / "index.html",
                        BUILD / "model"], check=True)
    result = json.loads((BUILD / "hunt/hunt.json").read_text())
    lines = read_lines(json.loads((REPORT / "coverage.json").read_text()))
    text = f"\n{result['runs']} runs from seed {result['seed']}:\n\n{tables(lines, by_reason)}"
    print(f"{text}\nEach line: {REPORT / 'index.html'}")
    if arguments.write:
        text = (f"\nThese figures are from {result['runs']:,} runs, starting with seed "
                f"{result['seed']}:\n\n{totals(lines, by_reason)}")
        PAGE.write_text(PAGE.read_text().partition(PAGE_MARK)[0] + PAGE_MARK + text)


if __name__ == "__main__":
    main()
