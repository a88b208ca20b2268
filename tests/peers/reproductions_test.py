#!/usr/bin/env python3
"""Each Kafka bug in the README has a Java program that shows the bug on a real Kafka.

    reproductions_test.py

The README links to the page of each bug, and that page links to the program. The page also has a
text for Kafka's tracker.
"""

import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from kafka_jars import HERE, java

ROOT = HERE.parents[1]
# It is not known whether this bug can occur on a real file system.
NOT_IN_README = "docs/findings/truncation-not-synced.md"
SUCCESS = "RESULT: the bug occurred, and the control held"
PARTS_OF_TICKET = ["Summary", "Affected versions", "Component", "Guarantee", "Steps", "Expected",
                   "Observed", "Cause"]


def pages_of_bugs() -> list[Path]:
    """Returns the pages of the bugs in the table and below it. Fails if a row has no link."""
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    section = readme.split("\n## Bugs that it found\n")[1].split("\n## ")[0]
    _header, _rule, first, *others = re.findall(r"^\|.*", section, re.MULTILINE)
    in_table = [re.match(r"\| \[`[\w-]+`\]\((.+?)\)", row)[1] for row in (first, *others)]
    text_below = section.rsplit("|\n", 1)[1].strip().split("\n\n")[0]  # Only its first paragraph.
    below = re.findall(r"\]\((docs/findings/[\w-]+\.md)\)", text_below)
    return [ROOT / link for link in [*in_table, *below, NOT_IN_README]]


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

    def test_each_bug_has_a_complete_text_for_the_tracker(self):
        for page in pages_of_bugs():
            with self.subTest(page.name):
                text = page.read_text(encoding="utf-8").partition("## Text for Kafka's tracker")[2]
                self.assertEqual(re.findall(r"^([A-Z][a-z ]+): ", text, re.MULTILINE),
                                 PARTS_OF_TICKET)
                for program in programs_of(page):
                    self.assertIn(program.name, text)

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
