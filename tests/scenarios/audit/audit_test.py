#!/usr/bin/env python3
"""Audits configurations with the real program, applies its edits, and audits them again.

    audit_test.py PROGRAM
"""

import functools
import json
import re
import shlex
import sys
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

from audits import (BAD_INPUT, CANNOT_WRITE, FILES, HELD, LONG_FAULTS, RUNS, SHORT_FAULTS, USAGE,
                    VIOLATED, Audit, Folder)

PROGRAM = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[3]
SEEDS = {"docker-compose.yml": LONG_FAULTS, "librdkafka.properties": SHORT_FAULTS,
         "server-2.x.properties": SHORT_FAULTS, "server-4.x.properties": SHORT_FAULTS,
         "strimzi.yaml": 10}
FAULTS = {"crash", "power-loss", "disk-loss", "disk-full", "pause", "isolation", "rolling-restart",
          "rack-loss", "quorum-loss", "power-loss-all", "lagging-follower-then-crash",
          "lost-response", "consumer-crash"}


@functools.cache
def audit_of(name: str) -> Audit:
    return Folder(PROGRAM, FILES / name).audit(name, "--junit", "junit.xml", "--emit-scenario",
                                               "cluster.toml", seed=SEEDS[name])


def changes(audit: Audit, fault: str, harm: str) -> dict:
    return {each["key"]: each["proposed"] for each in audit.cells[fault, harm]["fix"]["changes"]}


def harms_of(verdict: dict) -> set[str]:
    """Returns the columns in which a run with this verdict.json counts."""
    account = verdict["account"]
    counts = {harm: account[harm] for harm in ("lost", "reordered", "skipped")}
    counts["torn"] = "torn" in verdict["effects"]
    counts["duplicated"] = account["repeated"] + sum(
        topic["processed_twice"] for topic in account["topics"])
    for side in ("write", "read"):
        begin, end = (account.get(f"longest_{side}_outage") or {}).get("span_ms", (0, 0))
        counts[f"{side}-outage"] = end - begin > 55_000
    counts["failed-sends"] = account.get("failed")
    counts["not-recovered"] = any(
        each["name"] == "liveness.cluster-recovers" and each["status"] == "violated"
        for each in verdict["properties"])
    return {harm for harm, count in counts.items() if count}


def notes(audit: Audit) -> str:
    return "\n".join(note["text"] for note in audit.json["assumed"] + audit.json["ignored"])


class Answers(unittest.TestCase):
    def test_three_replicas_with_a_minimum_of_two_pass(self):
        audit = Folder(PROGRAM).audit(str(FILES / "sound.properties"), seed=LONG_FAULTS, runs=1)
        self.assertRegex(audit.done.stdout, "^PASSED: The cluster survives 1[67] of 17 faults")
        self.assertIn("This holds for producers with Java's defaults", audit.done.stdout)
        self.assertIn("Survived: crash, rolling-restart, consumer-crash,", audit.done.stdout)
        self.assertNotIn("happens after consumer-crash", audit.done.stdout)
        self.assertEqual(audit.cells["consumer-crash", "duplicated"]["concern"], "redelivery")
        self.assertEqual((audit.json["label"], audit.done.returncode), ("PASSED", HELD))

    def test_without_retries_a_rolling_restart_makes_sends_fail(self):
        files = [str(FILES / name) for name in ("sound.properties", "no_retries.properties")]
        audit = Folder(PROGRAM).audit(*files, seed=LONG_FAULTS, runs=1)
        self.assertRegex(audit.done.stdout, "^AT RISK: A rolling restart causes failed sends")
        self.assertIn("Fix 1: Use retries=2147483647 (now 0)", audit.done.stdout)
        self.assertIn("retries=0", audit.cells["rolling-restart", "failed-sends"]["cause"])
        self.assertEqual(audit.rows["rolling-restart"]["failed_sends"], 1)
        self.assertEqual(audit.done.returncode, VIOLATED)

    def test_two_replicas_lose_records_if_one_is_out_of_sync_and_the_other_fails(self):
        audit = audit_of("server-2.x.properties")
        self.assertEqual(audit.json["read"]["zookeepers"], 3)
        self.assertEqual(audit.rows["crash"]["lost"], 0)
        for fault in ("lagging-follower-then-power-loss", "lagging-follower-then-disk-loss"):
            # The offsets inherit the minimum, and with two replicas a crash would stop commits.
            self.assertEqual(changes(audit, fault, "lost"),
                             {"default.replication.factor": "3", "min.insync.replicas": "2",
                              "offsets.topic.replication.factor": "3"})
        self.assertRegex(audit.done.stdout, r"2\.4 is simulated as 3\.9")

    def test_one_replica_loses_records_in_spite_of_min_insync_replicas(self):
        audit = audit_of("server-4.x.properties")
        self.assertEqual(sum(node["controller"] for node in audit.json["read"]["nodes"]), 3)
        for fault in ("power-loss", "disk-loss"):
            self.assertGreater(audit.rows[fault]["lost"], 0, fault)
        self.assertIn("replication.factor", " ".join(audit.rows["disk-loss"]["fix"]))
        self.assertRegex(audit.json["answer"], "^One .* loses acknowledged records")

    def test_containers_without_volumes_lose_records_and_a_crash_stops_groups(self):
        audit = audit_of("docker-compose.yml")
        self.assertEqual([(node["broker"], node["controller"], node["volume"])
                          for node in audit.json["read"]["nodes"]], [(True, True, False)] * 3)
        self.assertIn(("crash", "read-outage"), audit.cells)
        self.assertIn("offsets.topic.replication.factor", changes(audit, "crash", "read-outage"))
        self.assertIn(("rolling-restart", "lost"), audit.cells)

    def test_ephemeral_storage_loses_nothing_with_one_pod_and_records_with_all(self):
        audit = audit_of("strimzi.yaml")
        nodes = audit.json["read"]["nodes"]
        self.assertEqual([sum(node[role] for node in nodes) for role in ("broker", "controller")],
                         [4, 3])
        for fault in ("crash", "power-loss", "disk-loss"):
            self.assertEqual((audit.rows[fault]["runs"], audit.rows[fault]["lost"]), (RUNS, 0))
        # A container that crashes keeps the files of its pod.
        self.assertEqual(audit.rows["quorum-loss"]["harms"], {})
        self.assertIn("volumes", changes(audit, "power-loss-all", "lost"))

    def test_a_producer_with_the_defaults_of_librdkafka_loses_repeats_and_reorders(self):
        audit = audit_of("librdkafka.properties")
        self.assertIn("acks", changes(audit, "isolation", "lost"))
        self.assertIn("enable.idempotence", changes(audit, "lost-response", "duplicated"))
        self.assertIn("reordered", {harm for _, harm in audit.cells})
        edits = audit.cells["isolation", "lost"]["fix"]["edits"]
        self.assertRegex("\n".join(edit["text"] for edit in edits), r"request\.required\.acks ?=")


class EveryFile(unittest.TestCase):
    def each(self, check) -> None:
        for name in SEEDS:
            with self.subTest(name):
                check(name, audit_of(name))

    def test_its_own_edits_clear_the_cells(self):
        def check(name: str, audit: Audit):
            fixed = {place for place, cell in audit.cells.items() if cell["fix"]
                     and any(edit["kind"] != "manual" for edit in cell["fix"]["edits"])}
            self.assertTrue(fixed)
            folder = Folder(PROGRAM, FILES / name)
            folder.apply(audit.json["all_fixes"]["edits"])
            self.assertEqual(fixed & set(folder.audit(name, seed=SEEDS[name]).cells), set())
        self.each(check)

    def test_each_example_replays_with_its_harm(self):
        def check(_: str, audit: Audit):
            for plan in {cell["plan"] for cell in audit.cells.values()}:
                done = audit.folder.assize("replay", plan, "--json")
                expected = {harm for (_, harm), cell in audit.cells.items() if cell["plan"] == plan}
                self.assertLessEqual(expected, harms_of(json.loads(done.stdout)), plan)
                self.assertEqual(done.returncode, VIOLATED, plan)
                self.assertNotIn('"violated"', (audit.folder.path / plan).read_text())
        self.each(check)

    def test_the_emitted_scenario_runs_without_harm(self):
        def check(_: str, audit: Audit):
            done = audit.folder.assize("run", "cluster.toml", "--strict", "--out", "emitted")
            self.assertEqual(done.returncode, HELD, done.stdout + done.stderr)
        self.each(check)

    def test_the_terminal_has_two_screens_with_the_answer_and_each_row(self):
        def check(_: str, audit: Audit):
            lines = audit.done.stdout.splitlines()
            self.assertLessEqual(len(lines), 125)
            self.assertEqual([line for line in lines if len(line) > 100 and "assize " not in line],
                             [])
            self.assertTrue(" ".join(lines).startswith("AT RISK: " + audit.json["answer"]))
            words = " ".join(audit.done.stdout.split())
            for note in audit.json["assumed"] + audit.json["ignored"]:
                self.assertEqual(note["text"] in words, note["affects"] != "nothing", note)
            for fault, row in audit.rows.items():
                if row["not_applicable"]:
                    self.assertRegex(words, rf"Not applicable to this cluster:[^.]* {fault}[,.]")
                    continue
                cell = f"{row['lost']}/{row['runs']}"
                if row["unchecked"] and not row["lost"]:
                    cell = r"\?"
                self.assertRegex(audit.done.stdout, rf"(?m)^{fault} +{cell}")
        self.each(check)

    def test_the_json_has_the_members_of_its_first_schema(self):
        def check(_: str, audit: Audit):
            self.assertEqual(audit.json["schema"], 1)
            self.assertTrue(notes(audit))
            self.assertLessEqual(FAULTS, set(audit.rows))
            for row in audit.rows.values():
                for count in ("lost", "duplicated", "reordered", "skipped"):
                    self.assertIn(row[count], range(row["runs"] + 1))
                self.assertGreaterEqual(min(row["write_outage_s"], row["read_outage_s"]), 0)
                self.assertEqual(row["plan"] is None, not row["harms"])
                self.assertIsInstance(row["fix"], (dict, type(None)))
        self.each(check)

    def test_junit_and_the_exit_code_fail_by_the_risks_only(self):
        def check(_: str, audit: Audit):
            self.assertEqual(audit.done.returncode, VIOLATED)
            cases = list(ElementTree.parse(audit.folder.path / "junit.xml").iter("testcase"))
            self.assertEqual(
                [(case.get("name"), [each.get("type") for each in case.iter("failure")],
                  case.find("skipped") is not None) for case in cases],
                [(fault, [harm for harm, cell in row["harms"].items() if cell["concern"] == "risk"],
                  row["runs"] == 0)
                 for fault, row in audit.rows.items()])
        self.each(check)


class Command(unittest.TestCase):
    def test_no_password_is_in_any_output(self):
        audit = audit_of("server-4.x.properties")
        written = [file for file in audit.folder.path.rglob("*")
                   if file.is_file() and file.name != "server-4.x.properties"]
        self.assertLessEqual({".json", ".html", ".toml", ".svg", ".xml"},
                             {file.suffix for file in written})
        self.assertEqual([file for file in written if b"placeholder-" in file.read_bytes()], [])
        self.assertNotIn("placeholder-", audit.done.stdout + audit.done.stderr)

    def test_the_documented_command_finds_a_loss_and_exits_with_1(self):
        guide = (ROOT / "docs/guides/audit.md").read_text()
        line = re.search(r"^\./assize audit (.*)", guide, re.M)[1]
        files = [str(ROOT / word) for word in shlex.split(line)]
        audit = Folder(PROGRAM).audit(*files, "--json", runs=1)
        self.assertEqual(audit.done.returncode, VIOLATED)
        self.assertTrue(any(row["lost"] for row in audit.json["rows"]))
        self.assertEqual(json.loads(audit.done.stdout), audit.json)

    def test_bad_input_is_refused_with_its_line_and_without_its_secrets(self):
        for text, expected in (
                ("# Notes\n\nThe password is hunter2.\n",
                 [r"input:\d", "server.properties", "Compose", "Strimzi", "Helm", "librdkafka"]),
                ("broker.id=1\nssl.key.password=hunter2\nmin.insync.replicas=two\n",
                 ["input:3", "min.insync.replicas"]),
                ("broker.id=1\nmin.insync.replicas={{ isr }}\n", ["input:2", "isr"]),
                ("services:\n  kafka: [\n    password: hunter2 }\n", [r"input:\d"]),
                ("", ["input"])):
            with self.subTest(text):
                folder = Folder(PROGRAM)
                (folder.path / "input").write_text(text)
                done = folder.assize("audit", "input", "--runs", "1")
                self.assertEqual((done.returncode, done.stdout), (BAD_INPUT, ""))
                for part in expected:
                    self.assertRegex(done.stderr, part)
                self.assertNotIn("hunter2", done.stderr)

    def test_no_input_is_overwritten(self):
        folder = Folder(PROGRAM, FILES / "docker-compose.yml")
        (folder.path / ".env").write_text("A=1\n")
        for option, name, code in (("--emit-scenario", "./docker-compose.yml", USAGE),
                                   ("--junit", ".env", 74)):
            before = (folder.path / name).read_text()
            done = folder.assize("audit", "docker-compose.yml", "--runs=1", option, name)
            self.assertEqual((done.returncode, (folder.path / name).read_text()), (code, before))
            self.assertIn("name another file", done.stderr)

    def test_without_runs_it_writes_only_the_scenario(self):
        folder = Folder(PROGRAM, FILES / "strimzi.yaml")
        command = ("audit", "strimzi.yaml", "--runs=0", "--emit-scenario=e.toml")
        done = folder.assize(*command)
        self.assertEqual(done.returncode, HELD, done.stderr)
        self.assertIn("strimzi.yaml (Strimzi)", done.stdout)
        self.assertEqual({file.name for file in folder.path.iterdir()}, {"strimzi.yaml", "e.toml"})
        self.assertEqual(folder.assize(*command, "--fail-on=lost").returncode, USAGE)

    def test_an_edited_scenario_is_not_replaced(self):
        folder = Folder(PROGRAM, FILES / "strimzi.yaml")
        command = ("audit", "strimzi.yaml", "--runs=0", "--emit-scenario=mine.toml")
        self.assertEqual([folder.assize(*command).returncode for _ in range(2)], [HELD, HELD])
        edited = (folder.path / "mine.toml").read_text() + "# My faults follow.\n"
        (folder.path / "mine.toml").write_text(edited)
        done = folder.assize(*command)
        self.assertEqual(done.returncode, CANNOT_WRITE)
        self.assertIn("mine.toml already exists", done.stderr)
        self.assertEqual((folder.path / "mine.toml").read_text(), edited)

    def test_the_summary_is_markdown_and_a_file_name_controls_no_terminal(self):
        folder, name = Folder(PROGRAM), "\x1b[2J.properties"
        (folder.path / name).write_text("broker.id=1\nlog.dirs=/data\n")
        done = folder.assize("audit", name, "--runs=0", "--emit-scenario=e.toml", "-v",
                             "--summary=step-summary")
        self.assertIn("log.dirs", done.stdout)
        self.assertNotIn("\x1b", done.stdout)
        self.assertIn("## Assumptions", (folder.path / "step-summary").read_text())

    def test_a_wrong_command_line_is_refused_before_any_run(self):
        folder = Folder(PROGRAM, FILES / "strimzi.yaml")
        self.assertEqual(folder.assize("audit").returncode, USAGE)
        self.assertEqual(folder.assize("audit", "missing.yaml").returncode, BAD_INPUT)
        done = folder.assize("audit", "strimzi.yaml", "--fail-on", "loss")
        self.assertEqual((done.returncode, done.stdout), (USAGE, ""))
        self.assertIn("expected lost, not-recovered", done.stderr)


if __name__ == "__main__":
    unittest.main()
