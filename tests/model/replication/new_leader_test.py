#!/usr/bin/env python3
"""Followers that fetch while their leader still writes its first epoch need not back off.

    new_leader_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
BACKOFF_MS = 5000
SCENARIO = f"""
[cluster]
brokers = 3
controllers = 1
config = {{ "replica.fetch.backoff.ms" = {BACKOFF_MS} }}
nodes.broker-1.disk.sync = {{ least = "20ms", mean_excess = "1ms" }}
[[topic]]
name = "orders"
assignment = [[1, 2, 3]]
[[producer]]
topic = "orders"
every = "100ms"
[phases]
warm_up = "1s"
faults = "8s"
"""


def slowest_send_ms(*options: str) -> float:
    """Returns virtual time."""
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder, "slow_leader.toml")
        scenario.write_text(SCENARIO)
        verdict = json.loads(subprocess.check_output(
            [PROGRAM, "run", scenario, "--json", "--out", folder, *options]))
    return max(each["worst_ms"] for each in verdict["account"]["latency"])


class NewLeader(unittest.TestCase):
    def test_the_first_write_to_a_new_topic_waits_for_no_backoff(self):
        self.assertLess(slowest_send_ms(), BACKOFF_MS / 5)

    def test_it_waits_for_one_if_the_leader_refuses_early_fetches(self):
        slowest = slowest_send_ms("--set", "cluster.refuses_early_fetches=true")
        self.assertGreater(slowest, BACKOFF_MS / 2)


if __name__ == "__main__":
    unittest.main()
