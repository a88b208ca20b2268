#!/usr/bin/env python3
"""Runs the tests of the project in properties/, which was built with an installed Assize.

    properties_test.py PROGRAM
"""

import os
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
SCENARIO = '[[topic]]\nname = "orders"\n[[producer]]\ntopic = "orders"\nrate = 5\n'


class OutsideTests(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory(prefix="with space ")
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)

    def output_of(self, name, code, cases=500):
        answer = subprocess.run(
            [PROGRAM, f"--gtest_filter={name}", "--gtest_output=xml:result.xml"], cwd=self.folder,
            env={"RC_PARAMS": f"seed=1 max_success={cases}", "PATH": os.environ["PATH"]},
            capture_output=True, text=True)
        self.assertIn("1 test from", answer.stdout)
        self.assertEqual(answer.returncode, code, answer.stdout + answer.stderr)
        return answer.stdout

    def test_a_failing_property_prints_a_replay_line_that_works(self):
        output = self.output_of("Durability.*", 1)
        recorded = {each.get("name"): each.get("value")
                    for each in ElementTree.parse(self.folder / "result.xml").iter("property")}
        self.assertRegex(output, r"properties\.cpp:\d+: Failure")
        self.assertRegex(output, r"(?s)DATA LOST: .*What happened\n +1 .*Shrunk in")
        self.assertIn(f"Reproduce:  {recorded['reproduce']}\n", output)
        self.assertIn("durability.acked-survives", Path(recorded["report"]).read_text())
        replay = subprocess.run(recorded["reproduce"], shell=True, capture_output=True, text=True)
        self.assertEqual(replay.returncode, 1, replay.stdout + replay.stderr)
        self.assertIn("LOST", replay.stdout)

    def test_a_plain_assertion_prints_a_minimal_plan_with_the_given_cluster(self):
        (self.folder / "ours.toml").write_text("[cluster]\nbrokers = 5\n")
        output = self.output_of("*.never_has_two_faults", 1)
        self.assertIn("assize run plan.toml", output)
        self.assertEqual(output.count("[[fault]]"), 2)
        self.assertIn("broker-5", output)

    def test_what_holds_passes_and_writes_nothing(self):
        (self.folder / "ours.toml").write_text(SCENARIO)
        self.output_of("*.keeps_its_guarantees", 0, cases=3)
        self.output_of("*.SurvivesOurScenario", 0)
        self.assertFalse((self.folder / "out").exists())

    def test_an_expectation_that_is_not_met_fails(self):
        expect = '[expect]\n"durability.acked-survives" = "violated"\n'
        (self.folder / "ours.toml").write_text(SCENARIO + expect)
        self.assertIn("expects it to be violated", self.output_of("*.SurvivesOurScenario", 1))

    def test_a_policy_names_caveats(self):
        library = Path(__file__).resolve().parents[2] / "scenarios/library"
        text = next(library.rglob("stale_min_isr.toml")).read_text().partition("\n[expect]")[0]
        (self.folder / "ours.toml").write_text(text)
        self.output_of("*.AllowsOne", 0)
        self.assertIn("did you mean stale-min-isr", self.output_of("*.UnknownCaveat", 1))
        self.output_of("*.has_no_stale_min_isr", 0, cases=3)

    def test_bad_input_fails_with_its_reason(self):
        self.assertIn("ours.toml", self.output_of("*.SurvivesOurScenario", 1))
        (self.folder / "ours.toml").write_text("[cluster]\nbrokrs = 3\n")
        self.assertIn("did you mean brokers", self.output_of("*.SurvivesOurScenario", 1))
        self.assertIn("did you mean durability.", self.output_of("*.unknown_guarantee", 1))

    def test_a_failed_expect_ends_the_property(self):
        output = self.output_of("*.expect_in_a_property", 1)
        self.assertIn("Falsifiable after 1 tests", output)
        self.assertIn("use RC_ASSERT", output)


if __name__ == "__main__":
    unittest.main()
