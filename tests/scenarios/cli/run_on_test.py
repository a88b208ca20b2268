#!/usr/bin/env python3
"""`assize run --on` as far as it needs no Java, and `--clients-only`, which has its checkers.

    run_on_test.py PROGRAM
"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()

HELD, VIOLATED, UNDECIDED, USAGE, BAD_INPUT, MISSING = 0, 1, 2, 64, 65, 69

# The leader writes a tombstone, but the producer gets no response. Compaction then removes the
# tombstone and the value before it.
UNACKNOWLEDGED_TOMBSTONE = """
[cluster]
timeouts = "short"
[cluster.config]
"log.cleaner.backoff.ms" = 200
[[topic]]
name = "orders"
[topic.config]
"cleanup.policy" = "compact"
"delete.retention.ms" = 300
"min.cleanable.dirty.ratio" = 0.01
"segment.ms" = 300
[[producer]]
config = { "delivery.timeout.ms" = 1000, "request.timeout.ms" = 500, "linger.ms" = 0 }
sends = [
    [100000, "orders", 0, "deleted", 100], [2100000, "orders", 0, "deleted", -1],
    [5000000, "orders", 0, "other", 100], [7000000, "orders", 0, "other", 100],
    [9000000, "orders", 0, "other", 100], [11000000, "orders", 0, "other", 100],
]
[phases]
warm_up = "2s"
faults = "12s"
[[fault]]
at = "0s"
message = { api = "Produce", side = "response", fate = "drop" }
for = "2s"
"""


class InFolder(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.env = dict(os.environ)

    def assize(self, arguments: str, code: int) -> str:
        """Returns all that the program prints, in one line."""
        done = subprocess.run([PROGRAM, *arguments.split()], cwd=self.folder, env=self.env,
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def verdict(self) -> dict:
        return json.loads((self.folder / "out/latest/verdict.json").read_text())

    def property(self, name: str) -> dict:
        return next(each for each in self.verdict()["properties"] if each["name"] == name)


class BeforeAnythingStarts(InFolder):
    def tearDown(self) -> None:
        self.assertEqual(list(self.folder.iterdir()), [])

    def test_a_plan_that_real_nodes_cannot_be_given_is_refused_by_name(self):
        for arguments, fault in (("power_loss_all --real-time", "(power_loss)"),
                                 ("coordinator_moves_slowly", "(delay)")):
            self.assertIn(fault, self.assize(f"run {arguments} --on kafka:4.4.0", BAD_INPUT))

    def test_a_wrong_target_and_options_of_the_model_are_refused(self):
        self.assertIn("kafka:", self.assize("run leader_crash --on localhost:9092", USAGE))
        self.assize("run leader_crash --on kafka:no/such/folder", USAGE)
        self.assize("run zk_leader_crash --on kafka:4.4.0", USAGE)
        for option in "--metrics", "--clients-only":
            self.assertIn(option, self.assize(f"run leader_crash --on kafka:4.4.0 {option}", USAGE))
        self.assertIn("--real-time", self.assize("run leader_crash --real-time", USAGE))

    def test_a_missing_java_is_named(self):
        self.env = {"PATH": str(self.folder), "HOME": str(self.folder)}
        self.assertIn("Java", self.assize("run leader_crash --on kafka:4.4.0", MISSING))


class PlanForKafka(InFolder):
    def test_it_runs_on_the_kafka_that_it_names_unless_the_model_is_asked_for(self):
        self.assize("run leader_crash", HELD)
        plan = (self.folder / "out/latest/plan.toml").read_text("utf-8")
        (self.folder / "real.toml").write_text('on = "kafka:no/such/folder"\n' + plan, "utf-8")
        self.assize("run real.toml --allow-jars no/such/folder", USAGE)
        self.assize("run real.toml --on model", HELD)
        self.assertNotIn("target", self.verdict())

    def test_a_shrunk_plan_without_records_shows_whether_the_cluster_recovers(self):
        plan = Path(__file__).resolve().parents[3] / "docs/findings/hunts/stray_log_on_3.6.2.toml"
        self.assertIn("but it was held", self.assize(f"run {plan} --on model", VIOLATED))


class ClientsOnly(InFolder):
    def test_guarantees_of_nodes_are_not_checked_and_never_held(self):
        page = self.assize("run leader_crash --clients-only -v", HELD)
        self.assertIn("guarantees about the inside of nodes could not be checked", page)
        verdict = self.verdict()
        self.assertIn("replication.log-matching", verdict["not_checked"])
        self.assertFalse({each["name"] for each in verdict["properties"]} &
                         set(verdict["not_checked"]))
        self.assertIn("orders-0 had no leader", verdict["account"]["longest_write_outage"]["cause"])
        self.assertIn("this run is deterministic", self.assize("replay out/latest", HELD))

    def test_an_expected_caveat_that_only_nodes_show_is_undecided(self):
        page = self.assize("run compacted_log_keeps_one_batch --clients-only", UNDECIDED)
        self.assertIn("whether the cause is compacted-log-keeps-one-batch", page)
        duplicates = self.property("delivery.at-most-once")
        self.assertEqual((duplicates["status"], duplicates["caveats"]), ("violated", []))

    def test_an_expected_caveat_without_an_effect_is_not_met(self):
        self.assertIn("NOT AS EXPECTED", self.assize(
            'run leader_crash --clients-only --set expect.caveats=["stale-min-isr"]', VIOLATED))

    def test_an_expected_violation_that_only_nodes_show_is_undecided(self):
        scenario = self.folder / "own.toml"
        scenario.write_text('[[topic]]\nname = "orders"\n[[producer]]\ntopic = "orders"\n'
                            'rate = 5\n[expect]\n"log.integrity" = "violated"\n')
        self.assertIn("whether log.integrity is violated",
                      self.assize("run own.toml --clients-only", UNDECIDED))

    def test_a_guarantee_of_nodes_that_is_expected_to_hold_is_undecided(self):
        self.assize("run late_marker", HELD)
        self.assertIn("whether transaction.protocol holds",
                      self.assize("run late_marker --clients-only", UNDECIDED))

    def test_an_unclean_election_is_recognised_from_outside(self):
        self.assize("run unclean_election_loses --clients-only", HELD)
        lost = self.property("durability.acked-survives")
        self.assertEqual((lost["promised"], lost["caveat"]), (False, "unclean-leader-election"))

    def test_a_topic_that_is_created_again_is_undecided_and_not_lost(self):
        self.assertIn("created again", self.assize("run topic_recreated --clients-only", UNDECIDED))
        self.assertEqual(self.verdict()["account"]["lost"], 0)

    def test_an_unacknowledged_tombstone_is_no_evidence_of_a_loss(self):
        scenario = self.folder / "own.toml"
        scenario.write_text(UNACKNOWLEDGED_TOMBSTONE)
        self.assertIn("a tombstone that no client has seen",
                      self.assize("run own.toml --clients-only", UNDECIDED))
        scenario.write_text(UNACKNOWLEDGED_TOMBSTONE + '[[consumer]]\ntopics = ["orders"]\n')
        self.assize("run own.toml --clients-only", HELD)


if __name__ == "__main__":
    unittest.main()
