#!/usr/bin/env python3
"""The label of an audit, its exit code, its files and its examples agree.

    exit_code_test.py PROGRAM
"""

import functools
import sys
import unittest
from pathlib import Path
from xml.etree import ElementTree

from audits import FILES, HELD, LONG_FAULTS, UNDECIDED, USAGE, VIOLATED, Audit, Folder

PROGRAM = Path(sys.argv.pop(1)).resolve()
ONE_NODE = """process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:9093
default.replication.factor=1
offsets.topic.replication.factor=1
"""
SAFE = (FILES / "sound.properties").read_text()
ALL_UNSAFE = "--allow=lost,skipped,torn,wrong,stuck"


@functools.cache
def audit_of(*options: str, **files: str) -> Audit:
    folder = Folder(PROGRAM)
    for name, text in files.items():
        (folder.path / name).write_text(text)
    return folder.audit(*files, "--junit=j.xml", *options, seed=LONG_FAULTS, runs=1)


class Agreement(unittest.TestCase):
    def assert_result(self, audit: Audit, label: str, code: int) -> None:
        self.assertEqual((audit.json["label"], audit.done.returncode, audit.json.get("exit_code")),
                         (label, code, code), audit.done.stdout)
        self.assertTrue(audit.done.stdout.startswith(label))
        tags = {each.tag for each in ElementTree.parse(audit.folder.path / "j.xml").iter()}
        self.assertEqual(VIOLATED if "failure" in tags else UNDECIDED if "error" in tags else HELD,
                         code)

    def assert_examples_fail(self, audit: Audit) -> None:
        for plan in {cell["plan"] for cell in audit.cells.values()}:
            self.assertNotIn('"violated"', (audit.folder.path / plan).read_text())
            done = audit.folder.assize("replay", plan)
            self.assertEqual(done.returncode, VIOLATED, done.stdout + done.stderr)


class Smallest(Agreement):
    def test_one_node_is_at_risk_and_each_example_fails(self):
        audit = audit_of(server=ONE_NODE)
        self.assert_result(audit, "AT RISK", VIOLATED)
        self.assert_examples_fail(audit)

    def test_the_upgrade_step_accepts_one_node_and_a_part_of_it_does_not(self):
        audit = audit_of(ALL_UNSAFE, server=ONE_NODE)
        self.assert_result(audit, "PASSED", HELD)
        self.assertRegex(audit.done.stdout, r"records\sare\slost\safter")
        self.assert_result(audit_of("--allow=outage", server=ONE_NODE), "AT RISK", VIOLATED)

    def test_a_consumer_that_gets_aborted_records_is_a_risk_with_a_fix(self):
        audit = audit_of(server=ONE_NODE,
                         producer="bootstrap.servers=kafka:9092\ntransactional.id=t\n",
                         consumer="bootstrap.servers=kafka:9092\ngroup.id=g\n")
        cell = audit.cells["pause", "torn"]
        self.assertEqual(cell["concern"], "risk")
        self.assertEqual([each["proposed"] for each in cell["fix"]["changes"]], ["read_committed"])

    def test_a_known_cause_that_the_audit_does_not_count_cannot_be_denied(self):
        done = Folder(PROGRAM).assize("audit", FILES / "sound.properties", "--deny=poison-record")
        self.assertEqual(done.returncode, USAGE)
        self.assertIn("only effects and bugs of Kafka", done.stderr)


class Larger(Agreement):
    def test_fail_on_does_not_fail_a_safe_cluster_for_a_power_loss_of_all_hosts(self):
        audit = audit_of("--fail-on=lost,skipped", server=SAFE)
        self.assertEqual(audit.cells["power-loss-all", "skipped"]["concern"], "beyond-replication")
        self.assert_result(audit, "PASSED", HELD)
        self.assert_examples_fail(audit)
        self.assert_result(audit_of("--fail-on=duplicated", server=SAFE), "FAILED", VIOLATED)

    def test_topics_that_were_not_simulated_leave_a_safe_cluster_undecided(self):
        topics = "".join(
            f"Topic: t{number}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: "
            f"min.insync.replicas=2,flush.messages={1000 + number}\n"
            f"\tTopic: t{number}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
            for number in range(8))
        audit = audit_of(server=SAFE + "log.dirs=/var/lib/kafka\n", topics=topics,
                         producer="bootstrap.servers=kafka:9092\nacks=all\nkey.serializer=S\n",
                         consumer="bootstrap.servers=kafka:9092\ngroup.id=g\nkey.deserializer=D\n")
        self.assertRegex(audit.done.stdout, r"topics\swere\snot\ssimulated")
        self.assertEqual(audit.json["questions"], [])
        self.assert_result(audit, "UNDECIDED", UNDECIDED)

    def test_the_example_of_a_weak_producer_passes_with_the_printed_fix(self):
        audit = audit_of(server=SAFE, producer="bootstrap.servers=kafka:9092\nacks=1\n")
        self.assert_result(audit, "AT RISK", VIOLATED)
        self.assert_examples_fail(audit)
        cell = audit.cells["lost-response", "duplicated"]
        fix = [f"--set=producer.0.config.{each['key']}={each['proposed']}"
               for each in cell["fix"]["changes"]]
        done = audit.folder.assize("run", cell["plan"], *fix)
        self.assertEqual(done.returncode, HELD, done.stdout + done.stderr)


if __name__ == "__main__":
    unittest.main()
