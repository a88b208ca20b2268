"""Stalls of threads, coverage and the table of releases. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

PROGRAM = Path(sys.argv.pop(1)).resolve()
RACE = Path(__file__).resolve().parents[2] / "docs/findings/hunts/race_commits_aborted_offsets.toml"
ONE_NODE = """
[cluster]
brokers = 1
roles = "combined"
timeouts = "short"
[[topic]]
name = "orders"
replication_factor = 1
[[producer]]
topic = "orders"
rate = 10
[phases]
faults = "6s"
[[fault]]
at = "1s"
for = "3s"
"""


class StallsTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, command, fault, *options):
        (self.folder / "one.toml").write_text(ONE_NODE + fault + "\n")
        return subprocess.run([PROGRAM, command, "one.toml", *options], cwd=self.folder,
                              capture_output=True, text=True, check=False)

    def test_a_stalled_thread_of_a_node_or_a_client_delays_the_writes_and_is_named(self):
        node = 'stall_thread = { class = "Partition", method = "appendRecordsToLeader", visit = 3 }'
        client = ('stall_thread = { class = "RecordAccumulator", method = "partitionReady", '
                  'target = "producer-1" }')
        for fault, options, thread in (
                (node, ["--on=kafka:4.4.0"], r"request-handler-\d of broker-1"),
                (node, ["--on=kafka:4.4.0", "--set=kafka.jvms=cold"], r"handler-\d of broker-1"),
                (client, ["--clients=java:4.4.0"], r"network-thread \| \S+ of producer-1")):
            with self.subTest(options):
                done = self.assize("run", fault, "--check-determinism", *options)
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
                text = " ".join(done.stdout.split())
                self.assertRegex(text, thread + r".* stalls for 3.0 s at line \d+ of \w+\.\w+, bef")
                self.assertRegex(text, r"write outage of orders-0 ends after 3\b")

    def test_a_place_that_does_not_exist_or_is_not_reached_is_an_error(self):
        fault = 'stall_thread = { class = "Partition", method = "makeLeader", line = 1 }'
        done = self.assize("run", fault, "--on=kafka:4.4.0")
        self.assertEqual(done.returncode, 65)
        self.assertRegex(done.stderr, r"one.toml:\d+.* expected makeLeader \(line 593\)")
        done = self.assize("run", fault.replace("line = 1", "line = 593"), "--on=kafka:4.4.0")
        self.assertEqual(done.returncode, 65)
        words = " ".join((done.stdout + done.stderr).split())
        self.assertIn("no thread has reached the place", words)

    def test_a_hunt_rejects_an_unknown_place_and_keeps_a_foreign_folder(self):
        options = ["--on=kafka:4.4.0", "--runs=1", "--out=."]
        done = self.assize("hunt", 'stall_thread = { class = "Partiton" }', *options)
        self.assertEqual(done.returncode, 65)
        self.assertRegex(done.stderr, r"one.toml:\d+.* Partiton")
        (self.folder / "coverage").mkdir()
        (self.folder / "coverage/notes.txt").touch()
        done = self.assize("hunt", 'crash = "broker-1"', "--coverage", *options)
        self.assertEqual(done.returncode, 74)
        self.assertTrue((self.folder / "coverage/notes.txt").exists())

    def test_a_stall_ends_with_its_process(self):
        faults = ('stall_thread = { class = "Partition", method = "appendRecordsToLeader" }\n'
                  '[[fault]]\nat = "2s"\ncrash = "broker-1"\nfor = "1s"')
        done = self.assize("run", faults, "--on=kafka:4.4.0")
        self.assertRegex(" ".join(done.stdout.split()), r"stalls for (9\d\d ms|1.0 s) at line")

    def test_a_replica_moves_to_another_log_directory(self):
        move = '--set=fault=[{at="1s",move_log="orders-0"}]'
        done = self.assize("run", 'crash = "broker-1"', "--on=kafka:4.4.0", move)
        self.assertRegex(done.stderr, "several log.dirs")
        done = self.assize("run", 'crash = "broker-1"', "--on=kafka:4.4.0", move,
                           '--set=cluster.config={"log.dirs"="/data-a,/data-b"}')
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        logs = "".join(each.read_text() for each in self.folder.glob("out/**/broker-1*.log"))
        self.assertRegex(logs, "current replica is successfully replaced with the future replica")

    def test_the_coverage_has_what_a_node_executed_before_it_was_killed(self):
        # Only the first JVM creates a topic, and nothing deletes one except the warm-up.
        done = self.assize("hunt", 'crash = "broker-1"', "--on=kafka:4.4.0", "--coverage",
                           "--runs=1", "--seed=1", "--screen=1", "--out=hunt")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        report = ElementTree.parse(self.folder / "hunt/coverage/jacoco.xml")

        def executed_lines(method):
            owner = "org/apache/kafka/controller/ReplicationControlManager"
            path = f".//class[@name='{owner}']/method[@name='{method}']/counter[@type='LINE']"
            return max(int(each.attrib["covered"]) for each in report.findall(path))

        self.assertGreater(executed_lines("createTopic"), 20)
        self.assertEqual(executed_lines("deleteTopic"), 0)

    def test_the_coverage_works_with_a_release_that_was_compiled_for_java_8(self):
        done = self.assize("hunt", 'crash = "broker-1"', "--on=kafka:3.9.1", "--coverage",
                           "--runs=1", "--seed=1", "--screen=1", "--out=hunt")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertRegex(done.stderr, r"have executed \d{5} of the")

    def test_a_new_leader_that_is_stalled_is_a_step_before_the_end_of_the_outage(self):
        faults = ('stall_thread = { class = "Partition", method = "makeLeader", '
                  'target = "broker-2" }\n[[fault]]\nat = "1s"\ncrash = "broker-1"\nfor = "5s"')
        done = self.assize("run", faults, "--on=kafka:4.4.0", "--set=cluster.brokers=3",
                           "--set=topic.0.replication_factor=3",
                           "--set=topic.0.assignment=[[1,2,3]]")
        self.assertRegex(" ".join(done.stdout.split()), r"of broker-2 stalls for .* "
                         r"Partition.makeLeader.* broker-2 becomes the leader.* write outage")

    def test_a_fixed_race_is_shown_only_by_the_release_before_the_fix(self):
        done = subprocess.run([PROGRAM, "confirm", RACE, "--on=kafka:3.9.0", "--on=kafka:3.9.1",
                               "--runs=2", "--json"], cwd=self.folder, capture_output=True,
                              text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        rows = json.loads(done.stdout)["releases"]
        self.assertEqual([each["result"] for each in rows], ["shown", "held"])


if __name__ == "__main__":
    unittest.main()
