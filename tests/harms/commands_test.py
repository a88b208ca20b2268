#!/usr/bin/env python3
"""The loss of harms.py fails every command and fixture, and its harmless twin passes them.

    commands_test.py PROGRAM GTEST_PROGRAM

tests/peers/junit_test.py gives the same loss to the JUnit extension.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from harms import HARMS

PROGRAM, GTEST_PROGRAM = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
MODULES = [str(ROOT / "scenarios/testing/python"), str(ROOT / "tests/scenarios/ordinary")]
LOSS = HARMS["loss"]
SAYS_LOST = r"(?<!NO )DATA LOST|runs lost acknowledged records"
HUNT = "--runs", "2", "--seed", "1", "-j", "1", "--no-shrink"
NOTHING_TO_DO = 4
SUITE = """
import pytest
from result_cases import SERVED, wait_for_end_of_plan

@pytest.mark.assize("scenario.toml", *SERVED)
def test(kafka):
    wait_for_end_of_plan(kafka)
"""

os.environ["ASSIZE_PROGRAM"] = str(PROGRAM)
sys.path += MODULES
from assize import Server  # noqa: E402
from result_cases import SERVED, wait_for_end_of_plan  # noqa: E402


class Commands:
    """The cases, which run once with the harm and once with its twin."""

    is_harmed: bool

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        bug = f'variant = "{LOSS.planted}"\n' if self.is_harmed else ""
        (self.folder / "scenario.toml").write_text(bug + (HERE / "scenarios/loss.toml").read_text())

    def call(self, *command, exit_code: int | None = None, **variables) -> str:
        done = subprocess.run(command, cwd=self.folder, env=os.environ | variables, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True)
        self.assertEqual(done.returncode, int(self.is_harmed) if exit_code is None else exit_code,
                         done.stdout + done.stderr)
        return done.stdout

    def json(self, *arguments, **options) -> dict:
        return json.loads(self.call(PROGRAM, *arguments, "--json", **options))

    def assert_verdict(self, verdict: dict):
        self.assertEqual((verdict["result"], LOSS.sign.effect in verdict["effects"]),
                         ("violated", True) if self.is_harmed else ("held", False))

    def assert_text(self, text: str):
        (self.assertRegex if self.is_harmed else self.assertNotRegex)(text, SAYS_LOST)

    def failures_in(self, junit_file: str) -> dict[str, str]:
        """Returns the text of each failed test, and checks that the others have passed."""
        cases = list(ElementTree.parse(self.folder / junit_file).iter("testcase"))
        self.assertTrue(cases)
        self.assertEqual([each.get("name") for each in cases if each.findall("error")], [])
        failures = {each.get("name"): "".join(each.itertext()) for each in cases
                    if each.findall("failure")}
        self.assertEqual(bool(failures), self.is_harmed, failures)
        return failures

    def test_run_and_replay(self):
        self.assert_verdict(self.json("run", "scenario.toml"))
        self.assert_verdict(self.json("replay", "out/latest"))

    def test_hunt_and_its_junit_file(self):
        hunt = self.json("hunt", "scenario.toml", *HUNT, "--junit", "hunt.xml")
        self.assertEqual((hunt["runs"], hunt["runs_with_loss"]), (2, 2 * self.is_harmed))
        self.assertEqual(any(LOSS.sign.guarantee in name for name in self.failures_in("hunt.xml")),
                         self.is_harmed)

    def test_sweep(self):
        sweep = self.json("sweep", "scenario.toml", "--vary", "seed=1,2", "-j", "1")
        self.assertEqual([each["lost"] > 0 for each in sweep["runs"]], [self.is_harmed] * 2)

    def test_serve_and_ctl_verdict(self):
        with Server("scenario.toml", *SERVED, cwd=self.folder) as server:
            wait_for_end_of_plan(server)
            self.assert_text(self.call(PROGRAM, "ctl", "verdict", **server.environment))
            self.assertEqual(server.stop(), int(self.is_harmed), server.output())
        self.assert_verdict(json.loads((self.folder / "out/latest/verdict.json").read_text()))

    def test_shrink(self):
        """The exit code of `shrink` says whether it has made a plan, and that plan must fail."""
        self.call(PROGRAM, "run", "scenario.toml")
        self.call(PROGRAM, "shrink", "out/latest", "-j", "1", "-o", "small.toml",
                  exit_code=0 if self.is_harmed else NOTHING_TO_DO)
        self.assertEqual((self.folder / "small.toml").exists(), self.is_harmed)
        if self.is_harmed:
            self.assert_verdict(self.json("run", "small.toml"))

    def test_corpus_verify(self):
        """The twin is the saved failure after its fix."""
        self.call(PROGRAM, "run", HERE / "scenarios/loss.toml", "--bug", LOSS.planted, exit_code=1)
        self.call(PROGRAM, "corpus", "add", "out/latest", exit_code=0)
        (plan,) = self.folder.glob("corpus/*/*.toml")
        if not self.is_harmed:
            plan.write_text(plan.read_text().replace(f'variant = "{LOSS.planted}"\n', ""))
        (saved,) = self.json("corpus", "verify", "-j", "1")["corpus"]
        self.assertEqual((saved["property"], saved["standing"]),
                         (LOSS.sign.guarantee, "still fails" if self.is_harmed else "fixed"))

    def test_audit_and_its_junit_file(self):
        """An audit reads only Kafka's settings, so it cannot have a bug. It gets one replica."""
        settings = ROOT / "tests/scenarios/audit/files/findings/sound.properties"
        with open(shutil.copy(settings, self.folder / "server.properties"), "a") as file:
            if self.is_harmed:
                file.write("default.replication.factor=1\nmin.insync.replicas=1\n")
        audit = self.json("audit", "server.properties", "--runs", "1", "-j", "1",
                          "--junit", "audit.xml")
        self.assertEqual(audit["label"], "AT RISK" if self.is_harmed else "PASSED")
        self.assertEqual(any("lost" in text for text in self.failures_in("audit.xml").values()),
                         self.is_harmed)

    def test_action(self):
        self.call(sys.executable, "-I", ROOT / ".github/action/run.py", ASSIZE_COMMAND="hunt",
                  ASSIZE_ARGUMENTS=" ".join(["scenario.toml", *HUNT]), GITHUB_OUTPUT="outputs",
                  GITHUB_STEP_SUMMARY="summary", PATH=str(PROGRAM.parent))
        self.assertEqual((self.folder / "outputs").read_text(), f"exit-code={self.is_harmed:d}\n")
        self.assert_text((self.folder / "summary").read_text())

    def test_pytest(self):
        (self.folder / "test_loss.py").write_text(SUITE)
        self.call("/usr/bin/python3", "-B", "-m", "pytest", "-p", "assize.pytest_plugin",
                  "--basetemp", "runs", "--junitxml", "pytest.xml", PYTHONPATH=":".join(MODULES))
        self.assert_text("".join(self.failures_in("pytest.xml").values()))

    def test_googletest(self):
        # With a third fault, the two brokers of the twin really lose records.
        for macro in ["Scenario"] + ["EveryStep"] * self.is_harmed:
            self.call(GTEST_PROGRAM, f"--gtest_filter={macro}.*", "--gtest_output=xml:gtest.xml",
                      SCENARIO="scenario.toml")
            self.assertEqual(LOSS.sign.guarantee in "".join(self.failures_in("gtest.xml").values()),
                             self.is_harmed)


class Harm(Commands, unittest.TestCase):
    is_harmed = True


class Twin(Commands, unittest.TestCase):
    is_harmed = False


if __name__ == "__main__":
    unittest.main()
