"""The features that only real nodes have. The first argument is the program."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[2]
LIBRARY = ROOT / "scenarios/library/on_kafka"
TRANSACTIONS = """
import os
from confluent_kafka import Producer
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "transactional.id": "shop"})
producer.init_transactions()
for end in producer.commit_transaction, producer.abort_transaction, producer.commit_transaction:
    producer.begin_transaction()
    producer.produce("orders", b"same")
    producer.flush()
    end()
"""
# The consumer keeps its place in the group. With the argument "pause", it stops fetching.
CONSUMER = """
import os, sys, time
from confluent_kafka import Consumer, Producer
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(servers)
def write():
    producer.produce("orders", b"same")
    producer.flush()
write()
consumer = Consumer({**servers, "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
consumer.poll()
if sys.argv[1] == "pause":
    consumer.pause(consumer.assignment())
while True:
    write()
    time.sleep(1)
    consumer.poll(0)
"""


class KafkaFeaturesTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, code: int, *arguments) -> str:
        done = subprocess.run([PROGRAM, "--progress=none", *arguments], capture_output=True,
                              text=True, check=False, cwd=self.folder,
                              env={**os.environ, "ASSIZE_PROGRAM": str(PROGRAM)})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout or done.stderr

    def test_each_scenario_passes_and_repeats_with_the_command_that_the_model_names(self):
        for scenario in sorted(LIBRARY.glob("*.toml")):
            with self.subTest(scenario.stem):
                command = self.assize(65, "run", scenario.stem).partition("Run: assize ")[2]
                self.assize(0, *command.split(), "--check-determinism")

    def test_an_upgrade_and_tiered_storage_pass_with_the_default_timeouts(self):
        for name in "upgrade_rolled_back.toml", "tiered_store_hangs.toml":
            with self.subTest(name):
                before, after = (LIBRARY / name).read_text().split('timeouts = "short"\n')
                (self.folder / name).write_text(before + after)
                self.assize(0, "run", name, "--on=kafka:4.4.0")

    def test_a_defect_in_the_acknowledgements_is_reported(self):
        text = (LIBRARY / "share_latest_skips.toml").read_text().partition("[phases]")[0]
        for defect, guarantee in (("drops", "share.no-redelivery"), ("repeats", "share.finishes")):
            (self.folder / "defect.toml").write_text(
                f'{text}release = "20%"\ndefect = "{defect}_acknowledgement"\n'
                '[phases]\nfaults = "14s"\nwithin = "10s"\n')
            verdict = json.loads(self.assize(1, "run", "defect.toml", "--on=kafka:4.4.0", "--json"))
            self.assertEqual([each["name"] for each in verdict["properties"]
                              if each["status"] == "violated"], [guarantee])

    def test_aborted_records_from_the_remote_store_are_reported_only_on_a_rebuilt_replica(self):
        scenario = ROOT / "docs/findings/hunts/tiered_replica_shows_aborted.toml"
        verdict = json.loads(self.assize(1, "run", scenario, "--on=kafka:4.4.0", "--json"))
        results = {each["name"]: each for each in verdict["properties"]}
        self.assertIn("was reported as aborted, but its records are read with read_committed",
                      results["atomicity.transaction"]["summary"])
        self.assertEqual(results["isolation.read-committed"]["status"], "undecided")
        report = (self.folder / "out/latest/report.html").read_text()
        self.assertIn("ABORTED READ", report)
        self.assertIn("A read with read_committed receives it too", report)
        (self.folder / "control.toml").write_text(scenario.read_text().replace("[3, 2]", "[2]"))
        self.assize(0, "run", "control.toml", "--on=kafka:4.4.0")

    def test_a_rollback_restarts_no_broker_that_still_follows_the_kraft_controller(self):
        self.assize(0, "run", ROOT / "docs/findings/hunts/shutdown_during_rollback.toml")

    def test_the_console_share_consumer_outlives_its_leader_and_the_session_replays(self):
        output = self.assize(2, "serve", "--on", "kafka:4.4.0", "--port", "0", "--",
                             "sh", ROOT / "docs/examples/share_console.sh")
        self.assertIn("received all 40 records", output)
        self.assertIn("a client used a share group", self.assize(2, "replay", "out/latest"))

    def test_the_transactions_of_a_real_client_are_checked_on_served_nodes(self):
        self.assize(0, "serve", "--on", "kafka:4.4.0", "--port", "0", "--set", "cluster.brokers=1",
                    "--", "/usr/bin/python3", "-c", TRANSACTIONS)
        verdict = json.loads((self.folder / "out/latest/verdict.json").read_text())
        results = {each["name"]: each["status"] for each in verdict["properties"]}
        self.assertEqual(results["atomicity.transaction"], "held")

    def test_a_consumer_that_stops_fetching_from_served_nodes_is_stuck(self):
        for mode, code, status in ("pause", 1, "violated"), ("read", 0, "held"):
            self.assize(code, "serve", "--on=kafka:4.4.0", "--port=0", "--set=cluster.brokers=1",
                        "--for=40s", "--stuck-after=8s", "--strict", "--",
                        "/usr/bin/python3", "-c", CONSUMER, mode)
            verdict = json.loads((self.folder / "out/latest/verdict.json").read_text())
            results = {each["name"]: each["status"] for each in verdict["properties"]}
            self.assertEqual(results["app.progress"], status)

    def test_a_controller_that_exits_fails_the_run_although_it_recovers(self):
        output = self.assize(1, "run", ROOT / "docs/findings/hunts/wiped_controller_exits.toml",
                             "--on=kafka:4.4.0")
        self.assertRegex(" ".join(output.split()),
                         "exited with status 1, and no fault explains that .*IllegalStateException")

    def test_a_topic_that_only_a_broker_remembers_has_not_recovered(self):
        # The run is undecided, because only the nodes show the cause that the scenario expects.
        output = self.assize(2, "run", "single_controller_loses_metadata", "--on=kafka:4.4.0",
                             "--json")
        self.assertIn("the cluster did not recover: orders-0 does not exist", output)


if __name__ == "__main__":
    unittest.main()
