#!/usr/bin/env python3
"""Profiles the program, and writes the sources that are worth optimising to hot_sources.txt.

    cmake/hot_sources.py

It builds the preset `profile`, and needs the packages linux-perf and llvm-19
(docs/internals/building.md#which-code-is-optimised).
"""

import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
BUILD = ROOT / "build/profile"
PROGRAM = BUILD / "bin/assize"
LIST = ROOT / "cmake/hot_sources.txt"

# Commands of the program, each with its weight. The swarm reaches most of the model and of the
# checkers. The seeds differ from those with which we measure the speed.
TRAINING = {
    "hunt --runs 300 --seed 5000 --budget 1h --no-shrink": 1.0,
    "hunt leader_crash exactly_once_pipeline --runs 40 --seed 5000 --budget 1h": 0.2,
    "serve --port 0 -- sh -c 'seq -f %0100.0f 1000000 | kcat -P -t load -X batch.size=16384"
    " -b $KAFKA_BOOTSTRAP_SERVERS && kcat -C -e -t load -b $KAFKA_BOOTSTRAP_SERVERS'": 0.5,
    "run acks_one_loses": 0.05,
    "run crash_between_commits": 0.05,
    "run exactly_once_pipeline": 0.1,
    "run stale_replica_elected": 0.05,
    # A long run, a large cluster, and the commands that read a run folder.
    "run coordinator_crash --set phases.faults=15m --set producer.0.rate=20": 0.2,
    "run rolling_restart --set topic.0.partitions=1500 --set producer.0.count=20"
    " --max-rerun-events 0": 0.2,
    'run leader_freezes --max-rerun-events 0; "$ASSIZE" timeline out/latest -o run.html;'
    ' "$ASSIZE" log out/latest; "$ASSIZE" check out/latest/history.jsonl': 0.1,
}
# A small hot source must get several samples, or chance decides whether it stays hot.
SAMPLES_PER_SECOND = 4999
# The hot sources that the profile cannot find.
UNSEEN = {
    # These instantiate the handlers that a Router calls, whose time is counted for sim/trace.cpp.
    "checkers/check.cpp",
    "checkers/explain/causes/causes.cpp",
    "checkers/explain/sufficiency/sufficient_causes.cpp",
    "checkers/invariants/white_box.cpp",
    # The training has no service.
    "scenarios/serve/gateway/service_links.cpp",
    "scenarios/serve/sockets/service_commands.cpp",
    "scenarios/serve/sockets/service_relay.cpp",
}
# Optimised code is about this many times faster.
SPEEDUP = 8
# A source is hot if optimising it saves this share of the training's time for each kB of its text.
# We add one kB, because even a small source instantiates templates.
MIN_SAVING_PER_KB = 0.0001


def output_of(*command: object, **options: object) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, **options).stdout


def sample_stacks(arguments: str) -> list[list[str]]:
    """Runs the program. Returns the addresses of each sampled call stack, the innermost first."""
    with tempfile.TemporaryDirectory() as folder:
        record = f"perf record -q -N -g -F {SAMPLES_PER_SECOND} -e cpu-clock:u"
        done = subprocess.run(f'{record} "$ASSIZE" {arguments}', shell=True, cwd=folder,
                              env=os.environ | {"ASSIZE": str(PROGRAM)}, stdout=subprocess.DEVNULL)
        if done.returncode not in (0, 1, 2):  # Any verdict is good for the training.
            done.check_returncode()
        text = output_of("perf", "script", "--no-inline", "-F", "ip,dso", cwd=folder)
    return [re.findall(r"(\w+) \(.*/assize\)", sample) for sample in text.split("\n\n")]


def sources_at(addresses: list[str]) -> dict[str, str]:
    """Returns the innermost source at each address. Code of headers alone has no source."""
    # perf prints offsets in the file, and the code is mapped at another address.
    offset, start = re.search(r"LOAD +(\w+) (\w+) .* R E",
                              output_of("readelf", "-lW", PROGRAM)).groups()
    shift = int(start, 16) - int(offset, 16)
    text = output_of("llvm-symbolizer-19", "--functions=none", f"--obj={PROGRAM}",
                     input="\n".join(hex(int(each, 16) + shift) for each in addresses))
    found = (re.search(r"^.*\.cpp(?=:)", each, re.MULTILINE) for each in text.split("\n\n"))
    return {address: os.path.normpath(each[0]) for address, each in zip(addresses, found) if each}


def samples_by_source(arguments: str) -> Counter:
    """Counts the time of templates and inline functions for the source that called them."""
    stacks = sample_stacks(arguments)
    sources = sources_at(sorted({address for stack in stacks for address in stack}))
    samples = Counter(next(filter(None, map(sources.get, stack)), None) for stack in stacks)
    del samples[None]
    return samples


def include_path(source: str) -> str:
    return source.removeprefix(f"{BUILD}/generated/").removeprefix(f"{ROOT}/")


def savings(samples: Counter, hot: set[str]) -> dict[str, float]:
    """Returns the time that optimising each source saves, as a share of the optimised time."""
    optimised = {source: count if include_path(source) in hot else count / SPEEDUP
                 for source, count in samples.items()}
    total = sum(optimised.values())
    return {source: count * (SPEEDUP - 1) / total for source, count in optimised.items()}


def main():
    subprocess.run(["cmake", "--preset", "profile"], cwd=ROOT, check=True)
    subprocess.run(["cmake", "--build", "--preset", "profile"], cwd=ROOT, check=True)
    hot = set(LIST.read_text().splitlines())
    saved = Counter()
    for arguments, weight in TRAINING.items():
        print(f"assize {arguments}", flush=True)
        for source, share in savings(samples_by_source(arguments), hot).items():
            saved[source] += weight * share
    chosen = sorted(UNSEEN | {
        include_path(source) for source, share in saved.items()
        if share >= MIN_SAVING_PER_KB * (os.path.getsize(source) / 1000 + 1)})
    LIST.write_text("\n".join(["# Written by cmake/hot_sources.py.", *chosen, ""]))
    print(f"{len(chosen)} sources are hot, and {len(set(chosen) - hot)} of them are new")


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"hot_sources.py: {error}")
