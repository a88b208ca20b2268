#!/usr/bin/env python3
"""For each example in docs/examples/services, the faulty version fails and the correct one passes.

    services_test.py PROGRAM
"""

import subprocess
import unittest
from pathlib import Path

from kafka_jars import need
from maven_project import QUICK_START, copy_project, maven
from serving import PROGRAM, ROOT, ServeTest


class Services(ServeTest):
    def build(self, name: str) -> Path:
        project = copy_project(ROOT / "docs/examples/services" / name, self.folder)
        maven(project, "package")
        return project

    def assert_ends(self, project: Path, argument: str, exit_code: int, label: str = ""):
        """Checks the exit code of a session, and the label that its headline starts with."""
        with self.subTest(argument):
            done = subprocess.run(
                [PROGRAM, "serve", "scenario.toml", "--allow-commands", "--virtual-time", "--",
                 need("java"), *QUICK_START, "-jar", f"target/{project.name}.jar", argument],
                cwd=project, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                errors="replace", check=False)
            self.assertEqual(done.returncode, exit_code, done.stdout)
            self.assertRegex(done.stdout, f"(?m)^{label}")
            self.assertNotIn("restore-consumer received nothing", done.stdout)

    def test_a_dual_write_loses_an_order_and_an_outbox_does_not(self):
        need("curl")
        need("psql")
        project = self.build("outbox")
        self.assert_ends(project, "--spring.profiles.active=dual-write", 1, "DATA LOST")
        self.assert_ends(project, "--spring.profiles.active=outbox", 0)

    def test_counts_are_wrong_with_at_least_once_and_right_with_exactly_once(self):
        project = self.build("count")
        self.assert_ends(project, "at_least_once", 1, "WRONG RESULTS")
        self.assert_ends(project, "exactly_once_v2", 0)


if __name__ == "__main__":
    unittest.main()
