#!/usr/bin/env python3
"""Tests that the commands of README.md work, and that it and docs/examples.md show real output.

    readme_run_test.py PROGRAM

After a change that is meant: ASSIZE_REWRITE=1 writes both pages and their pictures anew.
"""

import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
ROOT = Path(__file__).resolve().parents[3]
README = ROOT / "README.md"
EXAMPLES = ROOT / "docs/examples.md"
PAGES = {"acks_one_loses": README, "auto_commit_repeats": EXAMPLES, "late_end_txn_v1": EXAMPLES}
NO_JAVA = 70
FENCED = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def block_of(command: str) -> re.Pattern:
    """Matches the output that a page shows below a command."""
    return re.compile(rf"(?<=\n\$ \./assize {re.escape(command)}\n).*?(?=```\n)", re.DOTALL)


def commands_of(page: Path) -> list[list[str]]:
    """Returns the commands in the code blocks of a page, in order, and then those in its text."""
    text = page.read_text(encoding="utf-8")
    lines = []
    for language, block in FENCED.findall(text):
        if language == "python":
            continue
        if block.startswith("$ "):  # The other lines are output.
            lines += re.findall(r"^\$ (.*)", block, re.MULTILINE)
        else:
            lines += block.splitlines()
    lines += re.findall(r"`((?:\./assize|assize|cmake|ctest) [^`]*)`", FENCED.sub("", text))
    return [shlex.split(line, comments=True) for line in lines]


def is_run_by_ci(command: list[str]) -> bool:
    """Returns true if a line of .ci/run has all words of the command."""
    script = (ROOT / ".ci/run").read_text(encoding="utf-8").replace("\\\n", " ")
    return any(set(command) <= set(line.partition("#")[0].split()) for line in script.splitlines())


def shortened(arguments: list[str]) -> list[str]:
    """Returns the arguments with a free port, fixed seeds, and an end after a few seconds."""
    name, *rest = arguments
    if name == "hunt":
        return [*arguments, "--runs", "20", "--seed", "1"]
    if name == "serve":
        return [name, "--port", "0", *(rest if "--" in rest else [*rest, "--for", "1s"])]
    return arguments


class ReadmeRun(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        (Path(self.folder.name) / "docs").symlink_to(ROOT / "docs")

    def assize(self, *arguments: str, environment=None) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder.name, check=True,
                              capture_output=True, text=True, encoding="utf-8", env=environment)
        return done.stdout

    def test_the_readme_has_at_most_150_lines(self):
        self.assertLessEqual(len(README.read_text(encoding="utf-8").splitlines()), 150)

    def test_the_readme_begins_with_its_two_commands(self):
        self.assertEqual(commands_of(README)[:2],
                         [["./assize", "run", "leader_crash"], ["./assize", "test"]])

    def test_every_command_of_the_readme_works(self):
        for command in commands_of(README):
            with self.subTest(shlex.join(command)):
                # These need the build tree or the git repository.
                if command[0] != "./assize" or command[1] == "test" or "commit" in command:
                    self.assertTrue(is_run_by_ci(command))
                elif command[1] == "confirm" or "--on" in command:
                    # The program looks for Java only after it has accepted the plan.
                    with self.assertRaises(subprocess.CalledProcessError) as failure:
                        self.assize(*command[1:], environment={"PATH": ""})
                    self.assertEqual(failure.exception.returncode, NO_JAVA)
                    self.assertIn("Java", failure.exception.stderr)
                elif command[1] not in ("audit", "package"):  # These have their own tests.
                    self.assize(*shortened(command[1:]))

    def test_each_line_of_the_audit_that_is_shown_is_a_real_one(self):
        [command] = [command for command in commands_of(README) if command[1] == "audit"]
        shown = block_of(shlex.join(command[1:])).search(README.read_text(encoding="utf-8"))[0]
        said = self.assize(*command[1:]).splitlines()
        self.assertEqual([line for line in shown.splitlines() if line not in said], [])

    def test_the_python_of_the_page_about_testing_is_the_example_that_is_tested(self):
        example = (ROOT / "docs/examples/test_orders.py").read_text(encoding="utf-8")
        page = (ROOT / "docs/testing.md").read_text(encoding="utf-8")
        self.assertIn(("python", example), FENCED.findall(page))

    def test_the_planted_bug_of_the_examples_is_found(self):
        [command] = [command for command in commands_of(EXAMPLES) if "--bug" in command]
        with self.assertRaises(subprocess.CalledProcessError) as failure:
            self.assize(*command[1:])
        self.assertEqual(failure.exception.returncode, 1)

    def test_the_runs_and_the_pictures_that_are_shown_are_the_real_ones(self):
        for scenario, page in PAGES.items():
            with self.subTest(scenario):
                self.check(scenario, page)

    def check(self, scenario: str, page: Path) -> None:
        command = f"run {scenario}"
        picture = ROOT / "docs" / "pictures" / f"{scenario}.svg"
        said = self.assize(*command.split())
        if page == README:
            said = re.sub(r"^Timeline .*?\n\n", "", said, flags=re.MULTILINE | re.DOTALL)
        self.assize("timeline", "out/latest", "-o", picture.name)
        drawn = (Path(self.folder.name) / picture.name).read_text(encoding="utf-8")
        text = page.read_text(encoding="utf-8")
        if os.environ.get("ASSIZE_REWRITE"):
            rewritten = block_of(command).sub(lambda _: said, text, count=1)
            page.write_text(rewritten, encoding="utf-8")
            picture.write_text(drawn, encoding="utf-8")
            return
        shown = block_of(command).search(text)
        self.assertIsNotNone(shown)
        # The head names the revision, which is another with each commit.
        self.assertEqual(said.partition("\n\n")[2], shown[0].partition("\n\n")[2])
        self.assertEqual(drawn, picture.read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
