#!/usr/bin/env python3
"""Every command has the same result for each case of result_cases.py.

    same_result_test.py PROGRAM GTEST_PROGRAM

tests/peers/junit_test.py gives the same cases to the JUnit extension.
"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from result_cases import CASES, SERVED, wait_for_end_of_plan

PROGRAM, GTEST_PROGRAM = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
HERE = Path(__file__).resolve().parent
PACKAGE = HERE.parents[2] / "scenarios/testing/python"
RESULTS = {0: "held", 1: "violated", 2: "undecided", 65: "undecided"}
SUITE = """
import pytest
from result_cases import CASES, SERVED, wait_for_end_of_plan

@pytest.mark.parametrize("name", [
    pytest.param(name, marks=pytest.mark.assize(name + ".toml", *SERVED, *case.options))
    for name, case in CASES.items()])
def test(kafka, name):
    wait_for_end_of_plan(kafka)
"""

os.environ["ASSIZE_PROGRAM"] = str(PROGRAM)
sys.path.append(str(PACKAGE))
from assize import Server  # noqa: E402


class SameResult(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, case in CASES.items():
            case.write(self.folder / f"{name}.toml")

    def cases(self):
        for name, case in CASES.items():
            yield self.subTest(name), f"{name}.toml", case

    def call(self, *command, **variables) -> subprocess.CompletedProcess:
        return subprocess.run(command, cwd=self.folder, env=os.environ | variables, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)

    def assert_exit_code(self, done: subprocess.CompletedProcess, exit_code: int):
        self.assertEqual(done.returncode, exit_code, done.stdout)

    def assert_latest_verdict(self, exit_code: int):
        verdict = json.loads((self.folder / "out/latest/verdict.json").read_text())
        self.assertEqual((verdict["result"], verdict["completed"]), (RESULTS[exit_code], True))

    def test_run_and_replay(self):
        for subtest, path, case in self.cases():
            with subtest:
                for command in ("run", path), ("replay", "out/latest"):
                    self.assert_exit_code(self.call(PROGRAM, *command, *case.options),
                                          case.exit_code)
                self.assert_latest_verdict(case.exit_code)

    def test_hunt_and_its_junit_file(self):
        for subtest, path, case in self.cases():
            with subtest:
                done = self.call(PROGRAM, "hunt", path, "--runs", "2", "--seed", "1", "-j", "1",
                                 "--no-shrink", "--out", path + ".hunt", "--junit", "hunt.xml",
                                 *case.options)
                self.assert_exit_code(done, case.exit_code)
                suite = ElementTree.parse(self.folder / "hunt.xml").find("testsuite")
                self.assertEqual((suite.get("failures") != "0", suite.get("errors") != "0"),
                                 (case.exit_code == 1, case.exit_code > 1))

    def test_sweep(self):
        for subtest, path, case in self.cases():
            with subtest:
                done = self.call(PROGRAM, "sweep", path, "--vary", "seed=1,2", "-j", "1",
                                 *case.options)
                self.assert_exit_code(done, case.exit_code)

    def test_serve_and_ctl_verdict(self):
        for subtest, path, case in self.cases():
            with subtest, Server(path, *SERVED, *case.options, cwd=self.folder) as server:
                wait_for_end_of_plan(server)
                done = self.call(PROGRAM, "ctl", "verdict", **server.environment)
                self.assert_exit_code(done, case.exit_code)
                self.assertEqual(server.stop(), case.exit_code, server.output())
                self.assert_latest_verdict(case.exit_code)

    def test_googletest(self):
        for subtest, path, case in self.cases():
            if not case.options:
                with subtest:
                    self.assert_exit_code(self.call(GTEST_PROGRAM, "--gtest_filter=Scenario.*",
                                                    SCENARIO=path),
                                          min(case.exit_code, 1))

    def test_pytest(self):
        (self.folder / "test_cases.py").write_text(SUITE)
        done = self.call("/usr/bin/python3", "-B", "-m", "pytest", "-p", "assize.pytest_plugin",
                         "--basetemp", "runs", "--junitxml", "results.xml", "test_cases.py",
                         PYTHONPATH=f"{PACKAGE}:{HERE}")
        results = ElementTree.parse(self.folder / "results.xml").iter("testcase")
        self.assertEqual(
            {each.get("name"): [problem.tag for problem in each] for each in results},
            {f"test[{name}]": ["failure"] if case.exit_code else []
             for name, case in CASES.items()}, done.stdout)


if __name__ == "__main__":
    unittest.main()
