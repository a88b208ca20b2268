"""Compares a reader of the audit with the program whose files it reads.

    X_test.py PROGRAM recorded      compares with the recorded sample, and needs no other program
    X_test.py PROGRAM peer [FIRST]  compares 300 inputs, from the seed FIRST, with the real program
    X_test.py PROGRAM record        writes the sample again
"""

import json
import random
import subprocess
import sys
import tempfile
import tomllib
from abc import ABC, abstractmethod
from dataclasses import dataclass
from pathlib import Path

INPUTS, SAMPLE, LEAST_READ = 300, 25, 0.9
BAD_INPUT = 65


@dataclass
class Input:
    files: dict[str, str]  # The text of each file, by its relative path.
    arguments: list[str]  # The files that a user would give to the audit, in their order.

    def write(self, folder: Path) -> Path:
        for name, text in self.files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, newline="")
        return folder


class Comparison(ABC):
    name: str

    @abstractmethod
    def generate(self, chance: random.Random) -> Input:
        """Returns an input with the features that people use."""

    @abstractmethod
    def real(self, inputs: list[tuple[Input, Path]]) -> list[dict | None]:
        """Returns the settings that the real program has for each input, which is in the folder.

        None means that the program rejects the input. The audit must then reject it too.
        """

    @abstractmethod
    def ours(self, result: dict, scenario: dict) -> dict:
        """Returns the same settings from the audit's JSON and from the scenario that it emits."""

    def audit(self, program: Path, given: Input, folder: Path) -> dict | None:
        done = subprocess.run([program, "audit", *given.arguments, "--runs=0", "--json",
                               "--emit-scenario=emitted.toml"], cwd=folder, text=True,
                              capture_output=True, check=False)
        if done.returncode == BAD_INPUT:
            assert any(Path(each).name + ":" in done.stderr for each in given.files), done.stderr
            return None
        assert done.returncode == 0, done.stderr
        scenario = tomllib.loads((folder / "emitted.toml").read_text())
        return json.loads(json.dumps(self.ours(json.loads(done.stdout), scenario)))

    def main(self):
        program, mode = Path(sys.argv[1]).resolve(), sys.argv[2]
        sample = Path(__file__).parent / f"recorded/{self.name}.json"
        first = int(sys.argv[3]) if len(sys.argv) > 3 else 1
        seeds = range(first, first + (INPUTS if mode == "peer" else SAMPLE))
        with tempfile.TemporaryDirectory() as scratch:
            inputs = [self.generate(random.Random(seed)) for seed in seeds]
            placed = [(each, each.write(Path(scratch, str(seed))))
                      for seed, each in zip(seeds, inputs)]
            expected = json.loads(
                sample.read_text() if mode == "recorded" else json.dumps(self.real(placed)))
            if mode == "record":
                sample.write_text("[\n" + ",\n".join(map(json.dumps, expected)) + "\n]\n")
            found = [self.audit(program, *each) for each in placed]
        misread = [each for each in zip(seeds, inputs, expected, found, strict=True)
                   if each[3] not in (None, each[2])]
        for seed, given, real, ours in misread[:3]:
            print(f"Seed {seed} is misread.\n  real: {real}\n  ours: {ours}")
            for name, text in given.files.items():
                print(f"--- {name}\n{text}")
        valid = sum(each is not None for each in expected)
        read = sum(ours is not None and ours == real for real, ours in zip(expected, found))
        print(f"{self.name}: {len(inputs)} inputs, {valid} valid, {read} read alike, "
              f"{found.count(None)} rejected, {len(misread)} misread")
        least = LEAST_READ if mode == "peer" else LEAST_READ / 2  # A small sample varies more.
        sys.exit(1 if misread or read < least * len(inputs) else 0)
