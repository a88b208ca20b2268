#!/usr/bin/env python3
"""Measures how far the model and a real Kafka agree, and prints the differences.

    fidelity.py scenarios             draws scenarios of the library at random, and runs them on
                                      the model and on real nodes
    fidelity.py clients               draws scenarios with groups, transactions or retries, and
                                      runs them with simulated clients and with Java clients
    fidelity.py findings [NAME...]    runs `assize confirm` for the bugs of Kafka, the limits that
                                      have `cause_in`, and the open plans. It stores the confirmed
                                      runs for docs/reference/caveats.md
    fidelity.py report                only prints the report, from the results so far

A difference is unexplained until docs/findings/fidelity.md has a list item for it.

The draw changes when the library does. To repeat a comparison, give the names of its scenarios.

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

import confirmed_runs
import fidelity_report

ROOT = Path(__file__).resolve().parents[2]
NO_KAFKA, INTERRUPTED = 69, 130
# The number of scenarios that each comparison draws, and the seed of the draw.
DRAWS = {"scenarios": (40, 1), "clients": (30, 2)}


@dataclass
class Job:
    """One call of the program, whose result becomes `file`."""
    program: Path
    file: Path
    arguments: list

    def start(self):
        self.file.parent.mkdir(parents=True, exist_ok=True)
        command = [self.program, "--json", "--progress=none", *self.arguments,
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
                waiting[0].start()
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
    """Returns the names that each kind of measurement can use, and the caveats by id."""
    def listed(what: str):
        return json.loads(subprocess.run([program, "list", what, "--json"], check=True,
                                         stdout=subprocess.PIPE).stdout)
    library = listed("scenarios")["scenarios"]
    caveats = {each["id"]: each for each in listed("caveats")
               if ("cause_in" in each or each["kind"] == "model-gap")
               and not each.get("needs_real_nodes")}
    names = [each["name"] for each in library if each["subject"] != "on_kafka"]
    plans = [each["name"] for each in library if Path(each["path"]).parent.name == "open"]
    return {"scenarios": names, "clients": names, "findings": [*caveats, *plans],
            "caveats": caveats}


def verdict_of(job: Job):
    return json.loads(job.file.read_bytes())["output"] if job.file.exists() else None


def clock_option(options) -> list:
    return ["--real-time"] if options.real_time else []


def uses_client_features(job: Job) -> bool:
    """Returns true if the simulated run had a group, a transaction or a retried batch."""
    log = subprocess.run([job.program, "log", verdict_of(job)["folder"], "--json"], check=True,
                         stdout=subprocess.PIPE).stdout
    return any(b'"kind":"%s"' % kind in log for kind in
               (b"partition_assigned", b"transaction_began", b"producer_batch_retried"))


def real_job_for(model: Job, options):
    """Returns the job that is compared with a simulated run, or None if there is none."""
    name, verdict = model.arguments[1], verdict_of(model)
    if not verdict or (options.what == "clients" and not uses_client_features(model)):
        return None
    release = "3.9.2" if "ZooKeeper" in verdict["cluster"] else "4.4.0"
    target = (["--clients", "java:4.4.0"] if options.what == "clients" else
              ["--on", options.on or f"kafka:{release}", *clock_option(options)])
    return Job(options.program, model.file.with_stem("kafka"), ["run", name, *target])


def compare_drawn(names: list, options, on_end) -> list:
    """Shuffles the names, and runs them until enough scenarios have a verdict on both sides.
    Returns the jobs with real processes."""
    count, seed = DRAWS[options.what]
    names = sorted(names)
    random.Random(seed).shuffle(names)
    view = ["--clients-only"] if options.what == "scenarios" else []
    jobs = []
    while names and (missing := count - sum(bool(verdict_of(job)) for job in jobs)) > 0:
        models = [Job(options.program, options.out / options.what / name / "model.json",
                      ["run", name, *view]) for name in names[:missing]]
        del names[:missing]
        run_all(models, options, options.jobs)
        drawn = [job for model in models if (job := real_job_for(model, options))]
        run_all(drawn, options, options.jobs, on_end)
        jobs += drawn
    return jobs


def confirm_all(names: list, options, on_end) -> list:
    on = ["--on", options.on] if options.on else []
    jobs = [Job(options.program, options.out / "findings" / name / "kafka.json",
                ["confirm", name, *on, *clock_option(options), f"--runs={options.attempts}",
                 f"-j{options.jobs}"]) for name in names]
    run_all(jobs, options, 1, on_end)  # `assize confirm` runs its attempts side by side itself.
    return jobs


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["scenarios", "clients", "findings", "report"])
    parser.add_argument("names", nargs="*", metavar="NAME", help="default: all")
    parser.add_argument("-j", "--jobs", type=int, default=1, choices=range(1, 65), metavar="N",
                        help="real clusters at a time")
    parser.add_argument("--attempts", type=int, default=10,
                        help="the most seeds for each finding; default: 10")
    parser.add_argument("--real-time", action="store_true", help="run Kafka in real time")
    parser.add_argument("--limit", type=float, default=300, metavar="SECONDS",
                        help="stop a command that takes longer; default: 300")
    parser.add_argument("--again", action="store_true", help="replace the results that exist")
    parser.add_argument("--on", help="default: the release that the model follows")
    parser.add_argument("--program", type=Path, default=ROOT / "build/release/bin/assize")
    parser.add_argument("--out", type=Path, default=ROOT / "out/fidelity")
    parser.add_argument("--explanations", type=Path, default=ROOT / "docs/findings/fidelity.md",
                        help="the page that explains the differences")
    parser.add_argument("--confirmed", type=Path, default=confirmed_runs.FILE,
                        help="the file that stores the confirmed runs")
    options = parser.parse_intermixed_args()
    options.program = options.program.resolve()
    if not options.program.exists():
        parser.error(f"{options.program} does not exist; ./assize doctor builds it")
    if not options.explanations.is_file():
        parser.error(f"{options.explanations} does not exist")
    return options


def main():
    options = parse_options()
    known = subjects(options.program)

    def announce(job: Job) -> None:
        print(f"{job.file.parent.name}: exit code {job.process.returncode} after "
              f"{time.monotonic() - job.started:.0f} s", flush=True)

    jobs = []
    if options.what != "report":
        everything = known[options.what]
        if unknown := [name for name in options.names if name not in everything]:
            sys.exit(f"not among the {options.what}: {', '.join(unknown)}")
        measure = confirm_all if options.what == "findings" else compare_drawn
        jobs = measure(options.names or everything, options, announce)
    if options.what == "findings":
        for job in jobs:
            name = job.file.parent.name
            if name in known["caveats"] and (found := verdict_of(job)):
                confirmed_runs.record(name, found, options.confirmed)
    print(fidelity_report.report(options.out, options.explanations.read_text("utf-8")))
    if left := [job.file.parent.name for job in jobs if not job.file.exists()]:
        sys.exit(f"without a result: {', '.join(left)}")


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)
