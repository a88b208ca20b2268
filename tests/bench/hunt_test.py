#!/usr/bin/env python3
"""Replays the plans of the museum, and runs parts of `./assize bench hunt` with the real program.

    hunt_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import hunt

PROGRAM = Path(sys.argv.pop(1)).resolve()
DOCS = Path(__file__).resolve().parents[2] / "docs/findings"
EASY = "truncate_to_high_watermark"
AGAIN = "run `./assize bench hunt --only {} --page docs/findings`"


class WithProgram(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.assize = hunt.Assize(PROGRAM, self.folder)


class Museum(WithProgram):
    def test_each_plan_breaks_its_guarantee_with_its_bug_and_none_without(self):
        for name in self.assize.museum():
            with self.subTest(name):
                plan = (DOCS / "museum" / f"{name}.toml").read_text()
                self.assertIn(f'\nvariant = "{name}"\n', plan)
                self.assertLessEqual(plan.count("[[fault]]"), 8)
                self.assertTrue(self.assize.shows_its_bug(plan), AGAIN.format(name))

    def test_the_page_has_each_bug_as_the_program_and_the_plan_describe_it(self):
        page = hunt.page_in(DOCS).read_text()
        for name, bug in self.assize.museum().items():
            guarantee = hunt.guarantee_of((DOCS / "museum" / f"{name}.toml").read_text())
            cells = f"`{name}`", bug["meaning"], bug["source"], bug["versions"], f"`{guarantee}`"
            self.assertTrue(" | ".join(cells) in page, AGAIN.format(name))
            self.assertTrue((DOCS / "museum" / f"{name}.svg").is_file(), name)

    def test_a_plan_does_not_show_a_bug_that_it_does_not_need(self):
        plan = (DOCS / "museum" / f"{EASY}.toml").read_text()
        self.assertFalse(self.assize.shows_its_bug(plan.replace(EASY, "auto_commit_ahead")))


class Benchmark(WithProgram):
    def bench(self, *arguments):
        return subprocess.run([sys.executable, hunt.__file__, PROGRAM, "--json", "--keep",
                               self.folder / "kept", *arguments], capture_output=True, text=True)

    def keep(self, hunts):
        (self.folder / "kept").write_text("".join(
            json.dumps(dict(bug=EASY, cap=100, plan=None) | each) + "\n" for each in hunts))

    def kept_median(self):
        return json.loads(self.bench("--only", EASY, "--hunts=0").stdout)["bugs"][EASY]

    def test_a_hunt_is_kept_and_not_repeated_and_its_find_gets_into_the_page(self):
        part = "--only", EASY, "--hunts=1"
        first = json.loads(self.bench(*part).stdout)
        self.assertTrue(first["bugs"][EASY]["found"])
        self.assertEqual(json.loads(self.bench(*part, "--page", self.folder).stdout), first)
        self.assertIn(f"[plan](museum/{EASY}.toml)", hunt.page_in(self.folder).read_text())
        self.assertIn("# Shrunk in", (self.folder / "museum" / f"{EASY}.toml").read_text())
        self.assertIn("<svg", (self.folder / "museum" / f"{EASY}.svg").read_text())

    def test_a_hunt_without_a_find_counts_as_the_longest(self):
        missed = dict(seed=1, runs=None, cpu_s=1.0)
        self.keep([missed, dict(seed=2, runs=7, cpu_s=2.0), dict(seed=3, runs=9, cpu_s=3.0)])
        self.assertEqual(self.kept_median(), {"hunts": 3, "found": True, "runs": 9, "cpu_s": 3.0})
        self.keep([missed])
        self.assertEqual(self.kept_median(),
                         {"hunts": 1, "found": False, "runs": 100, "cpu_s": 1.0})

    def test_the_guided_hunts_of_an_earlier_file_are_left_out(self):
        self.keep([dict(mode="none", seed=1, runs=7, cpu_s=2.0),
                   dict(mode="draws", seed=1, runs=9, cpu_s=3.0)])
        self.assertEqual(self.kept_median(), {"hunts": 1, "found": True, "runs": 7, "cpu_s": 2.0})

    def test_an_invented_bug_and_a_file_of_another_kind_are_refused(self):
        self.assertEqual(self.bench("--only=acknowledge_before_isr").returncode, 64)
        (self.folder / "kept").write_text("text\n")
        self.assertIn("expected a file of earlier hunts", self.bench("--hunts=0").stderr)


if __name__ == "__main__":
    unittest.main()
