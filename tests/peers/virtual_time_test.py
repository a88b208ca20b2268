"""Runs on real JVMs in virtual time. The first argument is the program."""

import gzip
import json
import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
PLAN = """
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
faults = "4s"
"""
POWER_LOSS = """
[[fault]]
at = "0s"
power_loss = "broker-1"
for = "500ms"
"""
OPERATIONS = """
topic = [{ name = "orders" }]
producer = [{ topic = "orders", rate = 5 }]
fault = [
  { at = "3s", poison = { group = "g", partition = "orders-0", policy = "skip" } },
  { at = "4s", reset_offsets = { group = "g", to = "latest" } },
  { at = "6s", shut_down = "consumer-1", for = "4s" },
  { at = "9s", reset_offsets = { group = "g", to = "latest" } },
  { at = "15s", rolling_restart = { wait = "in_sync" } },
  { at = "45s", pause = "broker-1", for = "20s" },
]
[phases]
faults = "70s"
[cluster]
roles = "combined"
timeouts = "short"
config = { "offsets.topic.num.partitions" = 1 }
[cluster.orchestrator]
grace_period = "8s"
startup_probe = {}
liveness_probe = { period = "1s", sends_request = true }
[[consumer]]
group = "g"
topics = ["orders"]
commit = "after"
"""


def descendants_of(process: int) -> list[int]:
    children = map(int, Path(f"/proc/{process}/task/{process}/children").read_text().split())
    return [each for child in children for each in (child, *descendants_of(child))]


def is_alive(process: int) -> bool:
    try:
        return Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except OSError:
        return False


class VirtualTimeTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, *arguments) -> subprocess.CompletedProcess:
        return subprocess.run([PROGRAM, "--progress=none", *arguments], capture_output=True,
                              text=True, check=False, cwd=self.folder)

    def verdict(self, faults: str, *options: str) -> dict:
        (self.folder / "small.toml").write_text(PLAN + faults)
        run = self.assize("run", "small.toml", "--on", "kafka:4.4.0", "--json", *options)
        self.assertTrue(run.stdout, run.stderr)
        verdict = json.loads(run.stdout)
        self.assertEqual(verdict["clock"], "virtual", run.stderr)
        return verdict

    def test_a_power_loss_loses_records_unless_each_is_flushed(self):
        self.assertGreater(self.verdict(POWER_LOSS)["account"]["lost"], 0)
        flushed = self.verdict(POWER_LOSS, "--set", 'topic.0.config."flush.messages"=1')
        self.assertGreater(flushed["account"]["acknowledged"], 0)
        self.assertEqual(flushed["account"]["lost"], 0)

    def test_an_orchestrator_a_reset_and_a_poison_record_are_explained(self):
        (self.folder / "operations.toml").write_text(OPERATIONS)
        run = self.assize("run", "operations.toml", "--on", "kafka:4.4.0", "--json")
        self.assertEqual(run.returncode, 1, run.stderr)
        verdict = json.loads(run.stdout)
        self.assertIn("skipped", verdict["effects"])
        self.assertIn("control.broker-lifecycle", verdict["not_checked"])
        self.assertEqual([each["kind"] for each in verdict["account"]["obstacles"]],
                         ["poison_record", "rejected_reset", "probe"])
        self.assertEqual({one for each in verdict["properties"] for one in each["caveats"]},
                         {"offsets-reset", "poison-record"})

    def test_the_seed_determines_the_run_and_a_difference_is_named(self):
        first = self.verdict(POWER_LOSS, "--check-determinism")
        self.assertTrue(first["determinism_checked"])
        self.assertNotEqual(first["trace_hash"], self.verdict(POWER_LOSS, "--seed=2")["trace_hash"])

        folder = self.folder / first["folder"]
        calls = gzip.decompress((folder / "nodes/calls.gz").read_bytes()).split(b"\n")
        calls[99] = b"0 broker-1/2 other 0x0"
        (folder / "nodes/calls.gz").write_bytes(gzip.compress(b"\n".join(calls)))
        saved = (folder / "verdict.json").read_text()
        saved = saved.replace(first["environment"]["jdk"], "another")
        (folder / "verdict.json").write_text(saved.replace(first["trace_hash"], "0" * 16))
        replay = self.assize("replay", folder)
        self.assertEqual(replay.returncode, 3)
        self.assertIn("system call 100 is `0 broker-1/2 other 0x0` in the first", replay.stderr)
        self.assertEqual(re.findall(r"the input (\w+) has changed", replay.stderr), ["jdk"])

    def test_a_saved_plan_says_how_its_jvms_started(self):
        for jvms, options in {"warm": [], "cold": ["--set", "kafka.jvms=cold"]}.items():
            verdict = self.verdict("", *options)
            self.assertEqual(verdict["target"]["warm_jvms"], jvms == "warm")
            self.assertIn(f'jvms = "{jvms}"',
                          (self.folder / verdict["folder"] / "plan.toml").read_text())
            self.assertEqual(self.assize("replay", verdict["folder"]).returncode, 0)

    def test_a_disk_fault_that_hits_nothing_does_not_change_the_calls(self):
        def first_calls(faults: str) -> list[bytes]:
            calls = self.folder / self.verdict(faults)["folder"] / "nodes/calls.gz"
            return [line for line in gzip.decompress(calls.read_bytes()).splitlines()
                    if int(line.split()[0]) < 4e9]
        self.assertEqual(first_calls(""), first_calls(
            '[[fault]]\nat = "3s"\nfor = "1s"\ndisk = { target = "broker-1", operation = "sync", '
            'effect = "slow", by = "1ms" }\n'))

    def test_a_run_ends_as_soon_as_unreplicated_records_are_replicated(self):
        verdict = self.verdict("", "--set", "producer.0.config.acks=1", "--set",
                               'cluster.config."replica.lag.time.max.ms"=30000')
        self.assertLess(verdict["stats"]["virtual_ns"], 15e9)

    def test_no_copy_of_the_warm_jvm_survives_sigkill(self):
        self.verdict("")
        command = [PROGRAM, "run", "small.toml", "--on=kafka:4.4.0", "--set=phases.faults=1h"]
        with subprocess.Popen(command, cwd=self.folder, stderr=subprocess.DEVNULL) as run:
            log = self.folder / "out/latest/nodes/broker-1.log"
            while (self.folder / "out/latest/verdict.json").exists() or not (
                    log.exists() and "Kafka Server started" in log.read_text()):
                time.sleep(0.1)
            processes = descendants_of(run.pid)
            run.kill()
        self.assertEqual(len(processes), 2)  # The first process of the sandbox, and the JVM.
        while any(is_alive(each) for each in processes):  # The limit of the test ends this.
            time.sleep(0.1)

    def test_a_full_disk_stops_the_broker_and_its_error_is_an_event(self):
        verdict = self.verdict('[[fault]]\nat = "0s"\ndisk_full = "broker-1"\nfor = "2s"\n')
        # The message depends on whether a record or metadata is the first write that fails.
        self.assertRegex(self.assize("log", verdict["folder"]).stdout,
                         "logged an error: (Shutdown broker because all log dirs|"
                         "Encountered fatal fault.*KafkaStorageException)")
        self.assertIn("control.broker-lifecycle", verdict["not_checked"])
        self.assertEqual(verdict["account"]["lost"], 0)

    def test_the_broker_reads_the_clock_of_its_host(self):
        verdict = self.verdict(
            '[[fault]]\nat = "0s"\nclock_jump = { target = "broker-1", by = "-2h" }\n')
        log = (self.folder / verdict["folder"] / "nodes/broker-1.log").read_text()
        self.assertIn("[2026-01-01 00:00:", log)
        self.assertIn("[2025-12-31 22:00:", log)

    def test_a_failure_is_shrunk_on_kafka(self):
        pause = '[[fault]]\nat = "3s"\npause = "broker-1"\nfor = "100ms"\n'
        folder = self.verdict(POWER_LOSS + pause)["folder"]
        shrunk = json.loads(self.assize("shrink", folder, "--strict", "--budget=200s",
                                        "--json").stdout)
        self.assertEqual(shrunk["faults"], [2, 1])
        self.assertIn('on = "kafka:4.4.0"', (self.folder / shrunk["plan"]).read_text())


if __name__ == "__main__":
    unittest.main()
