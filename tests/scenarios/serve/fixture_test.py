#!/usr/bin/env python3
"""The Python package with its pytest plugin, and the examples of docs/guides/fixtures.md.

    fixture_test.py PROGRAM
"""

import os
import re
import signal
import subprocess
import time
import unittest
from pathlib import Path
from xml.etree import ElementTree

from serving import DEBIAN_GO, DEBIAN_PYTHON, HERE, PROGRAM, PROGRAMS, ROOT, ServeTest, assize

PACKAGE = ROOT / "scenarios/testing/python"
SUITE = PROGRAMS / "with_pytest.py"
WIPED = """
[cluster]
brokers = 1
controllers = 1
[cluster.config]
"unclean.leader.election.enable" = true
"unclean.leader.election.interval.ms" = 500
[[fault]]
when = { event = "fault_began" }
wipe = "broker-1"
for = "1s"
[phases]
warm_up = "0s"
faults = "1h"
"""


def is_running(process: int) -> bool:
    try:
        return ") Z " not in Path(f"/proc/{process}/stat").read_text()
    except OSError:
        return False


class Fixture(ServeTest):
    def python(self, *arguments, before=(), program=PROGRAM) -> int:
        environment = {"PATH": os.defpath, "PYTHONPATH": f"{PACKAGE}:{HERE}",
                       "PYTHONDONTWRITEBYTECODE": "1", "ASSIZE_PROGRAM": program}
        with open(self.folder / "said", "w") as said:
            done = subprocess.run([*before, DEBIAN_PYTHON, *arguments], cwd=self.folder,
                                  env=environment, stdout=said, stderr=said, check=False)
        self.said = (self.folder / "said").read_text()
        return done.returncode

    def pytest(self, suite: Path, *options, **keywords) -> int:
        self.scenario()
        return self.python("-m", "pytest", "-p", "assize.pytest_plugin", "--rootdir", ".", suite,
                           "--basetemp", "runs", "--junitxml", "results.xml", *options, **keywords)

    def problems(self) -> dict:
        """Returns the kind and the text of the failure or error of each test that has one."""
        cases = ElementTree.parse(self.folder / "results.xml").iter("testcase")
        return {case.get("name"): (each.tag, each.text) for case in cases for each in case}

    def kept(self) -> set[Path]:
        return {each.parent.resolve() for each in self.folder.glob("runs/**/plan.toml")}

    def test_only_tests_with_a_violation_or_a_mistake_fail_and_keep_their_runs(self):
        self.pytest(SUITE, "-k",
                    "not (in_a_session or accepts or is_killed or in_vain or misspells or effect)")
        problems = self.problems()
        self.assertEqual({name: kind for name, (kind, _) in problems.items()}, {
            "test_violates": "failure", "test_fails_by_itself": "failure",
            "test_fails_in_unittest": "failure", "test_outlives_its_server": "failure",
            "test_names_no_scenario": "error", "test_has_a_keyword": "error"}, self.said)
        self.assertIn("4 failed, 9 passed", self.said)
        for name, words in [("test_violates", "(?s)LOST: 1 of 3.*What happened.*report.html\n"),
                            ("test_outlives_its_server", "assize serve stopped responding"),
                            ("test_names_no_scenario", "(?s)did not start.*no_such_scenario"),
                            ("test_has_a_keyword", "no keywords")]:
            self.assertRegex(problems[name][1], words)
        shown = [Path(each).resolve()
                 for each in re.findall(r"(?m)^(?:Report|Files): +(/.*)", self.said)]
        self.assertEqual([each.name == "report.html" for each in shown], [True, True, False])
        self.assertTrue(all(each.exists() for each in shown))
        # The server that ended by itself has kept its last run, too.
        self.assertEqual(len(self.kept() - {shown[0].parent, shown[1].parent, shown[2]}), 1)

    def test_a_fault_that_never_starts_and_a_missing_loss_fail_the_test(self):
        self.pytest(SUITE, "-k", "in_vain or misspells")
        problems = self.problems()
        self.assertRegex(problems["test_expects_a_loss_in_vain"][1], "the test expects .* violated")
        self.assertRegex(problems["test_misspells_its_fault"][1], "UNDECIDED.*never fired.*order-0")

    def test_a_test_can_allow_or_deny_an_effect_and_fails_if_all_its_sends_are_rejected(self):
        self.pytest(SUITE, "-k", "this_effect")
        self.assertIn("2 failed, 2 passed", self.said)
        self.assertEqual(set(self.problems()), {"test_repeats_with_this_effect[denied]",
                                                "test_is_rejected_with_this_effect"})

    def test_the_run_of_a_test_that_lost_a_record_also_fails_in_a_replay(self):
        self.pytest(SUITE, "-k", "violates")
        self.assertIn("kafka.expect_loss()", self.problems()["test_violates"][1])
        self.assertNotRegex(self.problems()["test_violates"][1], r"the scenario|\[app\]")
        self.assertEqual([assize("replay", each).returncode for each in self.kept()], [1])

    def test_each_worker_of_xdist_has_its_own_cluster_also_inside_a_session(self):
        self.pytest(SUITE, "-n", "2", "-k", "is_clean or violates",
                    before=[PROGRAM, "serve", "--port", "0", "--"])
        self.assertIn("1 failed, 4 passed", self.said)
        self.assertIn("What happened", self.problems()["test_violates"][1])
        self.assertEqual(len(self.kept()), 1)

    def test_a_command_of_serve_uses_that_session_and_is_warned_of_open_clients(self):
        session = [PROGRAM, "serve", "small.toml", "--port", "0", "--out", "served", "--"]
        self.assertEqual(self.pytest(SUITE, "-k", "in_a_session", before=session), 0, self.said)
        self.assertIn("left a Kafka client open", self.said)
        self.assertEqual(len(list(self.folder.glob("served/small-*"))), 2)  # The first and last.

    def test_a_test_inside_a_session_fails_if_an_accepted_record_is_missing(self):
        session = [PROGRAM, "serve", "small.toml", "--port", "0", "--"]
        self.assertEqual(self.pytest(SUITE, "-k", "accepts_too_much", before=session), 1, self.said)
        self.assertIn("1 of 2 accepted records never reached",
                      self.problems()["test_accepts_too_much"][1])

    def test_a_test_with_its_own_server_fails_unless_it_sends_all_accepted_records(self):
        self.pytest(SUITE, "-k", "accepts_two")
        self.assertIn("2 failed, 1 passed", self.said)
        for sent, words in (1, "1 of 2 accepted records never reached"), (0, "UNDECIDED"):
            self.assertIn(words, self.problems()[f"test_accepts_two_and_sends[{sent}]"][1])

    def test_no_server_outlives_a_pytest_that_is_killed_although_its_fork_does(self):
        self.assertEqual(self.pytest(SUITE, "-k", "is_killed"), -signal.SIGKILL, self.said)
        server, fork = map(int, (self.folder / "processes").read_text().split())
        self.addCleanup(os.kill, fork, signal.SIGKILL)
        while is_running(server):
            time.sleep(0.02)
        self.assertTrue(is_running(fork))

    def test_a_missing_program_concerns_only_tests_with_the_fixture(self):
        suite = self.folder / "test_two.py"
        suite.write_text("def test_with(kafka): pass\ndef test_without(): pass\n")
        self.pytest(suite, program="/no/assize")
        self.assertIn("1 passed, 1 error", self.said)
        self.assertIn("/no/assize, which is not an executable file",
                      self.problems()["test_with"][1])

    def test_the_types_of_the_package_are_right(self):
        # Debian's pluggy has no types for the decorator of hooks.
        code = self.python("-m", "mypy", "--strict", "--allow-untyped-decorators", "--cache-dir",
                           PROGRAM.parent.parent / "mypy-cache", PACKAGE / "assize")
        self.assertEqual(code, 0, self.said)

    def test_the_example_for_pytest_is_in_the_guide_and_passes(self):
        example = ROOT / "docs/examples/test_orders.py"
        self.assertIn(example.read_text(), (ROOT / "docs/guides/fixtures.md").read_text())
        self.assertEqual(self.pytest(example, "--assize=--speed 3"), 0, self.said)
        self.assertEqual(self.kept(), set())

    def test_the_example_for_go_passes_and_fails_with_the_verdict(self):
        def go_test(scenario="") -> subprocess.CompletedProcess:
            (self.folder / "assize").write_text(
                f'#!/bin/sh\nshift\nexec "{PROGRAM}" serve {scenario} "$@"\n')
            (self.folder / "assize").chmod(0o755)
            own = {"PATH": f"{self.folder}:{DEBIAN_GO['PATH']}", "TMPDIR": self.folder}
            return subprocess.run(["go", "test", "-vet=off"], cwd=ROOT / "docs/examples/go",
                                  env=DEBIAN_GO | own, capture_output=True, text=True, check=False)

        passed = go_test()
        self.assertEqual(passed.returncode, 0, passed)
        self.assertEqual(list(self.folder.glob("assize*/*/plan.toml")), [])
        # The only replica is wiped during its crash. Both sends succeed all the same.
        wipe = self.folder / "wipe.toml"
        wipe.write_text(WIPED)
        failed = go_test(wipe)
        self.assertEqual(failed.returncode, 1, failed)
        self.assertIn("DATA LOST: 1 of 2 acknowledged", failed.stdout)


if __name__ == "__main__":
    unittest.main()
