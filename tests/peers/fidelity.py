#!/usr/bin/python3
"""Measures how far the model and a real Kafka agree, and writes docs/kafka/fidelity.md, and a
page in docs/kafka/confirmed for each finding that Kafka showed.

    fidelity.py scenarios             draws scenarios of the library at random, and runs them on
                                      both targets
    fidelity.py findings [NAME...]    runs `assize confirm` for the bugs of Kafka, the limits that
                                      have `cause_in`, and the open plans
    fidelity.py page                  only writes the page, from the results so far

Each result is a file in --out, and is not measured again unless --again is given. Ctrl-C therefore
loses only the runs in progress. This is a measurement, not a test.
"""

import argparse
import json
import os
import random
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

    def has_ended(self, limit: float) -> bool:
        """A job that has run for more than `limit` seconds is killed, and has no verdict."""
        is_late = time.monotonic() - self.started > limit
        if is_late:
            self.process.kill()
        pid, status, usage = os.wait4(self.process.pid, 0 if is_late else os.WNOHANG)
        if pid == 0:
            return False
        self.process.returncode = code = os.waitstatus_to_exitcode(status)
        output, errors = (self.file.with_suffix(suffix).read_text("utf-8", "replace")
                          for suffix in (".out", ".err"))
        if is_late:
            output, errors = "", f"assize: it was stopped after {limit:.0f} s"
        elif code in (NO_KAFKA, INTERRUPTED) or code < 0:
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
            for job in [job for job in running if job.has_ended(options.limit)]:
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


def verdict_of(job: Job):
    return json.loads(job.file.read_bytes())["output"] if job.file.exists() else None


def clock_option(options) -> list:
    return ["--real-time"] if options.real_time else []


def compare_drawn(names: list, options, on_end) -> list:
    """Shuffles the names, and runs them until --count scenarios have a verdict on both targets.
    Returns the jobs on Kafka."""
    names = sorted(names)
    random.Random(options.seed).shuffle(names)
    jobs = []
    while names and (missing := options.count - sum(bool(verdict_of(job)) for job in jobs)) > 0:
        drawn, names = names[:missing], names[missing:]
        models = {name: Job(options.out / "scenarios" / name / "model.json",
                            ["run", name, "--clients-only"]) for name in drawn}
        run_all(list(models.values()), options, options.jobs)
        for name, model in models.items():
            if verdict := verdict_of(model):
                release = "3.9.2" if "ZooKeeper" in verdict["cluster"] else "4.4.0"
                jobs.append(Job(model.file.with_stem("kafka"), [
                    "run", name, "--on", options.on or f"kafka:{release}", *clock_option(options)]))
        run_all([job for job in jobs if job.arguments[1] in drawn], options, options.jobs, on_end)
    return jobs


def confirm_all(names: list, options, on_end) -> list:
    on = ["--on", options.on] if options.on else []
    jobs = [Job(options.out / "findings" / name / "kafka.json",
                ["confirm", name, *on, *clock_option(options), f"--attempts={options.attempts}",
                 f"-j{options.jobs}"]) for name in names]
    run_all(jobs, options, 1, on_end)  # `assize confirm` runs its attempts side by side itself.
    return jobs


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
    parser.add_argument("--count", type=int, default=40,
                        help="the number of scenarios to draw; default: 40")
    parser.add_argument("--seed", type=int, default=1, help="the seed of the draw; default: 1")
    parser.add_argument("--limit", type=float, default=300, metavar="SECONDS",
                        help="stop a command that takes longer; default: 300")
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
        measure = compare_drawn if options.what == "scenarios" else confirm_all
        jobs = measure(options.names or list(everything), options, write_page)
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
