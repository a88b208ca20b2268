#!/usr/bin/env python3
"""`assize hunt --systematic`: what it finds in scenarios without faults, and what it reports.

    systematic_test.py PROGRAM GTEST_PROGRAM [--mpirun=PATH]
"""

import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

PROGRAM, GTEST_PROGRAM = (Path(sys.argv.pop(1)).resolve() for _ in range(2))
HAS_MPI = len(sys.argv) > 1 and sys.argv[1].startswith("--mpirun=")
MPIRUN = sys.argv.pop(1).partition("=")[2] if HAS_MPI else None

HELD, VIOLATED, UNDECIDED, USAGE, BAD_INPUT = 0, 1, 2, 64, 65  # As in scenarios/run/exit_code.h.
# A CI or a batch system around this test must not change it.
FOREIGN = re.compile("GTEST_|OMPI_|SLURM_|CI_NODE_|JOB_COMPLETION|GITHUB_")

# Short timeouts keep the cases short.
SCENARIO = """\
[cluster]
brokers = 3
controllers = 1
timeouts = "short"

[[topic]]
name = "orders"
partitions = 1
replication_factor = 3
config = { "min.insync.replicas" = 2 }

[[producer]]
topic = "orders"
rate = 10
config = { "request.timeout.ms" = 6000 }

[phases]
warm_up = "1s"
faults = "1s"
"""
ACKS_ONE = "--set=producer.0.config.acks=1"
CONSUMER = """
[[consumer]]
group = "billing"
topics = ["orders"]
commit = "%s"
config = { "auto.offset.reset" = "earliest", "isolation.level" = "read_committed" }
"""
# Kafka's default timeouts.
DEFAULTS = """\
[cluster]
brokers = 3
controllers = 1
features = { "transaction.version" = %d }

[[topic]]
name = "orders"
partitions = 2
replication_factor = 3
config = { "min.insync.replicas" = 2 }

[phases]
warm_up = "5s"
faults = "5s"

[[producer]]
topic = "orders"
rate = 20
"""


class Searches(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        self.write(SCENARIO)

    def write(self, text: str):
        (self.folder / "own.toml").write_text(text)

    def call(self, code: int, *command, **more) -> str:
        ours = {name: value for name, value in os.environ.items() if not FOREIGN.match(name)}
        done = subprocess.run(command, capture_output=True, text=True, cwd=self.folder,
                              env={**ours, **more})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def search(self, code: int, *more) -> str:
        return self.call(code, PROGRAM, "hunt", "own.toml", "--systematic", "-j", "2", *more)

    def printed(self, code: int, label: str, output: str, *more) -> str:
        """Runs the command that the output prints after the label."""
        command = shlex.split(re.search(rf"{label}: +assize (.*)", output)[1])
        return self.call(code, PROGRAM, *command, *more)

    def result(self, folder="out/hunt") -> dict:
        return json.loads((self.folder / folder / "hunt.json").read_text())

    def faults_with(self, impact: str) -> set:
        return {(each["fault"], each["step"].split(" from ")[0])
                for each in self.result()["systematic"]["results"] if each.get("impact") == impact}


class Reports(Searches):
    def test_a_complete_search_states_its_coverage_and_draws_its_map(self):
        output = self.search(HELD)
        search = self.result()["systematic"]
        kinds = len({each["step"] for each in search["results"]})
        self.assertIn(f"PASSED: all {search['cases']} cases of one fault were tried, at {kinds} "
                      "kinds of steps\n", output)
        self.assertEqual((search["depth"], search["tried"], search["complete"]),
                         (1, search["cases"], True))
        self.assertIn("This is no proof", output)
        picture = ElementTree.parse(self.folder / "out/hunt/fault-map.svg").getroot()
        self.assertIn("power loss", " ".join(picture.itertext()))
        page = (self.folder / "out/hunt/hunt.html").read_text()
        cell = r"<summary>ok, ([\d.]+) s #(\d+)</summary><code>(.*?)</code>"
        seconds, number, command = re.search(cell, page).groups()
        alone = json.loads(self.call(HELD, PROGRAM, *shlex.split(command)[1:], "--json"))
        outage = alone["account"]["longest_write_outage"]["span_ms"]
        digits = len(seconds.partition(".")[2])
        self.assertEqual(round((outage[1] - outage[0]) / 1000, digits), float(seconds))
        self.call(HELD, PROGRAM, "run", f"out/hunt/case-{number}.toml")

    def test_a_loss_is_reported_and_fails_the_search_with_one_fault_unless_allowed(self):
        output = self.search(HELD, ACKS_ONE, "--allow", "lost")
        self.assertRegex(output, r"^DATA LOST: \d+ of \d+ cases lost")
        self.assertRegex(self.printed(HELD, r"Timeline of #\d+", output), "^DATA LOST")
        self.search(VIOLATED, ACKS_ONE, "--max-fail", "1", "--budget", "10m")
        self.assertEqual(self.result()["kinds"][0]["faults"], 1)

    def test_a_search_that_is_cut_short_does_not_pass_and_can_be_continued(self):
        output = self.search(UNDECIDED, "--runs", "20", "--out", "first")
        self.assertRegex(output, r"^INCOMPLETE: 20 of \d+ cases")
        self.assertFalse(self.result("first")["systematic"]["complete"])
        self.printed(UNDECIDED, "Continue", output, "--out", "rest")
        self.call(UNDECIDED, PROGRAM, "hunt", "--merge", "rest")
        self.assertRegex(self.call(HELD, PROGRAM, "hunt", "--merge", "first", "rest"),
                         "^PASSED: all")

    def test_shards_share_the_cases(self):
        for shard in "12":
            self.search(UNDECIDED, "--from-case", "4", "--runs", "9", "--shard", f"{shard}/2")
        self.call(UNDECIDED, PROGRAM, "hunt", "--merge", "out/hunt-1of2", "out/hunt-2of2")
        self.search(UNDECIDED, "--from-case", "4", "--runs", "9")
        self.assertEqual(self.result("out/merged")["systematic"], self.result()["systematic"])
        self.assertEqual(self.result()["systematic"]["tried"], 9)
        self.search(UNDECIDED, "--runs", "1", "--seed", "2")
        self.assertIn("not parts of the same",
                      self.call(BAD_INPUT, PROGRAM, "hunt", "--merge", "out/hunt", "out/hunt-1of2"))

    @unittest.skipUnless(MPIRUN, "the program was built without MPI")
    def test_ranks_share_the_cases(self):
        self.call(UNDECIDED, MPIRUN, "--allow-run-as-root", "--oversubscribe", "-n", "2", PROGRAM,
                  "hunt", "own.toml", "--systematic", "--runs", "30", "--out", "ranks")
        self.search(UNDECIDED, "--runs", "30")
        for key in "systematic", "trace_hash":
            self.assertEqual(self.result("ranks")[key], self.result()[key])

    def test_random_faults_use_the_rest_of_the_runs(self):
        output = self.search(UNDECIDED, "--from-case", "1000", "--runs", "5")  # It tries no case.
        self.assertIn("5 runs with random faults", output)
        self.assertGreaterEqual(sum(self.result()["fired"].values()), 5)
        self.assertIn("fewer than 1000 cases", self.search(HELD, "--case", "1000"))

    def test_the_search_starts_from_the_run_of_the_scenario(self):
        self.write("seed = 5\n" + SCENARIO)
        self.assertIn("--seed 5 ", self.search(UNDECIDED, "--runs", "1"))
        output = self.call(VIOLATED, PROGRAM, "hunt", "coordinator_loses_decision", "--systematic",
                           "--strict", "--shard", "1/400", "--no-shrink")
        self.assertIn("because of the run without an added fault", output)

    def test_a_random_hunt_says_that_it_only_repeated_the_faults_of_the_scenario(self):
        self.write(SCENARIO + '[[fault]]\nat = "0s"\ncrash = "broker-1"\n')
        output = self.call(HELD, PROGRAM, "hunt", "own.toml", "--runs", "3")
        self.assertRegex(output, r"(?s)crash \(3\).*Add --systematic")
        self.write(SCENARIO + '[[random_faults]]\nevery = "200ms"\nkinds = ["pause"]\n')
        self.assertNotIn("--systematic",
                         self.call(HELD, PROGRAM, "hunt", "own.toml", "--runs", "3"))

    def test_wrong_input_is_refused(self):
        for words, arguments in (("exactly one scenario", ["--systematic"]),
                                 ("exactly one scenario", ["--systematic", "own.toml", "quiet"]),
                                 ("need --systematic", ["own.toml", "--depth", "2"]),
                                 ("1 or 2", ["own.toml", "--systematic", "--depth", "3"]),
                                 ("number from 1", ["own.toml", "--systematic", "--case", "0"])):
            self.assertIn(words, self.call(USAGE, PROGRAM, "hunt", *arguments))
        self.write(SCENARIO + '[[fault]]\nwhen = { event = "log_truncated" }\ncrash = "broker-1"\n')
        self.assertRegex(self.search(BAD_INPUT), "cannot start.*never fired")

    def test_the_assertion_for_googletest_names_the_case_that_fails(self):
        test = (GTEST_PROGRAM, "--gtest_filter=EveryStep.*")
        self.call(0, *test, SCENARIO="own.toml")
        self.write(SCENARIO.replace("config = { \"req", "config = { acks = \"1\", \"req"))
        self.assertRegex(self.call(1, *test, SCENARIO="own.toml"), r"Case \d+ of \d+ \(pause of")

    def test_a_scenario_with_checks_is_refused_by_the_command_and_by_the_assertion(self):
        self.write(SCENARIO + 'checks = ["500ms"]\n')
        self.assertIn("phases.checks needs stretches", self.search(USAGE))
        said = self.call(1, GTEST_PROGRAM, "--gtest_filter=EveryStep.*", SCENARIO="own.toml")
        self.assertIn("phases.checks needs stretches", said)

    def test_depth_two_attacks_the_recovery(self):
        self.search(UNDECIDED, "--runs", "1")
        first_pair = str(self.result()["systematic"]["cases"] + 1)
        self.search(UNDECIDED, "--depth", "2", "--from-case", first_pair, "--runs", "10")
        cases = self.result()["systematic"]["results"]
        steps = {each["step"] for each in cases if "after" in each}
        self.assertIn("BrokerRegistration request from broker to controller", steps)
        self.assertFalse(steps & {each["step"] for each in cases if "after" not in each})
        self.assertEqual(self.result()["systematic"]["tried"], 10)
        self.assertEqual(sum(self.result()["fired"].values()), 20)


class WithDefaultTimeouts(Searches):
    def test_acks_one_loses_records(self):
        self.write(DEFAULTS % 2)
        self.search(VIOLATED, ACKS_ONE, "--no-shrink")
        self.assertTrue(self.faults_with("lost"))

    def test_a_producer_without_idempotence_duplicates_records(self):
        self.write(DEFAULTS % 2)
        self.search(HELD, "--set=producer.0.config.enable.idempotence=false")
        self.assertIn(("lost message", "Produce response"), self.faults_with("repeated"))

    def test_a_commit_before_the_processing_skips_records(self):
        self.write(DEFAULTS % 2 + CONSUMER % "before")
        self.search(VIOLATED, "--no-shrink")
        self.assertIn(("crash of client", "OffsetCommit response"), self.faults_with("skipped"))

    def test_a_late_end_txn_tears_a_transaction_with_version_one(self):
        self.write(DEFAULTS % 1 + 'transactional_id = "shop"\n')
        self.search(VIOLATED, "--no-shrink")
        self.assertIn("late-end-txn", self.result()["caveats"])

    def test_safe_settings_have_only_known_causes(self):
        self.write(DEFAULTS % 2 + 'transactional_id = "shop"\n' + CONSUMER % "after")
        self.search(HELD, "--allow", "known-causes")
        search = self.result()["systematic"]
        self.assertTrue(search["complete"])
        self.assertNotIn("late-end-txn", self.result()["caveats"])
        for each in search["results"]:
            self.assertTrue(each["state"] == "known_cause" or
                            each["state"] == "passed" and "impact" not in each, each)


if __name__ == "__main__":
    unittest.main()
