#!/usr/bin/python3
"""`./assize bench hunt`: the cost to find each bug of the museum (docs/findings/museum.md).

The museum is the planted bugs with a source. Each figure is measured from outside, on whole hunts.
"""

import argparse
import json
import os
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

SEEDS_APART = 1_000_000  # The first seeds of two hunts, so that they share no run.
RUNS_OF_SPEED = 200
NOTHING_RAN = 4  # As in scenarios/run/exit_code.h.

TABLE = """\
| name | bug | ticket | versions | breaks | faults | |
|---|---|---|---|---|---:|---|
"""


class Assize:
    """The program under measurement. Its runs write below `scratch`."""

    def __init__(self, program: Path, scratch: Path):
        self.program, self.scratch = program, scratch

    def call(self, *arguments, check=False) -> subprocess.CompletedProcess:
        return subprocess.run([self.program, *map(str, arguments)], stdout=subprocess.PIPE,
                              stderr=None if check else subprocess.DEVNULL, text=True,
                              check=check, cwd=self.scratch)

    def museum(self) -> dict:
        bugs = json.loads(self.call("list", "variants", "--json", check=True).stdout)["variants"]
        return {bug["name"]: bug for bug in bugs if bug["source"]}

    def broken_promises(self, plan: str):
        """Returns the guarantees that a plan breaks for no known cause; None without a verdict."""
        (self.scratch / "plan.toml").write_text(plan)
        run = self.call("run", "plan.toml", "--json", "--max-rerun-events=0")
        if run.returncode == NOTHING_RAN:  # No violation, in a plan that needs no records.
            return []
        verdict = json.loads(run.stdout or "{}")
        if not verdict.get("properties"):
            return None
        return [each["name"] for each in verdict["properties"]
                if each["promised"] and each["status"] == "violated" and not each.get("caveat")]

    def shows_its_bug(self, plan: str) -> bool:
        """Returns true if a plan of a corpus breaks its guarantee, and none without its bug."""
        without_bug = re.sub(r"(?m)^variant = .*\n", "", plan)
        return (self.broken_promises(without_bug) == []
                and guarantee_of(plan) in (self.broken_promises(plan) or []))

    def draw(self, plan: str, picture: Path):
        """Writes the timeline of a plan's violation, with few rows if it then fits one page."""
        self.broken_promises(plan)
        drawn = self.scratch / "timeline.svg"
        for rows in (20, 40, 80, 1000):
            if not drawn.exists():
                self.call("timeline", "out/latest", "--property", guarantee_of(plan),
                          f"--rows={rows}", "-o", drawn.name, check=True)
        shutil.move(drawn, picture)

    def hunt(self, bug: str, seed: int, cap: int):
        """Returns the runs to find a bug, the CPU seconds and the plan; no runs and no plan if
        `cap` runs do not find it. Alarms that are not due to the bug do not end the hunt."""
        out = self.scratch / "hunt"
        shutil.rmtree(out, ignore_errors=True)
        hunt = subprocess.Popen(
            [self.program, "hunt", f"--bug={bug}", f"--seed={seed}", f"--runs={cap}", "-j1",
             "--no-shrink", f"--out={out}"],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, process_group=0)
        judged, runs, plan, has_ended = set(), None, None, False
        try:
            while not plan and not has_ended:
                time.sleep(0.02)
                has_ended = os.waitid(os.P_PID, hunt.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT)
                for kind in kinds_in(out / "hunt.json"):
                    if plan or kind["signature"] in judged or not kind["plan"]:
                        continue
                    judged.add(kind["signature"])
                    # The hunt must not use CPU time while its alarm is judged.
                    os.killpg(hunt.pid, signal.SIGSTOP)
                    if self.shows_its_bug(text := Path(kind["plan"]).read_text()):
                        runs, plan = kind["first_run"], text
                    os.killpg(hunt.pid, signal.SIGCONT)
        finally:
            os.killpg(hunt.pid, signal.SIGCONT)
            os.kill(hunt.pid, signal.SIGINT)
            _, status, usage = os.wait4(hunt.pid, 0)
            hunt.returncode = os.waitstatus_to_exitcode(status)
        if not plan and hunt.returncode not in range(6):
            sys.exit(f"assize: {' '.join(map(str, hunt.args))} ended with {hunt.returncode}")
        return runs, usage.ru_utime + usage.ru_stime, plan

    def speed(self, rounds: int) -> dict:
        """One and two workers take turns, so that a slowdown of the machine affects both."""
        def rate(workers):
            return json.loads(self.call(
                "hunt", "--json", "--seed=1", f"--runs={RUNS_OF_SPEED}", f"-j{workers}",
                "--no-shrink", "--out", self.scratch / "speed").stdout)["runs_per_s"]
        rates = [(rate(1), rate(2)) for _ in range(rounds)]
        return {"runs_per_s_per_core": statistics.median(one for one, _ in rates),
                "scaling_2": statistics.median(two / one for one, two in rates)}


def kinds_in(hunt_json: Path) -> list:
    try:
        return json.loads(hunt_json.read_text())["kinds"]
    except (FileNotFoundError, json.JSONDecodeError):  # The hunt has not written it yet.
        return []


def guarantee_of(plan: str) -> str:
    return re.search(r"(?m)^# violates +(\S+)", plan)[1]


class Results:
    """The hunts so far: a file with one line of JSON for each. A later line replaces an earlier
    one of the same bug and seed. Several processes may append to it."""

    def __init__(self, file: Path):
        self.file = file
        lines = file.read_text().splitlines() if file.exists() else []
        # Only hunts with fresh seeds count (docs/internals/decisions.md#fresh-seeds).
        self.hunts = {(each["bug"], each["seed"]): each for each in map(json.loads, lines)
                      if "mode" not in each or each["mode"] == "none"}

    def measure(self, assize: Assize, bug: str, seed: int, cap: int):
        known = self.hunts.get((bug, seed))
        if known and (known["runs"] or known["cap"] >= cap):
            return
        runs, cpu_s, plan = assize.hunt(bug, seed, cap)
        hunt = dict(bug=bug, seed=seed, cap=cap, runs=runs, cpu_s=cpu_s, plan=plan)
        self.hunts[bug, seed] = hunt
        with self.file.open("a") as file:
            file.write(json.dumps(hunt) + "\n")

    def of(self, bug: str) -> list:
        return [each for key, each in self.hunts.items() if key[0] == bug]

    def median(self, bug: str):
        """A hunt without a find counts as the longest. If the median is one of them, `found` is
        false and the figures are lower bounds. Returns None without hunts."""
        hunts = self.of(bug)
        if not hunts:
            return None
        missed, runs = statistics.median_high(
            (not each["runs"], each["runs"] or each["cap"]) for each in hunts)
        _, cpu_s = statistics.median_high((not each["runs"], each["cpu_s"]) for each in hunts)
        return {"hunts": len(hunts), "found": not missed, "runs": runs, "cpu_s": cpu_s}


def runs_in_words(median) -> str:
    return f"{'' if median['found'] else 'over '}{median['runs']} ({median['hunts']})"


def kept_plan(assize: Assize, results: Results, bug: str, file: Path):
    """Returns the plan in `file`. If it does not show the bug, a find is shrunk in its place.
    Returns None if there is none."""
    finds = [each["plan"] for each in results.of(bug) if each["plan"]]
    while not (file.exists() and assize.shows_its_bug(file.read_text())):
        file.unlink(missing_ok=True)
        if not finds:
            return None
        found = assize.scratch / "found.toml"
        found.write_text(plan := finds.pop(0))
        assize.call("shrink", found, "-j1", "--budget=600s", "--property", guarantee_of(plan),
                    "-o", file)
    return file.read_text()


def page_in(docs: Path) -> Path:
    return (docs / "museum").with_suffix(".md")


def write_page(assize: Assize, results: Results, docs: Path):
    """Replaces the table of the page."""
    (docs / "museum").mkdir(parents=True, exist_ok=True)
    page, rows = page_in(docs), []
    text = (page.read_text() if page.exists() else "").partition(TABLE)[0]
    for name, bug in assize.museum().items():
        file, picture = f"museum/{name}.toml", f"museum/{name}.svg"
        guarantee = faults = links = ""
        if plan := kept_plan(assize, results, name, docs / file):
            assize.draw(plan, docs / picture)
            guarantee, faults = f"`{guarantee_of(plan)}`", str(plan.count("[[fault]]"))
            links = f"[plan]({file}), [picture]({picture})"
        cells = [f"`{name}`", bug["meaning"], bug["source"], bug["versions"], guarantee, faults,
                 links]
        rows.append(f"| {' | '.join(cells)} |\n")
    page.write_text(text + TABLE + "".join(rows))


def measure(assize: Assize, results: Results, parts: list, options) -> dict:
    figures = {"bugs": {}}
    if not options.json:
        print(f"{'Median of (hunts)':<38}{'runs':>16}{'CPU s':>8}")
    for bug in (part for part in parts if part != "speed"):
        for number in range(options.hunts):
            results.measure(assize, bug, 1 + number * SEEDS_APART, options.runs)
        figures["bugs"][bug] = median = results.median(bug)
        if median and not options.json:
            print(f"{bug:<38}{runs_in_words(median):>16}{median['cpu_s']:>8.1f}", flush=True)
    if "speed" in parts and options.hunts:
        figures |= assize.speed(options.hunts)
    return figures


def print_speed(figures: dict):
    for words, key in (("Runs in a second, on one core", "runs_per_s_per_core"),
                       ("Speed of two workers compared with one", "scaling_2")):
        if key in figures:
            print(f"{words:<54}{figures[key]:>8.2f}")


def main():
    parser = argparse.ArgumentParser(prog="./assize bench hunt", description=__doc__)
    parser.error = lambda message: parser.exit(64, f"assize: {message}\n")
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--only", type=lambda text: text.split(","))
    parser.add_argument("--hunts", type=int, default=5)
    parser.add_argument("--runs", type=int, default=10_000)
    parser.add_argument("--keep", type=Path)
    parser.add_argument("--page", type=lambda text: Path(text).resolve())
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    if options.hunts < 0 or options.runs < 1:
        parser.error("--hunts is a number from 0, and --runs one from 1")

    with tempfile.TemporaryDirectory() as scratch:
        assize = Assize(options.program, Path(scratch))
        parts = [*assize.museum(), "speed"]
        if unknown := set(options.only or []) - set(parts):
            parser.error(f"--only has {min(unknown)}; expected speed, or a bug with a source: "
                         "assize list variants")
        try:
            results = Results(options.keep or Path(scratch, "hunts.jsonl"))
            results.file.touch()
        except (OSError, ValueError, KeyError, TypeError) as error:
            parser.error(f"--keep is {options.keep}; expected a file of earlier hunts: {error}")
        figures = measure(assize, results, options.only or parts, options)
        if options.json:
            print(json.dumps(figures))
        else:
            print_speed(figures)
        if options.page:
            write_page(assize, results, options.page)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
