#!/usr/bin/env python3
"""Fails if clang++ rejects a source of the program, with the warnings of the build.

    tests/tidy/clang_syntax.py BUILD

It only parses, because generating code costs several times as much. It leaves out sim/ and model/,
which tests/determinism builds with clang++.
"""

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

TARGETS = re.compile(r"/assize_(?:checkers|reports|scenarios|tools)\.dir/")
KEPT_OPTIONS = ("-D", "-I", "-W", "-std=")


def clang_command(compile_command: str, source: str) -> list[str]:
    words = shlex.split(compile_command)
    options = [word for word in words if word.startswith(KEPT_OPTIONS)]
    options += [f"-isystem{path}" for word, path in zip(words, words[1:]) if word == "-isystem"]
    return ["clang++", "-fsyntax-only", "-Wno-unknown-warning-option", *options, source]


def main(build: str) -> int:
    units = json.loads(Path(build, "compile_commands.json").read_text(encoding="utf-8"))
    commands = [clang_command(unit["command"], unit["file"])
                for unit in units if TARGETS.search(unit["command"])]
    if not commands:
        sys.exit(f"{build}/compile_commands.json has no source of the program")
    return max(subprocess.run(command, check=False).returncode != 0 for command in commands)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
