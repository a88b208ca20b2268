#!/usr/bin/env python3
"""Every command still opens the files that Assize 1.1.0 (eaa24faa2) has written.

    format1_test.py PROGRAM

The files are format 1, and are never written again. These commands made them. Only the reports,
the pictures and the links `latest` were removed, because no command reads them.

    assize run loss.toml --set 'expect={}'
    assize serve app.toml --virtual-time -- python3 invoicing.py
    assize hunt safe.toml --bug acknowledge_before_isr --runs 4 --seed 1 --shard 1/2    (and 2/2)

The corpus has an open failure of safe.toml with that bug, and a fixed failure of loss.toml.
"""

import hashlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import tomllib
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
FILES = Path(__file__).resolve().with_name("files")
SUM_OF_FILES = "3c5f188f589524e1faedf3a29783deda9e9e3382f921aea0a5452c05b58bbbb7"
RUN, SESSION = "out/loss-1", "out/app-1-virtual"
SHARDS = "out/hunt-1of2", "out/hunt-2of2"
SURVIVES = "durability.acked-survives"
FIXED, OPEN = f"{SURVIVES}-a6896869", f"{SURVIVES}-e26a510f"
BAD_INPUT, NO_JAVA = 65, 69


def violated(verdict: dict) -> set[str]:
    return {each["name"] for each in verdict["properties"] if each["status"] == "violated"}


class Format1(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(FILES, self.folder, dirs_exist_ok=True)
        (self.folder / "out").mkdir()
        for path in RUN, SESSION, *SHARDS:
            (self.folder / Path(path).name).rename(self.folder / path)

    def call(self, *arguments, **variables) -> subprocess.CompletedProcess:
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, env=os.environ | variables,
                              capture_output=True, text=True)

    def output(self, exit_code: int, *arguments, **variables) -> str:
        """Returns both streams, with single spaces between the words."""
        done = self.call(*arguments, **variables)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def json(self, exit_code: int, command: str, *arguments) -> dict:
        done = self.call(command, "--json", *arguments)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def replay(self, run: str, *options) -> dict:
        """A later version has other events, but the same effects."""
        verdict = self.json(1, "replay", run, *options)
        self.assertIn("the saved run used assize 1.1.0 (eaa24faa2)", verdict["notes"][0])
        return verdict

    def assert_loses(self, verdict: dict):
        self.assertEqual((verdict["account"]["sent"], verdict["account"]["lost"]), (8, 2))
        self.assertIn(SURVIVES, violated(verdict))

    def assert_misses_an_invoice(self, verdict: dict):
        self.assertEqual([(each["to"] or each["group"], each["once"], each["lost"])
                          for each in verdict["deliveries"]],
                         [("invoices", 4, 1), ("billing", 5, 0)])
        self.assertEqual(violated(verdict), {"app.at-least-once"})

    def test_the_files_are_unchanged(self):
        contents = [(each.relative_to(FILES).as_posix(), each.read_bytes())
                    for each in sorted(FILES.rglob("*")) if each.is_file()]
        self.assertEqual(hashlib.sha256(repr(contents).encode()).hexdigest(), SUM_OF_FILES)

    def test_a_scenario_that_expects_its_loss_passes_and_its_plan_without_that_fails(self):
        self.assert_loses(self.json(0, "run", "loss.toml", "--out", "new"))
        self.assert_loses(self.json(1, "run", f"{RUN}/plan.toml", "--out", "new"))
        sweep = self.json(1, "sweep", f"{RUN}/plan.toml", "--vary", "seed=1", "-j1")
        self.assertEqual([each["lost"] for each in sweep["runs"]], [2])

    def test_replay_repeats_a_run(self):
        self.assert_loses(self.replay(RUN, "--history", "history.jsonl"))
        self.assertIn("producer-1/7", (self.folder / "history.jsonl").read_text())

    def test_replay_repeats_a_session_and_turns_it_into_a_plan(self):
        self.assert_misses_an_invoice(self.replay(SESSION, "--as-plan", "simulated.toml"))
        plan = tomllib.loads((self.folder / "simulated.toml").read_text())
        topics = [send[1] for producer in plan["producer"] for send in producer["sends"]]
        self.assertEqual(topics.count("invoices"), 4)

    def test_serve_runs_the_scenario_and_the_plan_of_a_session(self):
        for file in "app.toml", f"{SESSION}/plan.toml":
            self.assert_misses_an_invoice(self.json(
                1, "serve", file, "--out", "new", "--virtual-time", "--", "/usr/bin/python3",
                "invoicing.py"))

    def test_log_lists_the_saved_events(self):
        (event,) = self.json(0, "log", RUN, "--kind", "log_truncated")["events"]
        self.assertEqual((event["id"], event["fact"]["from"], event["fact"]["to"]), (940, 7, 5))
        self.assertIn("3716.591 #940 broker-1", self.output(0, "log", RUN, "--about", "orders-0@5"))
        commits = self.json(0, "log", SESSION, "--kind", "offset_committed")["events"]
        self.assertEqual([each["id"] for each in commits], [646, 671, 682, 707, 732])

    def test_timeline_tells_and_draws_the_saved_story(self):
        for run, words in ((RUN, ["2 of 8 acknowledged records", "truncates offsets 5 to 6"]),
                           (SESSION, ["1 of 5 records of orders", "record producer-1/2"])):
            story = self.output(0, "timeline", run)
            for each in words:
                self.assertIn(each, story)
            for picture in "story.html", "story.svg":
                self.output(0, "timeline", run, "-o", picture)
                self.assertIn(words[0], (self.folder / picture).read_text())

    def test_check_reads_the_histories(self):
        self.assertIn("lost-write", self.json(1, "check", f"{RUN}/history.jsonl")["anomalies"])
        self.assertIn("9 messages for 2 keys", self.output(0, "check", f"{SESSION}/history.jsonl"))

    def test_shrink_reduces_a_run(self):
        self.output(0, "shrink", RUN, "-j1", "-o", "small.toml")
        account = self.json(1, "run", "small.toml", "--out", "new")["account"]
        self.assertTrue(1 <= account["lost"] <= account["sent"] < 8, account)

    def test_confirm_reads_a_run_and_then_asks_for_java(self):
        self.assertIn("Java is missing",
                      self.output(NO_JAVA, "confirm", RUN, JAVA_HOME="", PATH=""))

    def test_shrink_and_confirm_recognize_a_session(self):
        for command in "shrink", "confirm":
            self.assertIn("had real clients", self.output(BAD_INPUT, command, SESSION))

    def test_corpus_lists_verifies_and_extends_the_saved_failures(self):
        listed = self.json(0, "corpus", "list")["corpus"]
        self.assertEqual([(each["signature"], each["open"]) for each in listed],
                         [(FIXED, False), (OPEN, True)])
        verified = self.json(1, "corpus", "verify", "-j1")["corpus"]
        self.assertEqual([each["standing"] for each in verified], ["still holds", "still fails"])
        self.output(0, "corpus", "add", RUN, "--corpus", "other")
        (added,) = self.json(0, "corpus", "list", "--corpus", "other")["corpus"]
        self.assertEqual((added["property"], added["open"]), (SURVIVES, True))

    def test_a_hunt_replays_the_corpus(self):
        hunt = self.json(1, "hunt", "safe.toml", "--bug", "acknowledge_before_isr", "--corpus",
                         "corpus", "--runs", "1", "--seed", "1", "-j1", "--no-shrink")
        self.assertGreaterEqual(hunt["replayed"], 1)
        self.assertIn((OPEN, True), [(each["signature"], each["known"]) for each in hunt["kinds"]])

    def test_a_hunt_merges_the_shards(self):
        merged = self.json(1, "hunt", "--merge", *SHARDS)
        self.assertEqual((merged["runs"], merged["loss_seeds"]), (4, [1, 2, 3, 4]))
        (kind,) = merged["kinds"]
        self.assertEqual((kind["signature"], kind["runs"]), (OPEN, 4))
        self.assertIn(OPEN, (self.folder / kind["plan"]).read_text())
        (example,) = self.folder.glob("out/merged/failure-1/safe-*")
        self.assertIn("producer-1/1", self.output(0, "timeline", example))


if __name__ == "__main__":
    unittest.main()
