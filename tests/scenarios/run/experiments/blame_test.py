"""Correct behaviour does not fail, and a stall that Kafka did not cause is not blamed on Kafka.

Usage: blame_test.py ASSIZE
"""

import json
import pathlib
import subprocess
import sys
import tempfile
import unittest

ASSIZE = pathlib.Path(sys.argv.pop(1)).resolve()

# The topic is quiet while the consumer's choice of a follower expires, which it does after 300 s.
QUIET_FOLLOWER = """
topic = [{ name = "t", assignment = [[1, 2, 3]] }]
producer = [{ topic = "t", every = "1s", records = 5 },
            { topic = "t", every = "1s", records = 5, starts = "310s" }]
consumer = [{ group = "g", topics = ["t"], config = { "client.rack" = "z" } }]
[cluster]
racks = ["x", "y", "z"]
config = { "replica.selector.class" = "org.apache.kafka.common.replica.RackAwareReplicaSelector" }
"""
LARGE_INPUT = """
topic = [{ name = "a" }, { name = "b", config = { "max.message.bytes" = 2000 } }]
producer = [{ topic = "a", every = "1s", records = 3 },
            { topic = "a", every = "1s", records = 1, value_bytes = 5000 }]
pipeline = [{ name = "p", from = ["a"], to = "b" }]
phases = { faults = "3s", within = "10s" }
"""
# Broker 4 replaces broker 3, but the reassignment forgets t-1.
FORGOTTEN_REPLICA = """
cluster = { brokers = 4 }
topic = [{ name = "t", assignment = [[1, 2, 3], [2, 3, 1]], config = {"min.insync.replicas" = 2} }]
producer = [{ topic = "t", rate = 2, keys = 20 }]
phases = { faults = "90s", heal = ["broker-1", "broker-2", "broker-4", "controllers"] }
[[fault]]
at = "1s"
reassign = { partition = "t-0", replicas = [1, 2, 4] }
[[fault]]
at = "5s"
shut_down = "broker-3"
[[fault]]
at = "10s"
rolling_restart = { target = ["broker-1", "broker-2", "broker-4"], wait = "in_sync" }
"""
MANY_PARTITIONS = """
topic = [{ name = "orders", partitions = 3000 }]
producer = [{ topic = "orders", rate = 50, keys = 1000 }]
phases = { faults = "5s" }
"""


def changed(scenario, old, new):
    assert old in scenario, old
    return scenario.replace(old, new)


class Blame(unittest.TestCase):
    def run_scenario(self, scenario, *options):
        """Returns the exit code, the output on one line, and verdict.json."""
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            (folder / "s.toml").write_text(scenario)
            done = subprocess.run([ASSIZE, "run", "s.toml", "--max-rerun-events=0", *options],
                                  cwd=folder, capture_output=True, text=True, check=False)
            output = " ".join((done.stdout + done.stderr).split())
            self.assertTrue((folder / "out/latest/verdict.json").exists(), output)
            verdict = json.loads((folder / "out/latest/verdict.json").read_text())
        return done.returncode, output, verdict

    def assert_stuck_within_the_guarantees(self, scenario, cause):
        code, output, verdict = self.run_scenario(scenario)
        self.assertEqual(code, 1, output)
        self.assertRegex(output, f"^STUCK.*{cause}")
        self.assertNotIn("violates the guarantee", output)
        self.assertIn("stuck", verdict["effects"])
        self.assertEqual(self.run_scenario(scenario, "--allow=stuck")[0], 0)

    def test_a_consumer_returns_to_the_leader_when_its_lease_of_a_follower_ends(self):
        for scenario in QUIET_FOLLOWER, changed(QUIET_FOLLOWER, 'group = "g", ', ""):
            with self.subTest(scenario):
                code, output, verdict = self.run_scenario(scenario)
                self.assertEqual(code, 0, output)
                self.assertEqual([each["processed"] for each in verdict["readers"]], [10])

    def test_a_pipeline_whose_result_is_always_rejected_is_stuck_at_a_limit(self):
        limit = '"max.message.bytes" = 2000'
        no_limit = changed(LARGE_INPUT, limit, "")
        for scenario, cause in (
                (LARGE_INPUT, "max.message.bytes=2000"),
                (changed(no_limit, 'to = "b"',
                         'to = "b", producer_config = { "max.request.size" = 2000 }'),
                 "max.request.size=2000"),
                (changed(LARGE_INPUT, limit, '"internal.segment.bytes" = 2000'),
                 "RECORD_LIST_TOO_LARGE")):
            with self.subTest(cause):
                self.assert_stuck_within_the_guarantees(scenario, cause)
        self.assertEqual(self.run_scenario(no_limit)[0], 0)

    def test_the_advised_limit_lets_the_large_result_through(self):
        advice = self.run_scenario(LARGE_INPUT)[2]["advice"]
        fix = [f"--set={each}" for one in advice for each in one.get("set", [])]
        self.assertEqual(self.run_scenario(LARGE_INPUT, *fix)[0], 0, fix)

    def test_a_rolling_restart_is_stuck_behind_a_replica_that_never_returns(self):
        healed = changed(FORGOTTEN_REPLICA, ", heal = ", " }\n# ")
        cut_off = changed(healed, 'shut_down = "broker-3"',
                          'cut = { from = "broker-3", to = "nodes" }')
        for scenario in FORGOTTEN_REPLICA, healed, cut_off:
            with self.subTest(scenario):
                self.assert_stuck_within_the_guarantees(scenario, "t-1 has a replica on broker-3")

    def test_a_rolling_restart_that_only_needs_more_time_is_not_stuck(self):
        scenario = changed(FORGOTTEN_REPLICA, '"broker-3"\n', '"broker-3"\nfor = "100s"\n')
        code, output, verdict = self.run_scenario(scenario)
        self.assertNotIn(code, (0, 1))
        self.assertRegex(output, "did not finish.*t-1 has a replica on broker-3")
        self.assertNotIn("stuck", verdict["effects"])

    def test_thousands_of_partitions_saturate_the_disks_and_violate_nothing(self):
        code, output, _ = self.run_scenario(MANY_PARTITIONS)
        self.assertEqual(code, 0, output)


if __name__ == "__main__":
    unittest.main()
