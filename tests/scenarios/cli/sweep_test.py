#!/usr/bin/env python3
"""`assize sweep` as a user sees it.

    sweep_test.py PROGRAM
"""

import json
import shlex
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
HELD, VIOLATED, UNDECIDED, USAGE, BAD_INPUT, CANNOT_WRITE, INTERRUPTED = 0, 1, 2, 64, 65, 74, 130
SMALL = """
cluster = { controllers = 1 }
topic = [{ name = "t" }]
producer = [{ topic = "t", every = "20ms", starts = "0s" }]
consumer = [{ topics = ["t"] }]
phases = { warm_up = "2s", faults = "2s" }
"""
LINGER = "producer.0.config.linger.ms"
ENDLESS = ["--vary", "phases.faults=1s,20h", "-j1", "--set", "producer.0.every=1s"]


class Sweep(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "small.toml").write_text(SMALL, encoding="utf-8")

    def assize(self, *arguments):
        return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, timeout=200,
                              cwd=self.folder, check=False)

    def sweep(self, *options, code=HELD, scenario="small.toml"):
        answer = self.assize("sweep", scenario, *options)
        self.assertEqual(answer.returncode, code, answer.stdout + answer.stderr)
        return answer

    def written(self, scenario="small") -> dict:
        return json.loads((self.folder / f"out/sweep-{scenario}/sweep.json").read_bytes())

    def test_each_combination_has_a_row_and_the_figures_of_its_own_run(self):
        table = self.sweep("--vary", f"{LINGER}=0,200", "--vary", "producer.0.every=20ms,10ms")
        self.assertTrue(table.stdout.startswith("PASSED: 4 of 4 runs of small passed\n"))
        rows = [line.split() for line in table.stdout.split("\n\n")[1].splitlines()[-5:]]
        values = [["0", "20ms"], ["200", "20ms"], ["0", "10ms"], ["200", "10ms"]]
        self.assertEqual([row[:2] for row in rows], [["linger.ms", "every"], *values])
        self.assertEqual([row[-1] for row in rows], ["result"] + ["passed"] * 4)
        runs = self.written()["runs"]
        self.assertEqual([run["values"] for run in runs], values)
        for run, row, rate in zip(runs, rows[1:], (50, 50, 100, 100)):
            self.assertAlmostEqual(run["acknowledged_per_s"], rate, delta=rate * 0.15)
            self.assertAlmostEqual(int(row[2]), run["acknowledged_per_s"], delta=0.5)
            self.assertAlmostEqual(run["send_median_ms"], int(row[0]) / 2, delta=25)
        alone = self.assize(*shlex.split(runs[3]["reproduce"])[1:], "--json")
        self.assertEqual(json.loads(alone.stdout)["trace_hash"], runs[3]["trace_hash"])

    def test_the_result_does_not_depend_on_the_workers_and_a_value_may_have_commas(self):
        options = ["--vary", 'cluster.link.latency=["1ms","2ms"],5ms,"6ms"', "--json"]
        one, three = (json.loads(self.sweep(*options, jobs).stdout) for jobs in ("-j1", "-j3"))
        self.assertEqual(one, three)
        self.assertEqual(one, self.written())
        self.assertEqual([run["values"] for run in one["runs"]],
                         [['["1ms","2ms"]'], ["5ms"], ['"6ms"']])

    def test_lost_records_are_counted_and_fail_the_sweep_unless_they_are_allowed(self):
        options = ["--vary", "producer.0.config.acks=1,all"]
        self.assertRegex(self.sweep(*options, "--allow=lost", scenario="acks_one_loses").stdout,
                         r"^DATA LOST: 1 of 2 (?s:.*) (\d+) +lost \1\n.* 0 +passed\n")
        answer = self.sweep(*options, scenario="acks_one_loses", code=VIOLATED)
        one, every = self.written("acks_one_loses")["runs"]
        self.assertEqual((one["result"], every["result"], every["lost"]), ("violated", "held", 0))
        self.assertGreater(one["lost"], 0)
        self.assertGreater(every["outage_ms"], 1000)
        self.assertRegex(answer.stdout, r"^FAILED: (?s:.*)acks=1\n  durability.acked-survives: ")
        self.assertIn(f"Reproduce:  {one['reproduce']}\n", answer.stdout)

    def test_wrong_options_are_refused_before_anything_runs(self):
        many = ",".join(map(str, range(101)))
        for code, words, *options in (
                (USAGE, "expected key=a,b,c", "seed"),
                (USAGE, "seed has an empty value", "seed=1,"),
                (USAGE, "seed has a value twice", "seed=1,1"),
                (USAGE, "seed is given twice", "seed=1", "--vary", "seed=2"),
                (USAGE, "10201 combinations", f"seed={many}", "--vary", f"{LINGER}={many}"),
                (USAGE, "--seed excludes", "seed=1,2", "--seed", "3"),
                (USAGE, "--max-wall is '5'", "seed=1", "--max-wall", "5"),
                (USAGE, "a password cannot vary", "security.user.0.password=hunter2,b"),
                (BAD_INPUT, "did you mean acks?", "producer.0.config.ack=1,all"),
                (BAD_INPUT, "assize: --vary seed=1..3: expected", "seed=1..3"),
                (BAD_INPUT, "'1..3'\nassize: in the run", "seed=1..3"),
                (BAD_INPUT, "in the run with cluster.brokers=0", "cluster.brokers=3,0"),
                (CANNOT_WRITE, "/dev/null/sweep-small", "seed=1", "--out", "/dev/null")):
            with self.subTest(words):
                answer = self.sweep("--vary", *options, code=code)
                self.assertIn(words, answer.stderr)
                self.assertNotIn("hunter2", answer.stderr)
                self.assertEqual((answer.stdout, (self.folder / "out").exists()), ("", False))

    def test_a_run_beyond_the_limit_has_no_figures(self):
        self.sweep(*ENDLESS, "--max-wall", "1s", code=UNDECIDED)
        run = self.written()["runs"][1]
        self.assertEqual((run["result"], run["lost"]), ("over limit", None))

    def test_ctrl_c_keeps_the_runs_that_have_ended(self):
        with subprocess.Popen([PROGRAM, "sweep", "small.toml", *ENDLESS, "--progress=bar"],
                              cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE) as process:
            shown, deadline = b"", time.monotonic() + 100
            while b"1 of 2 runs" not in shown and time.monotonic() < deadline:
                shown += process.stderr.read1() or self.fail(shown)
            process.send_signal(signal.SIGINT)
            self.assertIn(b"not run", process.communicate(timeout=60)[0])
        self.assertEqual(process.returncode, INTERRUPTED)
        self.assertEqual([run["result"] for run in self.written()["runs"]], ["held", "not run"])


if __name__ == "__main__":
    unittest.main()
