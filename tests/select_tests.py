#!/usr/bin/env python3
"""Selects the tests of `./assize test`.

    tests/select_tests.py targets BUILD [ARGUMENTS...]    prints the targets that the tests need
    tests/select_tests.py run BUILD [ARGUMENTS...]        runs the tests
    tests/select_tests.py record BUILD                    copies ctest's times to durations.dat

The ARGUMENTS are --all, --peers, --part K/N, and those of ctest (tests/README.md).
"""

import argparse
import json
import os
import re
import subprocess
import sys
from pathlib import Path

USAGE = 64  # As in scenarios/run/exit_code.h.
DURATIONS = Path(__file__).with_name("durations.dat")
COSTS = "Testing/Temporary/CTestCostData.txt"  # ctest starts the longest of these tests first.
# The seconds from which a test is listed in DURATIONS, and those that we assume for other tests.
LISTED_SECONDS, OTHER_SECONDS = 4, 0.5


class Parser(argparse.ArgumentParser):
    def error(self, message: str):
        print(f"assize: {message}", file=sys.stderr)
        sys.exit(USAGE)


def part_number(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d+)/(\d{1,4})", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise argparse.ArgumentTypeError(f"expected K/N with K from 1 to N, but got '{text}'")
    return int(found[1]), int(found[2])


def pattern(text: str) -> re.Pattern:
    try:
        return re.compile(text)
    except re.error as error:
        raise argparse.ArgumentTypeError(f"'{text}' is no regular expression: {error}")


def parse(build: Path, arguments: list[str]) -> tuple[list[str], tuple[int, int] | None, list[str]]:
    """Returns the selected labels, the part, and the remaining arguments for ctest."""
    parser = Parser(add_help=False, allow_abbrev=False)
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--peers", action="store_true")
    parser.add_argument("--part", type=part_number)
    parser.add_argument("-L", "--label-regex", type=pattern, action="append", default=[])
    parser.add_argument("-LE", "--label-exclude", type=pattern, action="append", default=[])
    options, others = parser.parse_known_args(arguments)
    if others and not others[0].startswith("-"):  # ctest would ignore it, and run all tests.
        parser.error(f"test takes no argument '{others[0]}'; select tests with -L LABEL or -R NAME")

    level = [label for label in sorted((build / "tests/labels.txt").read_text().split())
             if options.peers or (label != "peers" and (options.all or "_slow" not in label))]
    labels = [label for label in level
              if all(each.search(label) for each in options.label_regex)
              and not any(each.search(label) for each in options.label_exclude)]
    if not labels:
        parser.error(f"no label is selected; the labels of this level are {', '.join(level)}")
    return labels, options.part, others


def seconds_in(file: Path) -> dict[str, float]:
    """Reads the lines that start with the name of a test, and end with its seconds."""
    rows = re.findall(r"^([^#\s]\S*) (?:\d+ )?([\d.e+-]+)$", file.read_text(), re.MULTILINE)
    return {name: float(seconds) for name, seconds in rows}


def divide(tests: list[dict], seconds: dict[str, float], count: int) -> list[list[int]]:
    """Divides ctest's list into parts of similar duration. Returns the numbers of their tests.

    ctest runs the setup of a fixture in each part that requires it. So a setup that is listed in
    `seconds` stays together with the tests that require it.
    """
    properties = [{each["name"]: each["value"] for each in test["properties"]} for test in tests]
    long_setups = {fixture: number for number, test in enumerate(tests) if test["name"] in seconds
                   for fixture in properties[number].get("FIXTURES_SETUP", [])}
    groups: dict[int, list[int]] = {}
    for number, own in enumerate(properties):
        setups = [long_setups[each] for each in own.get("FIXTURES_REQUIRED", [])
                  if each in long_setups and number not in long_setups.values()]
        groups.setdefault(min(setups, default=number), []).append(number)

    def load(numbers: list[int]) -> float:
        return sum(seconds.get(tests[each]["name"], OTHER_SECONDS) *
                   properties[each].get("PROCESSORS", 1) for each in numbers)

    parts, loads = [[] for _ in range(count)], [0.0] * count
    for group in sorted(groups.values(), key=load, reverse=True):
        lightest = loads.index(min(loads))
        parts[lightest] += [number + 1 for number in group]
        loads[lightest] += load(group)
    return parts


def run(build: Path, arguments: list[str]):
    labels, part, others = parse(build, arguments)
    command = ["ctest", "--output-on-failure", "--no-tests=error", "-L", f"^({'|'.join(labels)})$",
               *others]
    os.chdir(build)
    seconds = seconds_in(DURATIONS)
    if not Path(COSTS).exists():
        Path(COSTS).parent.mkdir(parents=True, exist_ok=True)
        Path(COSTS).write_text("".join(f"{name} 0 {each}\n" for name, each in seconds.items()))
    if part:
        listing = subprocess.check_output([*command, "--show-only=json-v1", "-FA", ".*"])
        numbers = divide(json.loads(listing)["tests"], seconds, part[1])[part[0] - 1]
        if not numbers:
            Parser().error(f"part {part[0]} of {part[1]} has no tests; use fewer parts")
        command += ["-I", ",".join(map(str, [0, 0, 0, *sorted(numbers)]))]
    os.execvp("ctest", command)


def targets(build: Path, arguments: list[str]):
    print(*(f"{label}_tests" for label in parse(build, arguments)[0]))


def record(build: Path, _):
    measured = {name: each for name, each in seconds_in(build / COSTS).items() if each > 0}
    comments = re.findall(r"^#.*\n", DURATIONS.read_text(), re.MULTILINE)
    rows = [f"{name} {each:.0f}\n" for name, each in (seconds_in(DURATIONS) | measured).items()
            if each >= LISTED_SECONDS]
    DURATIONS.write_text("".join(comments + sorted(rows)))


if __name__ == "__main__":
    actions = {action.__name__: action for action in (targets, run, record)}
    if len(sys.argv) < 3 or sys.argv[1] not in actions:
        sys.exit(__doc__)
    actions[sys.argv[1]](Path(sys.argv[2]).resolve(), sys.argv[3:])
