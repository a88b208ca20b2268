#!/usr/bin/env python3
"""No run takes the machine: limits and signals end it, even if virtual time stands still.

    limits_test.py PROGRAM
"""

import json
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LIBRARY = Path(__file__).resolve().parents[3] / "scenarios/library"
SCENARIO = (LIBRARY / "groups/offsets_topic_power_loss.toml").read_text(encoding="utf-8")
# Followers fetch again and again, and a fetch takes no time.
LIVELOCK = [f"--set=cluster.{each}" for each in (
    "link.latency=0s", "link.bandwidth=1000GB/s", "cpu.per_request=0s", "cpu.per_kib=0s",
    "config.replica.fetch.wait.max.ms=0")]

HELD, UNDECIDED, NOTHING_RAN, USAGE, BAD_INPUT, INTERRUPTED = 0, 2, 4, 64, 65, 130
PATIENCE = 120  # Seconds.


def assize(*arguments):
    return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, encoding="utf-8",
                          timeout=PATIENCE, check=False)


class Limits(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.path = Path(folder.name) / "small.toml"
        self.out = Path(folder.name) / "out"

    def run_it(self, *options, text=SCENARIO):
        self.path.write_text(text, encoding="utf-8")
        return assize("run", self.path, "--out", self.out, *options)

    def assert_stopped_at(self, limit, answer):
        self.assertEqual(answer.returncode, UNDECIDED, answer.stderr)
        self.assertIn(limit, answer.stderr)
        verdict = json.loads(answer.stdout)
        self.assertEqual(verdict["result"], "undecided")
        self.assertIn(limit, verdict["notes"][0])

    def test_each_limit_ends_a_run_with_a_verdict_and_its_name(self):
        for limit in ("--max-events 1", "--max-events 5000", "--max-memory 1MiB", "--max-wall 1us"):
            with self.subTest(limit):
                self.assert_stopped_at(limit, self.run_it("--json", *limit.split()))

    def test_what_had_no_time_to_recover_is_not_called_stuck(self):
        answer = self.run_it("--strict", "--max-events", "9000")
        self.assertEqual(answer.returncode, UNDECIDED, answer.stdout)
        self.assertNotIn("STUCK", answer.stdout)

    def test_limits_that_are_not_reached_change_nothing(self):
        self.assertEqual(self.run_it("--max-wall", "1h", "--max-memory", "1TiB").returncode, HELD)
        self.assertEqual(assize("replay", self.out / "latest").returncode, HELD)

    def test_a_part_of_a_run_is_not_called_different_from_the_whole(self):
        self.run_it()
        answer = assize("replay", self.out / "latest", "--json", "--max-events", "5000")
        self.assert_stopped_at("--max-events 5000", answer)
        answer = self.run_it("--json", "--max-events", "5000")
        self.assertIs(json.loads(answer.stdout)["stopped_early"], True)
        self.assertEqual(assize("replay", self.out / "latest").returncode, HELD)

    def test_a_limit_ends_a_session_that_can_be_replayed(self):
        for command in ([], ["--", "sleep", "1000"]):
            answer = assize("serve", "--port", "0", "--out", self.out, "--json",
                            "--allow=unchecked", "--max-wall", "300ms", *command)
            self.assert_stopped_at("--max-wall 300ms", answer)
            self.assertEqual(assize("replay", self.out / "latest").returncode, NOTHING_RAN)

    def test_a_limit_is_more_than_nothing(self):
        for option in ("--max-events", "--max-memory", "--max-wall"):
            for value in ("0", "much"):
                answer = self.run_it(option, value)
                self.assertEqual(answer.returncode, USAGE)
                self.assertIn(f"{option} is '{value}'", answer.stderr)

    def test_a_livelock_ends_with_a_verdict_that_names_a_process(self):
        self.assert_stopped_at("a livelock of process ", self.run_it("--json", *LIVELOCK))
        self.assertEqual(list(self.out.glob("*/*.part")), [])

    def test_time_advances_with_a_heartbeat_interval_of_zero(self):
        answer = self.run_it("--json", "--max-events", "50000",
                             "--set", "consumer.0.config.heartbeat.interval.ms=0")
        self.assert_stopped_at("--max-events 50000", answer)

    def test_one_signal_ends_a_long_run(self):
        self.path.write_text(SCENARIO.replace('faults = "14s"', 'faults = "1h"'), encoding="utf-8")
        for each in (signal.SIGINT, signal.SIGTERM):
            process = subprocess.Popen([PROGRAM, "run", self.path, "--out", self.out],
                                       stderr=subprocess.PIPE, text=True)
            self.addCleanup(process.kill)
            while process.poll() is None and not list(self.out.glob("*/trace*.part")):
                time.sleep(0.01)
            process.send_signal(each)
            _, errors = process.communicate(timeout=PATIENCE)
            self.assertEqual(process.returncode, INTERRUPTED, errors)

    def test_years_of_traffic_end_at_the_limit_of_memory_with_a_verdict(self):
        text = ('topic = [{ name = "t" }]\nphases.faults = "1000d"\n'
                'producer = [{ topic = "t", rate = 1000, value_bytes = 100000 }]')
        answer = self.run_it("--json", "--max-memory", "200MiB", text=text)
        self.assert_stopped_at("--max-memory 200MiB", answer)
        self.assertGreater(json.loads(answer.stdout)["account"]["acknowledged"], 0)

    def test_too_many_partitions_are_refused_with_their_line(self):
        setting = '"offsets.topic.num.partitions" = 1'
        line = SCENARIO.splitlines().index(setting) + 1
        for key in ("num.partitions", "offsets.topic.num.partitions",
                    "transaction.state.log.num.partitions"):
            answer = self.run_it(text=SCENARIO.replace(setting, f'"{key}" = 2000000000'))
            self.assertEqual(answer.returncode, BAD_INPUT, answer.stderr)
            self.assertIn(f"small.toml:{line}:", answer.stderr)
            self.assertIn(f"'{key}' is 2000000000", answer.stderr)


if __name__ == "__main__":
    unittest.main()
