#!/usr/bin/env python3
"""Commands find the scenarios of the library by name, from any working directory.

    scenario_names_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LIBRARY = Path(__file__).resolve().parents[3] / "scenarios/library"
LEADER_CRASH = LIBRARY / "replication/leader_crash.toml"

HELD, VIOLATED, BAD_INPUT = 0, 1, 65  # As in scenarios/run/exit_code.h.


class ScenarioNames(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def assize(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True,
                              encoding="utf-8", check=False)

    def verdict_of(self, scenario):
        answer = self.assize("run", scenario, "--json")
        self.assertEqual(answer.returncode, HELD, answer.stderr)
        return json.loads(answer.stdout)

    def test_a_name_gives_the_same_run_as_its_file(self):
        by_name = self.verdict_of("leader_crash")
        self.assertEqual(by_name["trace_hash"], self.verdict_of(LEADER_CRASH)["trace_hash"])
        self.assertEqual(by_name["reproduce"], "assize run leader_crash --seed 1")

    def test_each_file_of_the_library_is_listed_under_a_name_of_its_own(self):
        listed = json.loads(self.assize("list", "scenarios", "--json").stdout)
        self.assertEqual([each["name"] for each in listed["scenarios"]],
                         sorted(path.stem for path in LIBRARY.rglob("*.toml")))

    def test_a_file_of_that_name_comes_before_the_library(self):
        (self.folder / "quiet").write_text("no TOML", encoding="utf-8")
        answer = self.assize("run", "quiet")
        self.assertEqual(answer.returncode, BAD_INPUT)
        self.assertIn("quiet:1:", answer.stderr)

    def test_a_folder_of_that_name_does_not_hide_the_scenario(self):
        (self.folder / "quiet").mkdir()
        self.assertEqual(self.verdict_of("quiet")["result"], "held")

    def test_a_misspelt_name_is_refused_with_the_nearest_one(self):
        for command in ("run", "hunt", "serve"):
            answer = self.assize(command, "leader_crsh")
            self.assertEqual(answer.returncode, BAD_INPUT)
            self.assertIn("did you mean leader_crash?", answer.stderr)

    def test_a_hunt_takes_a_name_and_finds_the_bug_that_is_planted(self):
        answer = self.assize("hunt", "leader_crash", "--bug", "acknowledge_before_isr",
                             "--seed", "1", "--runs", "100", "--max-fail", "1", "--no-shrink")
        self.assertEqual(answer.returncode, VIOLATED, answer.stderr)


if __name__ == "__main__":
    unittest.main()
