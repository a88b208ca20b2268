#!/usr/bin/env python3
"""Runs the commands of the README and the guides, and compares their output.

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
PICTURES = {"acks_one_loses.svg": "out/acks_one_loses-1/timeline.svg",
            "orders.svg": "out/orders-1/timeline.svg",
            "fault-map.svg": "out/hunt/fault-map.svg"}
REWRITES = bool(os.environ.get("ASSIZE_REWRITE"))
SHOWN = re.compile(r"^\$ (.*)\n((?:(?!\$ |```).*\n)*)", re.MULTILINE)  # A command and its output.
FENCED = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)


def commands_of(page: Path) -> list[list[str]]:
    """Returns the commands in the code blocks of a page, in order, and then those in its text."""
    text = page.read_text(encoding="utf-8")
    lines = []
    for language, block in FENCED.findall(text):
        if language in ("python", "toml"):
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

    def test_the_scenario_of_the_readme_is_the_file_that_it_runs(self):
        example = (ROOT / "docs/examples/orders.toml").read_text(encoding="utf-8")
        self.assertIn(("toml", example), FENCED.findall(README.read_text(encoding="utf-8")))

    def test_ci_runs_the_commands_of_the_readme_that_show_no_output(self):
        shown = [shlex.split(command) for command, _ in SHOWN.findall(README.read_text("utf-8"))]
        first, *others = [command for command in commands_of(README) if command not in shown]
        self.assertTrue(self.assize(*first[1:]).startswith("PASSED"))
        self.assertEqual([command for command in others if not is_run_by_ci(command)], [])

    def test_the_readme_shows_real_output(self):
        self.check_outputs(README)
        # The README's fix has replaced the first picture, and a guide shows the second one.
        for scenario in "docs/examples/orders.toml", "acks_one_loses":
            subprocess.run([PROGRAM, "run", scenario, "--quiet"], cwd=self.folder.name, check=False)
        for name, drawn in PICTURES.items():
            picture = ROOT / "docs/pictures" / name
            text = (Path(self.folder.name) / drawn).read_text(encoding="utf-8")
            if REWRITES:
                picture.write_text(text, encoding="utf-8")
            self.assertEqual(text, picture.read_text(encoding="utf-8"), name)

    def test_the_guides_show_real_output(self):
        for guide in sorted(ROOT.glob("docs/guides/*.md")):
            with self.subTest(guide.name):
                self.setUp()
                self.check_outputs(guide)

    def test_the_python_of_the_page_about_testing_is_the_example_that_is_tested(self):
        example = (ROOT / "docs/examples/test_orders.py").read_text(encoding="utf-8")
        page = (ROOT / "docs/guides/fixtures.md").read_text(encoding="utf-8")
        self.assertIn(("python", example), FENCED.findall(page))


if __name__ == "__main__":
    unittest.main()
