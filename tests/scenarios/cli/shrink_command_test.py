#!/usr/bin/env python3
"""Shrinks a failing run with the real program, and keeps it in a corpus.

    shrink_command_test.py PROGRAM
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()

HELD, VIOLATED, NOTHING_RAN = 0, 1, 4
USAGE, BAD_INPUT, CANNOT_WRITE = 64, 65, 74  # As in scenarios/run/exit_code.h.

SCENARIO = """\
title = "A leader that is cut off crashes"

[cluster]
brokers = 3
controllers = 1

[cluster.config]
"broker.heartbeat.interval.ms" = 500
"broker.session.timeout.ms" = 2000
"replica.lag.time.max.ms" = 2500
"replica.fetch.wait.max.ms" = 200

[[topic]]
name = "orders"
partitions = 1
replication_factor = 3

[[producer]]
topic = "orders"
rate = 20

[phases]
warm_up = "500ms"
faults = "2s"
within = "60s"

[[fault]]
at = "500ms"
cut = { from = ["leader(orders-0)"], to = ["followers(orders-0)"] }

[[fault]]
at = "600ms"
pause = "follower(orders-0, 1)"
for = "100ms"

[[fault]]
at = "900ms"
crash = "leader(orders-0)"
"""


class Shrinking(unittest.TestCase):
    """One run is shrunk for all cases: that takes some seconds."""

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(tempfile.mkdtemp())
        (cls.folder / "x.toml").write_text(SCENARIO)
        ran = cls.assize("run", "x.toml", "--bug", "acknowledge_before_isr")
        assert ran.returncode == VIOLATED, ran.stdout + ran.stderr
        cls.shrunk = cls.assize("shrink", "out/latest", "--json")

    @classmethod
    def tearDownClass(cls):
        shutil.rmtree(cls.folder)

    @classmethod
    def assize(cls, *arguments):
        environment = {name: value for name, value in os.environ.items() if name != "NO_COLOR"}
        return subprocess.run([PROGRAM, *arguments], cwd=cls.folder, env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=280)

    def test_shrink_writes_a_smaller_plan_that_fails_in_the_same_way(self):
        self.assertEqual(self.shrunk.returncode, HELD, self.shrunk.stderr)
        result = json.loads(self.shrunk.stdout)
        self.assertEqual(result["property"], "durability.acked-survives")
        self.assertLess(result["faults"][1], result["faults"][0])
        self.assertEqual(len(result["needed"]), result["faults"][1])
        plan = (self.folder / result["plan"]).read_text()
        self.assertLess(len(plan.splitlines()), 80, plan)
        self.assertIn("# violates   durability.acked-survives", plan)
        replayed = self.assize("replay", result["plan"])
        self.assertEqual(replayed.returncode, VIOLATED, replayed.stdout)
        self.assertIn("durability.acked-survives", replayed.stdout)

    def test_shrink_shrinks_a_loss_that_was_not_promised_unless_it_is_allowed(self):
        self.assize("run", "x.toml", "--set", "producer.0.config.acks=1", "--out", "unsafe")
        allowed = self.assize("shrink", "unsafe/latest", "--allow", "lost")
        self.assertEqual(allowed.returncode, NOTHING_RAN)
        shrunk = self.assize("shrink", "unsafe/latest", "--budget", "2s")
        self.assertEqual(shrunk.returncode, HELD, shrunk.stderr)
        self.assertRegex(shrunk.stdout, r"\ASHRUNK: the failure still occurs with \d of 3 faults")
        self.assertIn("durability.acked-survives", shrunk.stdout)

    def test_shrink_keeps_the_plan_in_a_corpus(self):
        plan = json.loads(self.shrunk.stdout)["plan"]
        added = self.assize("corpus", "add", plan)
        self.assertEqual(added.returncode, HELD, added.stderr)
        self.assertIn("Not fixed:  corpus/durability.acked-survives/",
                      self.assize("corpus", "list").stdout)
        verified = self.assize("corpus", "verify")
        self.assertEqual(verified.returncode, VIOLATED, verified.stderr)
        self.assertIn("still fails", verified.stdout)
        self.assertIn("kept the smaller plan", self.assize("corpus", "add", "out/x-1").stdout)

        # Without the planted bug the failure is fixed, and the plan becomes a regression test.
        kept = next((self.folder / "corpus").rglob("*.toml"))
        kept.write_text(kept.read_text().replace('variant = "acknowledge_before_isr"\n', ""))
        verified = self.assize("corpus", "verify", "--update")
        self.assertEqual(verified.returncode, HELD, verified.stderr)
        self.assertIn("fixed", verified.stdout)
        verified = self.assize("corpus", "verify", "--json")
        self.assertEqual(verified.returncode, HELD, verified.stderr)
        self.assertEqual(json.loads(verified.stdout)["corpus"][0]["standing"], "still holds")

        # The run of this plan ends while a group is stuck, so it proves nothing.
        self.assize("run", "poison_crash_loop", "--set", "expect={}", "--out", "stuck")
        comments = [line for line in kept.read_text().splitlines(True) if line.startswith("#")]
        kept.write_text("".join(comments) + (self.folder / "stuck/latest/plan.toml").read_text())
        verified = self.assize("corpus", "verify", "--allow", "stuck")
        self.assertEqual((verified.returncode, verified.stdout.split(":")[0]), (2, "UNDECIDED"))

    def test_shrink_says_what_cannot_be_shrunk(self):
        def refused(code, text, *arguments):
            with self.subTest(arguments):
                answer = self.assize(*arguments)
                self.assertEqual(answer.returncode, code, answer.stderr)
                self.assertIn(text, answer.stderr)

        refused(BAD_INPUT, "assize run x.toml", "shrink", "x.toml")
        refused(BAD_INPUT, "missing", "shrink", "missing")
        refused(NOTHING_RAN, "order.partition", "shrink", "out/latest", "--property",
                "order.partition")
        refused(CANNOT_WRITE, "/missing/x", "shrink", "out/latest", "-o", "/missing/x")
        refused(USAGE, "verify", "corpus", "verfy")
        refused(USAGE, "RUN|PLAN", "corpus", "add")


if __name__ == "__main__":
    unittest.main()
