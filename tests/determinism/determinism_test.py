#!/usr/bin/env python3
"""Runs the programs of several builds in different environments. All must give the same traces.

    determinism_test.py BIN_FOLDER...
"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROBES = [Path(folder, "determinism_probe") for folder in sys.argv[1:]]
PROGRAMS = [Path(folder, "assize") for folder in sys.argv[1:]]

# The results of libm can differ between types of processors, because glibc selects its functions by
# CPU features. This setting simulates a part of that.
OLD_PROCESSOR = {"GLIBC_TUNABLES": "glibc.cpu.hwcaps=-FMA,-AVX2"}
FIXED_ADDRESSES = ["setarch", "-R"]


def can_fix_addresses() -> bool:
    return subprocess.run([*FIXED_ADDRESSES, "true"], capture_output=True).returncode == 0


def ways_to_run() -> dict[str, tuple[list[str], dict[str, str]]]:
    ways = {
        "once": ([], {}),
        "again": ([], {}),  # With other addresses, if they are randomised.
        "on an old processor": ([], OLD_PROCESSOR),
        "in another locale": ([], {"LC_ALL": "C.UTF-8", "TZ": "Asia/Kathmandu"}),
    }
    if can_fix_addresses():  # Some containers do not allow it.
        ways["at fixed addresses"] = (FIXED_ADDRESSES, {})
    return ways


def trace_hash(*command: object) -> str:
    with tempfile.TemporaryDirectory() as folder:
        done = subprocess.run([*command, "--seed", "1", "--json"], cwd=folder,
                              stdout=subprocess.PIPE)
    return json.loads(done.stdout)["trace_hash"]


class Determinism(unittest.TestCase):
    def test_every_build_draws_the_same_plans_and_runs_them_alike(self):
        for command in (["run", "leader_crash"], ["run", "acks_one_loses"],
                        ["hunt", "--runs", "20", "--budget", "1h", "--no-shrink"]):
            hashes = {program: trace_hash(program, *command) for program in PROGRAMS}
            self.assertEqual(len(set(hashes.values())), 1, (command, hashes))

    def test_every_build_prints_the_same_wherever_it_runs(self):
        answers: dict[str, list[str]] = {}
        for probe in PROBES:
            for name, (prefix, environment) in ways_to_run().items():
                answer = subprocess.run([*prefix, probe], env={**os.environ, **environment},
                                        capture_output=True, text=True)
                self.assertEqual((answer.returncode, answer.stderr), (0, ""), f"{probe} {name}")
                self.assertTrue(answer.stdout.strip(), f"{probe} {name} printed nothing")
                answers.setdefault(answer.stdout, []).append(f"{probe} {name}")
        self.assertEqual(len(answers), 1, answers)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
