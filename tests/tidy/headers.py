#!/usr/bin/env python3
"""Fails if a file does not compile alone, which a unity build cannot notice.

    tests/tidy/headers.py LIST K N FOLDER...

LIST has one path a line, of which the Kth of N parts is checked. The FOLDERs are searched for
includes.

Most of the time would go into parsing the same includes again. So each file starts from the
precompiled form of one header that it includes itself, and sees no more than it would alone.
"""

import functools
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "cmake"))
from build_jobs import build_jobs

INCLUDE = re.compile(r'^#include ["<](.+?)[">]', re.MULTILINE)
CLANG = ["clang++-19", "-std=c++23", "-Wno-pragma-once-outside-header"]
# The cost of parsing a header of a library, in bytes of our own headers.
LIBRARY_HEADER_COST = 30_000


class Headers:
    """The include graph. A header is a Path if it is ours, else the name between < and >."""

    def __init__(self, folders: list[Path], scratch: Path):
        self.folders = folders
        self.scratch = scratch
        self.precompiled: dict[Path, Path] = {}

    def find(self, name: str) -> Path | str:
        return next((folder / name for folder in self.folders if (folder / name).is_file()), name)

    @functools.cache
    def includes(self, file: Path | str) -> list[Path | str]:
        if isinstance(file, str):
            return []
        text = file.read_text(encoding="utf-8")
        unconditional = re.split(r"^#if", text, maxsplit=1, flags=re.MULTILINE)[0]
        return [self.find(name) for name in INCLUDE.findall(unconditional)]

    @functools.cache
    def closure(self, file: Path | str) -> frozenset[Path | str]:
        return frozenset([file]).union(*map(self.closure, self.includes(file)))

    @functools.cache
    def cost(self, file: Path) -> int:
        return sum(LIBRARY_HEADER_COST if isinstance(part, str) else part.stat().st_size
                   for part in self.closure(file))

    def base(self, file: Path) -> Path | None:
        """The direct include that costs most."""
        ours = [header for header in self.includes(file) if isinstance(header, Path)]
        return max(ours, key=self.cost, default=None)

    def chain(self, file: Path | None) -> list[Path]:
        return [file, *self.chain(self.base(file))] if file else []

    def compile(self, file: Path, is_base: bool) -> str:
        """Returns the errors. Requires: the base of the file was compiled before."""
        stub = self.scratch / (str(file).replace("/", "_") + ".cpp")
        stub.write_text(f'#include "{file}"\n', encoding="utf-8")
        output = stub.with_suffix(".pch")
        command = [*CLANG, *(f"-I{folder}" for folder in self.folders)]
        command += ["-xc++-header", "-fpch-instantiate-templates", "-o", output] if is_base else [
            "-fsyntax-only"]
        base = self.precompiled.get(self.base(file))
        # clang can lose a macro in a chain of precompiled headers, so try again without.
        for start in [["-include-pch", base], []] if base else [[]]:
            done = subprocess.run([*command, *start, stub], capture_output=True, text=True)
            if done.returncode == 0:
                break
        if done.returncode != 0:
            return f"{file} does not compile alone:\n{done.stderr}"
        self.precompiled[file] = output
        return ""


def errors_of(files: list[Path], folders: list[Path]) -> list[str]:
    errors = []
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(build_jobs()) as pool:
        headers = Headers(folders, Path(scratch))
        bases = {base for file in files for base in headers.chain(file)[1:]}
        levels: dict[int, list[Path]] = {}
        for file in sorted(bases.union(files)):
            levels.setdefault(len(headers.chain(file)), []).append(file)
        for _, level in sorted(levels.items()):
            errors += pool.map(lambda file: headers.compile(file, file in bases), level)
    return [error for error in errors if error]


def main(listing: str, part: str, parts: str, *folders: str) -> int:
    files = [Path(line) for line in Path(listing).read_text(encoding="utf-8").splitlines()]
    # Neighbours stay together, because they share most of their includes.
    files = [file for number, file in enumerate(files)
             if number * int(parts) // len(files) == int(part) - 1]
    errors = errors_of(files, [Path(folder) for folder in folders])
    print(*errors, f"{len(files)} files, {len(errors)} do not compile alone", sep="\n")
    return 1 if errors or not files else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
