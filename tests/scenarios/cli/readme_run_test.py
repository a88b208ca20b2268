#!/usr/bin/env python3
"""Runs the commands of the README, the tutorial and the examples, and compares their output.

    readme_run_test.py PROGRAM

A page shows the whole output of a command, or an excerpt in which "..." stands for the other lines.
After an intended change, ASSIZE_REWRITE=1 writes the whole outputs and the pictures again.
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
TUTORIAL = ROOT / "docs/tutorial.md"
PICTURES = ("acks_one_loses", "auto_commit_repeats", "late_end_txn_v1")
REWRITES = bool(os.environ.get("ASSIZE_REWRITE"))
SHOWN = re.compile(r"^\$ (.*)\n((?:(?!\$ |```).*\n)*)", re.MULTILINE)  # A command and its output.
FENCED = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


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


class ReadmeRun(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.addCleanup(self.folder.cleanup)
        (Path(self.folder.name) / "docs").symlink_to(ROOT / "docs")

    def assize(self, *arguments: str) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder.name, check=True,
                              capture_output=True, text=True, encoding="utf-8")
        return done.stdout

    def check_outputs(self, page: Path) -> None:
        """Runs the commands of a page in a shell, in order, as a reader would."""
        folder = Path(self.folder.name)
        (folder / "assize").symlink_to(PROGRAM)
        # The variables of a CI would make a hunt a shard.
        environment = {"PATH": f"{folder}:{os.environ['PATH']}", "HOME": os.environ["HOME"]}

        def check(match: re.Match) -> str:
            command, shown = match.groups()
            done = subprocess.run(command, shell=True, cwd=folder, env=environment, check=False,
                                  capture_output=True, encoding="utf-8")
            self.assertIn(done.returncode, (0, 1), f"{command}\n{done.stderr}")
            if "...\n" in shown:
                excerpt = "(?:.*\n)*?".join(map(re.escape, shown.split("...\n")))
                self.assertRegex(done.stdout, rf"\A{excerpt}\Z", command)
                return match[0]
            if not REWRITES:
                self.assertEqual(done.stdout, shown, command)
            return f"$ {command}\n{done.stdout}"

        text = SHOWN.sub(check, page.read_text(encoding="utf-8"))
        if REWRITES:
            page.write_text(text, encoding="utf-8")

    def test_the_readme_has_at_most_120_words_before_its_first_command(self):
        self.assertLessEqual(len(README.read_text(encoding="utf-8").split("```")[0].split()), 120)

    def test_the_readme_begins_with_its_two_commands(self):
        self.assertEqual(commands_of(README)[:2],
                         [["./assize", "run", "leader_crash"], ["./assize", "test"]])

    def test_ci_runs_the_commands_of_the_readme_that_show_no_output(self):
        shown = [shlex.split(command) for command, _ in SHOWN.findall(README.read_text("utf-8"))]
        first, *others = [command for command in commands_of(README) if command not in shown]
        self.assertTrue(self.assize(*first[1:]).startswith("PASSED"))
        self.assertEqual([command for command in others if not is_run_by_ci(command)], [])

    def test_the_readme_shows_real_output(self):
        self.check_outputs(README)

    def test_the_tutorial_shows_real_output(self):
        self.check_outputs(TUTORIAL)

    def test_the_examples_show_real_output(self):
        self.check_outputs(EXAMPLES)

    def test_the_python_of_the_page_about_testing_is_the_example_that_is_tested(self):
        example = (ROOT / "docs/examples/test_orders.py").read_text(encoding="utf-8")
        page = (ROOT / "docs/testing.md").read_text(encoding="utf-8")
        self.assertIn(("python", example), FENCED.findall(page))

    def test_the_planted_bug_of_the_examples_is_found(self):
        [command] = [command for command in commands_of(EXAMPLES) if "--bug" in command]
        with self.assertRaises(subprocess.CalledProcessError) as failure:
            self.assize(*command[1:])
        self.assertEqual(failure.exception.returncode, 1)

    def test_the_pictures_are_the_real_ones(self):
        for scenario in PICTURES:
            self.assize("run", scenario)
            drawn = (Path(self.folder.name) / "out/latest/timeline.svg").read_text("utf-8")
            picture = ROOT / "docs/pictures" / f"{scenario}.svg"
            if REWRITES:
                picture.write_text(drawn, encoding="utf-8")
            self.assertEqual(drawn, picture.read_text(encoding="utf-8"), scenario)


if __name__ == "__main__":
    unittest.main()
