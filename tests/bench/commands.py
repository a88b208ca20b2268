#!/usr/bin/python3
"""`./assize bench commands`: the CPU time and the memory of each command, as a user calls it.

With --before, an earlier program takes turns with this one, and each row also has the median of the
ratios of their CPU times (docs/internals/benchmarks.md).
"""

import argparse
import json
import os
import shlex
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
ALONE = "--max-rerun-events 0"
HUNT = "-j1 --no-shrink"  # With --budget, random runs would follow the last systematic case.
LOSS = f"assize run acks_one_loses {ALONE}"
PRODUCE = "serve --port 0 -- sh -c 'seq -f %0100.0f {} | kcat -P -t t -b $KAFKA_BOOTSTRAP_SERVERS'"
PYTEST = f"{sys.executable} -B -m pytest -q -p assize.pytest_plugin --basetemp runs"

# The last command of a row is timed. The commands before it prepare its input.
ROWS = {
    "swarm": [f"assize hunt --seed 1 --runs 400 {HUNT}"],
    "hour": [f"assize run hour.toml {ALONE}"],
    "leader_crash": [f"assize run leader_crash {ALONE}"],
    "systematic": ["assize init", f"assize hunt scenario.toml --systematic {HUNT}"],
    "audit": ["assize audit server.properties producer.properties --runs 4 -j1 --budget 1h"],
    "wide": [f"assize run wide.toml {ALONE}"],
    # Second inputs of the same kinds. Do not tune the program for them.
    "swarm_second": [f"assize hunt --seed 770001 --runs 200 {HUNT}"],
    "hour_second": [f"assize run hour_second.toml {ALONE}"],
    "leader_crash_second": [f"assize run auto_commit_repeats {ALONE}"],
    "systematic_second": [f"assize hunt short.toml --systematic {HUNT}"],
    "audit_second": ["assize audit five.properties producer.properties --runs 4 -j1 --budget 1h"],
    "wide_second": [f"assize run wide_second.toml {ALONE}"],
    # The growth with the size of the cluster.
    "topics_200": [f"assize run topics_200.toml {ALONE}"],
    "topics_2000": [f"assize run topics_2000.toml {ALONE}"],
    "partitions_300": [f"assize run partitions_300.toml {ALONE}"],
    "partitions_30000": [f"assize run partitions_30000.toml {ALONE}"],
    # The other commands, with a small and a large input if they have an input.
    "init": ["assize init"],
    "list": ["assize list scenarios"],
    "doctor": ["assize doctor"],
    "experiments": ["assize run acks_one_loses"],
    "experiments_large": ["assize run outage_outlasts_producer"],
    "sweep": ["assize sweep leader_crash --vary producer.0.config.acks=1,all"],
    "sweep_large": ["assize sweep leader_crash --vary producer.0.rate=100,200,400,800"],
    "shrink": [LOSS, "assize shrink out/latest"],
    "corpus": [LOSS, "assize corpus add out/latest", "assize corpus verify"],
    **{f"{name}{size}": [run, f"assize {command}"]
       for name, command in {"replay": "replay out/latest", "log": "log out/latest",
                             "timeline": "timeline out/latest -o picture.svg",
                             "check": "check out/latest/history.jsonl"}.items()
       for size, run in {"": LOSS, "_large": f"assize run busy.toml {ALONE}"}.items()},
    "serve": ["assize " + PRODUCE.format(1000)],
    "serve_large": ["assize " + PRODUCE.format(1_000_000)],
    "ctl": ["assize serve --port 0 -- sh -c 'for i in $(seq 20); do assize ctl status; done; "
            "echo x | kcat -P -t t -b $KAFKA_BOOTSTRAP_SERVERS'"],
    "pytest": [f"{PYTEST} test_1.py"],
    "pytest_large": [f"{PYTEST} test_50.py"],
}


def scenario(seconds, *, brokers=3, topics=1, partitions=3, producers=1, rate=10, more=""):
    """Each producer writes to a topic of its own."""
    tables = "".join(f'[[topic]]\nname = "t{each}"\npartitions = {partitions}\n'
                     'config = { "min.insync.replicas" = 2 }\n' for each in range(topics))
    tables += "".join(f'[[producer]]\ntopic = "t{each}"\nrate = {rate}\nkeys = 1000\n'
                      for each in range(producers))
    return f'cluster.brokers = {brokers}\nphases.faults = "{seconds}s"\n{tables}{more}'


def group(topics=1):
    return f'[[consumer]]\ngroup = "g"\ntopics = {[f"t{each}" for each in range(topics)]}\n'


def fault(at, action, seconds):
    return f'[[fault]]\nat = "{at}s"\n{action}\nfor = "{seconds}s"\n'


CRASH = 'crash = "broker-1"'
FILES = {
    "hour.toml": scenario(3600, more=group() + fault(1800, CRASH, 60)),
    "wide.toml": scenario(30, brokers=12, topics=60, partitions=50, producers=60,
                          more=fault(5, CRASH, 15)),
    "hour_second.toml": scenario(3000, brokers=4, partitions=6, rate=12,
                                 more=group() + fault(600, 'pause = "broker-2"', 30)),
    "wide_second.toml": scenario(40, brokers=9, topics=40, partitions=60, producers=40, rate=15,
                                 more=fault(10, 'crash = "broker-4"', 20)),
    "short.toml": scenario(10, partitions=2, rate=15, more=group()),
    "five.properties": "node.id=1\nprocess.roles=broker,controller\nlog.dirs=/var/lib/kafka\n"
                       "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093,4@d:9093,5@e:9093\n"
                       "controller.listener.names=CONTROLLER\nmin.insync.replicas=2\n"
                       "listeners=PLAINTEXT://:9092,CONTROLLER://:9093\nnum.partitions=2\n"
                       "default.replication.factor=3\n",
    "busy.toml": scenario(60, rate=1000, more=group() + fault(5, CRASH, 15)),
    **{f"topics_{n}.toml": scenario(5, topics=n, partitions=1, rate=50, more=group(n))
       for n in (200, 2000)},
    **{f"partitions_{n}.toml": scenario(5, partitions=n, rate=50, more=group())
       for n in (300, 30_000)},
    **{f"test_{n}.py": f"import pytest\n@pytest.mark.parametrize('_', range({n}))\n"
                       "def test_nothing(_, kafka): pass\n" for n in (1, 50)},
}


def cost_of(commands: list[str], program: str, codes=(0, 1)) -> tuple[float, float]:
    """Returns the CPU seconds of the last command, and the MiB of its largest process."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in FILES.items():
            Path(folder, name).write_text(text)
        shutil.copytree(HERE / "audit_example", folder, dirs_exist_ok=True)
        Path(folder, "bin").mkdir()
        Path(folder, "bin/assize").symlink_to(program)
        environment = os.environ | {
            "PATH": f"{folder}/bin:{os.environ['PATH']}", "ASSIZE_PROGRAM": program,
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTHONPATH": str(HERE / "python")}
        for command in commands:
            # A child inherits our peak of memory, so a long output must stay in a file.
            output = Path(folder, "output.txt")
            with output.open("wb") as file, subprocess.Popen(
                    shlex.split(command), cwd=folder, env=environment, stdout=file,
                    stderr=subprocess.STDOUT) as process:
                _, status, usage = os.wait4(process.pid, 0)
                process.returncode = os.waitstatus_to_exitcode(status)
            # Only a verdict shows that the command has done its work.
            if process.returncode not in (codes if command.startswith("assize") else (0,)):
                print(f"{output.read_text(errors='replace')}{program}: `{command}` ended with "
                      f"{process.returncode}", file=sys.stderr)
                sys.exit(70)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def figures_of(commands: list[str], options) -> dict:
    programs = [options.before, options.program] if options.before else [options.program]
    rounds = [[cost_of(commands, each) for each in programs] for _ in range(options.pairs)]
    figures = {"cpu_s": statistics.median(each[-1][0] for each in rounds),
               "rss_mib": statistics.median(each[-1][1] for each in rounds)}
    if options.before:
        figures["cpu_to_before"] = statistics.median(new[0] / old[0] for old, new in rounds)
    return figures


def figures_of_library(options) -> dict:
    """Runs each scenario once. A median does not need the end of the long runs."""
    programs = [options.before, options.program] if options.before else [options.program]
    listing = subprocess.check_output([programs[0], "list", "scenarios", "--json"])
    names = [each["name"] for each in json.loads(listing)["scenarios"]
             if each["subject"] != "on_kafka"]
    costs = [[cost_of([f"assize run {name} --max-wall 3s"], each, codes=(0, 1, 2))
              for each in programs] for name in names]
    medians = [statistics.median(cpu for cpu, _ in column) for column in zip(*costs)]
    figures = {"cpu_s": medians[-1], "rss_mib": statistics.median(each[-1][1] for each in costs)}
    if options.before:
        figures["cpu_to_before"] = medians[1] / medians[0]
    return figures


def main():
    names = [*ROWS, "library"]
    parser = argparse.ArgumentParser(prog="./assize bench commands", description=__doc__)
    parser.error = lambda message: parser.exit(64, f"assize: {message}\n")
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--before", type=os.path.abspath, metavar="PROGRAM")
    parser.add_argument("--pairs", type=int, default=3)
    parser.add_argument("--only", type=lambda text: text.split(","), default=names)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    if options.pairs < 1:
        parser.error("--pairs is a number from 1")
    if not set(options.only) <= set(names):
        parser.error(f"the rows of --only are {', '.join(names)}")
    if options.before and not os.access(options.before, os.X_OK):
        parser.error(f"--before is {options.before}, which is not a program")

    figures = {}
    for name in options.only:
        row = figures[name] = (figures_of(ROWS[name], options) if name in ROWS
                               else figures_of_library(options))
        if not options.json:
            ratio = f"{row['cpu_to_before']:8.2f} of before" if options.before else ""
            print(f"{name:<20}{row['cpu_s']:8.2f} s{row['rss_mib']:7.0f} MiB{ratio}", flush=True)
    if options.json:
        print(json.dumps(figures))


if __name__ == "__main__":
    main()
