"""A failing session repeats ten times in virtual time. The first argument is the program."""

import runpy
import unittest

from serving import ROOT
from virtual_sessions import VirtualSessions

build = runpy.run_path(str(ROOT / "tests/bench/virtual.py"))["build"]


class VirtualApplicationsTest(VirtualSessions):
    def test_python(self):
        self.assert_repeats(10, *build("python", self.folder))

    def test_go(self):
        self.assert_repeats(10, *build("go", self.folder))

    def test_java(self):
        self.assert_repeats(10, *build("java", self.folder))


if __name__ == "__main__":
    unittest.main()
