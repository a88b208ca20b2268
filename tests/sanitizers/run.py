#!/usr/bin/env python3
"""Runs the whole program under the sanitizers, and fails if any of them reports an error.

    tests/sanitizers/run.py [PART...] [--fuzz-seconds N]

Each part builds the preset that it needs. By default all parts run; docs/internals/building.md
describes them. The reports are kept in build/sanitizers.
"""

import argparse
import os
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "cmake"))
from build_jobs import build_jobs

OUT = ROOT / "build/sanitizers"
REPORTS = OUT / "reports"
KNOWN_LEAKS = ROOT / "tests/sanitizers/library_leaks.txt"
UNSEEN_LOCKS = ROOT / "tests/sanitizers/library_threads.txt"
# The exit codes of a run that reached a verdict (scenarios/run/exit_code.h).
VERDICTS = range(5)
# A sanitized run is about ten times slower, so the throughput scenarios get a lower rate.
SHORT_RUN = {"throughput": ["--set", "producer.0.rate=1000"]}
THREADED_TESTS = "^serve_(ctl|feed|fixture|http|monitor|page|steering)(_slow)?$"


def call(*command: object, **options: object) -> int:
    return subprocess.run([str(word) for word in command], cwd=ROOT, check=False,
                          stdin=subprocess.DEVNULL, **options).returncode


def build(preset: str, *targets: str) -> Path:
    """Builds targets of a preset, and returns the folder of its programs."""
    if call("cmake", "--preset", preset, stdout=subprocess.DEVNULL) or call(
            "cmake", "--build", f"build/{preset}", "--target", *targets):
        sys.exit(f"the preset {preset} does not build")
    return ROOT / "build" / preset / "bin"


def ctest(preset: str, *selection: str) -> bool:
    return call("ctest", "--test-dir", f"build/{preset}", "--output-on-failure", "--no-tests=error",
                "--parallel", build_jobs(), *selection) == 0


def for_all(check, items) -> bool:
    with ThreadPoolExecutor(build_jobs()) as pool:
        results = list(pool.map(check, items))
    print(f"{sum(results)} of {len(results)} passed")
    return bool(results) and all(results)


def logged(name: str, expected, *command: object) -> bool:
    """Runs a command with its output in a file. Returns true if its exit code is expected."""
    log = OUT / f"{name}.log"
    with log.open("w") as output:
        code = call(*command, stdout=output, stderr=output)
    if code not in expected:
        print(f"exit code {code} from {' '.join(map(str, command))}; see {log}", flush=True)
    return code in expected


def library(_) -> bool:
    program = build("asan", "assize") / "assize"

    def run(scenario: Path) -> bool:
        out = OUT / scenario.stem
        passed = logged(scenario.stem, VERDICTS, program, "run", scenario, "--out", out,
                        *SHORT_RUN.get(scenario.parent.name, []))
        shutil.rmtree(out, ignore_errors=True)
        return passed

    scenarios = sorted((ROOT / "scenarios/library").rglob("*.toml"))
    return for_all(run, [each for each in scenarios if each.parent.name != "on_kafka"])


def swarm(_) -> bool:
    return logged("swarm", [0], build("asan", "assize") / "assize", "hunt", "--runs", 200,
                  "--budget", "2h", "--seed", "commit", "--no-shrink", "--out", OUT / "swarm")


def corpora(_) -> bool:
    build("asan", "fuzz_tests", "fuzz_slow_tests")
    return ctest("asan", "--label-regex", "^fuzz")


def serve(_) -> bool:
    build("asan", "assize")
    return ctest("asan", "--label-regex", "^serve")


def threads(_) -> bool:
    build("tsan", "assize")
    return ctest("tsan", "--tests-regex", THREADED_TESTS)


def fuzz(options: argparse.Namespace) -> bool:
    programs = build("fuzz", "fuzz_tests", "fuzz_slow_tests")

    def search(corpus: Path) -> bool:
        found = OUT / f"{corpus.name}_found"
        found.mkdir()
        return logged(f"{corpus.name}_fuzz", [0], programs / f"{corpus.name}_fuzz", found, corpus,
                      f"-max_total_time={options.fuzz_seconds}", "-timeout=60",
                      f"-artifact_prefix={OUT}/{corpus.name}-")

    return for_all(search, sorted((ROOT / "tests/fuzz/corpus").iterdir()))


PARTS = {part.__name__: part for part in (library, swarm, corpora, serve, threads, fuzz)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("parts", nargs="*", metavar="PART", help=", ".join(PARTS))
    parser.add_argument("--fuzz-seconds", type=int, default=600, metavar="N",
                        help="the time for each fuzz target (default: 600)")
    options = parser.parse_args()
    for name in set(options.parts) - set(PARTS):
        parser.error(f"unknown part '{name}'; expected one of {', '.join(PARTS)}")

    shutil.rmtree(OUT, ignore_errors=True)
    REPORTS.mkdir(parents=True)
    # Reports go to files, so that one counts even if a test ignores the process that wrote it.
    for sanitizer in ("ASAN", "UBSAN", "TSAN"):
        os.environ[f"{sanitizer}_OPTIONS"] = f"log_path={REPORTS}/report:exitcode=99"
    os.environ["UBSAN_OPTIONS"] += ":print_stacktrace=1"
    os.environ["TSAN_OPTIONS"] += f":suppressions={UNSEEN_LOCKS}"
    os.environ["LSAN_OPTIONS"] = f"suppressions={KNOWN_LEAKS}:print_suppressions=0"

    failed = []
    for name in options.parts or PARTS:
        print(f"== {name}", flush=True)
        if not PARTS[name](options):
            failed.append(name)
    reports = sorted(REPORTS.iterdir())
    for report in reports:
        print(f"== {report}\n{report.read_text(errors='replace')}")
    print(f"{len(reports)} sanitizer reports; failed parts: {', '.join(failed) or 'none'}")
    return 1 if failed or reports else 0


if __name__ == "__main__":
    sys.exit(main())
