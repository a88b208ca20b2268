#!/usr/bin/env python3
"""The program of the first verdict does the same as the whole one
(docs/internals/building.md#assize-run).

    run_program_test.py ASSIZE ASSIZE_RUN
"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

WHOLE, SMALL = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
USAGE = 64  # As in scenarios/run/exit_code.h.


def effects(program: Path, arguments: str) -> dict:
    """Returns the exit code, the output and the files of a call, without real times. The revision
    is left out too: it is from the last time that the program was linked."""
    revision = re.search(rb"\((.+)\)", subprocess.check_output([program, "--version"]))[1]
    with tempfile.TemporaryDirectory() as folder:
        answer = subprocess.run([program, *arguments.split()], cwd=folder, capture_output=True)
        texts = {str(file.relative_to(folder)): file.read_bytes()
                 for file in Path(folder).glob("out/latest/*")}
    texts |= {"stdout": answer.stdout, "stderr": answer.stderr}
    return {"code": answer.returncode} | {
        name: re.sub(rb'"wall_ns": ?\d+', b"", text.replace(revision, b""))
        for name, text in texts.items()}


class RunProgram(unittest.TestCase):
    def assert_same(self, arguments: str, code: int) -> dict:
        whole, small = effects(WHOLE, arguments), effects(SMALL, arguments)
        self.assertEqual([name for name in whole | small if whole.get(name) != small.get(name)],
                         [], arguments)
        self.assertEqual(small["code"], code, arguments)
        return small

    def test_a_run_has_the_same_output_and_files(self):
        for arguments, code in ("leader_crash --metrics", 0), ("acks_one_loses --strict", 1):
            self.assertIn("out/latest/report.html", self.assert_same(f"run {arguments}", code))

    def test_the_help_and_the_errors_are_the_same(self):
        self.assert_same("run --help", 0)
        for arguments in "", "leader_crash hunt", "leader_crash --sed 1", "leader_crash -- true":
            self.assert_same(f"run {arguments}", USAGE)

    def test_the_small_program_refuses_a_real_kafka(self):
        answer = effects(SMALL, "run leader_crash --on kafka:4.4.0")
        self.assertEqual(answer["code"], USAGE)
        self.assertIn(b"a run with real processes needs the whole program", answer["stderr"])

    def test_the_small_program_does_not_wait_for_the_other_units(self):
        build = SMALL.parents[1]
        commands = subprocess.check_output(["ninja", "-C", build, "-t", "commands", "assize-run"])
        units = set(re.findall(rb"-o (\S+/units/\S+)", commands))
        self.assertTrue(units)
        self.assertEqual({unit for unit in units if b"/not_for_run/" in unit}, set())

    def test_the_small_program_has_no_other_command(self):
        commands = re.findall(rb"(?m)^  ([a-z]+)  ", effects(SMALL, "--help")["stdout"])
        self.assertEqual(commands, [b"run"])


if __name__ == "__main__":
    unittest.main()
