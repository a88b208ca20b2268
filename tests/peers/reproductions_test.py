#!/usr/bin/env python3
"""Each Kafka bug with a page of its own has a Java program that shows it on a real Kafka.

    reproductions_test.py

The table in docs/findings/README.md links to the page of each bug, and that page links to the
program. The program starts with a text for Kafka's tracker.
"""

import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from kafka_jars import HERE, java

FINDINGS = HERE.parents[1] / "docs/findings"
SUCCESS = "RESULT: the bug occurred, and the control held"
PARTS_OF_TICKET = ["Summary", "Affected versions", "Component", "Guarantee", "Steps", "Expected",
                   "Observed", "Cause"]


def pages_of_bugs() -> list[Path]:
    """Returns the pages that the table links to, except for the catalogue. Fails if a row has no
    link."""
    readme = (FINDINGS / "README.md").read_text(encoding="utf-8")
    _header, _rule, first, *others = re.findall(r"^\|.*", readme, re.MULTILINE)
    links = [re.match(r"\| \[`[\w-]+`\]\((.+?)\)", row)[1] for row in (first, *others)]
    return [FINDINGS / link for link in links if not link.startswith("../reference/")]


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
        self.assertEqual(seen, {each for each in FINDINGS.glob("reproductions/*.java")
                                if "RESULT: " in each.read_text(encoding="utf-8")})

    def test_each_bug_has_a_complete_text_for_the_tracker(self):
        for program in (each for page in pages_of_bugs() for each in programs_of(page)):
            with self.subTest(program.name):
                header = program.read_text(encoding="utf-8").partition("\nimport ")[0]
                text = header.partition("\n// Text for ")[2]
                self.assertEqual(re.findall(r"^// ([A-Z][a-z ]+): ", text, re.MULTILINE),
                                 PARTS_OF_TICKET)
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
