#!/usr/bin/python3
"""Measures how far the model and a real Kafka agree, and writes docs/kafka/fidelity.md, and a
page in docs/kafka/confirmed for each finding that Kafka showed.

    fidelity.py scenarios [NAME...]   runs the scenarios of the library on both targets
    fidelity.py findings [NAME...]    runs `assize confirm` for the bugs of Kafka, the limits that
                                      have `cause_in`, and the open plans
    fidelity.py page                  only writes the page, from the results so far

The cheapest come first. Each result is a file in --out, and is not measured again unless --again
is given: so Ctrl-C loses only the runs in progress. It is a measurement, not a test.
"""

import argparse
import json
import os
import re
import signal
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

import confirmed_pages
import fidelity_page

ROOT = Path(__file__).resolve().parents[2]
NO_KAFKA, INTERRUPTED = 70, 130
START_OF_JVM = 3  # Seconds of processor time.


@dataclass
class Job:
    """One call of the program, whose result becomes `file`."""
    file: Path
    arguments: list

    def start(self, program: Path):
        self.file.parent.mkdir(parents=True, exist_ok=True)
        command = [program, "--json", "--progress=none", *self.arguments,
                   "--out", self.file.with_suffix("")]
        with (open(self.file.with_suffix(".out"), "wb") as output,
              open(self.file.with_suffix(".err"), "wb") as errors):
            self.process = subprocess.Popen(command, stdout=output, stderr=errors)
        self.started = time.monotonic()

    def has_ended(self) -> bool:
        pid, status, usage = os.wait4(self.process.pid, os.WNOHANG)
        if pid == 0:
            return False
        self.process.returncode = code = os.waitstatus_to_exitcode(status)
        output, errors = (self.file.with_suffix(suffix).read_text("utf-8", "replace")
                          for suffix in (".out", ".err"))
        if code in (NO_KAFKA, INTERRUPTED) or code < 0:
            sys.stderr.write(errors)  # That is no result: the next call tries it again.
            return True
        result = {"status": code, "output": json.loads(output or "null"),
                  "errors": re.findall(r"^assize: (.*)", errors, re.MULTILINE),
                  "cpu_s": usage.ru_utime + usage.ru_stime}
        part = self.file.with_suffix(".part")
        part.write_text(json.dumps(result), "utf-8")
        part.rename(self.file)
        return True


def run_all(jobs: list, options, at_once: int, on_end=lambda job: None):
    waiting = [job for job in jobs if options.again or not job.file.exists()]
    running = []
    try:
        while waiting or running:
            if waiting and len(running) < at_once:
                waiting[0].start(options.program)
                running.append(waiting.pop(0))
            time.sleep(0.02)
            for job in [job for job in running if job.has_ended()]:
                running.remove(job)
                on_end(job)
    finally:
        for job in running:
            job.process.terminate()
        for job in running:
            job.process.wait()


def subjects(program: Path) -> dict:
    """Returns the scenarios and the findings, each by name with the scenario that it runs, and
    the caveats by id."""
    def listed(what: str):
        return json.loads(subprocess.run([program, "list", what, "--json"], check=True,
                                         stdout=subprocess.PIPE).stdout)
    library = listed("scenarios")["scenarios"]
    caveats = {each["id"]: each for each in listed("caveats")
               if "cause_in" in each or each["kind"] == "model-gap"}
    bugs = {name: each["scenario"] for name, each in caveats.items()}
    plans = [each["name"] for each in library if Path(each["path"]).parent.name == "open"]
    return {"scenarios": {each["name"]: each["name"] for each in library},
            "findings": bugs | {name: name for name in plans}, "caveats": caveats}


def cheapest_first(chosen: dict, options) -> list:
    """Runs the scenarios on the model. Returns (name, verdict) of those that are short enough."""
    jobs = {scenario: Job(options.out / "scenarios" / scenario / "model.json",
                          ["run", scenario, "--clients-only"]) for scenario in chosen.values()}
    run_all(list(jobs.values()), options, options.jobs)
    verdicts = [(name, json.loads(jobs[scenario].file.read_bytes())["output"])
                for name, scenario in chosen.items() if jobs[scenario].file.exists()]
    # `assize confirm` says by itself why it cannot try a plan that has no verdict.
    first = [each for each in verdicts if not each[1] and options.what == "findings"]
    short = [each for each in verdicts if each[1] and seconds_of(each[1]) <= options.longest]
    return first + sorted(short, key=lambda each: cost_of(each[1]))


def seconds_of(verdict: dict) -> float:
    return verdict["stats"]["virtual_ns"] / 1e9


def jvms_of(verdict: dict) -> int:
    return sum(map(int, re.findall(r"\d+", verdict["cluster"])))


def cost_of(verdict: dict) -> float:
    """A guess in seconds: the run itself, a start for each node and fault, and the traffic."""
    stats = verdict["stats"]
    starts = jvms_of(verdict) + stats["faults"]
    return seconds_of(verdict) + START_OF_JVM * starts + stats["events"] / 5000


def job_for(name: str, verdict: dict, options) -> Job:
    file = options.out / options.what / name / "kafka.json"
    clock = ["--real-time"] if options.real_time else []
    if options.what == "scenarios":
        release = "3.9.2" if "ZooKeeper" in verdict["cluster"] else "4.4.0"
        return Job(file, ["run", name, "--on", options.on or f"kafka:{release}", *clock])
    on = ["--on", options.on] if options.on else []
    return Job(file, ["confirm", name, *on, *clock, f"--attempts={options.attempts}",
                      f"-j{options.jobs}"])


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["scenarios", "findings", "page"])
    parser.add_argument("names", nargs="*", metavar="NAME", help="default: all")
    parser.add_argument("-j", "--jobs", type=int, default=1, choices=range(1, 65), metavar="N",
                        help="real clusters at a time")
    parser.add_argument("--attempts", type=int, default=10,
                        help="the most seeds for each finding; default: 10")
    parser.add_argument("--real-time", action="store_true", help="run Kafka in real time")
    parser.add_argument("--longest", type=float, default=600, metavar="SECONDS",
                        help="leave out what lasts longer in virtual time; default: 600")
    parser.add_argument("--again", action="store_true", help="replace the results that exist")
    parser.add_argument("--on", help="default: the release that the model follows")
    parser.add_argument("--program", type=Path, default=ROOT / "build/release/bin/assize")
    parser.add_argument("--out", type=Path, default=ROOT / "out/fidelity")
    parser.add_argument("--page", type=Path, default=ROOT / "docs/kafka/fidelity.md")
    parser.add_argument("--explanations", type=Path, default=Path(__file__).with_suffix(".toml"))
    options = parser.parse_intermixed_args()
    options.program = options.program.resolve()
    if not options.program.exists():
        parser.error(f"{options.program} does not exist; ./assize doctor builds it")
    return options


def main():
    options = parse_options()
    known = subjects(options.program)

    def write_page(job=None):
        notes = fidelity_page.explanations_in(options.explanations, known)
        options.page.write_text(fidelity_page.page(options.out, known, notes), "utf-8")
        confirmed_pages.write_pages(options.out / "findings", known, notes["causes"],
                                    options.page.with_name("confirmed"))
        if job:
            print(f"{job.file.parent.name}: exit code {job.process.returncode} after "
                  f"{time.monotonic() - job.started:.0f} s", flush=True)

    jobs = []
    if options.what != "page":
        everything = known[options.what]
        if unknown := [name for name in options.names if name not in everything]:
            sys.exit(f"not among the {options.what}: {', '.join(unknown)}")
        chosen = {name: everything[name] for name in options.names} or everything
        jobs = [job_for(*each, options) for each in cheapest_first(chosen, options)]
        # `assize confirm` runs its attempts side by side itself.
        run_all(jobs, options, options.jobs if options.what == "scenarios" else 1, write_page)
    write_page()
    print(f"wrote {options.page}")
    if left := [job.file.parent.name for job in jobs if not job.file.exists()]:
        sys.exit(f"without a result: {', '.join(left)}")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)
