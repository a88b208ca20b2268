#!/usr/bin/env python3
"""Tests `./assize bench` with benchmark programs that only print their arguments."""

import subprocess
import tempfile
import unittest
from pathlib import Path

from run import CANNOT_WRITE, INTERNAL, USAGE


class Bench(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.measures('echo "$@"')

    def measures(self, script: str, name="assize-bench"):
        (self.folder / name).write_text(f"#!/bin/sh\n{script}\n")
        (self.folder / name).chmod(0o755)

    def bench(self, *arguments):
        return subprocess.run([Path(__file__).with_name("run.py"), self.folder, *arguments],
                              text=True, capture_output=True)

    def test_an_unknown_benchmark_is_rejected(self):
        answer = self.bench("krenel")
        self.assertEqual(answer.returncode, USAGE)
        self.assertIn("kernel", answer.stderr)

    def test_bench_runs_the_benchmark_that_was_asked_for(self):
        self.assertEqual(self.bench("kernel").stdout, "kernel\n")
        self.assertEqual(self.bench("kernel", "--json").stdout, "kernel --json\n")

    def test_only_a_benchmark_that_is_a_script_gets_options_and_the_program(self):
        self.measures('echo "$@"', "assize-bench-scale")
        self.assertEqual(self.bench("scale", "--size", "5", "--json").stdout,
                         f"{self.folder}/assize --size 5 --json\n")
        self.assertEqual(self.bench("kernel", "--size", "5").returncode, USAGE)

    def test_the_result_is_written_where_it_was_asked_for(self):
        result = self.folder / "result.json"
        answer = self.bench("--json", "--out", str(result))
        self.assertEqual((answer.returncode, answer.stdout), (0, ""))
        self.assertEqual(result.read_text(), "kernel --json\n")
        self.assertEqual(list(self.folder.glob("result*")), [result])

    def test_an_unwritable_result_is_told_before_anything_is_measured(self):
        self.measures(f"touch {self.folder}/measured")
        answer = self.bench("--out", "/nonexistent/result.json")
        self.assertEqual(answer.returncode, CANNOT_WRITE)
        self.assertEqual(answer.stderr, "assize: cannot write /nonexistent/result.json\n")
        self.assertFalse((self.folder / "measured").exists())

    def test_a_full_disk_under_the_result_is_told(self):
        answer = self.bench("--out", "/dev/full")
        self.assertEqual(answer.returncode, CANNOT_WRITE)
        self.assertEqual(answer.stderr,
                         "assize: cannot write /dev/full: No space left on device\n")

    def test_a_failed_benchmark_leaves_no_result(self):
        self.measures("echo half; exit 70")
        result = self.folder / "result.json"
        self.assertEqual(self.bench("--out", str(result)).returncode, INTERNAL)
        self.assertEqual(list(self.folder.glob("result*")), [])

    def test_a_benchmark_that_crashes_is_told(self):
        self.measures("kill -SEGV $$")
        answer = self.bench("--out", str(self.folder / "result.json"))
        self.assertEqual(answer.returncode, INTERNAL)
        self.assertIn("assize-bench crashed\n", answer.stderr)


if __name__ == "__main__":
    unittest.main()
