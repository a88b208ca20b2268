#!/usr/bin/env python3
"""Scores the hunt by the share of a set of mutants that it finds: see README.md in this folder."""

import argparse
import fcntl
import hashlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import tomllib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
WORK = ROOT / "build/mutants"
# ccache compares paths relative to the root of a tree, so the copy has the layout of a clone.
TREE = WORK / "tree"
BUILD = TREE / "build/release"
PROGRAM = BUILD / "bin/assize"
HEADER = "tests/mutants/mutant.h"
NOT_BUILT = re.compile(r"\..*|build|out|docs|tests|__pycache__|.*\.md")
POLL_SECONDS = 0.1
FAILED = (1, 2, 5)  # The exit codes for a violation, unreadable records, and a crash of the model.
INTERRUPTED = 130

stopping = threading.Event()


class Unscored(Exception):
    """A step failed, so that a mutant is neither killed nor a survivor."""


class Child:
    """A process that is ended with its `with` block, and also if this script is killed."""

    def __init__(self, command: list, log: Path, **environment: str):
        inherited = {name: value for name, value in os.environ.items()
                     if not name.startswith("ASSIZE_MUTANT")}
        # In a group of its own it gets no Ctrl-C, which would look like the end of a hunt.
        with log.open("w") as output:
            self.process = subprocess.Popen(
                ["setpriv", "--pdeathsig", "TERM", *command], env=inherited | environment,
                stdin=subprocess.DEVNULL, stdout=output, stderr=output, process_group=0)
        self.cpu_seconds = 0.0  # With its own children; known after the block.

    def __enter__(self) -> "Child":
        return self

    def __exit__(self, *_) -> None:
        os.kill(self.process.pid, signal.SIGTERM)
        _, status, usage = os.wait4(self.process.pid, 0)
        self.process.returncode = os.waitstatus_to_exitcode(status)
        self.cpu_seconds = usage.ru_utime + usage.ru_stime

    def has_ended(self) -> bool:
        """Waits a moment first. Raises KeyboardInterrupt if the script has to stop."""
        if stopping.wait(POLL_SECONDS):
            raise KeyboardInterrupt
        flags = os.WEXITED | os.WNOHANG | os.WNOWAIT
        return os.waitid(os.P_PID, self.process.pid, flags) is not None


def run(command: list, log: Path, **environment: str) -> Child:
    with Child(command, log, **environment) as child:
        while not child.has_ended():
            pass
    return child


# --- The program with all mutants of a set.

def files_in(folder: Path) -> list[Path]:
    entries = [each for each in sorted(folder.iterdir()) if not NOT_BUILT.fullmatch(each.name)]
    return [file for each in entries for file in (files_in(each) if each.is_dir() else [each])]


def apply(patch: Path, sources: dict[str, bytes]) -> None:
    """Changes `sources` by the whole patch, or not at all."""
    text = patch.read_text(encoding="utf-8")
    paths = re.findall(r"^\+\+\+ b/(\S+)", text, flags=re.MULTILINE)
    with tempfile.TemporaryDirectory() as scratch:
        for path in sources.keys() & paths:
            Path(scratch, path).parent.mkdir(parents=True, exist_ok=True)
            Path(scratch, path).write_bytes(sources[path])
        # More fuzz would ignore all context, and insert lines by their number alone.
        done = subprocess.run(["patch", "--strip=1", "--fuzz=1", "--ignore-whitespace", "--force",
                               "--input", patch], cwd=scratch, capture_output=True, text=True)
        if done.returncode != 0:
            raise Unscored(f"the patch does not apply to {', '.join(paths)}")
        sources.update({path: Path(scratch, path).read_bytes() for path in paths})


def patched_sources(patches: list[Path]) -> tuple[dict[str, bytes], dict[str, str]]:
    """Returns the files of the copy by path, and the errors of patches by mutant."""
    original = {file.relative_to(ROOT).as_posix(): file.read_bytes()
                for file in [*files_in(ROOT), ROOT / HEADER]}
    sources, errors = dict(original), {}
    try:
        apply(HERE / "skip_runs.patch", sources)
    except Unscored as error:
        sys.exit(f"score.py: skip_runs.patch: {error}")
    for patch in patches:
        try:
            if f'mutant("{patch.stem}")' not in patch.read_text(encoding="utf-8"):
                raise Unscored(f'the patch has no guard mutant("{patch.stem}")')
            apply(patch, sources)
        except Unscored as error:
            errors[patch.stem] = str(error)
    for path, text in original.items():
        if sources[path] != text:
            sources[path] = f'#include "{HEADER}"\n'.encode() + sources[path]
    return sources, errors


def build(sources: dict[str, bytes], jobs: int) -> None:
    """Writes only the files that differ from the copy, so that ninja skips the others."""
    TREE.mkdir(exist_ok=True)
    for file in files_in(TREE):
        if file.relative_to(TREE).as_posix() not in sources:
            file.unlink()
    for path, text in sources.items():
        file = TREE / path
        if not file.exists() or file.read_bytes() != text:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(text)
    log = WORK / "build.log"
    print(f"building: {log}", file=sys.stderr)
    for command in (["cmake", "-S", TREE, "--preset", "release", "-D", "ASSIZE_BUILD_TESTS=OFF"],
                    ["ninja", "-C", BUILD, "-k0", f"-j{jobs}", "assize"]):
        if run(command, log).process.returncode != 0:
            sys.exit(f"{log.read_text()}score.py: {command[0]} failed")


# --- The hunt for one mutant.

def read_hunt(folder: Path) -> dict:
    file = folder / "hunt.json"
    return json.loads(file.read_text(encoding="utf-8")) if file.exists() else {"kinds": []}


def has_reached_its_end(result: dict) -> bool:
    return bool(result.get("runs")) and not result["interrupted"] and result["parts"][0]["ended"]


def list_seeds(hunt: list, folder: Path, jobs: int) -> Path:
    """Hunts without a mutant, unless that was done before. Returns a folder that has a file for
    each guard, with the seeds whose runs evaluate it. The file `cost` beside that folder has the
    CPU seconds of an average run."""
    if not (folder / "seeds").exists():
        shutil.rmtree(folder, ignore_errors=True)
        (folder / "seeds.part").mkdir(parents=True)
        print(f"hunting without a mutant: {folder / 'log'}", file=sys.stderr)
        child = run([*hunt, "-j", str(jobs), "--out", folder], folder / "log",
                    ASSIZE_MUTANT_SEEDS=str(folder / "seeds.part"))
        if not has_reached_its_end(read_hunt(folder)):
            sys.exit(f"score.py: the hunt did not reach its end: see {folder / 'log'}")
        (folder / "cost").write_text(str(child.cpu_seconds / read_hunt(folder)["runs"]))
        (folder / "seeds.part").rename(folder / "seeds")
    return folder / "seeds"


def holds_without_mutant(plan: str, hunt: list, folder: Path) -> bool:
    """Runs the plan as the corpus of a hunt, which judges it by the same options."""
    shutil.rmtree(folder, ignore_errors=True)
    (folder / "corpus").mkdir(parents=True)
    shutil.copy(plan, folder / "corpus")
    run([*hunt, "-j", "1", "--runs", "0", "--corpus", folder / "corpus", "--out", folder],
        folder / "log")
    result = read_hunt(folder)
    if result.get("replayed") != 1 or "stale" in result["corpus"]:
        raise Unscored(f"a plan could not be run without the mutant: see {folder / 'log'}")
    return not result["kinds"]


def hunt_for(name: str, hunt: list, seeds: Path, folder: Path) -> dict:
    shutil.rmtree(folder, ignore_errors=True)  # The corpus of an interrupted hunt would be run.
    folder.mkdir(parents=True)
    record = {"killed": False, "cpu_seconds": 0.0, "alarms": [],
              "cpu_seconds_of_run": float((seeds.parent / "cost").read_text())}
    # A systematic hunt could not even list its steps if all runs were skipped.
    if not (seeds / name).exists():
        return record | {"runs": read_hunt(seeds.parent)["runs"], "evaluated": 0}
    kill, alarms, has_ended = None, [], False
    with Child([*hunt, "-j", "1", "--out", folder], folder / "log", ASSIZE_MUTANT=name,
               ASSIZE_MUTANT_SEEDS=str(seeds)) as child:
        while not kill and not has_ended:
            has_ended = child.has_ended()
            result = read_hunt(folder)
            for kind in result["kinds"][len(alarms):]:
                if not kind["plan"]:
                    raise Unscored(f"a failure has no plan: see {folder / 'log'}")
                if holds_without_mutant(kind["plan"], hunt, folder / "without"):
                    kill = kind
                    break
                alarms.append(kind["signature"])
    record |= {"killed": bool(kill), "cpu_seconds": round(child.cpu_seconds, 1), "alarms": alarms}
    if kill:
        return record | {"runs": kill["first_run"], "guarantee": kill["property"],
                         "signature": kill["signature"], "plan": kill["plan"]}
    if not has_reached_its_end(result):
        raise Unscored(f"the hunt did not reach its end: see {folder / 'log'}")
    evaluated = len(set((seeds / name).read_text().split()))
    return record | {"runs": result["runs"], "evaluated": evaluated,
                     "over_limit": result["endings"].get("over limit", 0)}


# --- A mutant that removes the fix which a scenario tests.

def scenario_of(patch: Path) -> str | None:
    match = re.search(r"^Scenario: (\S+)$", patch.read_text(encoding="utf-8"), re.MULTILINE)
    return match and match[1]


def run_scenario(name: str, scenario: str, folder: Path) -> dict:
    folder.mkdir(parents=True, exist_ok=True)
    command = [PROGRAM, "run", scenario, "--out", folder]
    if run(command, folder / "without.log").process.returncode != 0:
        raise Unscored(f"{scenario} fails without the mutant: see {folder / 'without.log'}")
    child = run(command, folder / "log", ASSIZE_MUTANT=name)
    if child.process.returncode not in (0, *FAILED):
        raise Unscored(f"{scenario} has no verdict: see {folder / 'log'}")
    return {"killed": child.process.returncode != 0, "scenario": scenario, "runs": 1,
            "cpu_seconds": round(child.cpu_seconds, 1), "alarms": []}


# --- The results that were saved.

class Kept:
    """A file with one line of JSON for each mutant that was scored."""

    def __init__(self, file: Path, key: str):
        self.file, self.key, self.lock = file, key, threading.Lock()
        lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
        self.lines = [json.loads(line) for line in lines if line.strip()]
        self.records = {each["name"]: each for each in self.lines if each["key"] == key}
        if others := sum(each["key"] != key for each in self.lines):
            print(f"{file}: lines of other sources or options: {others}", file=sys.stderr)

    def add(self, name: str, record: dict) -> None:
        with self.lock:
            self.lines.append({"name": name, "key": self.key} | record)
            part = self.file.with_name(self.file.name + ".part")
            part.write_text("".join(json.dumps(each) + "\n" for each in self.lines))
            part.replace(self.file)


# --- The table.

COLUMNS = "{:<47} {:<12}{:>6}{:>8}  {}"


def row(name: str, record: dict) -> str:
    for key, words in (("error", "not scored"), ("left_out", "left out")):
        if key in record:
            return COLUMNS.format(name, words, "", "", record[key])
    notes = [record.get("guarantee") or record.get("scenario")
             or f"runs that evaluate the guard: {record['evaluated']}"]
    if record.get("over_limit"):
        notes.append(f"runs over a limit: {record['over_limit']}")
    if record["alarms"]:
        notes.append(f"alarms also without it: {len(record['alarms'])}")
    return COLUMNS.format(name, "killed" if record["killed"] else "survived", record["runs"],
                          record["cpu_seconds"], "; ".join(notes))


def print_table(records: dict[str, dict]) -> None:
    print(COLUMNS.format("mutant", "result", "runs", "CPU s", "guarantee or scenario"))
    for name, record in sorted(records.items()):
        print(row(name, record))
    alarms = {alarm for record in records.values() for alarm in record.get("alarms", [])}
    if doubtful := [name for name, each in records.items() if each.get("signature") in alarms]:
        print(f"\nkilled with the signature of an alarm without a mutant: {', '.join(doubtful)}")
    scored, left_out, errors = ([each[key] for each in records.values() if key in each]
                                for key in ("killed", "left_out", "error"))
    share = f" ({100 * sum(scored) / len(scored):.1f}%)" if scored else ""
    print(f"\nscore: {sum(scored)} of {len(scored)} killed{share}; {len(left_out)} left out; "
          f"{len(errors)} not scored")
    # A user's hunt cannot skip runs, so each run counts with the cost of an average one.
    hunted = [each for each in records.values() if "cpu_seconds_of_run" in each]
    if minutes := sum(each["runs"] * each["cpu_seconds_of_run"] for each in hunted) / 60:
        print(f"speed: {sum(each['killed'] for each in hunted) / minutes:.3g} killed per CPU "
              f"minute, in {minutes:.1f} minutes if no run is skipped")


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     epilog="Options after -- are passed to assize hunt.")
    parser.add_argument("set", help="a folder of patches beside this script, such as first")
    parser.add_argument("--runs", type=int, default=6000, help="for each mutant; default: 6000")
    parser.add_argument("--seed", type=int, default=1, help="the first seed; default: 1")
    parser.add_argument("-j", "--jobs", type=int, default=len(os.sched_getaffinity(0)),
                        help="compilers, then mutants at a time; default: all cores")
    parser.add_argument("--only", nargs="+", metavar="NAME", help="score only these mutants")
    parser.add_argument("--keep", type=Path, metavar="FILE",
                        help="save each result there, and skip the mutants that it has")
    parser.add_argument("--check", action="store_true", help="only test that the patches apply")
    own = arguments.index("--") if "--" in arguments else len(arguments)
    options = parser.parse_args(arguments[:own])
    if options.keep and not options.keep.parent.is_dir():
        parser.error(f"--keep: {options.keep.parent} is not a folder")
    options.for_hunt = arguments[own + 1:]
    options.patches = sorted((HERE / options.set).glob("*.patch"))
    if not options.patches:
        parser.error(f"{HERE / options.set} has no NAME.patch")
    if min(options.runs, options.jobs) < 1:
        parser.error("--runs and -j are numbers from 1")
    reasons = HERE / options.set / "left_out.toml"
    try:
        options.left_out = tomllib.loads(reasons.read_text()) if reasons.exists() else {}
    except tomllib.TOMLDecodeError as error:
        parser.error(f"{reasons}: {error}")
    for place, names in (("--only", options.only or []), (reasons, options.left_out)):
        if unknown := set(names) - {patch.stem for patch in options.patches}:
            parser.error(f"{place}: the set has no patch for {', '.join(sorted(unknown))}")
    return options


def main(options: argparse.Namespace) -> int:
    sources, errors = patched_sources(options.patches)
    for name, error in errors.items():
        print(f"{name}: {error}", file=sys.stderr)
    if options.check:
        print(f"{len(options.patches) - len(errors)} of {len(options.patches)} patches apply")
        return 1 if errors else 0

    hunt = [PROGRAM, "hunt", "--runs", str(options.runs), "--seed", str(options.seed),
            "--no-shrink", *options.for_hunt]
    scenarios = {patch.stem: scenario_of(patch) for patch in options.patches}
    # Results of other sources or options are in another folder, so that no score mixes them.
    key = hashlib.sha256(repr((sources, hunt[1:], scenarios)).encode()).hexdigest()[:8]
    results = WORK / f"{Path(options.set).name}-{key}"
    results.mkdir(parents=True, exist_ok=True)
    try:
        fcntl.flock(os.open(WORK / "lock", os.O_CREAT), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        sys.exit(f"score.py: another score.py is using {WORK}")
    kept = Kept(options.keep or results / "results.jsonl", key)
    known = (kept.records | {name: {"error": error} for name, error in errors.items()}
             | {name: {"left_out": reason} for name, reason in options.left_out.items()})
    names = list(dict.fromkeys(options.only or scenarios))
    print(f"results: {results}", file=sys.stderr)
    if remaining := [name for name in names if name not in known]:
        build(sources, options.jobs)
    needs_hunt = any(not scenarios[name] for name in remaining)
    seeds = list_seeds(hunt, results / "unmodified", options.jobs) if needs_hunt else None

    def record_of(name: str) -> dict:
        if name in known:
            return known[name]
        try:
            record = (run_scenario(name, scenarios[name], results / name) if scenarios[name]
                      else hunt_for(name, hunt, seeds, results / name))
        except Unscored as error:
            return {"error": str(error)}
        kept.add(name, record)
        print(row(name, record), file=sys.stderr)
        return record

    with ThreadPoolExecutor(options.jobs) as pool:
        try:
            records = dict(zip(names, pool.map(record_of, names)))
        finally:
            stopping.set()
    print_table(records)
    return int(any("error" in each or ("scenario" in each and not each["killed"])
                   for each in records.values()))


if __name__ == "__main__":
    for each_signal in (signal.SIGINT, signal.SIGTERM):
        signal.signal(each_signal, signal.default_int_handler)
    try:
        sys.exit(main(parse(sys.argv[1:])))
    except KeyboardInterrupt:
        print("score.py: interrupted; the same command goes on", file=sys.stderr)
        sys.exit(INTERRUPTED)
