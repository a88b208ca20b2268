"""Runs scenarios with Kafka's own Java clients. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
PIPELINE = """
[cluster]
brokers = 1
roles = "combined"
timeouts = "short"
[cluster.config]
"offsets.topic.replication.factor" = 1
"offsets.topic.num.partitions" = 1
"transaction.state.log.replication.factor" = 1
"transaction.state.log.num.partitions" = 1
"transaction.state.log.min.isr" = 1
[[topic]]
name = "orders"
replication_factor = 1
[[topic]]
name = "totals"
replication_factor = 1
[[producer]]
topic = "orders"
rate = 10
keys = 3
config = { "compression.type" = "zstd" }
[[pipeline]]
name = "worker"
from = ["orders"]
to = "totals"
workers = 1
consumer_config = { "session.timeout.ms" = 6000 }
[phases]
warm_up = "5s"
faults = "3s"
[[fault]]
when = { event = "transaction_offset_sent", by = "worker-1" }
crash = "worker-1"
for = "100ms"
"""


class JavaClientsTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "pipeline.toml").write_text(PIPELINE)

    def assize(self, *arguments) -> subprocess.CompletedProcess:
        return subprocess.run([PROGRAM, "--progress=none", *arguments], capture_output=True,
                              text=True, check=False, cwd=self.folder)

    def verdict(self, scenario: str, *options: str, release: str = "4.4.0") -> dict:
        run = self.assize("run", scenario, "--clients", f"java:{release}", "--json", *options)
        self.assertEqual(run.returncode, 0, run.stderr)
        verdict = json.loads(run.stdout)
        self.assertEqual(verdict["target"]["java_clients"], release)
        return verdict

    def statuses(self, verdict: dict) -> dict:
        return {each["name"]: each["status"] for each in verdict["properties"]}

    def test_a_pipeline_survives_a_crash_on_both_targets_and_repeats(self):
        for target in "model", "kafka:4.4.0":
            verdict = self.verdict("pipeline.toml", "--on", target, "--check-determinism")
            self.assertEqual(self.statuses(verdict)["delivery.exactly-once"], "held")
            self.assertGreater(verdict["stats"]["records_acked"], 150)
            self.assertTrue(verdict["determinism_checked"])
            log = (self.folder / verdict["folder"] / "nodes/worker-1.log").read_text()
            self.assertEqual(log.count("Instantiated a transactional producer"), 2)

    def test_an_older_release_works_and_its_run_is_replayed(self):
        folder = self.verdict("pipeline.toml", release="3.9.2")["folder"]
        self.assertIn('clients = "java:3.9.2"', (self.folder / folder / "plan.toml").read_text())
        self.assertEqual(self.assize("replay", folder).returncode, 0)

    def test_a_known_bug_of_each_client_is_shown_and_recognised(self):
        for caveat in "epoch-bump-after-failed-send", "static-member-skips-second-round":
            verdict = self.verdict(caveat.replace("-", "_"))
            causes = [each.get("caveat") for each in verdict["properties"]]
            self.assertIn(caveat, json.dumps(causes))

    def test_the_checkers_find_a_planted_bug_of_the_nodes(self):
        run = self.assize("run", "idempotent_retries", "--clients", "java:4.4.0",
                          "--bug", "acknowledge_before_isr")
        self.assertEqual(run.returncode, 1, run.stdout + run.stderr)

    def test_a_setting_that_the_release_rejects_is_an_error(self):
        run = self.assize("run", "pipeline.toml", "--clients", "java:3.9.2", "--set",
                          'pipeline.0.consumer_config."auto.offset.reset"="by_duration:PT1H"')
        self.assertEqual(run.returncode, 65, run.stdout + run.stderr)
        self.assertIn("worker-1 got an unexpected exception from its client", run.stderr)


if __name__ == "__main__":
    unittest.main()
