#!/usr/bin/env python3
"""The JUnit extension fails the right tests, with the story and the path of the report.

    junit_test.py PROGRAM
"""

import os
import re
import subprocess
import unittest
from pathlib import Path
from xml.etree import ElementTree

from kafka_jars import HERE, jars, need
from result_cases import CASES, END_OF_PLAN_NS, SERVED
from serving import PROGRAM, ROOT, ServeTest

API = ["junit-jupiter-api", "junit-platform-commons", "opentest4j", "apiguardian-api"]
RUNNER = ["junit-jupiter-engine", "junit-platform-engine", "junit-platform-launcher", "picocli",
          "junit-platform-console", "junit-platform-reporting", "opentest4j-reporting-events",
          "opentest4j-reporting-schema"]


def debian_jars(names: list[str]) -> str:
    return ":".join(f"/usr/share/java/{name}.jar" for name in names)


class Extension(ServeTest):
    def setUp(self):
        super().setUp()
        self.everything = f"{self.folder}:{debian_jars(API + RUNNER)}:{jars()}/*"
        own = ROOT.glob("scenarios/testing/junit/assize/*.java")
        for path, sources in (debian_jars(API), own), (self.everything, [HERE / "WithJUnit.java"]):
            subprocess.run([need("javac"), "--release", "17", "-proc:none", "-cp", path,
                            "-d", self.folder, *sources], check=True)

    def junit(self, classes: list[str], *properties: str) -> str:
        return subprocess.run(
            [need("java"), "-XX:TieredStopAtLevel=1", "-cp", self.everything, "-Dassize.out=runs",
             *properties, "org.junit.platform.console.ConsoleLauncher", "--reports-dir", ".",
             *(f"--select-class={each}" for each in classes)],
            cwd=self.folder, env=os.environ | {"ASSIZE_PROGRAM": PROGRAM},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout

    def test_each_case_has_the_result_that_it_has_in_the_commands(self):
        for name, case in CASES.items():
            with self.subTest(name):
                case.write(self.folder / "case.toml")
                arguments = " ".join(["case.toml", *SERVED, *case.options])
                said = self.junit(["WithJUnit$WithCase"], f"-Darguments={arguments}",
                                  f"-Dend={END_OF_PLAN_NS}")
                fails = case.exit_code
                self.assertIn("AssertionError" if fails else " 1 tests successful", said)

    def test_a_planted_loss_fails_a_test_and_its_harmless_twin_passes(self):
        scenario = (ROOT / "tests/harms/scenarios/loss.toml").read_text()
        planted = 'variant = "acknowledge_before_isr"\n'
        for bug, words in (planted, "(?s)AssertionError.*DATA LOST"), ("", " 1 tests successful"):
            (self.folder / "loss.toml").write_text(bug + scenario)
            self.assertRegex(self.junit(["WithJUnit$WithCase"], f"-Dend={END_OF_PLAN_NS}",
                                        f"-Darguments=loss.toml {' '.join(SERVED)}"), words)

    def test_classes_that_share_the_field_can_run_at_the_same_time(self):
        settings = ("enabled=true", "mode.classes.default=concurrent", "config.strategy=fixed",
                    "config.fixed.parallelism=3")
        said = self.junit([f"WithJUnit${each}Heir" for each in ("First", "Second", "Third")],
                          *(f"-Djunit.jupiter.execution.parallel.{each}" for each in settings))
        self.assertIn(" 3 tests successful", said)

    def test_only_tests_with_a_violation_or_a_mistake_fail_and_keep_their_runs(self):
        self.scenario()
        said = self.junit(["WithJUnit", "WithJUnit$WithoutScenario", "WithJUnit$WithOwnServer"])
        self.assertIn(" 6 tests successful", said)
        cases = ElementTree.parse(self.folder / "TEST-junit-jupiter.xml").iter("testcase")
        problems = {(case.get("name"), each.tag): each.text for case in cases for each in case
                    if each.tag != "system-out"}
        expected = {("violates()", "failure"): "(?s)LOST: 1 of 2.*What happened.*report.html",
                    ("acceptsTooMuch()", "failure"): "1 of 2 accepted records never reached",
                    ("failsByItself()", "error"): "(?s)its own mistake.*PASSED.*report.html",
                    ("namesNoScenario()", "error"): "(?s)did not start.*no_such_scenario"}
        self.assertEqual(problems.keys(), expected.keys(), said)
        for key, words in expected.items():
            self.assertRegex(problems[key], words)
        shown = re.findall(r"(?m)^Report: +(/.*)", "".join(problems.values()))
        kept = [each.with_name("report.html") for each in self.folder.glob("runs/*/*/plan.toml")]
        self.assertCountEqual([Path(each).resolve() for each in shown],
                              [each.resolve(strict=True) for each in kept])


if __name__ == "__main__":
    unittest.main()
