#!/usr/bin/env python3
"""Tests what all commands print: hostile names, a full disk, hints, and commands to paste.

    output_test.py PROGRAM
"""

import json
import os
import re
import resource
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
LIBRARY = Path(__file__).resolve().parents[3] / "scenarios/library"

# As in scenarios/run/exit_code.h.
HELD, VIOLATED, USAGE, BAD_INPUT, CANNOT_WRITE = 0, 1, 64, 65, 74
CONTROLS = r"[\x00-\x08\x0b-\x1f\x7f-\x9f]"


class Commands(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, *arguments, code=HELD, file_bytes=None) -> str:
        """Returns standard output and standard error. `file_bytes` simulates a full disk."""
        def limit_files():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (file_bytes, file_bytes))
        answer = subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True,
                                preexec_fn=None if file_bytes is None else limit_files)
        text = (answer.stdout + answer.stderr).decode()
        self.assertEqual(answer.returncode, code, text)
        return text


class ControlCharacters(Commands):
    NAME = "g\x1b[2J\x1b]0;title\x07\r\x9b\x7f\nFORGED"

    def test_the_name_of_a_group_controls_no_terminal(self):
        text = (LIBRARY / "groups/auto_commit_repeats.toml").read_text()
        name = json.dumps(self.NAME).replace("\x7f", r"\u007f")
        (self.folder / "x.toml").write_text(
            re.sub(r"member\(billing, 0\)", "consumer-1", text).replace('"billing"', name))
        self.assertIn(r"g\u001b[2J", self.assize("run", "x.toml"))
        events = json.loads(self.assize("log", "out/latest", "--json"))["events"]
        event = next(each for each in events if self.NAME in each["fact"].values())
        outputs = [self.assize(*each) for each in (
            ["replay", "out/latest"], ["log", "out/latest"], ["log", "out/latest", "--json"],
            ["timeline", "out/latest"], ["log", "out/latest", "--event", str(event["id"])])]
        for output in outputs + [(self.folder / "out/latest/timeline.txt").read_text()]:
            self.assertNotRegex(output, CONTROLS)
            self.assertNotRegex(output, r"(?m)^FORGED")
        colored = self.assize("replay", "out/latest", "--color", "always")
        self.assertIn("\x1b[0m", colored)
        self.assertNotRegex(re.sub(r"\x1b\[[0-9;]+m", "", colored), CONTROLS)

    def test_an_error_escapes_what_it_quotes(self):
        (self.folder / "x.toml").write_text(r'"a\u001b[0m" = 1')
        self.assertIn(r"'a\u001b[0m'", self.assize("run", "x.toml", code=BAD_INPUT))
        self.assertIn(r"'\x9b'", self.assize(b"\x9b", code=USAGE))


class FullDisk(Commands):
    def test_a_run_prints_its_verdict_wherever_the_space_ends(self):
        for file_bytes in 0, 100_000, 700_000:
            with self.subTest(file_bytes):
                text = self.assize("run", "acks_one_loses", code=CANNOT_WRITE,
                                   file_bytes=file_bytes)
                self.assertRegex(text,
                                 r"(?s)\ADATA LOST: \d+ of.*not saved.*assize: cannot write out/")
                self.assertNotRegex(text, r"(?m)^(Report|Files):")
                self.assertEqual(list(self.folder.glob("out/*/verdict.json")), [])

    def test_json_is_still_one_document(self):
        text = self.assize("run", "quiet", "--json", code=CANNOT_WRITE, file_bytes=0)
        verdict = json.loads(text[:text.rindex("assize: cannot write")])
        self.assertEqual(verdict["result"], "held")
        self.assertIn("not saved", verdict["notes"][0])

    def test_each_other_command_prints_its_result(self):
        self.assize("run", "acks_one_loses", code=VIOLATED)
        (self.folder / "server.properties").write_text(
            "process.roles=broker,controller\nnode.id=1\n"
            "controller.quorum.voters=1@localhost:9093\n")
        for arguments, result in [
                (["replay", "out/latest"], "LOST"),
                (["shrink", "out/latest", "--strict", "--budget=1s", "-j1"], "SHRUNK"),
                (["serve", "--port=0", "--traffic", "--for=1s"], r"PASSED: .* [1-9][\d,]* acknowl"),
                (["sweep", "quiet", "--vary", "seed=1,2", "-j1"], "PASSED"),
                (["hunt", "quiet", "--runs=1", "-j1"], "1 run"),
                (["audit", "server.properties", "--runs=1", "-j1"], r"crash +[01]/1")]:
            with self.subTest(arguments[0]):
                self.assertRegex(self.assize(*arguments, code=CANNOT_WRITE, file_bytes=0), result)


class Hints(Commands):
    def test_help_is_a_command_too(self):
        for words in [], ["run"], ["corpus", "add"]:
            self.assertEqual(self.assize("help", *words), self.assize(*words, "--help"))
        self.assertIn("did you mean run?", self.assize("help", "rnu", code=USAGE))

    def test_the_input_of_another_command_is_recognised(self):
        for command, file, meant in [("run", "server.properties", "audit"),
                                     ("hunt", "compose.yml", "audit"),
                                     ("serve", "kafka.yaml", "audit"),
                                     ("run", "history.edn", "check")]:
            (self.folder / file).write_text("broker.id=1\n")
            self.assertIn(f"assize {meant} {file}", self.assize(command, file, code=BAD_INPUT))

    def test_an_incomplete_key_is_rejected_with_the_full_one(self):
        for setting, meant in [
                ("acks=1", "producer.0.config.acks"),
                ("producer.acks=1", "producer.0.config.acks"),
                ("producer.0.acks=1", "producer.0.config.acks"),
                ("brokers=5", "cluster.brokers"),
                ("min.insync.replicas=1",
                 "cluster.config.min.insync.replicas or topic.0.config.min.insync.replicas")]:
            text = self.assize("run", "leader_crash", "--set", setting, code=BAD_INPUT)
            self.assertIn(f"did you mean {meant}?", text)
        text = self.assize("sweep", "leader_crash", "--vary", "acks=1,all", code=BAD_INPUT)
        self.assertIn("did you mean producer.0.config.acks?", text)
        text = self.assize("run", "leader_crash", "--set", "cluster.brokers=0", code=BAD_INPUT)
        self.assertNotIn("incomplete", text)

    def test_the_command_for_an_event_can_be_pasted_into_a_shell(self):
        for out in "out", "it's a folder with a name that is too long for the line of the heading":
            text = self.assize("run", "acks_one_loses", "--out", out, "-v", code=VIOLATED)
            command, first = re.search(r"Step 1: +(assize log .* --event (\d+))\n", text).groups()
            shown = subprocess.run(command, shell=True, cwd=self.folder, capture_output=True,
                                   text=True, env=os.environ | {"PATH": str(PROGRAM.parent)})
            self.assertTrue(shown.stdout.startswith(f"Event #{first} "), shown)
        self.assertIn("starts a comment", self.assize("log", "out/latest", "--event", code=USAGE))

    def test_scenarios_are_listed_by_subject_after_those_for_beginners(self):
        def names(*arguments):
            return [re.findall(r"(?m)^  (\w+)", part)
                    for part in self.assize("list", "scenarios", *arguments).split("\n\n")]

        files = {folder.name: sorted(path.stem for path in folder.glob("*.toml"))
                 for folder in LIBRARY.iterdir() if any(folder.glob("*.toml"))}
        first, groups, _ = names()
        self.assertEqual((first[0], len(first)), ("leader_crash", 5))
        self.assertCountEqual(groups, files)
        self.assertEqual(names("-v")[2:-1], [files[group] for group in groups])
        self.assertEqual(names("storage")[:-1], [files["storage"]])
        self.assertIn("did you mean storage?",
                      self.assize("list", "scenarios", "storag", code=USAGE))

    def test_faults_are_described_in_readable_units(self):
        self.assize("run", "leader_crash", "--set", 'fault.1={ at = "1s", for = "1s", message = '
                    '{ api = "Fetch", fate = "delay", by = "50ms", chance = "25%" } }')
        log = self.assize("log", "out/latest")
        self.assertIn("by 50ms, with a chance of 25%", log)
        self.assertNotRegex(log, r"\d ?ns\b|in a million")


if __name__ == "__main__":
    unittest.main()
