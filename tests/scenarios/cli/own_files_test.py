#!/usr/bin/env python3
"""No command harms a file of the user (docs/reference/files.md#which-files-assize-replaces).

    own_files_test.py PROGRAM
"""

import fcntl
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
TESTS = Path(__file__).resolve().parents[2]
LOSS = (TESTS / "scenarios/ordinary/inputs/loss.toml").read_text()
SAFE = "--set=producer.0.config.acks=all"
USAGE, CANNOT_WRITE = 64, 74
BROKER = "node.id=1\nprocess.roles=broker,controller\n"

# Each other option that takes a FILE or a DIR is an output.
INPUT_OPTIONS = {"--broker-config", "--command-config", "--contract", "--reassign"}
# The arguments of each command, the first of which is its input.
ARGUMENTS = {
    "audit": ["server.properties", "--runs=1"],
    "check": ["run/history.jsonl"],
    "confirm": ["loss.toml"],
    "corpus": ["add", "run/plan.toml"],
    "hunt": ["loss.toml", "--runs=1", "--seed=1", "--no-shrink"],
    "log": ["run"],
    "replay": ["run/plan.toml"],
    "run": ["loss.toml", "--max-rerun-events=0"],
    "serve": ["loss.toml", "--port=0", "--for=10ms"],
    "shrink": ["run/plan.toml", "--budget=1s"],
    "sweep": ["loss.toml", "--vary=seed=1"],
    "timeline": ["run"],
}


class Files(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.write("loss.toml", LOSS)
        self.write("server.properties", BROKER)

    def write(self, name: str, text: str) -> Path:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)
        return self.folder / name

    def edit(self, path: Path) -> str:
        path.write_text(path.read_text().replace("\n[", "\n# My note.\n[", 1))
        return path.read_text()

    def call(self, *arguments) -> subprocess.CompletedProcess:
        return subprocess.run([PROGRAM, *map(str, arguments)], cwd=self.folder, text=True,
                              capture_output=True, check=False)

    def assize(self, code: int, *arguments) -> str:
        done = self.call(*arguments)
        self.assertEqual(done.returncode, code, done.stdout[:2000] + done.stderr)
        return done.stdout + done.stderr

    def run_loss(self, code: int, *arguments, scenario="loss.toml") -> str:
        return self.assize(code, "run", scenario, "--max-rerun-events=0", *arguments)

    def contents(self) -> dict:
        return {each: each.read_bytes() for each in self.folder.rglob("*") if each.is_file()}


class Options(Files):
    def outputs(self, kind: str) -> list[tuple[str, str]]:
        """Returns the commands and options of the help that name an output of this kind."""
        def options(*command):
            found = re.findall(rf"(?m)^  (?:-\w,)?(--[\w-]+) \[?{kind}\b",
                               self.assize(0, *command, "--help"))
            return [each for each in found if each not in INPUT_OPTIONS]
        commands = re.findall(r"(?m)^  ([a-z]+)  +[A-Z]", self.assize(0, "--help"))
        self.assertLessEqual(set(ARGUMENTS), set(commands))
        return [(command, option) for command in commands for option in options(command)
                ] + [(command, option) for command in ARGUMENTS for option in options()]

    def test_no_option_replaces_an_input_or_a_foreign_file(self):
        self.run_loss(1)
        shutil.copytree(self.folder / "out/loss-1", self.folder / "run")
        self.write("foreign.svg", "<svg>mine</svg>\n")
        before = self.contents()
        files, folders = self.outputs("FILE"), self.outputs("DIR")
        self.assertGreater(len(files), 20)
        self.assertGreater(len(folders), 7)
        for command, option in files + folders:
            arguments = ARGUMENTS[command]
            own = next(each for each in arguments if (self.folder / each).exists())
            for path, code in ("run/plan.toml" if own == "run" else own, USAGE), (
                    "foreign.svg", CANNOT_WRITE):
                with self.subTest(f"{command} {option} {path}"):
                    if command == "confirm" and option == "--out":
                        continue  # It needs Kafka, and gets its folder as `run` does.
                    done = self.call(command, *arguments, f"{option}={path}")
                    self.assertIn(path, done.stderr)
                    if (command, option) in files:
                        self.assertEqual(done.returncode, code, done.stderr)
                        self.assertIn("name another file", done.stderr)
                    self.assertLessEqual(before.items(), self.contents().items())

    def test_a_command_can_be_repeated_and_replaces_an_empty_file(self):
        self.run_loss(1)
        timelines = [f"--out={view}.{suffix}" for view, suffix in zip("abcdefg", (
            "svg", "png", "pdf", "dot", "txt", "mmd", "html"))]
        for code, *command in (
                (1, "run", *ARGUMENTS["run"], "--metrics=metrics", "--summary=summary"),
                (1, "replay", "out/latest", "--history=history"),
                (0, "shrink", "out/latest", "--budget=1s", "--out=shrunk"),
                (1, "hunt", *ARGUMENTS["hunt"], "--systematic", "--junit=hunt"),
                (1, "sweep", *ARGUMENTS["sweep"]),
                (0, "audit", "server.properties", "--runs=0", "--emit-scenario=cluster"),
                (0, "timeline", "out/latest", *timelines[:4]),
                (0, "timeline", "out/latest", "--view=causes", *timelines[:4]),
                (0, "timeline", "out/latest", "--view=messages", *timelines)):
            with self.subTest(command):
                if "=" in command[-1] and not command[-1].startswith("--vary"):
                    self.write(command[-1].split("=")[1], "")
                self.assize(code, *command)
                self.assize(code, *command)
        self.assertEqual((self.folder / "summary").read_text().count("# DATA LOST"), 2)

    def test_an_output_of_another_kind_and_a_second_use_of_a_name_are_rejected(self):
        self.run_loss(1, "--metrics=x")
        self.assize(CANNOT_WRITE, "replay", "out/latest", "--history=x")
        self.write("Makefile", "all:\n")
        self.assize(CANNOT_WRITE, "replay", "out/latest", "--summary=Makefile")
        self.write("notes.txt", "# Notes\n" + self.assize(0, "timeline", "out/latest", "--all"))
        self.assize(CANNOT_WRITE, "timeline", "out/latest", "-o", "notes.txt")
        self.assize(USAGE, "replay", "out/latest", "--history=y", "--metrics=./y")

    def test_an_emitted_scenario_is_replaced_until_it_is_edited(self):
        emit = "audit", "server.properties", "--runs=0", "--emit-scenario=cluster.toml"
        self.assize(0, *emit)
        self.write("server.properties", BROKER + "num.partitions=2\n")
        self.assize(0, *emit)
        edited = self.edit(self.folder / "cluster.toml")
        self.assize(CANNOT_WRITE, *emit)
        self.assertEqual((self.folder / "cluster.toml").read_text(), edited)

    def test_a_timeline_with_notes_is_kept(self):
        self.run_loss(1)
        for name in "t.txt", "t.dot", "t.mmd":
            draw = "timeline", "out/latest", f"--out={name}"
            self.assize(0, *draw)
            self.assize(0, *draw)
            edited = (self.folder / name).read_text() + "My note.\n"
            self.write(name, edited)
            self.assize(CANNOT_WRITE, *draw)
            self.assertEqual((self.folder / name).read_text(), edited)

    def test_a_file_with_the_name_of_a_temporary_file_is_kept(self):
        mine = self.write("metrics.part", "mine")
        self.run_loss(1, "--metrics=metrics")
        self.assertEqual(mine.read_text(), "mine")


class Folders(Files):
    def test_a_plan_that_is_run_where_it_lies_is_not_changed(self):
        self.run_loss(1)
        plan = self.folder / "out/loss-1/plan.toml"
        edited = self.edit(plan)
        self.assertIn("out/loss-1/report.html", self.run_loss(1, scenario=plan))
        self.assertIn("the results are in out/loss-1.2", self.run_loss(0, SAFE, scenario=plan))
        self.assertIn("was edited", self.run_loss(0, SAFE))
        self.assertEqual(plan.read_text(), edited)
        self.assize(0, "replay", "out/latest")

    def test_a_folder_that_no_run_has_written_is_kept(self):
        mine = [self.write("own/" + each, "mine") for each in (
            "latest", "loss-1/logs/a.log", "loss-1/nodes/n", "loss-1/report.html")]
        self.assertIn("own/loss-1.2/report.html", self.run_loss(1, "--out=own"))
        self.assertEqual([each.read_text() for each in mine], ["mine"] * 4)
        self.write("other/latest/mine", "mine")
        self.assertIn("other/latest is not a link", self.run_loss(1, "--out=other"))
        self.assertEqual(sorted(os.listdir(self.folder / "other")), ["latest", "loss-1"])

    def test_a_run_of_format_1_is_replaced_unless_its_plan_was_edited(self):
        for name, age in ("kept", 0), ("replaced", 100):
            run = shutil.copytree(TESTS / "format1/files/loss-1", self.folder / name / "loss-1")
            os.utime(run / "verdict.json", (1000, 1000))
            os.utime(run / "plan.toml", (1050 - age, 1050 - age))
            self.run_loss(0, SAFE, "--out", name)
            self.assertEqual((self.folder / name / "loss-1.2").exists(), name == "kept")

    def test_an_edited_plan_of_format_1_is_still_kept_after_it_was_run(self):
        run = shutil.copytree(TESTS / "format1/files/loss-1", self.folder / "out/loss-1")
        edited = self.edit(run / "plan.toml")
        self.run_loss(1, scenario=run / "plan.toml")
        self.run_loss(0, SAFE)
        self.assertEqual((run / "plan.toml").read_text(), edited)

    def test_a_run_keeps_the_names_that_only_a_session_writes(self):
        self.run_loss(1)
        mine = self.write("out/loss-1/app/main.py", "mine")
        self.assertIn("out/loss-1/report.html", self.run_loss(0, SAFE))
        self.assertTrue(mine.exists())

    def test_a_rejected_hunt_and_a_shorter_timeline_leave_nothing_stale(self):
        self.assize(0, "hunt", *ARGUMENTS["hunt"], SAFE, "--junit=hunt.xml")
        self.assize(65, "hunt", *ARGUMENTS["hunt"], "--set=wrong=1", "--junit=hunt.xml")
        self.assertEqual([each.name for each in self.folder.rglob("hunt.*")], [])
        self.run_loss(1)
        self.assize(0, "timeline", "out/latest", "--all", "--rows=500", "-o", "page.mmd")
        self.assertTrue(list(self.folder.glob("page-*")))
        self.assize(0, "timeline", "out/latest", "--all", "-o", "page.mmd")
        self.assertEqual([each.name for each in self.folder.glob("page*")], ["page.mmd"])

    def test_a_shrunk_plan_is_removed_only_with_the_failure_of_its_run(self):
        shrunk = self.folder / "out/loss-1/shrunk.toml"
        self.run_loss(1)
        self.assize(0, "shrink", "out/latest", "--budget=1s")
        self.assertIn("is replaced", self.assize(0, "shrink", "out/latest", "--budget=1s"))
        self.run_loss(1)
        text = shrunk.read_text()
        self.run_loss(0, SAFE)
        self.assertFalse(shrunk.exists())
        shrunk.write_text(text)
        edited = self.edit(shrunk)
        self.run_loss(1)
        self.assertEqual(shrunk.read_text(), edited)

    def test_a_second_command_gets_an_error_or_a_folder_of_its_own(self):
        for name in "busy", "busy/loss-1", "busy/sweep-loss":
            (self.folder / name).mkdir()
            lock = os.open(self.folder / name, os.O_RDONLY)
            self.addCleanup(os.close, lock)
            fcntl.flock(lock, fcntl.LOCK_EX)
        self.assertIn("busy/loss-1.2/report.html", self.run_loss(1, "--out=busy"))
        for command in "hunt", "audit", "sweep":
            self.assertIn("is in use",
                          self.assize(CANNOT_WRITE, command, *ARGUMENTS[command], "--out=busy"))

    def test_two_runs_at_once_both_have_their_results(self):
        runs = [subprocess.Popen([PROGRAM, "run", "loss.toml", "--json", *more], cwd=self.folder,
                                 stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
                for more in ([], [SAFE])]
        results = [json.loads(each.communicate()[0])["result"] for each in runs]
        self.assertEqual(results, ["violated", "held"])
        self.assertEqual([each.returncode for each in runs], [1, 0])

    def test_a_hunt_keeps_a_foreign_result_and_removes_its_stale_ones(self):
        mine = self.write("mine/hunt.json", '{"mine": 1}')
        self.assize(CANNOT_WRITE, "hunt", *ARGUMENTS["hunt"], "--out=mine")
        self.assertEqual(mine.read_text(), '{"mine": 1}')
        self.assize(1, "hunt", "loss.toml", "--runs=1", "--seed=1", "--systematic", "--budget=5s")
        hunt = self.folder / "out/hunt"
        self.assertTrue((hunt / "failure-1/latest/report.html").exists())
        self.write("out/hunt/failure-1/notes.txt", "mine")
        self.assize(0, "hunt", *ARGUMENTS["hunt"], SAFE)
        self.assertEqual(sorted(os.listdir(hunt)),
                         ["corpus", "failure-1", "hunt.html", "hunt.json"])
        self.assertEqual(os.listdir(hunt / "failure-1"), ["notes.txt"])


class Corpus(Files):
    def test_a_replacement_is_named_and_an_edited_plan_is_kept(self):
        self.run_loss(1)
        self.assertIn("was added", self.assize(0, "corpus", "add", "out/latest"))
        self.assertIn("was replaced", self.assize(0, "corpus", "add", "out/latest"))
        entry, = self.folder.glob("corpus/*/*.toml")
        self.assertIn("already has", self.assize(0, "corpus", "add", entry))
        edited = self.edit(entry)
        self.assertIn(".2.toml", self.assize(0, "corpus", "add", "out/latest"))
        self.assize(0, "shrink", entry, "--budget=1s")
        self.assertEqual(entry.read_text(), edited)

    def test_a_hunt_says_that_it_replaces_a_saved_failure(self):
        self.assertNotIn("replaced the saved", self.assize(1, "hunt", *ARGUMENTS["hunt"]))
        self.assertIn("replaced the saved", self.assize(1, "hunt", *ARGUMENTS["hunt"]))

    def test_marking_a_failure_as_fixed_keeps_the_comments(self):
        self.run_loss(1)
        self.assize(0, "corpus", "add", "out/latest")
        entry, = self.folder.glob("corpus/*/*.toml")
        entry.write_text(self.edit(entry).replace('acks = "1"', 'acks = "all"'))
        self.assize(0, "corpus", "verify", "--update")
        self.assertRegex(entry.read_text(), r"(?s)\n# fixed\n.*# My note\.")


if __name__ == "__main__":
    unittest.main()
