#!/usr/bin/env python3
"""An audit does not report a cluster as safe by mistake, and answers the question that was asked.

    unknown_test.py PROGRAM
"""

import contextlib
import json
import os
import signal
import subprocess
import sys
import time
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

from audits import BAD_INPUT, FILES, HELD, UNDECIDED, VIOLATED, Audit, Folder

PROGRAM = Path(sys.argv.pop(1)).resolve()
MISTAKES = FILES.parent / "mistakes"
CRASHED, INTERRUPTED = 5, 130
# Seeds whose victims are the active controller, and the leader of a partition.
CONTROLLER, LEADER = 13, 10


def audit_of(name: str, *options: str, seed: int = LEADER) -> Audit:
    return Folder(PROGRAM, MISTAKES / name).audit(name, *options, seed=seed, runs=1)


def cases_in(path: Path) -> dict[str, set[str]]:
    """Returns the outcomes of each test case of a JUnit file. A case that passed has none."""
    return {case.get("name"): {each.tag for each in case} - {"system-out"}
            for case in ElementTree.parse(path).iter("testcase")}


class Outcomes(unittest.TestCase):
    def test_a_cluster_whose_only_controller_loses_its_disk_does_not_recover(self):
        audit = audit_of("one-controller.properties", "--fail-on=not-recovered", "--junit=j.xml",
                         seed=CONTROLLER)
        self.assertEqual(audit.done.returncode, VIOLATED)
        self.assertEqual(audit.json["answer"],
                         "One lost disk leaves a cluster that does not recover")
        self.assertEqual(audit.rows["disk-loss"]["not_recovered"], 1)
        self.assertEqual(audit.rows["disk-loss"]["fix"], {"voters": "3"})
        self.assertNotRegex(audit.done.stdout, r"(?m)^disk-loss +0/1")
        self.assertEqual(cases_in(audit.folder.path / "j.xml")["disk-loss"], {"failure"})

    def test_one_node_that_loses_its_only_disk_is_not_clean_and_a_crash_keeps_its_files(self):
        audit = audit_of("restart-policy.yml", "--fail-on=lost", "--junit=j.xml")
        self.assertEqual((audit.rows["crash"]["lost"], audit.rows["crash"]["unchecked"]), (0, 0))
        for fault in ("disk-loss", "rolling-restart"):
            self.assertNotRegex(audit.done.stdout, rf"(?m)^{fault} +0/1")
            self.assertTrue(cases_in(audit.folder.path / "j.xml")[fault] & {"failure", "error"})
        self.assertNotIn("One crash", audit.json["answer"])

    def test_an_old_metadata_version_has_no_eligible_leader_replicas(self):
        audit = audit_of("old-metadata-version.yaml")
        self.assertIn("metadata version 3.8", audit.done.stdout)
        self.assertEqual(audit.rows["last-replica-disk-loss"]["lost"], 1)
        self.assertEqual(audit.rows["last-replica-disk-loss"]["fix"], {"release": "4.1"})
        # Only a failure of all replicas loses records, but the loss is named.
        self.assertNotIn("loses", audit.json["answer"])
        self.assertRegex(audit.done.stdout, r"records\sare\slost\safter\s[^.]*power-loss-all")

    def test_new_topics_are_audited_beside_a_declared_one(self):
        audit = audit_of("one-declared-topic.yaml")
        self.assertRegex(audit.json["answer"], "^One .* records of topics with default settings")
        self.assertEqual(audit.rows["disk-loss"]["fix"]["default.replication.factor"], "3")

    def test_writes_that_stop_with_one_broker_come_before_a_power_loss_of_all(self):
        folder = Folder(PROGRAM)
        (folder.path / "server.properties").write_text(
            "default.replication.factor=3\nmin.insync.replicas=3\n")
        audit = folder.audit("server.properties", seed=0, runs=1)
        self.assertRegex(audit.json["answer"], "^One crash stops the producers")
        self.assertIn("\nFix 1: Use min.insync.replicas=2 (now 3)\n", audit.done.stdout)
        self.assertIn(("power-loss-all", "lost"), audit.cells)

    def test_terraform_is_rejected(self):
        done = Folder(PROGRAM, MISTAKES / "msk.tf").assize("audit", "msk.tf")
        self.assertEqual((done.returncode, done.stdout), (BAD_INPUT, ""))
        self.assertIn("msk.tf:1:", done.stderr)

    def test_the_edits_of_all_fixes_add_one_block_and_clear_their_cells(self):
        audit = audit_of("two-edits.yaml")
        self.assertGreater(len({json.dumps(cell["fix"]["changes"])
                                for cell in audit.cells.values() if cell["fix"]}), 1)
        self.assertEqual(audit.done.stdout.count("extraConfig:"), 1)
        audit.folder.apply(audit.json["edits"])
        again = audit.folder.audit("two-edits.yaml", seed=LEADER, runs=1)
        self.assertEqual({place for place, cell in audit.cells.items()
                          if cell["fix"] and place in again.cells}, set())


class Endings(unittest.TestCase):
    def setUp(self):
        self.folder = Folder(PROGRAM)
        (self.folder.path / "a.properties").write_text(
            "default.replication.factor=3\nmin.insync.replicas=2\n")
        self.results = [self.folder.path / name
                        for name in ("out/audit.json", "out/audit.html", "j.xml")]

    def start(self, source: str, *options: str) -> subprocess.Popen:
        process = subprocess.Popen(
            [PROGRAM, "audit", source, "-j1", "--out=out", "--junit=j.xml", *options],
            cwd=self.folder.path, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def is_running(self) -> bool:
        """Returns true if an audit has replaced the JUnit file, which it writes last."""
        try:
            return "audit" in cases_in(self.results[2])
        except FileNotFoundError:
            return False

    def complete_one(self) -> None:
        # A slow machine has no time for some faults.
        self.assertIn(self.start("a.properties", "--budget=1s").wait(60), (HELD, UNDECIDED))
        self.assertIs(json.loads(self.results[0].read_text())["completed"], True)
        self.assertNotIn("audit", cases_in(self.results[2]))

    def test_an_interrupted_or_killed_audit_replaces_earlier_results_and_says_so_in_each(self):
        for number, code in ((signal.SIGINT, INTERRUPTED), (signal.SIGKILL, -signal.SIGKILL)):
            with self.subTest(number):
                self.complete_one()
                process = self.start("a.properties", "--runs=1000")
                while not self.is_running():
                    self.assertIsNone(process.poll())
                    time.sleep(0.05)
                time.sleep(0.5)
                process.send_signal(number)
                self.assertEqual(process.wait(30), code)
                self.assertIs(json.loads(self.results[0].read_text())["completed"], False)
                self.assertIn("has not completed", self.results[1].read_text())
                cases = cases_in(self.results[2])
                self.assertEqual(cases["audit"], {"error"})
                self.assertTrue(all(cases.values()), cases)

    def test_a_run_in_which_assize_fails_determines_the_exit_code_and_the_first_line(self):
        process = self.start("a.properties", "--runs=1")
        while process.poll() is None:
            for stat in Path("/proc").glob("[0-9]*/stat"):
                with contextlib.suppress(OSError):
                    if int(stat.read_text().rpartition(")")[2].split()[1]) == process.pid:
                        os.kill(int(stat.parent.name), signal.SIGABRT)
            time.sleep(0.02)
        self.assertEqual(process.returncode, CRASHED)
        self.assertRegex(process.stdout.read(), "(?s)^INTERNAL ERROR: .*out/internal-error.toml")
        self.assertTrue((self.folder.path / "out/internal-error.toml").exists())
        self.assertEqual(cases_in(self.results[2])["internal-error"], {"error"})

    def test_an_audit_that_is_killed_while_it_reads_leaves_no_earlier_result(self):
        self.complete_one()
        os.mkfifo(self.folder.path / "pipe")
        process = self.start("pipe")
        with open(self.folder.path / "pipe", "w", encoding="utf-8"):
            process.kill()
            process.wait()
        self.assertEqual([each for each in self.results if each.exists()], [])


if __name__ == "__main__":
    unittest.main()
