#!/usr/bin/env python3
"""`assize hunt -- COMMAND`, with a program that sends again when it is in doubt or restarted."""

import json
import re
import shlex
import signal
import subprocess
import sys
import time
import unittest
import xml.etree.ElementTree as xml
from pathlib import Path

from serving import HERE, PROGRAM, ServeTest, assize

SENDER = [sys.executable, "-BS", "-c", f"""
import os, sys
sys.path.append({str(HERE)!r})
from own_client import batch, write_to_leader
ports = [int(each.split(":")[1]) for each in os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")]
for value in sys.argv[1:]:
    write_to_leader(ports, batch(value.encode()))
    with open(os.environ["ASSIZE_REPORT"], "a") as report:
        report.write(f"accepted {{value}}\\n")
"""]
APP = """
[app]
timeout = "1h"
identity = {{ orders = "value" }}
[[app.delivery]]
to = "orders"
guarantee = "{}"
"""


class AppHuntTest(ServeTest):
    def arguments(self, guarantee: str, *more) -> list:
        return ["hunt", self.scenario(APP.format(guarantee)), "--seed", "1", "--speed", "20",
                "-j", "4", "--out", self.folder / "out", *more]

    def hunt(self, exit_code: int, guarantee: str, *more):
        done = assize(*self.arguments(guarantee, *more))
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done, json.loads((self.folder / "out/hunt.json").read_text())

    def test_a_failure_is_shrunk_counted_and_kept_with_its_commands(self):
        junit = self.folder / "junit.xml"
        done, result = self.hunt(1, "exactly-once", "--runs", "12", "--max-fail", "1",
                                 "--junit", junit, "--", *SENDER, *"abcdef")
        (kind,) = result["kinds"]
        self.assertEqual((kind["property"], kind["faults"]), ("app.at-most-once", 1))
        self.assertRegex(done.stdout, r"DUPLICATED: \d of 6 (?s:.*)failed in \d+ of 10 sessions")
        self.assertEqual(len(xml.parse(junit).findall(".//failure")), 1)
        run = Path(kind["run"])
        self.assertEqual(list((self.folder / "out").glob("sessions-*/*")), [run.parent])
        self.assertTrue((run / "output.txt").exists() and (run / "report.html").exists())
        again = json.loads(assize(*shlex.split(kind["replay"])[1:], "--json").stdout)
        self.assertEqual(again["trace_hash"], kind["trace_hash"])
        self.assertEqual(shlex.split(kind["reproduce"])[:3], ["assize", "serve", kind["plan"]])

        _, result = self.hunt(1, "exactly-once", "--runs", "0", "--corpus",
                              self.folder / "out/corpus", "--", *SENDER, *"abcdef")
        self.assertEqual(result["corpus"], {"still fails": 1})
        done = assize("corpus", "verify", "--corpus", self.folder / "out/corpus")
        self.assertEqual(done.returncode, 65)
        self.assertIn("assize hunt SCENARIO -- COMMAND", done.stderr)

    def test_a_hunt_with_one_session_at_a_time_is_repeated_like_that(self):
        arguments = self.arguments("at-least-once", "--runs", "1", "--", *SENDER, "a")
        arguments[arguments.index("-j") + 1] = "1"
        self.assertRegex(assize(*arguments).stdout, r"Reproduce:  assize hunt .* -j1 ")

    def test_a_hunt_that_holds_says_what_it_tried_and_keeps_no_session(self):
        done, result = self.hunt(0, "at-least-once", "--runs", "4", "--", *SENDER, *"abcdef")
        self.assertEqual(result["endings"], {"held": 4})
        self.assertRegex(done.stdout, r"^PASSED: 4 of \d+ cases (?s:.*)Continue: .* --from-case 5 ")
        self.assertEqual(result["sessions"]["fired"], {"crash of a copy": 2, "pause of a copy": 2})
        self.assertRegex(done.stdout, r"Reproduce:  assize hunt .* --runs 4 -- ")
        self.assertIn("Not checked: faults of more than 100 s", done.stdout)
        self.assertEqual(list((self.folder / "out").glob("sessions-*")), [])

    def test_a_case_can_run_alone_and_random_faults_follow_the_last_case(self):
        sender = ["--", *SENDER, *"abcdef"]
        done = assize(*self.arguments("exactly-once", "--case", "2", *sender))
        self.assertRegex(done.stdout, "DUPLICATED")
        self.assertIn('response = "Produce"', (self.folder / "out/case-2.toml").read_text())
        done, result = self.hunt(0, "at-least-once", "--from-case", "999", "--runs", "1", *sender)
        self.assertRegex(done.stdout, r"1 session with random faults(?s:.*)had an effect")
        self.assertEqual(result["systematic"]["tried"], 0)

    def test_a_session_that_takes_most_of_the_budget_is_reported_and_kept(self):
        # The program hangs in every session but the first.
        script = f'"$@"; mkdir {self.folder}/first || exec sleep 1h'
        arguments = self.arguments("at-least-once", "--runs", "1", "--budget", "20s", "--",
                                   "sh", "-c", script, "sh", *SENDER, *"ab")
        done = assize(*arguments)
        if "did not end in time" in done.stderr or "0 of " in done.stdout.partition("\n")[0]:
            self.skipTest("the machine is too slow to run a second session within the budget")
        self.assertRegex(done.stdout, r"1 session \(.*\): the session was cut off")
        (plan,) = re.findall(r"Example:  assize serve (\S+)", done.stdout)
        self.assertTrue(Path(plan).exists())

    def test_a_session_that_only_the_end_of_the_budget_cuts_off_leaves_its_case_untried(self):
        # The first session takes 3 s, so a later one may take longer than the whole budget.
        script = f'"$@"; mkdir {self.folder}/first && exec sleep 3; exec sleep 1h'
        done = assize(*self.arguments("at-least-once", "--runs", "1", "--budget", "12s", "--",
                                      "sh", "-c", script, "sh", *SENDER, *"ab"))
        if "did not end in time" in done.stderr:
            self.skipTest("the machine is too slow for the first session")
        result = json.loads((self.folder / "out/hunt.json").read_text())
        self.assertEqual((done.returncode, result["runs"], result["open"]), (4, 0, {}))

    def test_a_fault_can_wait_for_the_previous_fault(self):
        faults = """
[[fault]]
when = { request = "Produce", nth = 3 }
message = { api = "Produce", from = ["app"], fate = "drop", count = 1 }
[[fault]]
when = { request = "Produce", after = "previous fault" }
pause = "app"
for = "1s"
[[fault]]
when = { request = "Produce", after = "end of previous fault" }
crash = "app"
for = "1s"
"""
        done = assize("serve", self.scenario(APP.format("at-least-once") + faults), "--port", "0",
                      "--speed", "20", "--out", self.folder / "out", "--", *SENDER, *"abcdef")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(re.findall(r"Fault (\w+): .*\(id (\d)\)", done.stdout),
                         [(what, number) for number in "123" for what in ("started", "ended")])

    def test_a_failure_without_faults_is_the_finding(self):
        _, result = self.hunt(1, "exactly-once", "--no-shrink", "--", *SENDER, *"aa")
        self.assertEqual((result["runs"], result["kinds"][0]["faults"]), (1, 0))

    def test_a_command_that_does_nothing_ends_the_hunt_with_its_output(self):
        for code, command, words in ((127, ["no-such-program"], "no-such-program"),
                                     (4, ["echo", "usage"], "usage"),
                                     (7, ["sh", "-c", "echo broken >&2; exit 7"], "broken")):
            done, _ = self.hunt(code, "exactly-once", "--", *command)
            self.assertRegex(done.stderr, f"{words}(?s:.*)cannot start: COMMAND sent no request")

    def test_an_option_that_cannot_work_is_refused(self):
        for words, arguments in (("--all-probes", ["--all-probes", "--", "true"]),
                                 ("--speed", ["--speed", "2"]),
                                 ("one scenario", ["quiet", "canary", "--", "true"])):
            done = assize("hunt", *arguments)
            self.assertEqual(done.returncode, 64)
            self.assertIn(words, done.stderr)

    def test_the_setting_that_the_help_suggests_needs_no_scenario(self):
        (setting,) = re.findall(r"--set .* such as (\S+);", assize("hunt", "--help").stdout)
        done = assize("hunt", "--set", setting, "--runs", 1, "--seed", 1, "--out", self.folder)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_no_process_outlives_a_hunt_that_is_interrupted_or_killed(self):
        for number, code in (signal.SIGINT, 130), (signal.SIGKILL, -signal.SIGKILL):
            pid = self.folder / f"pid{number}"
            script = f"trap '' TERM; echo $$ > {pid}.part; mv {pid}.part {pid}; exec sleep 1h"
            arguments = self.arguments("exactly-once", "--", "sh", "-c", script)
            with subprocess.Popen([PROGRAM, *arguments], stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL) as hunt:
                while not pid.exists():
                    self.assertIsNone(hunt.poll())
                    time.sleep(0.02)
                hunt.send_signal(number)
                self.assertEqual(hunt.wait(), code)
            while Path("/proc", pid.read_text().strip()).exists():
                time.sleep(0.02)


if __name__ == "__main__":
    unittest.main()
