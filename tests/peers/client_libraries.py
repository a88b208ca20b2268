#!/usr/bin/env python3
"""Hunts the programs of docs/examples/libraries, and writes docs/findings/client-libraries.md.

    client_libraries.py ASSIZE [LIBRARY[=VERSION]...] [OPTION...] [-- OPTIONS OF THE HUNTS]

    client_libraries.py build/release/bin/assize -- --budget 10m
    client_libraries.py build/release/bin/assize sarama=1.47.0 --program shop

A failure counts as a finding only if it matches an entry of client_libraries.toml. The exit code is
1 if any other failure occurs, or if a program could not be installed or checked.
"""

import argparse
import datetime
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import textwrap
import tomllib
from dataclasses import dataclass, field
from pathlib import Path

from kafka_jars import HERE
from library_cache import EXAMPLES, LIBRARIES, Library, NotInstalled

ROOT = HERE.parents[1]
PAGE = ROOT / "docs/findings/client-libraries.md"
CAVEATS, GUIDE = (os.path.relpath(ROOT / page, PAGE.parent)
                  for page in ("docs/reference/caveats.md", "docs/guides/applications.md"))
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


def paragraph(text: str) -> str:
    return textwrap.fill(" ".join(text.split()), 100, break_long_words=False,
                         break_on_hyphens=False)


def plan(lines: list[str]) -> str:
    return "```toml\nfault = [\n" + "".join(f"  {{ {line} }},\n" for line in lines) + "]\n```"


def example(kind: dict) -> list[str]:
    """Returns the paragraphs that describe a failure of a hunt, and its plan."""
    said = f"Seed {kind['seeds'][0]} violated `{kind['property']}`: {kind['summary']}."
    if not kind.get("fault_lines"):
        return [paragraph(f"{said} The session had no faults.")]
    if kind.get("tries"):
        said += f" The shrunk plan failed in {kind['failed_tries']} of {kind['tries']} sessions:"
    else:
        said += " The plan was not shrunk:"
    return [paragraph(said), plan(kind["fault_lines"])]


def row(hunt: Hunt) -> str:
    endings = hunt.result.get("endings", {})
    sessions, held, failed = sum(endings.values()), *(endings.get(each, 0)
                                                      for each in ("held", "violated"))
    notes = [f"[{each['id']}](#{each['id']})" for each in hunt.findings() if hunt.failures(each)]
    notes += ["**[not reviewed](#failures-that-are-not-reviewed)**"] if hunt.failures(None) else []
    notes += [f"**{hunt.problem}**"] if hunt.problem else []
    notes += [f"caveat [{each}]({CAVEATS}#{each})" for each in hunt.result.get("caveats", {})]
    cells = [hunt.library.title, hunt.version, hunt.program, hunt.result.get("seed", ""), sessions,
             held, failed, sessions - held - failed, ", ".join(notes)]
    return "| " + " | ".join(map(str, cells)) + " |"


def page(hunts: list[Hunt], options: list[str]) -> str:
    sessions = sum(sum(each.result.get("endings", {}).values()) for each in hunts)
    used = f"the options `{shlex.join(options)}`"
    parts = [
        "# Client libraries",
        "<!-- Generated by tests/peers/client_libraries.py. Do not edit. -->",
        paragraph(f"""For each client library, we keep [three small programs](../examples/libraries)
            that follow the library's documentation: a producer (`shop`), a consumer (`billing`) and
            a transactional pipeline (`invoicing`). This page has the results of a
            [hunt]({GUIDE}#hunting) of each program."""),
        "## Sessions",
        paragraph(f"""The page was written on {datetime.date.today()}. The hunts had
            {sessions:,} sessions in all. This number does not include the sessions for shrinking,
            or the session without faults that a hunt must pass first. A hunt without a failure does
            not show that a library is correct, and a hunt of a few sessions shows only that the
            program runs."""),
        f"The hunts used {used}.",
        "| Library | Version | Program | First seed | Sessions | Held | Failed | Undecided | "
        "Notes |\n|---|---|---|---:|---:|---:|---:|---:|---|\n" + "\n".join(map(row, hunts)),
        "## Findings",
        paragraph("""We list a finding only after we have found its cause in the library's source,
            and repeated it on a real Kafka. We believe that the findings are bugs, but no
            maintainer has confirmed them to us. A failure of a hunt is attributed to a finding if
            its symptom and its faults match an entry of
            [client_libraries.toml](../../tests/peers/client_libraries.toml). To try a plan, put it
            at
            the top of a copy of the program's scenario, and run
            `assize serve COPY --port 0 -- COMMAND`."""),
    ]
    findings = [(hunt, finding) for hunt in hunts for finding in hunt.findings()]
    if not findings:
        parts.append("The table has no findings for these versions and programs.")
    for hunt, finding in findings:
        parts += [f"### {finding['id']}", paragraph(f"**{hunt.name}:** {finding['effect']}"),
                  paragraph(finding["cause"]), paragraph(finding["on_real_kafka"]),
                  f"With this plan, `{hunt.program}` shows the bug in some sessions:",
                  plan(finding["plan"])]
        if kinds := hunt.failures(finding):
            parts += ["The hunt above found the bug too.", *example(kinds[0])]
        else:
            parts.append("The hunt above did not find the bug.")
    if others := [(hunt, kind) for hunt in hunts for kind in hunt.failures(None)]:
        parts += ["## Failures that are not reviewed", paragraph("""The cause of these failures is
            not known. It may be in the library, in our program or in Assize.""")]
        for hunt, kind in others:
            parts += [f"### {hunt.name}, {hunt.program}: {kind['signature']}", *example(kind)]
    return "\n\n".join(parts) + "\n"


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
    parser.add_argument("--page", type=Path, help="default: the page in docs/findings if every "
                        "library and program is hunted, and otherwise a file in the --out folder")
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
    covered = {(each.library.name, each.program) for each in hunts}
    folder = PAGE.parent if len(covered) == len(LIBRARIES) * len(PROGRAMS) else arguments.out
    path = arguments.page or folder / PAGE.name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(page(hunts, options), encoding="utf-8")
    print("Wrote", path)

    bad = [each for each in hunts if each.problem or each.failures(None)]
    for hunt in bad:
        print(f"FAILED: {hunt.name}, {hunt.program}: {hunt.problem or 'a failure is not reviewed'}")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
