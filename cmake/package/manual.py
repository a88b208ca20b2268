#!/usr/bin/env python3
"""Writes the manual page and the completions for bash, zsh and fish, from the program's --help.

    manual.py PROGRAM FOLDER      FOLDER gets the layout of /usr/share
"""

import gzip
import json
import re
import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COLUMN = 30  # CLI11 begins descriptions here, on the next line if the label is longer.

Row = tuple[str, str]  # A label, such as "-j,--jobs N", and its description.


@dataclass
class Help:
    summary: str
    usage: str
    sections: dict[str, list[Row]]  # By heading.
    footer: str

    def options(self) -> list[Row]:
        """Returns each name of each option, with its description."""
        return [(name, text) for rows in self.sections.values() for label, text in rows
                if label.startswith("-") for name in label.split()[0].split(",")]

    def commands(self) -> list[Row]:
        """Returns the commands of all groups."""
        return [row for heading, rows in self.sections.items() if heading != "Options"
                for row in rows]

    def takes_scenario(self) -> bool:
        return any("SCENARIO" in label for label, _ in self.sections.get("Positionals", []))


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def parse(text: str) -> Help:
    head, *blocks = re.split(r"\n\n+", text.rstrip())
    summary, _, usage = head.partition("\nUsage: ")
    sections, footer = {}, []
    for block in blocks:
        heading, *lines = block.split("\n")
        if footer or not re.fullmatch(r"(?!Example|REQUEST)\w[\w ,]*:", heading):
            footer.append(block)
            continue
        rows = sections.setdefault(heading[:-1], [])
        for line, following in zip(lines, lines[1:] + [""]):
            if line[:COLUMN].isspace():
                rows[-1] = (rows[-1][0], f"{rows[-1][1]} {line.strip()}".strip())
            elif following[:COLUMN].isspace() and "  " not in line.strip():
                rows.append((line.strip(), ""))
            else:
                rows.append((line[:COLUMN].strip(), line[COLUMN:]))
    return Help(summary, usage, sections, "\n\n".join(footer))


def roff(text: str) -> str:
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq")
    return re.sub(r"^\.", r"\\&.", text, flags=re.M)


def roff_list(rows: list[Row]) -> list[str]:
    return [f".TP\n\\fB{roff(label)}\\fR\n{roff(text)}" for label, text in rows]


def manual(version: str, top: Help, commands: dict[str, Help]) -> str:
    lines = [f'.TH ASSIZE 1 "" "{version}"', ".nh", ".ad l",
             ".SH NAME", r"assize \- deterministic simulator of a Kafka cluster, with checkers",
             ".SH SYNOPSIS", roff(top.usage), ".SH DESCRIPTION", roff(top.summary),
             ".SH OPTIONS", *roff_list(top.sections["Options"]), ".SH COMMANDS"]
    for command in commands.values():
        lines += [f".SS {roff(command.usage)}", roff(command.summary)]
        for heading, rows in command.sections.items():
            if heading not in ("Positionals", "Options"):
                lines += [".PP", roff(heading + ":")]
            lines += roff_list([row for row in rows if row not in top.sections["Options"]])
        if command.footer:
            # Indented text is a table, whose lines must stay as they are.
            mode = ".nf" if re.search("^ ", command.footer, re.M) else ".fi"
            lines += [".PP", mode, roff(command.footer), ".fi"]
    codes = re.findall(r"= (\d+), +// (.*)", (ROOT / "scenarios/run/exit_code.h").read_text())
    files = [("share/assize/scenarios", "The scenario library, below the install prefix."),
             ("share/assize/reproductions", "The plans that confirm some caveats on a real Kafka."),
             ("share/doc/assize/examples", "Example programs and configurations.")]
    return "\n".join([*lines, ".SH EXIT STATUS", *roff_list(codes), ".SH FILES", *roff_list(files)])


def bash(top: Help, commands: dict[str, Help], scenarios: str) -> str:
    def names(of: Help) -> str:
        return " ".join(name for name, _ in of.options())

    cases = "\n".join(f"            {name}) options+=' {names(command)}' words="
                      f"{'$scenarios' if command.takes_scenario() else ''}; break ;;"
                      for name, command in commands.items())
    return f"""_assize() {{
    local word options='{names(top)}' words='{" ".join(commands)}' scenarios='{scenarios}'
    for word in "${{COMP_WORDS[@]:1:COMP_CWORD-1}}"; do
        case $word in
{cases}
        esac
    done
    [[ " ${{COMP_WORDS[*]:0:COMP_CWORD}} " != *" -- "* ]] || return 0
    if [[ $2 == -* ]]; then
        words=$options
    elif [[ $words == "$scenarios" ]]; then
        compopt -o filenames 2>/dev/null
        mapfile -t COMPREPLY < <(compgen -f -- "$2")
    fi
    COMPREPLY+=($(compgen -W "$words" -- "$2"))
}}
complete -o default -F _assize assize"""


def zsh(top: Help, commands: dict[str, Help], scenarios: str) -> str:
    def described(rows: list[Row]) -> str:
        return " ".join(shlex.quote(f"{name}:{text}") for name, text in rows)

    cases = "\n".join(f"    {name}) flags+=({described(command.options())})"
                      f"{f'; scenarios=({scenarios})' if command.takes_scenario() else ''} ;;"
                      for name, command in commands.items())
    return f"""#compdef assize
local -a flags=({described(top.options())}) scenarios
local -a names=({described(top.commands())})
local chosen=${{${{words[2,CURRENT-1]}}[(r)({"|".join(commands)})]}}
case $chosen in
{cases}
esac
if [[ $PREFIX == -* ]]; then
    _describe option flags
elif [[ -z $chosen ]]; then
    _describe command names
else
    compadd -a scenarios
    _files
fi"""


def fish(top: Help, commands: dict[str, Help], scenarios: str) -> str:
    def options(of: Help) -> list[str]:
        return [f"{'-l' if name.startswith('--') else '-s'} {name.lstrip('-')} "
                f"-d {shlex.quote(text)}" for name, text in of.options()]

    lines = options(top)
    for name, command in commands.items():
        lines.append(f"-n __fish_use_subcommand -f -a {name} -d {shlex.quote(command.summary)}")
        words = [f"-a '{scenarios}'"] if command.takes_scenario() else []
        lines += [f"-n '__fish_seen_subcommand_from {name}' {each}"
                  for each in options(command) + words]
    return "\n".join(f"complete -c assize {line}" for line in lines)


def main(program: str, folder: str):
    top = parse(output_of(program, "--help"))
    commands = {name: parse(output_of(program, name, "--help"))
                for name, _ in top.commands()}
    library = json.loads(output_of(program, "list", "scenarios", "--json"))["scenarios"]
    scenarios = " ".join(each["name"] for each in library)
    files = {
        "man/man1/assize.1.gz": manual(output_of(program, "--version").strip(), top, commands),
        "bash-completion/completions/assize": bash(top, commands, scenarios),
        "zsh/vendor-completions/_assize": zsh(top, commands, scenarios),
        "fish/vendor_completions.d/assize.fish": fish(top, commands, scenarios),
    }
    for name, text in files.items():
        path, data = Path(folder, name), (text + "\n").encode()
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(gzip.compress(data, mtime=0) if path.suffix == ".gz" else data)


if __name__ == "__main__":
    main(*sys.argv[1:])
