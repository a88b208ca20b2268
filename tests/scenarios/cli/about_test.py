#!/usr/bin/env python3
"""Tests that --about selects the life of a record, by facts that its code does not use.

    about_test.py PROGRAM
"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LIBRARY = Path(__file__).resolve().parents[3] / "scenarios/library"


class About(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))

    def assize(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True,
                              text=True)

    def run_of(self, scenario, *options):
        out = f"{scenario}{len(options)}"
        if not (self.folder / out).exists():
            self.assize("run", scenario, "--max-rerun-events", "0", "--out", out, *options)
        return f"{out}/latest"

    def events(self, run, *options):
        return json.loads(self.assize("log", run, "--json", *options).stdout)["events"]

    def test_a_record_has_each_copy_of_its_batch_and_each_delivery(self):
        for scenario in "acks_one_loses", "retries_duplicate", "power_loss_all":
            run = self.run_of(scenario)
            events = self.events(run)
            values = [each["fact"]["value"] for each in events if each["kind"] == "send_ended"]
            for value in values[len(values) // 3::len(values) // 7]:
                life = self.events(run, "--about", value)
                checksums = {each["fact"]["crc"] for each in life
                             if each["kind"] == "producer_batch_sent"}
                expected = [
                    each["id"] for each in events if each["fact"].get("value") == value
                    or each["kind"] == "batch_appended" and each["fact"]["crc"] in checksums]
                found = [each["id"] for each in life
                         if "value" in each["fact"] or each["kind"] == "batch_appended"]
                self.assertEqual(found, expected, (scenario, value))

    def test_an_offset_is_the_record_that_a_client_saw_first(self):
        run = self.run_of("acks_one_loses")
        self.assertEqual([each["kind"] for each in self.events(run, "--about", "orders-0@418")],
                         ["send_invoked", "producer_batch_sent", "batch_appended", "send_ended",
                          "process_died", "log_loaded", "log_truncated"])
        self.assertIn("orders-0:1@418", self.assize("log", run, "--about", "orders-0@418").stderr)
        self.assertEqual(self.events(run, "--about", "orders-0:1@418"),
                         self.events(run, "--about", "producer-1/229"))

    def test_a_skipped_record_has_the_commit_that_passed_it_and_the_crash_of_its_reader(self):
        life = self.events(self.run_of("auto_commit_skips"), "--about", "orders-2@50", "--to", "9s")
        self.assertEqual([each["kind"] for each in life[-2:]], ["offset_committed", "process_died"])
        self.assertEqual(life[-1]["process"], "consumer-1")

    def test_an_input_has_the_offset_that_an_abort_dropped_and_the_one_that_was_committed(self):
        text = (LIBRARY / "transactions/exactly_once_pipeline.toml").read_text()
        (self.folder / "pending.toml").write_text(text.partition("[[fault]]")[0] + "".join(
            f'[[fault]]\nwhen = {{ event = "offset_pending", nth = 30 }}\n'
            f'crash = "accounting-{worker}"\nfor = "2s"\n' for worker in (1, 2, 3)))
        run = self.run_of("pending.toml")
        crash = self.events(run, "--kind", "process_died")[0]
        pending = [each["fact"] for each in self.events(run, "--kind", "offset_pending")
                   if each["id"] < crash["id"]][-1]
        life = self.events(run, "--about", f"{pending['partition']}@{pending['offset'] - 1}")
        self.assertEqual([each["fact"]["commit"] for each in life
                          if each["kind"] == "pending_offsets_decided"], [False, True])
        self.assertIn("accounting", [each["process"][:10] for each in life
                                     if each["kind"] == "process_died"])

    def test_the_wipe_of_a_stopped_broker_and_a_group_with_any_name_can_be_followed(self):
        (self.folder / "wipe.toml").write_text("""
            phases.faults = "3s"
            topic = [{ name = "t" }]
            producer = [{ topic = "t", rate = 20 }]
            consumer = [{ topics = ["t"], group = "a b/c@" }]
            fault = [{ at = "1s", crash = "broker-1", for = "1s" },
                     { at = "1500ms", wipe = "broker-1" }]""")
        run = self.run_of("wipe.toml")
        self.assertIn("host_wiped", [each["kind"] for each in self.events(run, "--about", "t-0@3")])
        self.assertTrue(self.events(run, "--about", "group:a b/c@"))

    def test_a_transaction_after_a_restart_differs_from_the_one_with_its_number_before(self):
        run = self.run_of("exactly_once_pipeline")
        for name, incarnation in ("accounting-1/3", 1), ("accounting-1:2/3", 2):
            events = self.events(run, "--about", f"transaction:{name}")
            self.assertEqual({(each["incarnation"], each["fact"]["transaction"]) for each in events
                              if "transaction" in each["fact"]}, {(incarnation, 3)})
            states = [each["fact"]["to"] for each in events
                      if each["kind"] == "transaction_state_changed"]
            self.assertEqual([each for each in states if each != "Ongoing"],
                             ["PrepareCommit", "CompleteCommit"])
            epochs = {each["fact"]["producer_epoch"] for each in events
                      if each["kind"] == "txn_marker_appended"}
            self.assertEqual(len(epochs), 1)

    def test_the_timeline_and_a_long_run_have_the_same_events_as_the_log(self):
        run = self.run_of("acks_one_loses")
        long = self.run_of("acks_one_loses", "--set", "phases.faults=150s")
        self.assertTrue((self.folder / long / "outline.json").exists())
        everything = self.events(run)
        for name in "orders-0@418", "producer-1/229":
            kinds = [[each["line"] for each in self.events(one, "--about", name, "--to", "13s")]
                     for one in (run, long)]
            self.assertEqual(kinds[0], kinds[1], name)
            for one in run, long:
                self.assize("timeline", one, "--about", name, "--all", "-o", "life.svg")
                picture = (self.folder / "life.svg").read_text()
                drawn = set(map(int, re.findall(r'<g id="e(\d+)"', picture)))
                # The events of a batch are drawn as the arrow of its message, or share a row.
                life = {each["id"] for each in self.events(one, "--about", name)
                        if not each["kind"].startswith("producer_batch")}
                self.assertLessEqual(life, drawn, name)
                if one == run:
                    others = {each["kind"] for each in everything if each["id"] in drawn - life}
                    self.assertLessEqual(others, {"message_sent", "producer_batch_sent"}, name)

    def test_a_name_without_events_is_an_error(self):
        run = self.run_of("acks_one_loses")
        for command in "log", "timeline":
            for name in "orders-0@99999", "group:none", "broker-9":
                answer = self.assize(command, run, "--about", "broker-1", "--about", name)
                self.assertEqual((answer.returncode, answer.stdout), (64, ""))
                self.assertIn(name, answer.stderr)


if __name__ == "__main__":
    unittest.main()
