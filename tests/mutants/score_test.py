#!/usr/bin/env python3
"""Runs score.py in a small tree, with stand_in.py in place of the build and the program.

    score_test.py COMPILER
"""

import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

COMPILER = sys.argv.pop(1)
HERE = Path(__file__).resolve().parent
NAMES = ["dies", "found", "found_late", "harmless", "missed", "unreached"]


def lines_of(name: str) -> list[str]:
    return [f"{name} {number}\n" for number in range(4)]


def patch_of(name: str) -> str:
    """Returns a patch that inserts a guard in the middle of lines_of(). Its line number is old."""
    context = [" " + line for line in lines_of(name)]
    return "".join(["Bug: some words.\n\n--- a/model/log.cpp\n+++ b/model/log.cpp\n",
                    "@@ -2,4 +2,5 @@\n", *context[:2], f'+mutant("{name}")\n', *context[2:]])


class Score(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.copy = self.root / "build/mutants/tree"
        self.write("model/log.cpp", "".join(line for name in NAMES for line in lines_of(name)))
        self.write("sim/time.cpp", "time\n")
        for name in NAMES:
            self.write(f"tests/mutants/set/{name}.patch", patch_of(name))
        self.write("tests/mutants/set/left_out.toml", 'harmless = "only a metric differs"\n')
        attempt = "scenarios/search/batch/attempt.cpp"  # skip_runs.patch has to apply to it.
        self.write(attempt, (HERE.parents[1] / attempt).read_text())
        for file in ("score.py", "mutant.h", "skip_runs.patch"):
            shutil.copy(HERE / file, self.root / "tests/mutants")
        for tool in ("cmake", "ninja"):
            text = f"#!{sys.executable}\n" + (HERE / "stand_in.py").read_text()
            self.write(f"out/{tool}", text).chmod(0o755)
        self.write("out/hunts", "")

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)
        return self.root / path

    def edit(self, old, new):
        self.write("model/log.cpp", (self.root / "model/log.cpp").read_text().replace(old, new))

    def begin(self, *arguments, **more):
        environment = {"PATH": f"{self.root}/out:{os.environ['PATH']}",
                       "HUNTS": f"{self.root}/out/hunts", **more}
        process = self.enterContext(subprocess.Popen(
            [sys.executable, self.root / "tests/mutants/score.py", "set", *arguments],
            env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(process.kill)
        return process

    def score(self, *arguments):
        """Returns the exit code, and the output with single spaces."""
        process = self.begin(*arguments)
        output = process.communicate()[0]
        return process.returncode, " ".join(output.split())

    def hunts(self):
        """Returns the mutant, the process id and the arguments of each hunt that began."""
        return [line.split() for line in (self.root / "out/hunts").read_text().splitlines()]

    def test_only_a_failure_that_needs_the_mutant_kills_it(self):
        code, output = self.score("--runs", "50", "--", "--strict")
        self.assertRegex(
            output,
            r"dies not scored the hunt did not reach its end: see \S+ "
            r"found killed 7 \S+ order.key "
            r"found_late killed 9 \S+ crash; alarms also without it: 1 "
            r"harmless left out only a metric differs "
            r"missed survived 50 \S+ runs that evaluate the guard: 2; alarms also without it: 1 "
            r"unreached survived 50 \S+ runs that evaluate the guard: 0 "
            r"killed with the signature of an alarm without a mutant: found "
            r"score: 2 of 4 killed \(50.0%\); 1 left out; 1 not scored "
            r"speed: \S+ killed per CPU minute, in \S+ minutes if no run is skipped$")
        self.assertEqual(code, 1)
        for _, pid, *arguments in self.hunts():
            self.assertIn("--strict", arguments)
            self.assertFalse(Path(f"/proc/{pid}").exists())

    def test_a_patch_survives_edits_nearby_and_is_named_if_its_place_is_gone(self):
        self.edit("found 0\n", "other\nlines\n")
        self.assertEqual(self.score("--check"), (0, "6 of 6 patches apply"))
        self.edit("missed 1\n", "")
        self.assertEqual(self.score("--check"), (
            1, "missed: the patch does not apply to model/log.cpp 5 of 6 patches apply"))
        self.assertIn("missed not scored", self.score("--only", "missed", "unreached")[1])
        patched = (self.copy / "model/log.cpp").read_text()
        self.assertTrue(patched.startswith('#include "tests/mutants/mutant.h"\ndies 0\n'))
        self.assertIn('found 1\nmutant("found")\nfound 2\n', patched)
        self.assertEqual(patched.count("mutant("), 5)

    def test_changed_sources_are_copied_alone_and_scored_anew(self):
        self.write("sim/old.cpp", "old\n")
        self.score("--only", "missed")
        untouched = self.copy / "sim/time.cpp"
        os.utime(untouched, (1, 1))
        (self.root / "sim/old.cpp").unlink()
        self.edit("dies 0", "dies anew")
        self.assertEqual(self.score("--only", "missed")[0], 0)
        self.assertEqual((untouched.read_text(), untouched.stat().st_mtime), ("time\n", 1))
        self.assertFalse((self.copy / "sim/old.cpp").exists())
        self.assertIn("dies anew", (self.copy / "model/log.cpp").read_text())
        self.assertEqual(len(self.hunts()), 2)

    def test_a_signal_ends_the_hunts_and_the_next_call_goes_on(self):
        chosen = ["-j", "1", "--only", "found", "missed"]
        for hunts, ending in ((2, signal.SIGINT), (3, signal.SIGKILL)):
            process = self.begin(*chosen, ENDLESS="missed")
            while len(self.hunts()) < hunts:
                self.assertIsNone(process.poll())
                time.sleep(0.01)
            hunt = self.hunts()[-1][1]
            process.send_signal(ending)
            self.assertEqual(process.wait(), 130 if ending == signal.SIGINT else -ending)
            # An ended process has no state, or "Z" until its new parent has waited for it.
            while subprocess.getoutput(f"ps -o state= -p {int(hunt)}") not in ("", "Z"):
                time.sleep(0.01)
        self.assertIn("score: 1 of 2 killed", self.score(*chosen)[1])
        self.assertEqual([each[0] for each in self.hunts()], ["found"] + ["missed"] * 3)

    def test_another_machine_goes_on_from_the_kept_file(self):
        keep = ["--keep", self.root / "out/kept", "--only", "found"]
        self.score(*keep)
        shutil.rmtree(self.root / "build")
        self.assertIn("score: 1 of 2 killed", self.score(*keep, "missed")[1])
        self.assertEqual([each[0] for each in self.hunts()], ["found", "missed"])

        lines = [json.loads(line) | {"cpu_seconds_of_run": 2}
                 for line in (self.root / "out/kept").read_text().splitlines()]
        lines[1]["runs"] = 113  # The other mutant was killed in run 7.
        self.write("out/kept", "".join(json.dumps(line) + "\n" for line in lines))
        shutil.rmtree(self.root / "build")
        self.assertIn("speed: 0.25 killed per CPU minute, in 4.0 min",
                      self.score(*keep, "missed")[1])
        self.assertFalse(self.copy.exists())

        self.assertIn("lines of other sources or options: 2", self.score(*keep, "--seed", "2")[1])
        self.assertEqual(len(self.hunts()), 3)

    def test_a_scenario_must_pass_with_its_fix_and_fail_without_it(self):
        for scenario, code, result in (("0_1", 0, "found killed 1"),
                                       ("0_0", 1, "found survived 1"),
                                       ("1_1", 1, "1_1 fails without the mutant"),
                                       ("0_65", 1, "0_65 has no verdict")):
            self.write("tests/mutants/set/found.patch",
                       f"Scenario: {scenario}\n\n{patch_of('found')}")
            actual, output = self.score("--only", "found")
            self.assertEqual(actual, code, output)
            self.assertIn(result, output)
        self.assertEqual(self.hunts(), [])

    def test_a_name_without_a_patch_is_refused(self):
        self.assertIn("--only: the set has no patch for typo", self.score("--only", "typo")[1])
        self.write("tests/mutants/set/left_out.toml", 'typo = "no harm"\n')
        self.assertIn("left_out.toml: the set has no patch for typo", self.score()[1])

    def test_a_mutant_runs_only_with_the_seeds_that_evaluated_its_guard(self):
        model = self.write("model.cpp", """#include "tests/mutants/mutant.h"
            int step() { return mutant("a") + mutant("a"); }""")
        source = self.write("main.cpp", """#include <cstdio>
            #include "tests/mutants/mutant.h"
            int step();
            int main() {
                for (int seed : {1, 2, 3}) {
                    if (!begin_mutant_run(seed)) continue;
                    std::printf("%d:%d ", seed, seed == 2 ? 0 : step());
                }
            }""")
        program, seeds = self.root / "out/main", self.root / "out"
        subprocess.run([COMPILER, "-std=c++23", source, model, "-o", program], check=True)
        listed = {"ASSIZE_MUTANT_SEEDS": seeds}
        for variables, runs in ((listed, "1:0 2:0 3:0 "),
                                ({"ASSIZE_MUTANT": "a", **listed}, "1:2 3:2 "),
                                ({"ASSIZE_MUTANT": "ab", **listed}, ""),
                                ({"ASSIZE_MUTANT": "a"}, "1:2 2:0 3:2 "),
                                ({"ASSIZE_MUTANT": "ab"}, "1:0 2:0 3:0 ")):
            self.assertEqual(subprocess.check_output(program, env=variables, text=True), runs)
            self.assertEqual((seeds / "a").read_text(), "1\n3\n")


if __name__ == "__main__":
    unittest.main()
