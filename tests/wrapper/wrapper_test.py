#!/usr/bin/env python3
"""Tests the calls and the output of ./assize in a temporary tree, where cmake, ninja, apt-get and
other tools only log their calls."""

import os
import pty
import re
import select
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
USAGE, INTERNAL, CANNOT_WRITE = 64, 70, 74  # As in scenarios/run/exit_code.h.

# Replacements for the tools. They log to $TREE/calls and read files that tests create: `absent`
# (packages that are not installed), `broken` (the build fails), `changed` (the build has work),
# `slow` (the build stays in its second step for as long as the file exists), `locked` (the next
# installation does not get apt's lock), `sudoer` (sudo needs no password).
TOOLS = {
    "dpkg-query": """
        shift 2
        for package; do
            grep -qx "$package" $TREE/absent 2>/dev/null || echo "installed $package"
        done""",
    "apt-get": """
        echo "apt-get $*" >>$TREE/calls
        [ $1 != update ] || exit 0
        if rm $TREE/locked 2>/dev/null; then echo 'E: Could not get lock /lock.' >&2; exit 100; fi
        rm -f $TREE/absent""",
    "sudo": """
        if [ "$1" != -n ] && read password && [ $password = secret ]; then touch $TREE/sudoer; fi
        [ -e $TREE/sudoer ] || exit 1
        shift; echo "sudo $*" >>$TREE/calls; exec "$@" """,
    "ninja": """
        case $6 in assize*) [ -e "$2/bin/$6" ] || exit 0 ;; esac
        [ -e $TREE/changed ] || echo 'ninja: no work to do.'""",
    "systemctl": 'echo "systemctl $*" >>$TREE/calls',
    "nproc": "cat $TREE/cores 2>/dev/null || echo 2",
    "ctest": 'shift 2; echo "ctest $*"; echo $CTEST_PARALLEL_LEVEL >$TREE/test_jobs',
    "cmake": """
        if [ "$1" = -S ]; then [ -e "$2/CMakePresets.json" ] || exit 1; shift 2; fi
        echo "cmake $*" >>$TREE/calls
        if [ "$1" = --build ] && [ -e $TREE/slow ]; then
            echo "[1/4] Building a.o"
            (while [ -e $TREE/slow ]; do sleep 0.1; done)
        fi
        mkdir $TREE/building || echo overlap >>$TREE/calls
        sleep 0.05
        rmdir $TREE/building
        if [ -e $TREE/broken ]; then echo "a.cpp:1: error: no"; exit 1; fi
        mkdir -p $TREE/build/release/bin $TREE/build/release/tests
        echo cli model model_slow peers >$TREE/build/release/tests/labels.txt
        case "$*" in
            --fresh* | /*) echo $CMAKE_BUILD_PARALLEL_LEVEL >$TREE/build/release/jobs.txt; exit ;;
            *assize-run) program=$TREE/build/release/bin/assize-run ;;
            *) program=$TREE/build/release/bin/assize ;;
        esac
        printf '#!/bin/sh\\necho "program: $*"; exit 5\\n' >$program
        chmod +x $program
        rm -f $TREE/changed""",
}

CONFIGURES = "cmake --fresh --preset release -D ASSIZE_BUILD_TESTS=OFF"
CONFIGURES_TESTS = "cmake --fresh --preset release"
SAYS_CONFIGURING = "assize: configuring and building the release preset in build/release\n"
SAYS_BUILDING = "assize: building the release preset in build/release\n"


class Tree(unittest.TestCase):
    """A tree with the wrapper script, and functions to call it."""

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        self.folder.chmod(0o755)
        for name, script in TOOLS.items():
            tool = self.folder / "tools" / name
            tool.parent.mkdir(exist_ok=True)
            tool.write_text(f"#!/bin/sh\n{script}\n")
            tool.chmod(tool.stat().st_mode | stat.S_IXUSR | stat.S_IXGRP | stat.S_IXOTH)
        self.settle_in(self.folder / "a tree")

    def settle_in(self, tree: Path):
        self.tree = tree
        tree.mkdir()
        tree.chmod(0o777)
        shutil.copy(ROOT / "assize", tree)
        (tree / "packages.txt").write_text("# Build\ncmake\n\nlibfmt-dev  # formats\n\n"
                                           "# Tests\nclang\n\n# Packages\npatchelf\n\n"
                                           "# Long checks\ngcovr\n\n# Peers\nmaven\n")
        (tree / "tests").mkdir()
        for name in "select_tests.py", "durations.dat":
            shutil.copy(ROOT / "tests" / name, tree / "tests")
        (tree / "CMakePresets.json").touch()
        # The copy reads /proc and /sys below `machine`, where tests create the files.
        self.machine = self.folder / "machine"
        script = tree / "cmake/build_jobs.py"
        script.parent.mkdir()
        shutil.copy(ROOT / "cmake/build_jobs.py", script)
        script.write_text(script.read_text().replace('Path("/")', f'Path("{self.machine}")'))

    def command(self, *arguments, program=None, prefix=()):
        # A path without spaces, through which tools find the tree.
        link = self.folder / "tree"
        link.unlink(missing_ok=True)
        link.symlink_to(self.tree)
        return {
            "args": [*prefix, program or self.tree / "assize", *arguments],
            "env": {"PATH": f"{self.folder}/tools:/usr/bin:/bin", "TREE": str(link),
                    "TERM": "xterm"},
            "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "text": True,
        }

    def run_it(self, *arguments, cwd=None, **options):
        return subprocess.run(**self.command(*arguments, **options), cwd=cwd,
                              stdin=subprocess.DEVNULL)

    def calls(self) -> list[str]:
        """Returns the calls since the last use of this function."""
        log = self.tree / "calls"
        lines = log.read_text().splitlines() if log.exists() else []
        log.unlink(missing_ok=True)
        return lines

    def assert_ran(self, answer, *, said: str, arguments: str = "doctor"):
        self.assertEqual((answer.returncode, answer.stdout, answer.stderr),
                         (5, f"program: {arguments}\n", said))


class Build(Tree):
    def test_the_first_call_configures_and_builds_and_says_so_in_a_line(self):
        self.assert_ran(self.run_it("doctor"), said=SAYS_CONFIGURING)
        configure, build = self.calls()
        self.assertEqual(configure, CONFIGURES)
        self.assertTrue(build.startswith("cmake --build ") and build.endswith("--target assize"))

    def targets(self) -> list[str]:
        return [call.split()[-1] for call in self.calls() if "--target" in call]

    def test_run_builds_the_smaller_program_and_another_command_the_rest(self):
        self.assert_ran(self.run_it("run", "bench"), said=SAYS_CONFIGURING, arguments="run bench")
        self.assert_ran(self.run_it("run", "x"), said="", arguments="run x")
        self.assertEqual(self.targets(), ["assize-run"])
        self.assert_ran(self.run_it("hunt", "run"), said=SAYS_BUILDING, arguments="hunt run")
        self.assertEqual(self.targets(), ["assize"])

    def test_a_run_on_a_real_kafka_builds_the_whole_program(self):
        self.assert_ran(self.run_it("run", "x", "--on", "kafka:4.4.0"), said=SAYS_CONFIGURING,
                        arguments="run x --on kafka:4.4.0")
        self.assertEqual(self.targets(), ["assize"])

    def test_run_uses_the_whole_program_once_that_exists(self):
        self.run_it("doctor")
        (self.tree / "changed").touch()
        self.assert_ran(self.run_it("run", "x"), said=SAYS_BUILDING, arguments="run x")
        self.assertEqual(self.targets(), ["assize", "assize"])

    def test_the_benchmarks_are_built_when_they_are_called(self):
        script = self.tree / "tests/bench/run.py"
        script.parent.mkdir()
        script.write_text('#!/bin/sh\nprograms=$1; shift; exec "$programs/assize" "$@"\n')
        script.chmod(0o755)
        self.assert_ran(self.run_it("bench", "kernel"), said=SAYS_CONFIGURING, arguments="kernel")
        configure, build = self.calls()
        self.assertEqual(configure, CONFIGURES_TESTS)
        self.assertTrue(build.endswith("--target assize assize-bench"))

    def test_the_next_call_is_quiet_and_calls_nothing(self):
        self.run_it("doctor")
        self.calls()
        self.assert_ran(self.run_it("doctor"), said="")
        self.assertEqual(self.calls(), [])

    def test_a_change_is_built_and_said(self):
        self.run_it("doctor")
        self.calls()
        (self.tree / "changed").touch()
        self.assert_ran(self.run_it("doctor"), said=SAYS_BUILDING)
        self.assertEqual(len(self.calls()), 1)

    def test_new_presets_are_configured_afresh(self):
        self.run_it("doctor")
        self.calls()
        later = time.time() + 60
        os.utime(self.tree / "CMakePresets.json", (later, later))
        self.assert_ran(self.run_it("doctor"), said=SAYS_CONFIGURING)
        self.assertEqual(self.calls()[0], CONFIGURES)

    def test_a_tree_that_was_moved_is_configured_afresh(self):
        self.run_it("doctor")
        self.tree = self.tree.rename(self.folder / "moved")
        self.calls()
        self.assert_ran(self.run_it("doctor"), said=SAYS_CONFIGURING)
        self.assertEqual(self.calls()[0], CONFIGURES)

    def test_a_build_that_fails_shows_its_log_and_runs_nothing(self):
        (self.tree / "broken").touch()
        answer = self.run_it("doctor")
        self.assertEqual((answer.returncode, answer.stdout), (INTERNAL, ""))
        self.assertIn("a.cpp:1: error: no\n", answer.stderr)
        command = CONFIGURES.replace("cmake", f"cmake -S {self.tree}")
        self.assertTrue(answer.stderr.endswith(f"assize: failed: {command}\n"))
        (self.tree / "broken").unlink()
        self.assert_ran(self.run_it("doctor"), said=SAYS_CONFIGURING)

    def test_a_tree_that_cannot_be_written_is_told(self):
        (self.tree / "build").touch()
        answer = self.run_it("doctor")
        self.assertEqual((answer.returncode, answer.stdout, answer.stderr), (
            CANNOT_WRITE, "", f"assize: cannot write {self.tree}/build\n"))

    def test_the_wrapper_works_from_anywhere_and_through_links(self):
        link = self.folder / "link to assize"
        link.symlink_to("a tree/assize")
        self.assert_ran(self.run_it("doctor", program=link, cwd="/"), said=SAYS_CONFIGURING)

    def test_arguments_arrive_as_they_were(self):
        answer = self.run_it("run", "a  b", "*", "")
        self.assert_ran(answer, said=SAYS_CONFIGURING, arguments="run a  b * ")

    def test_tests_build_their_programs_and_hand_on_to_ctest(self):
        answer = self.run_it("test", "-R", "storm")
        self.assertEqual((answer.returncode, answer.stdout),
                         (0, "ctest -L ^(cli|model)$ -R storm\n"))
        configure, build = self.calls()
        self.assertEqual(configure, CONFIGURES_TESTS)
        self.assertTrue(build.endswith("--target cli_tests model_tests"))

    def test_a_label_builds_only_its_own_programs(self):
        self.run_it("test", "-L", "model")
        self.assertTrue(self.calls()[-1].endswith("--target model_tests"))
        self.assertEqual((self.run_it("test", "-L", "modle").returncode, self.calls()), (USAGE, []))

    def test_all_adds_the_slow_tests_and_peers_includes_them(self):
        self.assertEqual(self.run_it("test", "--all", "-L", "slow").stdout,
                         "ctest -L ^(model_slow)$\n")
        self.assertEqual(self.run_it("test", "--peers", "--all").stdout,
                         "ctest -L ^(cli|model|model_slow|peers)$\n")

    def test_a_build_folder_gets_tests_when_they_are_wanted_and_keeps_them(self):
        self.run_it("doctor")
        self.calls()
        self.run_it("test")
        self.assertEqual(self.calls()[0], CONFIGURES_TESTS)
        self.assert_ran(self.run_it("doctor"), said="")
        self.assertEqual(self.calls(), [])

    def test_calls_at_the_same_time_wait_for_one_another(self):
        calls = [subprocess.Popen(**self.command("doctor")) for _ in range(4)]
        for call in calls:
            self.assertEqual((call.communicate()[0], call.returncode), ("program: doctor\n", 5))
        self.assertEqual([line.split(" /")[0] for line in self.calls()],
                         [CONFIGURES, "cmake --build"])


class Jobs(Tree):
    GIB = 1 << 30

    def give(self, *, cores: int, gib: float, cgroup: str = "0::/", files: dict | None = None):
        """Describes the machine. The names of `files` are relative to /sys/fs/cgroup."""
        shutil.rmtree(self.machine, ignore_errors=True)
        (self.tree / "cores").write_text(f"{cores}\n")
        meminfo = f"MemTotal: 999999999 kB\nMemFree: 1 kB\nMemAvailable:  {int(gib * 2**20)} kB"
        texts = {f"sys/fs/cgroup/{name}": text for name, text in (files or {}).items()}
        for name, text in (texts | {"proc/meminfo": meminfo, "proc/self/cgroup": cgroup}).items():
            (self.machine / name).parent.mkdir(parents=True, exist_ok=True)
            (self.machine / name).write_text(f"{text}\n")

    def jobs(self, *variables: str) -> int:
        """Builds, and returns the number of jobs. The job pool must have the same size."""
        (self.tree / "changed").touch()
        self.answer = self.run_it("doctor", prefix=["env", *variables])
        self.assertEqual(self.answer.returncode, 5, self.answer.stderr)
        self.called = self.calls()
        jobs = int(re.search(r"--parallel (\d+)", self.called[-1])[1])
        self.assertEqual(int((self.tree / "build/release/jobs.txt").read_text()), jobs)
        return jobs

    def test_each_job_has_a_core_and_its_memory(self):
        for cores, gib, jobs in (2, 23, 2), (16, 9.9, 3), (16, 10, 4), (8, 2.5, 1), (1, 64, 1):
            self.give(cores=cores, gib=gib)
            self.assertEqual(self.jobs(), jobs, (cores, gib))
            self.assertNotIn("warning", self.answer.stderr)

    def test_the_limits_of_cgroup_v2_count(self):
        for jobs, files in (
                (32, {"a/b/memory.max": "max", "a/b/cpu.max": "max 100000"}),
                (2, {"a/b/memory.max": 6 * self.GIB}),
                (2, {"a/b/memory.max": "max", "a/b/memory.high": 6 * self.GIB}),
                (3, {"a/b/memory.max": 64 * self.GIB, "a/memory.max": 8 * self.GIB}),
                (2, {"memory.max": 12 * self.GIB, "memory.stat":
                     f"anon {3 * self.GIB}\nfile {9 * self.GIB}\nshmem {2 * self.GIB}\n"
                     f"anon_thp {3 * self.GIB}\nactive_anon {3 * self.GIB}"}),
                (3, {"a/cpu.max": "250000 100000"}),
                (1, {"cpu.max": "10000 100000"})):
            self.give(cores=32, gib=256, cgroup="0::/a/b", files=files)
            self.assertEqual(self.jobs(), jobs, files)

    def test_the_limits_of_cgroup_v1_count(self):
        period = {"cpu/cpu.cfs_period_us": 100000}
        for jobs, files in (
                (32, {"memory/memory.limit_in_bytes": 9223372036854771712,
                      "cpu/cpu.cfs_quota_us": -1} | period),
                (2, {"memory/docker/1/memory.limit_in_bytes": 6 * self.GIB}),
                (3, {"memory/memory.limit_in_bytes": 12 * self.GIB, "memory/memory.stat":
                     f"rss {self.GIB}\ntotal_cache {9 * self.GIB}\ntotal_rss {4 * self.GIB}"}),
                (4, {"cpu/cpu.cfs_quota_us": 400000} | period)):
            self.give(cores=32, gib=256, files=files,
                      cgroup="4:memory:/docker/1\n2:cpu,cpuacct:/docker/1\n1:name=systemd:/\n0::/")
            self.assertEqual(self.jobs(), jobs, files)

    def test_too_little_memory_is_a_warning_only_when_there_is_something_to_build(self):
        self.give(cores=8, gib=64, files={"memory.max": 5 * self.GIB // 2 - 1})
        self.assertEqual(self.jobs(), 1)
        self.assertIn("needs up to 2.5 GiB of memory, but only 2.4 GiB is", self.answer.stderr)
        self.assert_ran(self.run_it("doctor"), said="")

    def test_the_user_can_choose_more_or_fewer_jobs(self):
        self.give(cores=8, gib=10)
        for level, jobs in ("1", 1), ("12", 12), ("", 4):
            self.assertEqual(self.jobs(f"CMAKE_BUILD_PARALLEL_LEVEL={level}"), jobs)

    def test_an_invalid_number_of_jobs_is_rejected(self):
        for level in ("0", "-1", "many"):
            answer = self.run_it("doctor", prefix=["env", f"CMAKE_BUILD_PARALLEL_LEVEL={level}"])
            self.assertEqual((answer.returncode, self.calls()), (USAGE, []))
            self.assertIn(f"is '{level}'; expected a number from 1", answer.stderr)

    def test_the_build_is_configured_again_only_when_the_number_changes(self):
        for gib, calls in (16, 2), (17, 1), (8, 2):
            self.give(cores=8, gib=gib)
            self.jobs()
            self.assertEqual(len(self.called), calls, gib)

    def test_the_tests_get_half_as_many_jobs_again_unless_the_user_chooses_one(self):
        self.give(cores=8, gib=8)
        for variables, jobs in ([], "4\n"), (["CTEST_PARALLEL_LEVEL=7"], "7\n"):
            self.run_it("test", prefix=["env", *variables])
            self.assertEqual((self.tree / "test_jobs").read_text(), jobs)

    def test_the_real_cmake_puts_compilers_and_linkers_into_a_pool_of_that_size(self):
        self.give(cores=16, gib=8)
        shutil.copy(ROOT / "cmake/AssizeJobs.cmake", self.tree / "cmake")
        (self.tree / "main.cpp").touch()
        (self.tree / "CMakeLists.txt").write_text(
            "cmake_minimum_required(VERSION 4.4)\nproject(p CXX)\n"
            "set(CMAKE_CXX_COMPILER_ID Clang)\n"
            "include(cmake/AssizeJobs.cmake)\nadd_executable(p main.cpp)\n")
        (self.folder / "tools/ninja").unlink()
        build = self.tree / "build"
        subprocess.run(**self.command("-S", self.tree, "-B", build, "-G", "Ninja", "-D",
                                      f"Python3_EXECUTABLE={sys.executable}",
                                      "-D", "CMAKE_CXX_COMPILER=clang++-19",
                                      program=shutil.which("cmake")), check=True)
        rules = (build / "CMakeFiles/rules.ninja").read_text()
        self.assertIn("pool compilers\n  depth = 3\n", rules)
        self.assertEqual((build / "build.ninja").read_text().count("pool = compilers\n"), 2)
        self.assertEqual((build / "jobs.txt").read_text(), "3\n")


class Progress(Tree):
    def start(self, open_ends):
        """Starts a slow build whose stderr is a terminal (pty.openpty) or a pipe (os.pipe)."""
        (self.tree / "slow").touch()
        (self.tree / "changed").touch()
        self.stderr, theirs = open_ends()
        self.addCleanup(os.close, self.stderr)
        self.addCleanup(os.close, theirs)
        self.said = ""
        # A test runner in the background ignores SIGINT, and the wrapper would inherit that.
        command = self.command("doctor", prefix=["env", "--default-signal=INT"])
        return subprocess.Popen(**{**command, "stderr": theirs})

    def await_text(self, pattern: str):
        """Reads stderr up to the end of the next match."""
        deadline = time.monotonic() + 30
        while not (match := re.search(pattern, self.said)):
            self.assertLess(time.monotonic(), deadline, f"no {pattern} in {self.said!r}")
            if select.select([self.stderr], [], [], 1)[0]:
                self.said += os.read(self.stderr, 4096).decode()
        self.said = self.said[match.end():]
        return match[0]

    def finish(self, call):
        (self.tree / "slow").unlink()
        return call.communicate(timeout=30)[0], call.returncode

    def test_a_terminal_gets_one_line_that_ticks_during_a_step_and_is_cleared(self):
        call = self.start(pty.openpty)
        line = r"\rassize: \[#{5}-{15}\] 1 of 4 steps, 0:\d\d so far\x1b\[K"
        self.assertNotEqual(self.await_text(line), self.await_text("^" + line))
        self.assertEqual(self.finish(call), ("program: doctor\n", 5))
        self.await_text(r"\r\x1b\[K\Z")

    def test_a_log_gets_plain_lines(self):
        script = self.tree / "assize"
        script.write_text(script.read_text().replace("between_lines=30", "between_lines=1"))
        call = self.start(os.pipe)
        self.await_text(r"^[^\r\x1b]*\nassize: 1 of 4 steps, 0:\d\d so far\n")
        self.assertEqual(self.finish(call), ("program: doctor\n", 5))

    def test_a_failure_shows_the_log_on_a_cleared_line(self):
        call = self.start(pty.openpty)
        self.await_text("1 of 4")
        (self.tree / "broken").touch()
        self.assertEqual(self.finish(call), ("", INTERNAL))
        self.await_text(r"\r\x1b\[K\[1/4\] Building a.o\r\na.cpp:1: error: no")

    def test_a_signal_ends_the_build_and_frees_the_lock(self):
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            with self.subTest(number.name):
                call = self.start(pty.openpty)
                self.await_text("1 of 4")
                call.send_signal(number)
                self.assertEqual((call.communicate(timeout=30)[0], call.returncode), ("", -number))
                self.await_text(r"\r\x1b\[K\Z")
                # Each process of the build inherits the lock, so it is free only if all have ended.
                subprocess.run(["flock", "-w", "10", self.tree / "build/.lock", "true"], check=True)


class Packages(Tree):
    def setUp(self):
        super().setUp()
        (self.tree / "absent").write_text("libfmt-dev\n")

    def as_nobody(self) -> list[str]:
        if os.geteuid() != 0:
            return []
        return ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]

    def test_what_only_tests_need_is_installed_for_them(self):
        (self.tree / "absent").write_text("clang\ngcovr\npatchelf\n")
        (self.tree / "sudoer").touch()
        self.assert_ran(self.run_it("doctor"), said=SAYS_CONFIGURING)
        answer = self.run_it("test")
        self.assertEqual(answer.stderr, "assize: installing clang\n" + SAYS_CONFIGURING)
        (self.tree / "absent").write_text("gcovr\nmaven\npatchelf\n")
        self.assertEqual(self.run_it("test", "--all").stderr, "assize: installing gcovr patchelf\n")

    def write_package_scripts(self, optimise: str):
        for name, body in ("build.py", 'echo "$2/assize.whl from $1"'), ("optimise.py", optimise):
            script = self.tree / "cmake/package" / name
            script.parent.mkdir(exist_ok=True)
            script.write_text(f"#!/bin/sh\n{body}\n")
            script.chmod(0o755)

    def test_package_installs_its_tools_optimises_the_program_and_prints_only_the_paths(self):
        (self.tree / "absent").write_text("patchelf\nclang\n")
        (self.tree / "sudoer").touch()
        self.write_package_scripts("echo optimise >>$TREE/calls; echo noise")
        answer = self.run_it("package")
        self.assertEqual(answer.stdout,
                         f"{self.tree}/build/packages/assize.whl from {self.tree}/build/package\n")
        self.assertRegex(answer.stderr, "^assize: installing patchelf\nassize: building the program"
                         " twice .*\nassize: making the packages in build/packages\n$")
        self.assertEqual(self.calls()[-1], "optimise")
        self.assertFalse((self.tree / "build/release").exists())
        self.assertEqual(self.run_it("package", "wheel").returncode, USAGE)
        self.assertEqual(self.run_it("package", "--quick", "wheel").returncode, USAGE)

    def test_no_package_is_made_if_the_optimisation_fails(self):
        (self.tree / "absent").unlink()
        self.write_package_scripts("echo the traces differ; exit 70")
        answer = self.run_it("package")
        self.assertEqual((answer.returncode, answer.stdout), (70, ""))
        self.assertIn("the traces differ", answer.stderr)

    def test_a_quick_package_contains_the_program_of_the_release_preset(self):
        (self.tree / "absent").unlink()
        self.write_package_scripts("exit 70")
        answer = self.run_it("package", "--quick")
        self.assertEqual(answer.stdout,
                         f"{self.tree}/build/packages/assize.whl from {self.tree}/build/release\n")
        self.assertEqual(answer.stderr,
                         SAYS_CONFIGURING + "assize: making the packages in build/packages\n")

    def test_what_only_peers_need_is_installed_for_them(self):
        (self.tree / "absent").write_text("maven\n")
        (self.tree / "sudoer").touch()
        self.assertEqual(self.run_it("test").stderr, SAYS_CONFIGURING)
        answer = self.run_it("test", "-L", "peers", "--peers")
        self.assertEqual((answer.stderr, answer.stdout),
                         ("assize: installing maven\n", "ctest -L ^(peers)$\n"))

    @unittest.skipUnless(os.geteuid() == 0, "only root is root")
    def test_root_installs_what_is_missing(self):
        answer = self.run_it("doctor")
        self.assert_ran(answer, said="assize: installing libfmt-dev\n" + SAYS_CONFIGURING)
        self.assertEqual(self.calls()[:2], [
            "apt-get update", "apt-get install --yes --no-install-recommends libfmt-dev"])

    def test_the_service_of_prometheus_is_disabled_only_if_its_package_was_missing(self):
        (self.tree / "sudoer").touch()
        (self.tree / "packages.txt").write_text("libfmt-dev\nprometheus\n")
        for absent, times in ("libfmt-dev", 0), ("prometheus", 1):
            (self.tree / "absent").write_text(absent + "\n")
            shutil.rmtree(self.tree / "build", ignore_errors=True)
            self.run_it("doctor")
            self.assertEqual(self.calls().count("systemctl disable --now prometheus"), times)

    def test_a_user_with_sudo_installs_what_is_missing(self):
        (self.tree / "sudoer").touch()
        answer = self.run_it("doctor", prefix=self.as_nobody())
        self.assert_ran(answer, said="assize: installing libfmt-dev\n" + SAYS_CONFIGURING)
        self.assertIn("apt-get install --yes --no-install-recommends libfmt-dev", self.calls())

    def test_a_user_on_a_terminal_can_enter_the_password(self):
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, b"secret\n")
        answer = subprocess.run(**self.command("doctor", prefix=self.as_nobody()), stdin=terminal)
        self.assert_ran(answer, said="assize: installing libfmt-dev\n" + SAYS_CONFIGURING)

    def test_the_installation_waits_for_the_lock_of_apt(self):
        (self.tree / "sudoer").touch()
        (self.tree / "locked").touch()
        self.assert_ran(self.run_it("doctor"), said="assize: installing libfmt-dev\n"
                        "assize: waiting for another program that uses apt\n" + SAYS_CONFIGURING)

    def test_a_user_without_sudo_is_told_the_one_command(self):
        answer = self.run_it("doctor", prefix=self.as_nobody())
        self.assertEqual((answer.returncode, answer.stdout, answer.stderr), (
            INTERNAL, "", "assize: packages are missing; run: sudo apt-get install libfmt-dev\n"))
        self.assertEqual(self.calls(), [])


if __name__ == "__main__":
    unittest.main()
