#!/usr/bin/env python3
"""The generated pages of the manual say what the program knows, and the manual stays small.

    documentation_test.py PROGRAM

ASSIZE_REWRITE=1 writes the generated pages anew.
"""

import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tests/peers"), str(ROOT / "docs/tools")]
import confirmed_runs
import gallery
from reference import MARK, Reference, keys_of, section_of

PROGRAM = Path(sys.argv.pop(1)).resolve()
DOCS = ROOT / "docs"
REWRITES = bool(os.environ.get("ASSIZE_REWRITE"))


def text_of(path: Path) -> str:
    return path.read_text(encoding="utf-8")


class GeneratedTest(unittest.TestCase):
    def check_file(self, path: Path, wanted: str) -> None:
        if REWRITES:
            path.write_text(wanted, encoding="utf-8")
        self.assertEqual(text_of(path).splitlines(), wanted.splitlines(), path)

    def check_page(self, path: Path, generated: str) -> None:
        head, mark, _ = text_of(path).partition(MARK)
        self.assertTrue(mark, path)
        self.check_file(path, head + mark + generated)


class Documentation(GeneratedTest):
    @classmethod
    def setUpClass(cls):
        cls.reference = Reference(PROGRAM)
        cls.caveats = {each["id"]: each for each in cls.reference.listed("caveats")}

    def test_the_reference_is_that_of_the_program(self):
        for name in Reference.PAGES:
            self.check_page(DOCS / f"reference/{name}.md", self.reference.page(name))

    def test_the_common_keys_are_forty_keys_of_the_schema(self):
        page = text_of(ROOT / "docs/reference/common-keys.md")
        paths = re.findall(r"^\| `([\w.]+)` \|", page, re.MULTILINE)
        self.assertEqual(len(set(paths)), 40)
        for path in paths:
            keys = self.reference.schema
            for name in path.split("."):
                self.assertIn(name, keys, path)
                keys = keys_of(keys[name])

    def test_the_manual_is_short(self):
        def words_in(*pages: Path) -> int:
            return sum(len(text_of(page).split()) for page in pages)

        guides = sorted(DOCS.glob("guides/*.md"))
        tracked = subprocess.run(["git", "ls-files", "-z", "*.md"], cwd=ROOT, check=True,
                                 capture_output=True, text=True).stdout.split("\0")[:-1]
        self.assertIn("docs/README.md", tracked)
        for what, size, limit in (
                *((f"words in {guide.name}", words_in(guide), 2_000) for guide in guides),
                ("words in all guides", words_in(*guides), 26_000),
                ("words in the README", words_in(ROOT / "README.md"), 900),
                ("lines in the changelog", len(text_of(ROOT / "CHANGELOG.md").splitlines()), 40),
                ("words in all pages", words_in(*(ROOT / name for name in tracked)), 125_000)):
            with self.subTest(what):
                self.assertLessEqual(size, limit)

    def test_each_confirmed_run_belongs_to_a_caveat(self):
        self.assertLessEqual(confirmed_runs.read().keys(), self.caveats.keys())

    def test_each_bug_of_kafka_was_shown_with_real_nodes_and_the_java_clients(self):
        runs = confirmed_runs.read()
        page = " ".join(text_of(ROOT / "docs/reference/caveats.md").split())
        for name, caveat in self.caveats.items():
            if section_of(caveat) != "kafka-bug" or caveat.get("needs_real_nodes"):
                continue
            with self.subTest(name):
                self.assertEqual(caveat["evidence"], "reproduced")
                self.assertTrue(name in runs, f"run tests/peers/fidelity.py findings {name}")
                run = runs[name]
                self.assertRegex(run.command(name),
                                 r"--on kafka:[\d.]+ --clients java:[\d.]+ --seed \d+$")
                self.assertIn(run.control, ("held", "idle", "none"))
                self.assertTrue(f"{run.result()}. `{run.command(name)}`" in page)

    def test_the_readme_names_only_reproduced_bugs_that_the_findings_describe(self):
        readme, findings = text_of(ROOT / "README.md"), text_of(ROOT / "docs/findings/README.md")
        named = {name for name in self.caveats if f"`{name}`" in readme}
        listed = self.caveats.keys() & re.findall(r"^\| \[`(.*?)`", findings, re.MULTILINE)
        self.assertTrue(named)
        self.assertLessEqual(named, listed)
        for name in listed:
            self.assertEqual(self.caveats[name]["evidence"], "reproduced", name)
            self.assertEqual(self.caveats[name]["kind"], "kafka-bug", name)


class Gallery(GeneratedTest):
    def test_has_each_scenario_of_its_folder_and_only_default_timeouts(self):
        files = list(gallery.LIBRARY.iterdir())
        self.assertCountEqual([each.stem for each in files],
                              [name for section in gallery.SECTIONS for name in section.scenarios])
        for file in files:
            self.assertNotRegex(text_of(file), r'(?m)^timeouts|(timeout|interval)[\w.]*\.ms" =')

    def test_shows_real_runs(self):
        text, pictures = gallery.generate(PROGRAM)
        self.check_page(ROOT / "docs/gallery.md", text)
        for name, picture in pictures.items():
            self.check_file(DOCS / "pictures/gallery" / name, picture)
        self.assertCountEqual(os.listdir(DOCS / "pictures/gallery"), pictures)


class Site(unittest.TestCase):
    """MkDocs is installed for Debian's Python."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def build(self, root: Path) -> subprocess.CompletedProcess:
        return subprocess.run(["/usr/bin/python3", "-B", root / "docs/tools/build_site.py",
                               self.folder / "site"], capture_output=True, text=True, check=False)

    def errors_with(self, text: str, page="README.md") -> str:
        """Builds a manual that has only its first page, and `text` in the named page."""
        root = self.folder / "clone"
        for name in ("docs/tools/build_site.py", "docs/tools/site.css", "docs/tools/search.js",
                     "tests/tidy/citations.py"):
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text_of(ROOT / name), encoding="utf-8")
        settings = text_of(DOCS / "tools/mkdocs.yml").partition("  - Gallery")[0]
        (root / "docs/tools/mkdocs.yml").write_text(settings, encoding="utf-8")
        (root / "docs/README.md").touch()
        (root / "docs" / page).write_text(f"# A title\n\n{text}\n", encoding="utf-8")
        done = self.build(root)
        return done.stderr if done.returncode else ""

    def test_has_no_broken_link_and_loads_nothing_from_other_hosts(self):
        done = self.build(ROOT)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("min.insync.replicas", text_of(self.folder / "site/sections.js"))

    def test_mistakes_fail_the_build(self):
        self.assertEqual(self.errors_with("[a](#a-title) [b](tools) [c](https://example.org)"), "")
        self.assertIn("gone.toml does not exist", self.errors_with("[a](gone.toml)"))
        self.assertIn("#other names no heading", self.errors_with("[a](#other)"))
        self.assertIn("another host", self.errors_with("![a](https://example.org/a.png)"))
        self.assertIn("add this page", self.errors_with("", page=Path("new").with_suffix(".md")))


if __name__ == "__main__":
    unittest.main()
