#!/usr/bin/env python3
"""Each bug in the README's table has a Java program that shows the bug on a real Kafka.

    reproductions_test.py

The README links to the page of each bug, and that page links to the program.
"""

import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from kafka_jars import HERE, java

ROOT = HERE.parents[1]
SUCCESS = "RESULT: the bug occurred, and the control held"


def pages_of_bugs() -> list[Path]:
    """Returns the page that each row of the table links to. Fails if a row has no link."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    section = readme.split("\n## Bugs that it found\n")[1].split("\n## ")[0]
    _header, _rule, first, *others = re.findall(r"^\|.*", section, re.MULTILINE)
    return [ROOT / re.match(r"\| \[`[\w-]+`\]\((.+?)\)", row)[1] for row in (first, *others)]


def programs_of(page: Path) -> set[Path]:
    links = re.findall(r"\]\((reproductions/\w+\.java)\)", page.read_text(encoding="utf-8"))
    return {page.parent / link for link in links}


class Reproductions(unittest.TestCase):
    def test_each_bug_has_a_program_of_its_own(self):
        seen = set()
        for page in pages_of_bugs():
            with self.subTest(page.name):
                programs = programs_of(page)
                self.assertEqual(len(programs), 1, "the page must link to exactly one program")
                [program] = programs
                self.assertTrue(program.is_file(), program)
                self.assertNotIn(program, seen)
                seen.add(program)

    def test_each_program_shows_its_bug_and_its_control_holds(self):
        for program in (each for page in pages_of_bugs() for each in programs_of(page)):
            with self.subTest(program.name), tempfile.TemporaryDirectory() as folder:
                # The heap must hold the log cleaner's default buffer, also after a restart.
                run = subprocess.run(java("-Xmx512m", f"-Djava.io.tmpdir={folder}", program),
                                     cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                     text=True, timeout=600, check=False)
                print(program.name, run.stdout, sep="\n", flush=True)
                self.assertEqual(run.returncode, 0, run.stdout)
                self.assertIn(SUCCESS, run.stdout)


if __name__ == "__main__":
    unittest.main()
