#!/usr/bin/env python3
"""A hunt fails whenever `assize run` would, and passes only if it has tested something. A saved
failure fails, and its fix passes.

    hunt_verdict_test.py PROGRAM
"""

import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

PROGRAM = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[3]
HELD, VIOLATED, UNDECIDED, USAGE = 0, 1, 2, 64  # As in scenarios/run/exit_code.h.

NO_FAULT = """
cluster = { controllers = 1, timeouts = "short" }
phases = { faults = "6s" }
[[topic]]
name = "orders"
assignment = [[1, 2, 3]]
[[producer]]
topic = "orders"
rate = 20
config = { acks = "1" }
"""
LOSS = NO_FAULT + """
[[fault]]
at = "1s"
cut = { from = ["broker-1"], to = ["broker-2", "broker-3"] }
for = "1500ms"
[[fault]]
at = "2s"
crash = "broker-1"
for = "4s"
"""
CRASH_AT_APPEND = """
[[fault]]
when = { event = "batch_appended", nth = 1 }
crash = "broker-3"
for = "1s"
"""
# The producer sends a batch again after its response was lost.
DUPLICATE = NO_FAULT.replace('acks = "1"', '"enable.idempotence" = false') + """
[[fault]]
when = { event = "batch_appended", partition = "orders-0" }
message = { api = "Produce", side = "response", fate = "drop", count = 1 }
"""
SHORT = NO_FAULT.replace('"6s"', '"1s"').replace('"1"', '"all"')
ACKS_ALL = "--set=producer.0.config.acks=all"


class Hunts(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, text: str):
        (self.folder / "own.toml").write_text(text, encoding="utf-8")

    def write_without_expectations(self, name: str):
        text = next(ROOT.glob(f"scenarios/library/*/{name}.toml")).read_text(encoding="utf-8")
        self.write(text.partition("\n[expect]")[0])

    def assize(self, code: int, *arguments, **variables) -> str:
        done = subprocess.run([PROGRAM, *map(str, arguments)], cwd=self.folder, text=True,
                              env={"PATH": os.environ["PATH"], **variables}, capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, code, f"{arguments}\n{done.stdout}{done.stderr}")
        return done.stdout

    def hunt(self, code: int, *arguments, **variables) -> str:
        """Also checks that the JUnit file agrees with the exit code."""
        output = self.assize(code, "hunt", "own.toml", "--seed=1", "-j1", "--junit=hunt.xml",
                             *arguments, **variables)
        suite = ElementTree.parse(self.folder / "hunt.xml").find("testsuite")
        self.assertEqual(suite.get("failures") != "0", code == VIOLATED)
        self.assertTrue(code == VIOLATED or (suite.get("errors") != "0") == (code != HELD))
        return output

    def run_plan(self, code: int, plan: Path, *arguments) -> str:
        return self.assize(code, "run", plan, "--max-rerun-events=0", *arguments)

    def result(self, folder="out/hunt") -> dict:
        return json.loads((self.folder / folder / "hunt.json").read_text(encoding="utf-8"))

    def saved(self) -> Path:
        return self.folder / self.result()["kinds"][0]["plan"]

    def junit(self) -> dict:
        return {case.get("name"): [each.tag for each in case]
                for case in ElementTree.parse(self.folder / "hunt.xml").iter("testcase")}

    def edit(self, path: Path, old: str, new: str):
        text, count = re.subn(old, new, path.read_text(encoding="utf-8"))
        self.assertGreater(count, 0, text)
        path.write_text(text, encoding="utf-8")


class Failures(Hunts):
    def assert_hunt_names_and_saves(self, scenario: str, words: str):
        self.write_without_expectations(scenario)
        self.assertRegex(self.hunt(VIOLATED, "--runs=1", "--no-shrink"), rf"\AFAILED: .* {words}")
        self.run_plan(VIOLATED, self.saved())

    def test_a_known_bug_fails_the_hunt_unless_it_is_allowed(self):
        self.assert_hunt_names_and_saves("removed_replica_stays_eligible", "lost acknowledged")
        self.assertEqual(self.junit()["durability.acked-survives"], ["failure"])
        for name in self.result()["kinds"][0]["caveat"], "known-causes":
            self.hunt(HELD, "--runs=1", "--allow", name)

    def test_skipped_records_fail_the_hunt(self):
        self.assert_hunt_names_and_saves("auto_commit_skips", "skipped records")

    def test_skipped_records_that_are_allowed_are_reported(self):
        self.write_without_expectations("auto_commit_skips")
        output = self.hunt(HELD, "--runs=1", "--allow=skipped")
        self.assertRegex(output, r"\APASSED: 1 of 1 run skipped records \([1-9]\d* in all\)")
        self.assertIn("--deny skipped", self.assize(HELD, "hunt", "--merge", "out/hunt"))

    def test_an_aborted_read_is_named(self):
        self.assert_hunt_names_and_saves("default_reader_sees_aborts", "aborted")

    def test_a_stuck_cluster_fails_the_hunt(self):
        self.assert_hunt_names_and_saves("probe_kills_recovery", "stuck")

    def test_sends_that_are_all_rejected_fail_the_hunt(self):
        self.write(NO_FAULT)
        output = self.hunt(VIOLATED, "--runs=1", "--set=topic.0.config.max.message.bytes=10")
        self.assertRegex(output, r"\AFAILED: 1 of 1 run had failed sends")
        self.run_plan(VIOLATED, self.saved())
        self.run_plan(HELD, self.saved(), "--set=topic.0.config.max.message.bytes=1000")

    def test_an_accepted_loss_is_no_passed_test_and_what_was_not_exercised_is_left_out(self):
        self.write(LOSS)
        self.assertRegex(self.hunt(HELD, "--runs=1", "--allow=lost"), r"\ADATA LOST")
        tests = self.junit()
        self.assertEqual(tests["durability.acked-survives"], ["skipped"])
        self.assertEqual(tests["control.one-leader-per-epoch"], [])
        self.assertEqual([name for name in tests if re.match("app|share|security", name)], [])

    def test_a_loss_fails_the_merged_shards(self):
        self.write(LOSS)
        for shard in "1/2", "2/2":
            self.hunt(VIOLATED, "--runs=2", "--no-shrink", "--shard", shard)
        self.assize(VIOLATED, "hunt", "--merge", "out/hunt-1of2", "out/hunt-2of2",
                    "--junit=hunt.xml")
        self.assertIn("failure", self.junit()["durability.acked-survives"])

    def test_a_systematic_hunt_saves_the_failure_of_the_run_that_it_starts_from(self):
        self.write(LOSS)
        self.assertRegex(self.hunt(VIOLATED, "--systematic", "--no-shrink"), r"\AFAILED: 1 of 1")
        self.run_plan(VIOLATED, self.saved())

    def test_the_cases_of_a_systematic_hunt_may_have_an_expected_violation(self):
        self.write(LOSS + '[expect]\n"durability.acked-survives" = "violated"\n')
        self.assertRegex(self.hunt(UNDECIDED, "--systematic", "--runs=3"), r"\AINCOMPLETE: 3 of")


class Untested(Hunts):
    def test_a_hunt_without_a_fault_is_incomplete(self):
        self.write(NO_FAULT)
        self.assertRegex(self.hunt(UNDECIDED, "--runs=2"), r"\AINCOMPLETE.*\n.*injected no fault")

    def test_more_than_a_twentieth_of_undecided_runs_is_too_many(self):
        self.write(NO_FAULT.replace('"6s"', '"2s"') + CRASH_AT_APPEND
                   + '[hunt]\nfaults = []\nvary = { "fault.0.when.nth" = [1, 5001] }\n')
        self.assertIn("more than 5 %", self.hunt(UNDECIDED, "--runs=6"))
        result = self.result()
        undecided = sum(each["runs"] for each in result["open"].values())
        for runs, code in (undecided * 20 - 1, UNDECIDED), (undecided * 20, HELD):
            (self.folder / "out/hunt/hunt.json").write_text(json.dumps(result | {"runs": runs}))
            self.assize(code, "hunt", "--merge", "out/hunt")

    def test_the_environment_selects_a_shard_only_with_auto(self):
        self.write(NO_FAULT + CRASH_AT_APPEND)
        variables = {"CI_NODE_INDEX": "1", "CI_NODE_TOTAL": "3"}
        self.hunt(HELD, "--runs=3", **variables)
        self.hunt(HELD, "--runs=3", "--shard=auto", **variables)
        self.assertEqual((self.result()["runs"], self.result("out/hunt-1of3")["runs"]), (3, 1))

    def test_the_junit_file_does_not_replace_the_scenario(self):
        self.write(NO_FAULT)
        self.assize(USAGE, "hunt", "own.toml", "--runs=1", "--junit=./own.toml")

    def test_the_junit_file_does_not_replace_the_settings_of_the_brokers(self):
        self.write(NO_FAULT)
        (self.folder / "b.properties").write_text("num.partitions=1\n", encoding="utf-8")
        self.assize(USAGE, "hunt", "own.toml", "--runs=1", "--broker-config=b.properties",
                    "--junit=b.properties")

    def test_each_named_scenario_needs_a_run_and_a_fault(self):
        self.write(NO_FAULT + CRASH_AT_APPEND)
        other = self.folder / "other.toml"
        other.write_text(NO_FAULT + CRASH_AT_APPEND, encoding="utf-8")
        both = "hunt", "own.toml", "other.toml", "--seed=2", "-j1"
        self.assertIn("no run of other.toml", self.assize(UNDECIDED, *both, "--runs=1"))
        # Each of these shards has only one of the scenarios.
        for shard in "1/2", "2/2":
            self.assize(HELD, *both, "--runs=2", "--shard", shard)
        self.assize(HELD, "hunt", "--merge", "out/hunt-1of2", "out/hunt-2of2")
        self.assize(UNDECIDED, "hunt", "--merge", "out/hunt")
        other.write_text(NO_FAULT, encoding="utf-8")
        self.assertIn("no fault into other.toml", self.assize(UNDECIDED, *both, "--runs=2"))

    def test_skipped_cases_need_an_earlier_result(self):
        self.write(SHORT)
        self.hunt(UNDECIDED, "--systematic", "--runs=1", "--out=elsewhere")
        last = self.result("elsewhere")["systematic"]["cases"]
        output = self.hunt(UNDECIDED, "--systematic", "--from-case", last)
        self.assertRegex(output, r"(?s)\AINCOMPLETE: 1 of .*have no result.*--from-case 1 ")

    def test_earlier_results_do_not_count_for_a_changed_scenario(self):
        self.write(SHORT)
        self.hunt(UNDECIDED, "--systematic", "--runs=3")
        self.write(SHORT.replace("rate = 20", "rate = 21"))
        output = self.hunt(UNDECIDED, "--systematic", "--from-case=4", "--runs=1")
        self.assertRegex(output, r"(?s)\AINCOMPLETE: 1 of .*have no result")

    def test_the_command_that_continues_a_hunt_keeps_the_earlier_results(self):
        self.write(SHORT)
        output = self.hunt(UNDECIDED, "--systematic", "--runs=3", "--out=own folder")
        command = shlex.split(re.search("Continue: +assize (.*)", output)[1])
        self.assertEqual(command[-2:], ["--junit", "hunt.xml"])
        for _ in range(2):
            self.assertRegex(self.assize(UNDECIDED, *command, "--runs=2"), r"\AINCOMPLETE: 5 of")
        self.assertEqual(self.result("own folder")["systematic"]["tried"], 5)


class SavedFailures(Hunts):
    def test_a_saved_failure_fails_and_its_fix_passes(self):
        self.write(LOSS)
        self.hunt(VIOLATED, "--runs=1", "--corpus=corpus")
        plan = self.saved()
        self.assertGreater(self.result()["kinds"][0]["shrink_runs"], 0)
        self.assertNotIn("[expect]", plan.read_text(encoding="utf-8"))
        self.assize(VIOLATED, "replay", plan)
        self.assertIn("still fails", self.assize(VIOLATED, "corpus", "verify"))
        self.assize(HELD, "corpus", "verify", "--must-fail")
        self.hunt(VIOLATED, "--runs=0", "--corpus=corpus")
        self.assertEqual(self.result()["corpus"], {"still fails": 1})

        self.hunt(HELD, "--runs=0", "--corpus=corpus", ACKS_ALL)
        self.assertEqual(self.result()["corpus"], {"fixed": 1})
        self.edit(plan, r'acks = "?1"?', 'acks = "all"')
        self.run_plan(HELD, plan)
        self.assertIn("fixed", self.assize(HELD, "corpus", "verify"))
        self.assize(VIOLATED, "corpus", "verify", "--must-fail")

    def test_saved_failures_are_tried_only_with_corpus_and_with_the_present_settings(self):
        self.write(LOSS)
        self.hunt(VIOLATED, "--runs=1", "--no-shrink")
        self.write(NO_FAULT + CRASH_AT_APPEND)
        self.hunt(HELD, "--runs=1")
        self.assertEqual(self.result()["replayed"], 0)
        again = "--runs=1", "--no-shrink", "--corpus=out/hunt/corpus", "--new-to=new"
        self.hunt(VIOLATED, *again, "--set=topic.0.config.retention.ms=100000000")
        self.hunt(HELD, *again, ACKS_ALL)
        self.assertRegex(self.hunt(
            UNDECIDED, *again, ACKS_ALL, "--set=cluster.brokers=2", "--set=fault.0.crash=broker-2",
            "--set=topic.0.assignment=[[1, 2]]"), r"corpus is stale:\s+out/hunt/corpus/\S+\.toml")

    def test_a_saved_fault_has_the_present_settings_and_stays_if_the_scenario_drops_it(self):
        self.write_without_expectations("poison_crash_loop")
        self.hunt(VIOLATED, "--runs=1", "--no-shrink", "--corpus=corpus")
        fix = "--set=fault.0.poison.policy=dead_letter"
        self.hunt(HELD, "--runs=1", "--corpus=corpus", fix)
        # Shrinking can move the fault.
        self.edit(next(self.folder.glob("corpus/*/*.toml")), 'at = "5s"', 'at = "4s"')
        self.hunt(HELD, "--runs=0", "--corpus=corpus", fix)
        self.edit(self.folder / "own.toml", "poison = .*", 'crash = "broker-1"')
        self.hunt(VIOLATED, "--runs=0", "--corpus=corpus")

    def test_a_saved_failure_keeps_the_options_of_its_hunt(self):
        self.write(DUPLICATE)
        self.hunt(HELD, "--runs=1")
        for option in "--strict", "--deny=duplicated":
            self.hunt(VIOLATED, "--runs=1", "--no-shrink", option)
            self.run_plan(VIOLATED, self.saved())
            self.run_plan(HELD, self.saved(), "--set=producer.0.config.enable.idempotence=true")
        self.write(LOSS + '[expect.limits]\nwrite_outage = "1ms"\n')
        self.hunt(VIOLATED, "--runs=1", "--no-shrink", "--allow=lost")
        self.run_plan(HELD, self.saved(), "--set=expect.limits.write_outage=1m")

    def test_a_saved_failure_of_the_swarm_accepts_what_the_swarm_accepts(self):
        self.assize(VIOLATED, "hunt", "--seed=1", "-j1", "--runs=50", "--max-fail=1", "--no-shrink",
                    "--set=phases.faults=3s", "--bug=skip_record_on_fetch")
        self.run_plan(VIOLATED, self.saved())
        self.edit(self.saved(), "variant = .*", "")
        verdict = json.loads(self.run_plan(HELD, self.saved(), "--json"))
        self.assertLessEqual({"known-causes", "lost"}, set(verdict["allow"]))

    def test_a_saved_fault_that_does_not_occur_is_undecided(self):
        self.write(DUPLICATE)
        self.hunt(VIOLATED, "--runs=1", "--no-shrink", "--strict", "--corpus=corpus")
        self.edit(self.saved(), "batch_appended", "log_truncated")
        self.assertIn("saved failure needs", self.run_plan(UNDECIDED, self.saved()))
        self.assize(UNDECIDED, "replay", "out/latest")
        self.assize(UNDECIDED, "corpus", "verify")
        self.assertIn("corpus is undecided", self.hunt(UNDECIDED, "--runs=1", "--corpus=corpus"))

    def test_a_plan_that_expects_its_failure_is_saved_and_verified_as_a_failure(self):
        self.write(LOSS + '[expect]\n"durability.acked-survives" = "violated"\n')
        self.run_plan(HELD, "own.toml")
        plan = self.folder / json.loads(
            self.assize(HELD, "corpus", "add", "out/latest", "--json"))["path"]
        self.run_plan(VIOLATED, plan)
        with open(plan, "a", encoding="utf-8") as file:
            file.write('\n[expect]\n"durability.acked-survives" = "violated"\n')
        self.run_plan(HELD, plan)
        self.assertIn("still fails", self.assize(VIOLATED, "corpus", "verify"))
        self.edit(plan, r'acks = "?1"?', 'acks = "all"')
        self.assize(HELD, "corpus", "verify")


class Tutorial(Hunts):
    def test_the_tutorial_goes_from_a_failure_to_a_hunt_that_passes(self):
        (self.folder / "assize").symlink_to(PROGRAM)
        page = (ROOT / "docs/guides/tutorial.md").read_text(encoding="utf-8")
        codes = []
        for command in re.findall(r"(?m)^\$ (.*)", page):
            done = subprocess.run(command, shell=True, cwd=self.folder, capture_output=True,
                                  env={"PATH": f"{self.folder}:{os.environ['PATH']}"}, check=False)
            codes.append((command.split()[command.startswith("assize")], done.returncode))
        self.assertEqual(codes, [("init", 0), ("run", 0), ("sed", 0), ("sed", 0), ("run", 1),
                                 ("shrink", 0), ("run", 1), ("echo", 0), ("echo", 0), ("hunt", 1),
                                 ("sed", 0), ("run", 0), ("hunt", 0)])
        scenario = (self.folder / "scenario.toml").read_text(encoding="utf-8")
        self.assertIn(re.search(r"(?s)```toml(.*?)```", page)[1], scenario)
        self.assertEqual(self.result()["corpus"], {"fixed": 1})


if __name__ == "__main__":
    unittest.main()
