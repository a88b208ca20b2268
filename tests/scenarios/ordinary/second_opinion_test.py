#!/usr/bin/env python3
"""Compares the verdicts of generated scenarios with a recount of the clients' events.

    second_opinion_test.py PROGRAM

$ASSIZE_SEED is the first seed of the long check, and $ASSIZE_SEEDS is the number of its seeds.
"""

import json
import re
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

from generated_scenarios import scenario_of
from opinions import contradictions, seeds_of_long_check
from recount import KINDS, Recount

PROGRAM = Path(sys.argv.pop(1)).resolve()
RECREATED_TOPIC = Path(__file__).with_name("inputs") / "topic_made_again.toml"
BEFORE_EXAMPLE = """
topic = [{ name = "t" }]
producer = [{ topic = "t", rate = 20 }]
consumer = [{ group = "billing", topics = ["t"], config = { "auto.offset.reset" = "earliest" } }]
[[fault]]
at = "8s"
"""


class SecondOpinion(unittest.TestCase):
    def run_and_recount(self, scenario: str) -> tuple[Recount, dict, str]:
        with tempfile.TemporaryDirectory() as folder:
            def assize(*arguments: str) -> subprocess.CompletedProcess:
                done = subprocess.run([PROGRAM, *arguments], cwd=folder, capture_output=True,
                                      text=True)
                self.assertIn(done.returncode, (0, 1, 2), done.stderr)
                return done

            Path(folder, "s.toml").write_text(scenario)
            run = assize("run", "s.toml", "--max-rerun-events=0")
            log = json.loads(assize("log", "out/latest", "--json", "--kind", KINDS).stdout)
            verdict = json.loads(Path(folder, "out/latest/verdict.json").read_text())
        headline = run.stdout.splitlines()[0]
        self.assertEqual(contradictions(verdict, headline, run.returncode), [])
        end = verdict["stats"]["virtual_ns"] / 1e9
        return Recount(tomllib.loads(scenario), log["events"], end), verdict, headline

    def compare(self, seeds: range):
        undecided = []
        for seed in seeds:
            with self.subTest(f"tests/scenarios/ordinary/generated_scenarios.py {seed}"):
                recount, verdict, headline = self.run_and_recount(scenario_of(seed))
                print(seed, verdict["result"], headline, flush=True)
                if verdict["result"] == "undecided":
                    undecided.append(seed)
                self.assertFalse(recount.disagreements(verdict, headline))
        self.assertLessEqual(len(undecided), round(len(seeds) / 50), f"undecided: {undecided}")

    def test_a_few_scenarios(self):
        self.compare(range(1, 4))

    def test_many_scenarios_that_once_had_a_wrong_wait(self):
        self.compare([113, 186, 207, 287, 311, 727, 734])

    def test_many_scenarios(self):
        self.compare(seeds_of_long_check(4, 30))

    def test_the_faults_that_the_scenarios_lack_by_their_examples(self):
        listed = json.loads(subprocess.check_output([PROGRAM, "list", "faults", "--json"]))
        drawn = set(re.findall(r"^\w+", "".join(map(scenario_of, range(1000))), re.MULTILINE))
        drawn.remove("pause")  # This keeps the test from being empty.
        for each in listed["faults"]:
            if each["name"] in drawn or "real Kafka only" in each["meaning"]:
                continue
            example = each["example"].replace("orders", "t")
            recount, verdict, headline = self.run_and_recount(BEFORE_EXAMPLE + example)
            self.assertFalse(recount.disagreements(verdict, headline), example)

    def test_the_recount_rejects_an_excuse_for_skipped_records(self):
        recount, verdict, headline = self.run_and_recount(RECREATED_TOPIC.read_text())
        self.assertEqual(recount.disagreements(verdict, headline), [])
        self.assertEqual(recount.disagreements(verdict, "PASSED"),
                         ["the headline is too good: PASSED"])
        verdict["readers"][0] |= {"before_start": 85, "skipped": 0}
        self.assertIn("skipped is 0 instead of 27 to 85", recount.disagreements(verdict, "PASSED"))


if __name__ == "__main__":
    unittest.main()
