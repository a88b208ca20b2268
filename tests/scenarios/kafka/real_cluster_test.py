"""Runs plans with `--on`, without Java: see stand_in.py. The first argument is the program."""

import json
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import stand_in

PROGRAM = Path(sys.argv.pop(1)).resolve()


def state_of(process: str) -> str:
    """Returns its letter in /proc: T if it is stopped, Z if it has ended."""
    try:
        return Path(f"/proc/{process}/stat").read_text().rsplit(") ", 1)[1][0]
    except OSError:
        return "Z"


class RealClusterTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.on, self.environment = stand_in.make(self.folder / "kafka", PROGRAM)

    def start(self, faults: str, *options: str) -> subprocess.Popen:
        plan = self.folder / "plan.toml"
        plan.write_text(stand_in.PLAN + faults)
        run = self.enterContext(subprocess.Popen(
            [PROGRAM, "run", plan, "--on", self.on, "--json", "--out", self.folder / "out",
             "--real-time", *options], env=self.environment, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, text=True))
        self.addCleanup(run.kill)
        return run

    def verdict(self, faults: str, exit_code: int) -> dict:
        run = self.start(faults)
        text, errors = run.communicate()
        self.assertEqual(run.returncode, exit_code, errors + text)
        return json.loads(text)

    def log(self) -> str:
        return "".join(each.read_text() for each in self.folder.glob("out/plan-*/nodes/*.log"))

    def states_of_processes(self) -> set[str]:
        return set(map(state_of, re.findall(r"^process (\d+)", self.log(), re.MULTILINE)))

    def test_a_cut_stops_the_writes_and_no_record_is_lost(self):
        verdict = self.verdict('''[[fault]]
            at = "0s"
            cut = { from = "leader(orders-0)", to = "producer-1" }
            for = "2s"''', exit_code=0)
        self.assertGreater(verdict["account"]["acknowledged"], 0)
        self.assertEqual(verdict["account"]["lost"], 0)
        begin, end = verdict["account"]["longest_write_outage"]["span_ms"]
        self.assertGreaterEqual(end - begin, 1900)
        self.assertEqual(self.states_of_processes(), {"Z"})

    def test_a_dropped_response_repeats_a_record(self):
        verdict = self.verdict('''[[fault]]
            at = "0s"
            message = { api = "Produce", side = "response", topic = "orders", fate = "drop" }
            for = "1500ms"''', exit_code=0)
        self.assertGreater(verdict["account"]["repeated"], 0)
        self.assert_is_never_run_again(verdict)

    def assert_is_never_run_again(self, verdict: dict):
        self.assertFalse(verdict["target"]["replayable"])
        self.assertEqual(verdict["target"]["jars_sha256"][self.on],
                         "9394cf5a321cf23c171e51a0295a785e104d495d46f89cf7bd20cb7e17edba24")
        self.assertEqual(verdict["clock"], "real")
        self.assertIn(f"--on {self.on} --real-time", verdict["reproduce"])
        for command in "replay", "shrink", "timeline":
            done = subprocess.run([PROGRAM, command, verdict["folder"], "--allow-jars",
                                   self.folder / "kafka"],
                                  capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 0 if command == "timeline" else 65, done.stderr)
            self.assertIn("real Kafka", done.stdout + done.stderr)

    def test_determinism_cannot_be_checked_in_real_time(self):
        run = self.start("", "--check-determinism")
        self.assertIn("excludes --real-time", run.communicate()[1])
        self.assertEqual(run.returncode, 64)

    def test_no_fault_hits_the_polling(self):
        verdict = self.verdict('''[[fault]]
            at = "0s"
            message = { api = "DescribeQuorum", fate = "drop" }
            optional = true''', exit_code=0)
        self.assertEqual(verdict["stats"]["faults_idle"], 1)

    def test_a_node_that_loses_its_records_in_a_crash_is_reported(self):
        verdict = self.verdict('''[[fault]]
            when = { event = "producer_batch_acknowledged" }
            crash = "controller"
            for = "100ms"''', exit_code=1)
        self.assertGreater(verdict["account"]["lost"], 0)
        self.assertEqual(re.findall("starts with (.*)", self.log()), ["an empty disk", "its disk"])

    def test_an_uncaught_exception_fails_the_run_although_the_node_recovers(self):
        self.environment["STAND_IN_LOGS"] = "Uncaught exception in thread 'a':\nb.Error: c"
        verdict = self.verdict('''[[fault]]
            at = "0s"
            crash = "broker-1"
            for = "100ms"''', exit_code=1)
        error = next(each for each in verdict["properties"]
                     if each["name"] == "control.broker-lifecycle")
        self.assertEqual((error["status"], error["promised"]), ("violated", True))
        self.assertIn("Uncaught exception in thread 'a': b.Error: c", error["summary"])

    def test_a_topic_that_the_cluster_loses_does_not_count_as_deleted(self):
        self.environment["STAND_IN_LOSES_TOPIC"] = "yes"
        run = self.start('''[[fault]]
            at = "0s"
            crash = "broker-1"
            for = "100ms"''', "--set", "phases.within=4s")
        folder = json.loads(run.communicate()[0])["folder"]
        self.assertEqual(run.returncode, 1)
        self.assertNotIn(b'"topic_deleted"',
                         subprocess.check_output([PROGRAM, "log", folder, "--json"]))

    def test_a_wipe_of_a_node_that_is_down_replaces_its_disk(self):
        self.start('''[[fault]]
            at = "0s"
            crash = "broker-1"
            for = "200ms"
            [[fault]]
            at = "100ms"
            wipe = "broker-1"
            for = "100ms"''').communicate()
        self.assertEqual(re.findall("starts with (.*)", self.log()), ["an empty disk"] * 2)

    def test_a_node_that_does_not_start_shows_its_log_and_keeps_the_earlier_run(self):
        earlier = self.folder / "out/plan-1-kafka/verdict.json"
        self.start("").communicate()
        result = earlier.read_text()
        self.environment["STAND_IN_FAILURE"] = "the heap is too small"
        run = self.start("")
        said = "".join(run.communicate())
        self.assertEqual((earlier.parent / "earlier/verdict.json").read_text(), result)
        self.assertNotIn(run.returncode, (0, 1))
        self.assertIn("broker-1 ended by itself with status 1", said)
        self.assertIn("the heap is too small", said)

    def test_a_paused_node_is_stopped_and_does_not_outlive_a_run_that_is_killed(self):
        run = self.start('[[fault]]\nat = "0s"\npause = "broker-1"', "--set", "phases.faults=1h")
        while "T" not in self.states_of_processes():
            self.assertIsNone(run.poll())
            time.sleep(0.05)
        run.send_signal(signal.SIGKILL)
        while self.states_of_processes() != {"Z"}:
            time.sleep(0.05)


if __name__ == "__main__":
    unittest.main()
