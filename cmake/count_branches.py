#!/usr/bin/env python3
"""Counts how often the program takes each branch, and writes the counts to counts.tar.xz.

    cmake/count_branches.py

It builds the preset `counts`, and needs the packages libclang-rt-19-dev and llvm-19
(docs/internals/building.md#which-code-is-optimised).
"""

import os
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from hot_sources import ROOT, TRAINING

PROGRAM = ROOT / "build/counts/bin/assize"
ARCHIVE = ROOT / "cmake/counts.tar.xz"
PROFDATA = "llvm-profdata-19"


def count(arguments: str, weight: float, folder: Path) -> list[str]:
    """Runs the program. Returns the arguments of PROFDATA that give the command its weight."""
    folder.mkdir()
    environment = {"ASSIZE": str(PROGRAM), "LLVM_PROFILE_FILE": str(folder / "%m.profraw")}
    before = os.times().children_user
    done = subprocess.run(f'"$ASSIZE" {arguments}', shell=True, cwd=folder, check=False,
                          env=os.environ | environment, stdout=subprocess.DEVNULL)
    if done.returncode not in (0, 1, 2):  # Any verdict is good for the training.
        done.check_returncode()
    factor = max(1, round(100 * weight / (os.times().children_user - before)))
    return [f"--weighted-input={factor},{file}" for file in folder.glob("*.profraw")]


def main() -> None:
    subprocess.run(["cmake", "--preset", "counts"], cwd=ROOT, check=True)
    subprocess.run(["cmake", "--build", "--preset", "counts"], cwd=ROOT, check=True)
    with tempfile.TemporaryDirectory() as folder:
        inputs: list[str] = []
        for number, (arguments, weight) in enumerate(TRAINING.items()):
            print(f"assize {arguments}", flush=True)
            inputs += count(arguments, weight, Path(folder, str(number)))
        counts = Path(folder, "counts.profdata")
        subprocess.run([PROFDATA, "merge", "-o", counts, *inputs], check=True)
        with tarfile.open(ARCHIVE, "w:xz") as archive, counts.open("rb") as file:
            entry = tarfile.TarInfo(counts.name)
            entry.size = counts.stat().st_size
            archive.addfile(entry, file)
    print(f"{ARCHIVE.name} has {ARCHIVE.stat().st_size} bytes")


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"count_branches.py: {error}")
