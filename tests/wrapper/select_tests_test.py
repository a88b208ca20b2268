#!/usr/bin/env python3
"""Tests the levels and the parts of `./assize test` with the real ctest."""

import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
TESTS = {
    "a": "model", "b": "model_slow", "c": "cli", "java": "peers", "d": "model_slow",
    "builds": "cli_slow FIXTURES_SETUP built", "compares": "cli_slow FIXTURES_REQUIRED built",
    "e": "model_slow",
}


class Selection(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.build / "tests").mkdir()
        self.script = shutil.copy(ROOT / "tests/select_tests.py", self.build)
        (self.build / "durations.dat").write_text("# Seconds.\nb 50\nbuilds 100\nd 40\n")
        (self.build / "tests/labels.txt").write_text("model model_slow cli cli_slow peers")
        (self.build / "CTestTestfile.cmake").write_text("".join(
            f"add_test({name} true)\nset_tests_properties({name} PROPERTIES LABELS {properties})\n"
            for name, properties in TESTS.items()))

    def call(self, action: str, *arguments: str) -> subprocess.CompletedProcess:
        return subprocess.run([sys.executable, self.script, action, self.build, *arguments],
                              capture_output=True, text=True)

    def passed(self, *arguments: str) -> list[str]:
        return sorted(re.findall(r"#\d+: (\w+) \.+ +Passed", self.call("run", *arguments).stdout))

    def test_each_level_includes_the_one_before(self):
        self.assertEqual(self.passed(), ["a", "c"])
        self.assertEqual(self.passed("--all"), sorted(set(TESTS) - {"java"}))
        self.assertEqual(self.passed("--peers"), sorted(TESTS))

    def test_the_parts_run_each_test_once(self):
        parts = [self.passed("--peers", "--part", f"{k}/3") for k in (1, 2, 3)]
        self.assertEqual(sorted(sum(parts, [])), sorted(TESTS))

    def test_the_parts_of_a_selection_are_balanced_and_keep_a_long_setup_with_its_user(self):
        parts = [self.passed("--all", "-L", "slow", "--part", f"{k}/2") for k in (1, 2)]
        self.assertEqual(parts, [["builds", "compares"], ["b", "d", "e"]])

    def test_a_selection_without_tests_fails(self):
        self.assertNotEqual(self.call("run", "-R", "nothing").returncode, 0)

    def test_wrong_arguments_are_explained(self):
        for arguments, words in (("--part 0/2", "K from 1 to N"), ("--part 3", "expected K/N"),
                                 ("--part 3/3", "use fewer parts"), ("model", "-L LABEL"),
                                 ("-L slow", "are cli, model"), ("-L (", "no regular expression")):
            done = self.call("run", *arguments.split())
            self.assertEqual(done.returncode, 64, arguments)
            self.assertIn(words, done.stderr)

    def test_recording_replaces_only_the_times_of_the_tests_that_ran(self):
        self.passed("--all", "-R", "^b$")
        self.call("record")
        self.assertEqual((self.build / "durations.dat").read_text(),
                         "# Seconds.\nbuilds 100\nd 40\n")


if __name__ == "__main__":
    unittest.main()
