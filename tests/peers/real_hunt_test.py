"""Hunts on a real Kafka node. The first argument is the program."""

import json
import shlex
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
HUNTS = Path(__file__).resolve().parents[2] / "docs/findings/hunts"
FAILURES = ("VIOLATED", "STUCK", "DATA LOST", "OFFSET CONFLICT")
# The only replica loses the records that it has not synced.
SCENARIO = """
[cluster]
brokers = 1
roles = "combined"
timeouts = "short"
[cluster.disk]
nothing_survives = 100
[[topic]]
name = "orders"
replication_factor = 1
[[producer]]
topic = "orders"
rate = 10
[phases]
warm_up = "2s"
faults = "2s"
[[fault]]
at = "0s"
power_loss = "broker-1"
for = "500ms"
"""


class RealHuntTest(unittest.TestCase):
    def hunt(self, *arguments) -> dict:
        done = subprocess.run([PROGRAM, "--json", *arguments, "-j1", "--no-shrink", "--out",
                               tempfile.mkdtemp(dir=self.folder)],
                              capture_output=True, text=True, check=False, cwd=self.folder)
        self.assertEqual(done.returncode, 1, done.stderr)
        return json.loads(done.stdout)

    def test_a_failure_is_kept_with_its_release_and_its_command_repeats_it(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "small.toml").write_text(SCENARIO)
        found = self.hunt("hunt", "small.toml", "--on", "kafka:3.9.2", "--strict", "--compare",
                          "--screen", "2", "--seed", "1", "--runs", "1")
        kind = found["kinds"][0]
        self.assertIn("On the model, this plan violates", kind["hint"])
        self.assertIn('on = "kafka:3.9.2"', Path(kind["plan"]).read_text())
        again = self.hunt(*shlex.split(kind["reproduce"])[1:])
        self.assertEqual(again["trace_hash"], found["trace_hash"])

    def first_expected_run(self, name: str, starts=FAILURES) -> str:
        """Returns the output. The seed decides which pages survive the scenario's power loss."""
        out = self.enterContext(tempfile.TemporaryDirectory())
        for seed in range(2, 30):
            done = subprocess.run([PROGRAM, "run", HUNTS / f"{name}.toml", "--on=kafka:4.4.0",
                                   f"--seed={seed}", "--out", out],
                                  capture_output=True, text=True, check=False)
            if done.stdout.startswith(starts):
                break
        return " ".join(done.stdout.split())

    def test_a_broker_that_cannot_start_is_not_said_to_have_shut_down(self):
        # With the other seeds, the broker starts, and has lost its unsynced records.
        text = self.first_expected_run("no_start_after_power_loss", ("VIOLATED", "STUCK"))
        self.assertRegex(text, r"Error starting LogManager .*CorruptRecordException")
        self.assertIn("The cause is the known Kafka bug no-start-after-power-loss.", text)
        self.assertNotIn("(shut down)", text)

    def test_a_segment_with_an_unsynced_time_index_is_deleted_too_early(self):
        text = self.first_expected_run("rolled_index_not_synced")
        self.assertRegex(text, r"^DATA LOST: 10 of 11 .* known Kafka bug rolled-index-not-synced")
        self.assertIn("broker-1 deletes offsets 0 to 9 of orders-0, whose segment", text)

    def test_a_truncated_record_returns_after_a_power_loss(self):
        text = self.first_expected_run("truncation_not_synced")
        self.assertRegex(text, r"^OFFSET CONFLICT: .* still on broker-\d, which is in the ISR")

    def test_a_restarted_coordinator_makes_its_replica_differ(self):
        text = self.first_expected_run("restarted_coordinator_writes")
        self.assertRegex(text, r"^VIOLATED: .* have different records from leader epoch 0")
        self.assertIn("do not cover this case (restarted-coordinator-writes)", text)
        self.assertIn("Keep session.timeout.ms well above", text)

    def test_a_controller_whose_clock_jumps_back_is_a_known_cause(self):
        self.assertIn("do not cover this case (clock-jump)",
                      self.first_expected_run("controller_clock_jumps_back"))

    def test_a_java_producer_whose_clock_jumps_ahead_is_a_known_cause(self):
        done = subprocess.run(
            [PROGRAM, "run", "exactly_once_pipeline", "--clients=java:4.4.0", "--json",
             '--set=fault=[{at="1s",clock_jump={target="accounting-1",by="2h"}}]'],
            cwd=self.enterContext(tempfile.TemporaryDirectory()), capture_output=True, text=True,
            check=False)
        self.assertIn("clock-jump", [each.get("caveat")
                                     for each in json.loads(done.stdout)["properties"]])

    def test_a_failure_of_warm_jvms_is_repeated_on_cold_ones(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        text = (HUNTS / "follower_overflows_index.toml").read_text()
        (self.folder / "index.toml").write_text(text.partition("\n[expect]")[0])
        kind = self.hunt("hunt", "index.toml", "--on=kafka:4.4.0", "--screen=1", "--seed=1",
                         "--runs=1")["kinds"][0]
        self.assertEqual(tomllib.loads(Path(kind["plan"]).read_text())["kafka"]["jvms"], "warm")
        cold = tomllib.loads(Path(kind["cold_plan"]).read_text())
        self.assertEqual(cold["kafka"]["jvms"], "cold")
        self.assertEqual(cold.get("seed", 1), kind["cold_jvms"]["seed"])

    def test_the_kept_plans_fail_on_their_releases_and_pass_on_a_fixed_one(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        plans = sorted(HUNTS.glob("*_on_3.*.toml"))
        self.assertEqual(len(plans), 2)
        for plan in plans:
            (guarantee,) = tomllib.loads(plan.read_text())["expect"]
            for target, status in (([], "violated"), (["--on=kafka:4.4.0"], "held")):
                with self.subTest(plan=plan.name, target=target):
                    # The exit code does not tell, because a run on real nodes is undecided if it
                    # creates a topic again.
                    done = subprocess.run([PROGRAM, "run", plan, "--json", "--out", folder,
                                           *target], capture_output=True, text=True, check=False)
                    found = {each["name"]: each["status"]
                             for each in json.loads(done.stdout)["properties"]}
                    self.assertEqual(found[guarantee], status)

    def test_a_follower_overflows_its_index_only_if_the_index_is_small(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        text = (HUNTS / "follower_overflows_index.toml").read_text()
        control = text.replace("= 120", "= 10485760").replace('"violated"', '"held"')
        for scenario in (text, control):
            (folder / "own.toml").write_text(scenario)
            done = subprocess.run([PROGRAM, "run", "own.toml", "--on=kafka:4.4.0"], cwd=folder,
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            log = (folder / "out/latest/nodes/broker-2.log").read_text()
            self.assertEqual("full time index" in log, scenario == text)


if __name__ == "__main__":
    unittest.main()
