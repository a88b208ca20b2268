#!/usr/bin/env python3
"""Fails if a linter has a finding in a file that is not listed in older_files.dat.

    tests/tidy/lint.py BUILD [FILE...]      all new files, or only the named ones

C++ must pass clang-tidy, Python must pass flake8, and Python outside tests/ also mypy --strict.
BUILD is a folder in which the program was built, because sources include generated headers.

clang-tidy spends most of its time in the included headers. So it reads the new files of a unit
together, and BUILD/lint remembers those that have passed. A file is checked again when it, the
configuration or clang-tidy changes, but not when its includes do.
"""

import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import tidy

ROOT = Path(__file__).resolve().parents[2]
CLANG_TIDY = "clang-tidy-22"
JOBS = 2  # As PROCESSORS of the test in CMakeLists.txt.
PYTHON = "/usr/bin/python3"  # Debian's packages of the linters are installed for this one.


def new_files(root: Path) -> list[Path]:
    """Returns paths relative to the root. It does not ask git, which an exported tree lacks."""
    older = set((root / "tests/tidy/older_files.dat").read_text(encoding="utf-8").splitlines())
    files = [file.relative_to(root) for file in tidy.files_of(root, tidy.CPP | {".py"})]
    files += [file.relative_to(root) for hidden in (".ci", ".github") if (root / hidden).is_dir()
              for file in tidy.files_of(root / hidden, {".py"})]
    return [file for file in files if file.as_posix() not in older]


def findings_of(root: Path, *command: str | Path) -> str:
    """Returns the output of a linter that fails, and an empty text if it passes."""
    done = subprocess.run(command, cwd=root, capture_output=True, text=True)
    if done.returncode == 0:
        return ""
    return f"{done.stdout}{done.stderr}{command[0]} exited with {done.returncode}\n"


def flags_of(entry: dict[str, str]) -> list[str]:
    """Returns the include folders, macros and standard of an entry of compile_commands.json."""
    words = shlex.split(entry["command"])
    return [*(word for word in words if word.startswith(("-I", "-D", "-std="))),
            *(f"-isystem{path}" for option, path in zip(words, words[1:]) if option == "-isystem")]


def common_length(one: str, other: str) -> int:
    """Returns the number of characters with which both texts begin."""
    return next((i for i, (a, b) in enumerate(zip(one, other)) if a != b),
                min(len(one), len(other)))


def groups_of(root: Path, build: Path, files: list[Path]) -> list[tuple[list[str], list[Path]]]:
    """Groups the files as the build compiles them, and returns the flags of each group.

    A header joins the source with the most similar path. Any other file that the build does not
    know only borrows the flags of that source, because their names could clash.
    """
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    entry_of = {}
    for number, entry in enumerate(entries):
        file = Path(entry["file"])
        is_unit = file.name.endswith((".hot.cpp", ".cold.cpp"))
        sources = (re.findall(r'"(.*)"', file.read_text(encoding="utf-8")) if is_unit
                   else [os.path.relpath(file, root)])
        entry_of.update(dict.fromkeys(sources, number))
    groups = {}
    for file in files:
        nearest = max(entry_of, key=lambda source: common_length(source, str(file)))
        alone = file if file.suffix == ".cpp" and str(file) not in entry_of else None
        groups.setdefault((entry_of[nearest], alone), []).append(file)
    return [(flags_of(entries[number]), group) for (number, _), group in groups.items()]


def clang_tidy(root: Path, build: Path, files: list[Path]) -> str:
    configuration = root / ".clang-tidy"
    version = subprocess.check_output([CLANG_TIDY, "--version"]).splitlines()[0]
    passed = build / "lint/passed"
    passed.mkdir(parents=True, exist_ok=True)

    def mark_of(file: Path) -> Path:
        inputs = [version, bytes(file), (root / file).read_bytes(), configuration.read_bytes()]
        return passed / hashlib.sha256(repr(inputs).encode()).hexdigest()

    def check(flags: list[str], group: list[Path]) -> str:
        names = "|".join(re.escape(str(root / file)) for file in group)
        with tempfile.NamedTemporaryFile("w", suffix=".cpp", dir=passed.parent) as unit:
            unit.writelines(f'#include "{root / file}"  // NOLINT\n' for file in group)
            unit.flush()
            findings = findings_of(root, CLANG_TIDY, "--quiet", f"--config-file={configuration}",
                                   f"--header-filter=^({names})$", unit.name, "--", f"-I{root}",
                                   *flags)
        if not findings:
            for file in group:
                marks[file].touch()
        return findings

    marks = {file: mark_of(file) for file in files}
    groups = groups_of(root, build, [file for file in files if not marks[file].exists()])
    with ThreadPoolExecutor(JOBS) as pool:
        return "".join(pool.map(lambda each: check(*each), groups))


def mypy(root: Path, build: Path, file: Path) -> str:
    """Checks one file at a time, because scripts in different folders can have the same name."""
    return findings_of(root, PYTHON, "-m", "mypy", "--strict", "--follow-imports=silent",
                       "--cache-dir", build / "lint/mypy", file)


def lint(root: Path, build: Path, files: list[Path]) -> str:
    """Returns the findings of all linters. The files are relative to the root."""
    scripts = [file for file in files if file.suffix == ".py"]
    sources = [file for file in files if file.suffix in tidy.CPP]
    findings = findings_of(root, PYTHON, "-m", "flake8", *scripts) if scripts else ""
    findings += "".join(mypy(root, build, file) for file in scripts if file.parts[0] != "tests")
    return findings + (clang_tidy(root, build, sources) if sources else "")


def main(arguments: list[str]) -> int:
    if not arguments:
        sys.exit(__doc__)
    named = [Path(name).resolve().relative_to(ROOT) for name in arguments[1:]]
    files = named or new_files(ROOT)
    findings = lint(ROOT, Path(arguments[0]).resolve(), files)
    print(f"{findings}{len(files)} files were checked")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
