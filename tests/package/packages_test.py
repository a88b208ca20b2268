#!/usr/bin/env python3
"""Builds the packages, and tests them on this machine. minimal_roots tests them on an empty one.

    packages_test.py BUILD FOLDER
"""

import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD, FOLDER = map(Path, sys.argv[1:3])
PYTHON = "/usr/bin/python3"
WORK = Path()  # A temporary folder, with the wheel installed in venv/ and the deb unpacked in deb/.


def run(*command, **environment) -> subprocess.CompletedProcess:
    answer = subprocess.run(command, capture_output=True, encoding="utf-8", cwd=WORK,
                            env={"PATH": "/usr/bin:/bin", **environment})
    assert answer.returncode == 0, f"{command}\n{answer.stdout}{answer.stderr}"
    return answer


def setUpModule():
    global WORK, WHEEL, DEB
    WORK = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="a folder ")))
    shutil.rmtree(FOLDER, ignore_errors=True)
    made = run(PYTHON, "-B", ROOT / "cmake/package/build.py", BUILD, FOLDER)
    WHEEL, DEB = map(Path, made.stdout.splitlines()[:2])
    run(PYTHON, "-m", "venv", "--without-pip", "venv")
    run(PYTHON, "-m", "pip", "--python", "venv/bin/python", "install", "--no-index", WHEEL)
    run("dpkg-deb", "--extract", DEB, "deb")


class Wheel(unittest.TestCase):
    def setUp(self):
        self.package = next(WORK.glob("venv/lib/*/site-packages/assize"))
        self.program = self.package / "bin/assize"

    def test_it_has_at_most_30_megabytes(self):
        self.assertLessEqual(WHEEL.stat().st_size, 30_000_000)

    def test_no_file_needs_a_newer_glibc_than_its_tag_says(self):
        tag = int(re.search(r"manylinux_2_(\d+)_", WHEEL.name)[1])
        versions = run("readelf", "--version-info", self.program, *self.package.rglob("*.so*"))
        self.assertLessEqual(max(map(int, re.findall(r"GLIBC_2\.(\d+)", versions.stdout))), tag)

    def test_it_draws_as_the_build_does_with_only_its_own_libraries_and_fonts(self):
        (WORK / "fonts.conf").write_text("<fontconfig/>")
        hostile = {"LD_DEBUG": "libs", "LD_LIBRARY_PATH": "/usr/lib/x86_64-linux-gnu",
                   "FONTCONFIG_FILE": str(WORK / "fonts.conf")}
        log = run(self.program, "run", "acks_one_loses", "--allow=lost", **hostile).stderr
        causes = "timeline", "out/latest", "--view", "causes", "-o"
        log += run(self.program, *causes, "a.svg", **hostile).stderr
        log += run(self.program, *causes[:2], "-o", "a.png", "-o", "a.pdf", **hostile).stderr
        run(BUILD / "bin/assize", *causes, "built.svg")
        self.assertNotIn("Fontconfig", log)
        self.assertEqual((WORK / "a.svg").read_text(), (WORK / "built.svg").read_text())
        self.assertIn(b"DejaVuSans-Bold", (WORK / "a.pdf").read_bytes())

        loaded = {Path(each).resolve() for each in re.findall(r"calling init: (/.*)", log)}
        glibc = {Path(each).resolve() for each in run("dpkg", "-L", "libc6").stdout.splitlines()}
        self.assertIn(self.package / "lib/libcairo.so.2", loaded)
        self.assertEqual([each for each in loaded - glibc if self.package not in each.parents], [])

    def test_command_gets_the_same_variables_and_signals_as_without_the_wheel(self):
        def seen_by_command(program: Path) -> set[str]:
            script = "(env | cut -d= -f1; grep SigIgn /proc/self/status) >seen"
            subprocess.run([program, "serve", "--port", "0", "--", "sh", "-c", script], cwd=WORK,
                           env={"PATH": "/usr/bin:/bin"}, capture_output=True)
            seen = set((WORK / "seen").read_text().splitlines())
            (WORK / "seen").unlink()
            return seen

        self.assertEqual(seen_by_command(WORK / "venv/bin/assize"),
                         seen_by_command(BUILD / "bin/assize"))

    def test_doctor_finds_the_library_of_the_wheel_and_asks_for_no_package(self):
        report = json.loads(run("venv/bin/assize", "doctor", "--json").stdout)
        self.assertEqual(Path(report["scenarios"]), self.package / "share/assize/scenarios")
        self.assertEqual((report["installed"], report["packages"]), (True, []))

    def test_it_has_the_licences_of_its_libraries_and_fonts(self):
        folder = self.package / "share/doc/assize/licenses"
        packages = re.findall(r"^(\S+): apt-get source", (folder / "SOURCES").read_text(), re.M)
        self.assertLess({"libgvc6", "libssl3", "libcairo2", "fonts-dejavu-core"},
                        {each.removesuffix("t64") for each in packages})  # Debian 13 adds "t64".
        self.assertEqual([each for each in packages if not (folder / each).is_file()], [])


class Action(unittest.TestCase):
    """Runs the two steps of action.yml with the variables that GitHub sets."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(dir=WORK)))
        self.environment = {"PATH": f"{self.folder}:/usr/bin:/bin", "RUNNER_TEMP": self.folder}
        for name in "GITHUB_PATH", "GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY":
            self.environment[name] = self.folder / name
        # This replaces GitHub's client, for a repository with one release.
        (self.folder / "gh").write_text(
            f'#!/bin/sh\n[ "$3 $5" = "v2.0.0 owner/assize" ] && cp "{WHEEL}" "$9" &&\n'
            'cd "$9" && sha256sum *.whl >SHA256SUMS\n')
        (self.folder / "gh").chmod(0o755)

    def step(self, *command, **inputs) -> subprocess.CompletedProcess:
        return subprocess.run(command, cwd=self.folder, env=self.environment | inputs,
                              capture_output=True, encoding="utf-8")

    def install(self, tag="", wheel="") -> subprocess.CompletedProcess:
        return self.step(ROOT / ".github/action/install", ASSIZE_REPOSITORY="owner/assize",
                         ASSIZE_TAG=tag, ASSIZE_WHEEL=wheel)

    def exit_code_of(self, command: str, arguments: str) -> int:
        code = self.step(PYTHON, ROOT / ".github/action/run.py", ASSIZE_COMMAND=command,
                         ASSIZE_ARGUMENTS=arguments,
                         PATH=(self.folder / "GITHUB_PATH").read_text().strip()).returncode
        self.assertTrue((self.folder / "GITHUB_OUTPUT").read_text().endswith(f"code={code}\n"))
        return code

    def test_it_hunts_with_the_wheel_of_its_release(self):
        self.assertEqual(self.install(tag="v2.0.0").returncode, 0)
        shutil.copy(next(ROOT.glob("scenarios/library/*/leader_crash.toml")), self.folder)
        self.assertEqual(self.exit_code_of("hunt", "*.toml --seed 1\n--runs 2"), 0)
        self.assertIn("# PASSED", (self.folder / "GITHUB_STEP_SUMMARY").read_text())
        self.assertEqual(self.exit_code_of("serve", ""), 64)
        self.assertEqual(self.exit_code_of("hunt", "'open"), 64)
        self.assertNotEqual(self.exit_code_of("hunt", "$(>executed)"), 0)
        self.assertFalse((self.folder / "executed").exists())

    def test_it_fails_if_an_audit_with_the_given_wheel_finds_a_loss(self):
        self.assertEqual(self.install(wheel=WHEEL).returncode, 0)
        for name in "server", "producer":
            shutil.copy(ROOT / f"docs/examples/{name}.properties", self.folder)
        self.assertEqual(self.exit_code_of("audit", "*.properties --runs 2 --fail-on lost"), 1)

    def test_it_says_what_to_do_if_its_revision_has_no_release(self):
        for tag in "main", "":
            done = self.install(tag=tag)
            self.assertEqual(done.returncode, 1)
            self.assertIn("set its input 'wheel'", done.stdout)


class Deb(unittest.TestCase):
    def completed(self, line: str) -> list[str]:
        script = ('. deb/usr/share/bash-completion/completions/assize; COMP_WORDS=(assize "$@"); '
                  'COMP_CWORD=$#; _assize assize "${!#}"; echo "${COMPREPLY[@]}"')
        return run("bash", "-c", script, "-", *line.split(" ")).stdout.split()

    def test_it_has_the_program_the_library_and_the_examples_but_nothing_to_compile_with(self):
        usr, library = WORK / "deb/usr", ROOT / "scenarios/library"
        self.assertEqual(sorted(each.name for each in usr.iterdir()), ["bin", "share"])
        self.assertTrue((usr / "share/doc/assize/examples/producer.py").is_file())
        self.assertEqual({each.name for each in (usr / "share/assize/reproductions").iterdir()},
                         {each.name for each in ROOT.glob("docs/findings/reproductions/*.toml")})
        listed = json.loads(run(usr / "bin/assize", "list", "scenarios", "--json").stdout)
        self.assertEqual({WORK / each["path"] for each in listed["scenarios"]},
                         {usr / "share/assize/scenarios" / each.relative_to(library)
                          for each in library.rglob("*.toml")})

    def test_it_depends_on_graphviz_and_the_font_but_not_on_a_build(self):
        depends = run("dpkg-deb", "--field", DEB, "Depends").stdout
        for package in "libgvc6", "librdkafka1", "fonts-dejavu-core":
            self.assertIn(package, depends)
        self.assertNotIn("-dev", depends)

    def test_the_manual_and_the_completion_have_each_option_of_each_command(self):
        manual = run("zcat", "deb/usr/share/man/man1/assize.1.gz").stdout.replace("\\-", "-")
        self.assertIn("\\fB65\\fR\nInvalid scenario", manual)
        commands = run("deb/usr/bin/assize", "--help").stdout.split("\nOptions:")[0]
        self.assertEqual(self.completed(""), re.findall(r"^  (\w+)", commands, re.M))
        for command in self.completed(""):
            text = run("deb/usr/bin/assize", command, "--help").stdout
            options = set(re.findall(r"^  (?:-\w,)?(--[\w-]+)", text, re.M))
            self.assertLessEqual(options, set(self.completed(f"{command} --")))
            section = manual.split(f".SS assize {command} ")[1].split("\n.S")[0]
            self.assertLessEqual(options - {"--help"}, set(re.findall(r"--[\w-]+", section)))

    def test_scenarios_are_completed_where_a_command_takes_one(self):
        self.assertIn("leader_crash", self.completed("--json run leader_c"))
        self.assertEqual(self.completed("doctor leader_c"), [])
        self.assertEqual(self.completed("serve -- python3 --"), [])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
