#!/usr/bin/env python3
"""Tests that the examples in docs/ are the code that the package tests build."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
OUTSIDE = ROOT / "tests" / "package" / "outside"


class Examples(unittest.TestCase):
    def assert_shows(self, language: str, file: Path):
        page = (ROOT / "docs/guides/cpp.md").read_text(encoding="utf-8")
        blocks = re.findall(rf"^```{language}\n(.*?)^```$", page, re.MULTILINE | re.DOTALL)
        self.assertIn(file.read_text(encoding="utf-8"), blocks)

    def test_the_cmake_example_is_the_one_we_build(self):
        self.assert_shows("cmake", OUTSIDE / "CMakeLists.txt")

    def test_the_code_example_is_the_one_we_build(self):
        self.assert_shows("cpp", OUTSIDE / "main.cpp")

    def test_the_examples_of_properties_are_parts_of_what_we_build(self):
        page = (ROOT / "docs/guides/cpp.md").read_text(encoding="utf-8")
        for language, name in (("cmake", "CMakeLists.txt"), ("cpp", "properties.cpp")):
            block = page.split(f"```{language}\n")[1].split("```")[0]
            self.assertIn(block, (OUTSIDE.parent / "properties" / name).read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
