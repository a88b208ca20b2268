#!/usr/bin/env python3
"""Known causes of violations, as a user of the program meets them: docs/reference/caveats.md.

    caveats_test.py PROGRAM
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LIBRARY = Path(__file__).resolve().parents[3] / "scenarios/library"

HELD, VIOLATED, NOTHING_RAN, USAGE = 0, 1, 4, 64  # As in scenarios/run/exit_code.h.
BUG, LIMIT = "stale-min-isr", "unclean-leader-election"


def caveats_in(verdict: dict) -> set:
    return {one for each in verdict["properties"] for one in each["caveats"]}


class WithProgram(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = PROGRAM
        self.catalogue = {each["id"]: each for each in self.json("list caveats", HELD)
                          if not each.get("needs_real_nodes")}

    def start(self, line: str):
        if line.startswith("run "):  # These tests do not read what further runs would add.
            line += " --max-rerun-events=0"
        # The variables of a CI would make a hunt a shard.
        return subprocess.run([self.program, *shlex.split(line.removeprefix("assize "))],
                              cwd=self.folder, env={"PATH": os.environ["PATH"]},
                              capture_output=True, encoding="utf-8", check=False)

    def assize(self, line: str, code: int) -> str:
        answer = self.start(line)
        self.assertEqual(answer.returncode, code, f"{line}\n{answer.stdout}{answer.stderr}")
        return answer.stdout + answer.stderr

    def json(self, line: str, code: int):
        answer = self.start(line + " --json")
        self.assertEqual(answer.returncode, code, f"{line}\n{answer.stderr}")
        return json.loads(answer.stdout)

    def write_example(self, caveat: str, name: str):
        """Copies the scenario of a caveat without its expectations."""
        path = next(LIBRARY.rglob(self.catalogue[caveat]["scenario"] + ".toml"))
        text = path.read_text(encoding="utf-8").partition("\n[expect]")[0]
        (self.folder / name).write_text(text, encoding="utf-8")


class Catalogue(WithProgram):
    def test_each_caveat_is_the_only_cause_in_its_scenario_and_fails_it_if_denied(self):
        def run_both(caveat):
            line = f"run {caveat['scenario']} --json --out {caveat['id']}"
            if (LIBRARY / f"operations/{caveat['scenario']}.toml").exists():
                line += " --allow lost,skipped,stuck,failed-sends"  # An incident expects nothing.
            return self.start(line), self.start(f"{line} --deny {caveat['id']}")

        with ThreadPoolExecutor(2) as pool:
            answers = list(pool.map(run_both, self.catalogue.values()))
        for caveat, (plain, denied) in zip(self.catalogue, answers):
            with self.subTest(caveat):
                self.assertEqual((plain.returncode, denied.returncode), (HELD, VIOLATED),
                                 plain.stderr)
                verdict = json.loads(plain.stdout)
                self.assertEqual(caveats_in(verdict), {caveat})
                self.assertEqual([each["name"] for each in verdict["properties"]
                                  if each["promised"] and each["status"] == "violated"
                                  and not each.get("caveat")], [])

    def test_each_scenario_of_the_folder_belongs_to_a_caveat(self):
        self.assertLessEqual({path.stem for path in (LIBRARY / "caveats").glob("*.toml")},
                             {each["scenario"] for each in self.catalogue.values()})

    def test_the_list_has_all_members_and_begins_with_the_bugs_of_kafka(self):
        for each in self.catalogue.values():
            members = ["id", "kind", "evidence", "summary", "reference", "versions", "workaround",
                       "scenario"]
            if each["kind"] == "kafka-bug" or "cause_in" in each:
                members += ["cause_in"] + ["client_does"] * (each.get("cause_in") != "nodes")
            self.assertEqual(list(each), members, each["id"])
            # Without evidence from Kafka there are no versions.
            optional = {"versions"} if each["evidence"] == "model-only" else set()
            self.assertLessEqual({key for key in each if not each[key]}, optional, each["id"])
        page = self.assize("list caveats", HELD)
        first = min(self.catalogue, key=lambda name: page.find(f"\n{name} ") % (len(page) + 1))
        self.assertEqual(self.catalogue[first]["kind"], "kafka-bug")
        self.assertLessEqual(self.catalogue.keys(), set(page.split()))

    def test_no_bug_of_kafka_needs_an_internal_setting(self):
        for each in self.catalogue.values():
            if each["kind"] == "kafka-bug":
                path = next(LIBRARY.rglob(each["scenario"] + ".toml"))
                self.assertNotIn('"internal.', path.read_text(encoding="utf-8"), each["id"])

    def test_each_open_plan_still_has_its_failure(self):
        names = {path.stem for path in (LIBRARY / "open").glob("*.toml")}
        if not names:
            self.skipTest("there are no open plans")
        result = self.json(f"hunt --runs 0 --no-shrink --corpus '{LIBRARY}/open' --new-to new",
                           VIOLATED)
        self.assertEqual({each["open_plan"] for each in result["kinds"]}, names)


class Runs(WithProgram):
    def test_a_bug_of_kafka_fails_the_run_unless_it_is_allowed(self):
        self.write_example(BUG, "bug.toml")
        page = self.assize("run bug.toml", VIOLATED)
        self.assertLessEqual(len(page.splitlines()), 40, page)
        html = (self.folder / "out/latest/report.html").read_text(encoding="utf-8")
        self.assertTrue(page.startswith("DATA LOST"), page)
        page = " ".join(self.assize("run bug.toml -v", VIOLATED).split())
        for text in (f"known Kafka bug {BUG}", f"--allow {BUG}", self.catalogue[BUG]["versions"]):
            self.assertIn(text, page)
            self.assertTrue(text in html, text)
        self.assize("timeline out/latest -o again.html", HELD)
        self.assertTrue(f"known Kafka bug {BUG}" in (self.folder / "again.html").read_text("utf-8"))
        self.assize("replay out/latest", VIOLATED)
        self.assertIn(f"Reproduce:  assize replay out/latest --allow {BUG}",
                      self.assize(f"replay --allow {BUG} out/latest", HELD))
        self.assize(f"run bug.toml --allow {LIMIT}", VIOLATED)
        self.assize(f"run bug.toml --allow {BUG} --deny {BUG}", VIOLATED)

    def test_ids_are_repeated_or_joined_and_the_command_keeps_them(self):
        self.write_example(BUG, "bug.toml")
        for options in (f"--allow {LIMIT},{BUG}", f"--allow {LIMIT} --allow {BUG}"):
            verdict = self.json(f"run {options} bug.toml", HELD)
            self.assertTrue(verdict["reproduce"].endswith(f" --allow {BUG},{LIMIT}"))
            self.assertEqual(caveats_in(verdict), {BUG})

    def test_what_fails_the_rule_for_a_bug_is_a_limit_that_only_its_effects_fail(self):
        for caveat in ("auto-commit-skips-unvalidated-position", "compacted-log-keeps-one-batch",
                       "compacted-producer-truncated", "cooperative-revocation-skips-commit",
                       "deleted-epochs-hide-divergence", "leadership-returns-in-flight",
                       "open-transaction-start-deleted", "restart-unnoticed",
                       "split-batch-overtaken"):
            with self.subTest(caveat):
                self.write_example(caveat, "limit.toml")
                page = self.assize("run limit.toml --allow lost,skipped,torn,wrong,stuck", HELD)
                self.assertIn(f"do not cover this case ({caveat})", " ".join(page.split()))

    def test_a_limit_with_an_allowed_effect_passes_unless_it_is_denied(self):
        self.write_example(LIMIT, "limit.toml")
        self.assertIn(f"cover this case ({LIMIT})", self.assize("run limit.toml", VIOLATED))
        self.assize(f"run limit.toml --allow {LIMIT}", HELD)
        self.assize("run limit.toml --allow lost,skipped", HELD)
        page = self.assize(f"run limit.toml --allow lost,skipped --deny {LIMIT}", VIOLATED)
        self.assertIn(f"because {LIMIT} is denied", page)
        self.assize(page.rpartition("Reproduce:  ")[2], VIOLATED)

    def test_an_expected_caveat_is_allowed_and_must_occur(self):
        self.write_example(BUG, "bug.toml")
        expect = f"""--set 'expect.caveats=["{BUG}"]'"""
        self.assertIn("expects this result", self.assize(f"run bug.toml {expect}", HELD))
        self.assize("replay out/latest", HELD)
        for command in ("run", "hunt --runs 1"):
            self.assertIn("NOT AS EXPECTED", self.assize(f"{command} quiet {expect}", VIOLATED))

    def test_a_strict_failure_is_reproduced_by_its_command(self):
        self.write_example(LIMIT, "limit.toml")
        page = self.assize("run limit.toml --strict", VIOLATED)
        self.assize(page.rpartition("Reproduce:  ")[2], VIOLATED)
        result = self.json("hunt limit.toml --strict --seed 1 --runs 1 -j 1 --no-shrink", VIOLATED)
        self.assize(result["kinds"][0]["reproduce"], VIOLATED)

    def test_an_expected_caveat_does_not_meet_the_expectation_that_its_property_holds(self):
        self.write_example(BUG, "bug.toml")
        with open(self.folder / "bug.toml", "a", encoding="utf-8") as file:
            file.write(f'\n[expect]\ncaveats = ["{BUG}"]\n"durability.acked-survives" = "held"\n')
        self.assertIn("expects durability.acked-survives to be held",
                      self.assize("run bug.toml", VIOLATED))

    def test_a_misspelt_id_is_refused_with_the_nearest_one(self):
        for command in ("run quiet", "replay x", "serve", "hunt", "shrink x"):
            for option in ("--allow", "--deny"):
                self.assertIn(f"did you mean {BUG}?",
                              self.assize(f"{command} {option} {LIMIT},stale-min-is", USAGE))

    def test_a_bug_of_kafka_is_shrunk_to_a_plan_with_the_same_cause(self):
        self.write_example(BUG, "bug.toml")
        self.assize("run bug.toml", VIOLATED)
        self.assize(f"shrink out/latest --allow {BUG}", NOTHING_RAN)
        shrunk = self.json("shrink out/latest --budget 3s -j 1", HELD)
        self.assertEqual(shrunk["caveat"], BUG)
        self.assertIn(BUG, caveats_in(self.json(f"run {shrunk['plan']}", VIOLATED)))


class Hunts(WithProgram):
    HUNT = "hunt bug.toml --seed 1 --runs 2 -j 1 --no-shrink"

    def test_a_hunt_counts_the_runs_of_a_caveat_that_it_allows(self):
        self.write_example(BUG, "bug.toml")
        page = self.assize(f"{self.HUNT} --allow {BUG} --junit hunt.xml -v", HELD)
        self.assertIn(f"2 runs (known Kafka bug {BUG})", page)
        self.assertIn("0 of 2 runs had a known cause that could hide any later violation", page)
        command = page.partition("Violations with a known cause")[2].split("Example:  ")[1]
        self.assertIn(BUG, caveats_in(self.json(command.splitlines()[0], HELD)))
        self.assertIn(f'name="caveat.{BUG}" value="2"', (self.folder / "hunt.xml").read_text())
        for part in (1, 2):
            self.assize(f"{self.HUNT} --allow {BUG} --shard {part}/2 --out part{part}", HELD)
        merged = self.json("hunt --merge part1 part2", HELD)
        self.assertEqual([merged[key] for key in
                          ("caveats", "caveat_seeds", "runs_with_unscoped_caveat", "kinds")],
                         [{BUG: 2}, {BUG: 1}, 0, []])

    def test_a_hunt_counts_the_runs_with_an_unscoped_caveat(self):
        scenario = self.catalogue["wiped-voter-votes"]["scenario"]
        seed = self.json(f"run {scenario}", HELD)["seed"]
        result = self.json(f"hunt {scenario} --seed {seed} --runs 1 -j 1", HELD)
        self.assertEqual(result["runs_with_unscoped_caveat"], 1)

    def test_a_denied_caveat_fails_the_hunt_and_its_saved_plan(self):
        self.write_example(BUG, "bug.toml")
        result = self.json(f"{self.HUNT} --deny {BUG}", VIOLATED)
        kind = result["kinds"][0]
        self.assertEqual((kind["caveat"], kind["runs"]), (BUG, 2))
        self.assertIn(f"--deny {BUG}", result["parts"][0]["command"])
        self.assertIn(f"{BUG} is denied",
                      " ".join(self.assize(kind["reproduce"], VIOLATED).split()))
        self.assize(f"replay {kind['plan']}", VIOLATED)
        corpus = "--corpus out/hunt/corpus"
        self.assertIn("still fails", self.assize(f"corpus verify {corpus}", VIOLATED))
        self.assertEqual(self.json(f"{self.HUNT} {corpus}", VIOLATED)["corpus"], {"still fails": 1})
        self.assertEqual(self.json(f"{self.HUNT} {corpus} --allow {BUG}", HELD)["replayed"], 1)

    def test_a_strict_hunt_fails_for_caveats_that_are_not_allowed(self):
        self.write_example(BUG, "bug.toml")
        self.assertIn(f"known Kafka bug {BUG}", self.assize(f"{self.HUNT} --strict", VIOLATED))
        self.assize(f"{self.HUNT} --strict --allow {BUG}", HELD)

    def test_a_failure_that_is_known_and_open_is_named_and_still_fails(self):
        hunt = ("hunt leader_crash --bug acknowledge_before_isr --seed 1 --runs 100 --max-fail 1 "
                "-j 1 --no-shrink --out")
        kind = self.json(f"{hunt} first", VIOLATED)["kinds"][0]
        self.assertEqual(kind["open_plan"], "")
        # An installed program has its own library.
        library = shutil.copytree(LIBRARY, self.folder / "share/assize/scenarios")
        (library / "open").mkdir(exist_ok=True)
        shutil.copy(self.folder / kind["plan"], library / "open/riddle.toml")
        (self.folder / "bin").mkdir()
        self.program = shutil.copy(PROGRAM, self.folder / "bin")
        self.assertIn("see the plan riddle", self.assize(f"{hunt} second", VIOLATED))


if __name__ == "__main__":
    unittest.main()
