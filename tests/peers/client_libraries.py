#!/usr/bin/env python3
"""Hunts the programs of docs/examples/libraries, and prints a report of the failures.

    client_libraries.py ASSIZE [LIBRARY[=VERSION]...] [OPTION...] [-- OPTIONS OF THE HUNTS]

    client_libraries.py build/release/bin/assize -- --budget 10m
    client_libraries.py build/release/bin/assize sarama=1.47.0 --program shop

A failure counts as a finding only if it matches an entry of client_libraries.toml. The exit code is
1 if any other failure occurs, or if a program could not be installed or checked.
"""

import argparse
import json
import re
import shlex
import shutil
import subprocess
import sys
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

from kafka_jars import HERE
from library_cache import EXAMPLES, LIBRARIES, Library, NotInstalled

ROOT = HERE.parents[1]
PROGRAMS = ["shop", "billing", "invoicing"]
FINDINGS = tomllib.loads((HERE / "client_libraries.toml").read_text(encoding="utf-8"))["finding"]


@dataclass
class Hunt:
    library: Library
    version: str
    program: str
    result: dict = field(default_factory=dict)  # The content of hunt.json.
    problem: str = ""  # The reason why the hunt proves nothing.

    @property
    def name(self) -> str:
        return f"{self.library.title} {self.version}"

    def findings(self) -> list[dict]:
        """Returns the reviewed findings of this version and program, whether or not they recur."""
        return [each for each in FINDINGS if self.version in each["versions"]
                and (each["library"], each["program"]) == (self.library.name, self.program)]

    def failures(self, finding: dict | None) -> list[dict]:
        """Returns the kinds of failure that match `finding`, or that match no finding if None."""
        return [kind for kind in self.result.get("kinds", []) if finding is
                next((each for each in self.findings() if matches(each, kind)), None)]


def matches(finding: dict, kind: dict) -> bool:
    evidence = kind.get("responsible", {}).get("evidence", "")
    symptom = f"{kind['property']}: {kind['summary']}; {kind['observed']}; {evidence}"
    return bool(re.search(finding["symptom"], symptom)
                and re.search(finding["trigger"], "\n".join(kind.get("fault_lines", [])))
                and ("output" not in finding or re.search(finding["output"], output_of(kind))))


def output_of(kind: dict) -> str:
    """Returns what the failed session has printed, or nothing if the hunt has not kept it."""
    try:
        return Path(kind["run"], "output.txt").read_text(encoding="utf-8", errors="replace")
    except (KeyError, OSError):
        return ""


def run(hunt: Hunt, arguments: argparse.Namespace, options: list[str]):
    """Fills in the result or the problem of `hunt`."""
    out = arguments.out / f"{hunt.library.name}-{hunt.version}" / hunt.program
    ended = out / "ended.json"
    earlier = json.loads(ended.read_text()) if arguments.resume and ended.exists() else {}
    if earlier.get("options") == options:
        code = earlier["code"]
    else:
        try:
            program = hunt.library.command(hunt.version, hunt.program)
        except NotInstalled as error:
            print(error, file=sys.stderr)
            hunt.problem = "the program could not be installed or built"
            return
        shutil.rmtree(out, ignore_errors=True)  # An old corpus would be replayed.
        out.mkdir(parents=True)
        alone = hunt.program == "invoicing" and not hunt.library.fences_by_generation
        command = [arguments.assize, "hunt", str(EXAMPLES / f"{hunt.program}.toml"), "--out",
                   str(out), *(["--set", "app.copies=1"] if alone else []), *options, "--",
                   *program]
        print("$", shlex.join(command), flush=True)
        code = subprocess.run(command, check=False).returncode
    if (out / "hunt.json").exists():
        hunt.result = json.loads((out / "hunt.json").read_text(encoding="utf-8"))
    is_complete = hunt.result.get("completed") and not hunt.result["interrupted"]
    if is_complete and not hunt.result["errors"] and code == (1 if hunt.result["kinds"] else 0):
        ended.write_text(json.dumps({"options": options, "code": code}))
    else:
        hunt.problem = f"the hunt was incomplete (exit code {code})"


def report_of(hunt: Hunt) -> list[str]:
    """Returns a line with the totals of a hunt, and each kind of failure with its faults."""
    endings = hunt.result.get("endings", {})
    runs, held, failed = sum(endings.values()), endings.get("held", 0), endings.get("violated", 0)
    lines = [f"{hunt.name}, {hunt.program}: {runs} runs, {held} held, {failed} failed, "
             f"{runs - held - failed} undecided"]
    lines += [f"  {hunt.problem}"] if hunt.problem else []
    lines += [f"  known cause: {each}" for each in hunt.result.get("caveats", {})]
    for finding in (*hunt.findings(), None):
        for kind in hunt.failures(finding):
            lines.append(f"  {finding['id'] if finding else 'NOT REVIEWED'}: seed "
                         f"{kind['seeds'][0]} violated {kind['property']}: {kind['summary']}")
            lines += [f"    {line}" for line in kind.get("fault_lines", [])]
    return lines


def choice(text: str) -> tuple[Library, str]:
    name, separator, version = text.partition("=")
    if name not in LIBRARIES:
        raise argparse.ArgumentTypeError(f"{name} is not one of {', '.join(LIBRARIES)}")
    if separator and not re.fullmatch(r"\d[\w.-]*", version):
        raise argparse.ArgumentTypeError(f"write a version as in {name}={LIBRARIES[name].version}")
    return LIBRARIES[name], version or LIBRARIES[name].version


def main(words: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("assize", help="the program")
    parser.add_argument("libraries", nargs="*", type=choice, metavar="LIBRARY[=VERSION]",
                        help=f"{', '.join(LIBRARIES)} (default: all)")
    parser.add_argument("--program", action="append", choices=PROGRAMS, help="default: all")
    parser.add_argument("--out", type=Path, default=ROOT / "out/client-libraries",
                        help="the folder for the hunts (default: out/client-libraries)")
    parser.add_argument("--page", type=Path, help="also write the report to this file")
    parser.add_argument("--resume", action="store_true",
                        help="keep the hunts in the --out folder that ended with the same options")
    split = words.index("--") if "--" in words else len(words)
    arguments, options = parser.parse_args(words[:split]), words[split + 1:] or ["--budget=5m"]
    if not shutil.which(arguments.assize):
        parser.error(f"{arguments.assize} is not a program")

    hunts = [Hunt(library, version, program)
             for library, version in arguments.libraries or map(choice, LIBRARIES)
             for program in arguments.program or PROGRAMS]
    for hunt in hunts:
        run(hunt, arguments, options)
    report = "".join(f"{line}\n" for hunt in hunts for line in report_of(hunt))
    print(report, end="")
    if arguments.page:
        arguments.page.parent.mkdir(parents=True, exist_ok=True)
        arguments.page.write_text(report, encoding="utf-8")

    bad = [each for each in hunts if each.problem or each.failures(None)]
    for hunt in bad:
        print(f"FAILED: {hunt.name}, {hunt.program}: {hunt.problem or 'a failure is not reviewed'}")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
