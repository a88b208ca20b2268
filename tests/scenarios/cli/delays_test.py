#!/usr/bin/env python3
"""Each point of a delay inside a node can be reached, and the work there waits.

    delays_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
SCENARIO = Path(__file__).with_name("delays.toml").read_text()
ZOOKEEPER = ("--set", "cluster.zookeepers=1")
MS = 1_000_000
SMALL = """
cluster = { brokers = 2, controllers = 1, timeouts = "short" }
topic = [{ name = "orders", assignment = [[1, 2]] }]
producer = [{ topic = "orders", rate = 3 }]
phases = { warm_up = "500ms", faults = "6s", within = "30s" }
"""


def call(*arguments) -> subprocess.CompletedProcess:
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=False)


def delay(point: str, keys: str, target: str = "nodes", at: str = "0s") -> str:
    return f'[[fault]]\nat = "{at}"\ndelay = {{ target = "{target}", point = "{point}", {keys} }}\n'


POINTS = [each["name"] for each in json.loads(call("list", "delays", "--json").stdout)["delays"]]


class Delays(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_file(self, name, *options, exit_code: int = 0) -> subprocess.CompletedProcess:
        result = call("run", name, "--seed", "1", "--out", self.folder / "out", *options)
        self.assertEqual(result.returncode, exit_code, result.stderr + result.stdout[:3000])
        return result

    def run_with(self, faults: str, *options, exit_code: int = 0) -> subprocess.CompletedProcess:
        (self.folder / "s.toml").write_text(f"{SCENARIO}\n{faults}")
        return self.run_file(self.folder / "s.toml", *options, exit_code=exit_code)

    def events(self, kind: str) -> list[dict]:
        shown = call("log", self.folder / "out" / "latest", "--kind", kind, "--json")
        return json.loads(shown.stdout)["events"]

    def test_each_point_is_hit_in_each_mode_that_has_it(self):
        for options, absent in (((), "controller_send"), (ZOOKEEPER, "metadata_")):
            points = {each for each in POINTS if not each.startswith(absent)}
            targets = {"rebalance_callback": "clients"}
            rebalance = '[[fault]]\nat = "7s"\nshut_down = "accounting-1"\nfor = "100ms"\n'
            self.run_with(rebalance + "".join(delay(each, 'by = "3ms"', targets.get(each, "nodes"))
                                              for each in sorted(points)),
                          "--set", "phases.faults=15s", *options)
            hit = {each["fact"]["point"] for each in self.events("work_delayed")}
            self.assertEqual(hit, points)

    def test_random_faults_delay_only_points_that_the_scenario_has(self):
        (self.folder / "s.toml").write_text(
            SMALL + 'random_faults = [{ kinds = ["delay"], every = "50ms", at_once = 100 }]')
        self.run_file(self.folder / "s.toml")
        plan = tomllib.loads((self.folder / "out" / "latest" / "plan.toml").read_text())
        drawn = {each["delay"]["point"] for each in plan["fault"]}
        self.assertGreater(len(drawn), 10)
        self.assertFalse(drawn & {"controller_send", "cleaner_swap", "group_event", "marker_send"})
        self.assertTrue(self.events("work_delayed"))

    def test_a_count_ends_the_fault_after_so_many_waits(self):
        self.run_with(delay("isr_shrink", 'by = "200ms", count = 2', "broker-1", at="5s"))
        began, ended = self.events("work_delayed"), self.events("work_resumed")
        self.assertEqual([b["t"] - a["t"] for a, b in zip(began, ended)], [200 * MS] * 2)
        self.assertEqual(self.events("fault_ended")[-1]["t"], ended[-1]["t"])

    def test_healing_ends_a_wait(self):
        self.run_with(delay("group_event", 'by = "1h"', at="8s"))
        healing = next(e for e in self.events("phase_began") if e["fact"]["phase"] == "healing")
        self.assertEqual([each["t"] for each in self.events("work_resumed")],
                         [healing["t"]])

    def test_a_backlog_of_the_controller_fences_no_broker_that_sends_heartbeats(self):
        self.run_with(delay("controller_event", 'by = "3s", count = 1', "controller", at="6s"))
        began = self.events("work_delayed")[0]["t"]
        self.assertEqual([each for each in self.events("broker_fencing_changed")
                          if each["t"] > began and each["fact"]["fenced"]], [])

    def test_a_follower_skips_the_batches_of_an_overwritten_response(self):
        self.run_file("fetch_response_overwritten")
        sent = next(each for each in self.events("work_resumed")
                    if each["fact"]["point"] == "fetch_send")
        self.assertLess(self.events("log_truncated")[0]["t"], sent["t"])
        self.assertEqual([each for each in self.events("batch_appended")
                          if each["process"] == "broker-3" and "orders-0" in each["line"]
                          and sent["t"] <= each["t"] < sent["t"] + 500 * MS], [])
        self.run_file("fetch_response_overwritten", "--bug", "fetch_not_fenced", exit_code=1)

    def test_the_shrinker_keeps_a_needed_delay_and_makes_it_simpler(self):
        (self.folder / "s.toml").write_text(SMALL + delay("fetcher_append", 'by = "37777ms"'))
        self.run_file(self.folder / "s.toml", "--bug", "lagging_follower_stays", exit_code=1)
        call("shrink", self.folder / "out" / "latest", "-j1", "-o", self.folder / "small.toml")
        [kept] = tomllib.loads((self.folder / "small.toml").read_text())["fault"]
        self.assertRegex(kept["delay"]["by"], r"^[1-9]\d?0*m?s$")
        self.assertEqual(kept["delay"]["count"], 1)

    def test_an_unknown_point_and_one_of_the_other_mode_are_refused(self):
        for point, message in (("marker_sent", "did you mean"),
                               ("controller_send", "'controller_send' needs a cluster with ZooK")):
            self.assertIn(message, self.run_with(delay(point, 'by = "1s"'), exit_code=65).stderr)


if __name__ == "__main__":
    unittest.main()
