#!/usr/bin/env python3
"""Compares the verdicts of generated scenarios with a recount of the clients' events.

    second_opinion_test.py PROGRAM

$ASSIZE_SEED is the first seed of the long check, and $ASSIZE_SEEDS is the number of its seeds.
"""

import json
import os
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

from generated_scenarios import scenario_of
from recount import KINDS, Recount

PROGRAM = Path(sys.argv.pop(1)).resolve()
RECREATED_TOPIC = Path(__file__).with_name("inputs") / "topic_made_again.toml"


class SecondOpinion(unittest.TestCase):
    def run_and_recount(self, scenario: str) -> tuple[Recount, dict, str]:
        with tempfile.TemporaryDirectory() as folder:
            def assize(*arguments: str) -> str:
                done = subprocess.run([PROGRAM, *arguments], cwd=folder, capture_output=True,
                                      text=True)
                self.assertIn(done.returncode, (0, 1, 2), done.stderr)
                return done.stdout

            Path(folder, "s.toml").write_text(scenario)
            headline = assize("run", "s.toml").splitlines()[0]
            events = json.loads(assize("log", "out/latest", "--json", "--kind", KINDS))["events"]
            verdict = json.loads(Path(folder, "out/latest/verdict.json").read_text())
        return Recount(tomllib.loads(scenario), events), verdict, headline

    def compare(self, seeds: range):
        for seed in seeds:
            with self.subTest(f"tests/scenarios/ordinary/generated_scenarios.py {seed}"):
                recount, verdict, headline = self.run_and_recount(scenario_of(seed))
                print(seed, verdict["result"], headline, flush=True)
                self.assertEqual(recount.disagreements(verdict, headline), [])

    def test_a_few_scenarios(self):
        self.compare(range(1, 4))

    def test_many_scenarios(self):
        first = int(os.environ.get("ASSIZE_SEED", 4))
        self.compare(range(first, first + int(os.environ.get("ASSIZE_SEEDS", 30))))

    def test_the_recount_rejects_an_excuse_for_skipped_records(self):
        recount, verdict, headline = self.run_and_recount(RECREATED_TOPIC.read_text())
        self.assertEqual(recount.disagreements(verdict, headline), [])
        self.assertEqual(recount.disagreements(verdict, "PASSED"),
                         ["the headline is too good: PASSED"])
        verdict["readers"][0] |= {"before_start": 85, "skipped": 0}
        self.assertIn("skipped is 0 instead of 27 to 85", recount.disagreements(verdict, "PASSED"))


if __name__ == "__main__":
    unittest.main()
