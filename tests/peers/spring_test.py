#!/usr/bin/env python3
"""The JUnit extension judges each test of a cached Spring context, whose clients stay open.

    spring_test.py PROGRAM
"""

import re
import shutil
import subprocess
import unittest
from pathlib import Path
from xml.etree import ElementTree

from kafka_jars import HERE
from maven_project import QUICK_START, copy_project, maven
from serving import CLUSTER, PROGRAM, ROOT, ServeTest


class Spring(ServeTest):
    def run_tests(self, selection: str) -> tuple[dict[str, str], str]:
        """Returns the failure of each test, which is empty if it passed, and Maven's output."""
        project = copy_project(HERE / "spring", self.folder)
        shutil.copytree(ROOT / "scenarios/testing/junit/assize", project / "src/test/java/assize")
        (project / "small.toml").write_text(CLUSTER)
        said = maven(project, "test", f"-Dtest={selection}", f"-Dassize.out={self.folder}/runs",
                     f"-DargLine={' '.join(QUICK_START)}", "-Dsurefire.runOrder=alphabetical",
                     "-Dmaven.test.failure.ignore", ASSIZE_PROGRAM=str(PROGRAM))
        left = subprocess.run(["pgrep", "-af", f"{self.folder}/runs"], capture_output=True,
                              text=True, check=False)
        self.assertEqual(left.stdout, "")
        return {case.get("name"): case.findtext("failure") or case.findtext("error") or ""
                for file in project.glob("target/surefire-reports/TEST-*.xml")
                for case in ElementTree.parse(file).iter("testcase")}, said

    def test_only_the_tests_with_a_loss_or_a_mistake_fail(self):
        results, said = self.run_tests("FirstTest,SecondTest")
        failures = {name: text for name, text in results.items() if text}
        expected = {"losesARecord": "(?s)cases of lost: 1.*DATA LOST.*broker-.*report.html",
                    "skipsARecord": "cases of skipped: 1",
                    "expectsALossInVain": "expects a loss",
                    "misspellsATopic()[1]": "did not take effect",
                    "misspellsATopic()[2]": "did not take effect",
                    "failsByItself": "(?s)its own mistake.*report.html"}
        self.assertEqual((len(results), failures.keys()), (12, expected.keys()), said)
        for name, words in expected.items():
            self.assertRegex(failures[name], words)
        self.assertTrue(Path(re.search(r"/.*report.html", failures["losesARecord"])[0]).exists())

    def test_a_loss_that_only_the_final_read_shows_fails_the_class(self):
        results, said = self.run_tests("LateLossTest,SecondTest")
        self.assertEqual((results.pop("losesARecordWithoutAcks"),
                          results.pop("stillUsesTheClients")), ("", ""), said)
        (of_class,) = results.values()
        self.assertRegex(of_class, "(?s)cases of lost: 1.*DATA LOST")

    def test_tests_that_pass_leave_no_files(self):
        results, said = self.run_tests("FirstTest#usesTheClients,SecondTest")
        self.assertEqual(list(results.values()), [""] * 3, said)
        self.assertEqual(list((self.folder / "runs").iterdir()), [], said)


if __name__ == "__main__":
    unittest.main()
