"""Runs the steps of action.yml in a hostile checkout. Scripts replace gh, pip and assize."""

import re
import subprocess
import sys
import tempfile
import unittest
import venv
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GH = """[ "$GH_TOKEN" = secret ] || exit 1
for word; do [ "$last" = --dir ] && to=$word; last=$word; done
for word; do [ "$last" = --pattern ] && cp ../release/$word "$to"; last=$word; done"""
PIP = "import os, sys; print('installs', sys.argv[-1], dict(os.environ))"


class Action(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout, self.release = self.folder / "checkout", self.folder / "release"
        self.checkout.mkdir()
        self.release.mkdir()
        venv.create(self.folder, symlinks=True)
        (next(self.folder.glob("lib/*/site-packages")) / "pip.py").write_text(PIP)
        for name, text in ("gh", GH), ("uname", "echo $MACHINE"), ("assize", 'shift 3; echo "$@"'):
            (self.folder / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
            (self.folder / "bin" / name).chmod(0o755)
        subprocess.run("touch assize-1_x86_64.whl assize-1_aarch64.whl; sha256sum a* >SHA256SUMS",
                       shell=True, cwd=self.release, check=True)

    def step(self, code: int, *command, **inputs) -> str:
        files = dict.fromkeys(("GITHUB_PATH", "GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY"), "/dev/null")
        done = subprocess.run(command, cwd=self.checkout, capture_output=True, text=True,
                              env={"PATH": f"{self.folder}/bin:/usr/bin:/bin", **files, **inputs})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def install(self, code=0, machine="x86_64") -> str:
        return self.step(code, ROOT / ".github/action/install", MACHINE=machine, GH_TOKEN="secret",
                         RUNNER_TEMP=self.folder, ASSIZE_REPOSITORY="owner/assize",
                         ASSIZE_TAG="v1", ASSIZE_WHEEL="")

    def hunt(self, arguments: str, code=0) -> str:
        return self.step(code, sys.executable, ROOT / ".github/action/run.py",
                         ASSIZE_COMMAND="hunt", ASSIZE_ARGUMENTS=arguments)

    def test_a_pip_in_the_checkout_is_not_executed(self):
        (self.checkout / "pip.py").write_text("print('hostile')")
        self.assertNotIn("hostile", self.install())

    def test_only_gh_gets_the_token(self):
        self.assertNotIn("secret", self.install())

    def test_it_selects_the_wheel_for_its_architecture(self):
        for machine in "x86_64", "aarch64":
            self.assertEqual(re.findall(r"1_(\w+)\.whl", self.install(0, machine)), [machine])
        self.assertIn("set its input 'wheel'", self.install(1, "riscv64"))

    def test_a_wheel_without_the_right_sum_is_not_installed(self):
        (self.release / "assize-1_x86_64.whl").write_text("changed")
        self.assertIn("SHA256SUMS", self.install(1))
        (self.release / "SHA256SUMS").unlink()
        self.assertIn("SHA256SUMS", self.install(1, "aarch64"))

    def test_a_file_name_does_not_become_an_option(self):
        for name in "--corpus=x.toml", "test":
            (self.checkout / name).touch()
        self.assertEqual(self.hunt("*.toml -- make test"), "./--corpus=x.toml -- make test\n")

    def test_a_link_does_not_lead_out_of_the_checkout(self):
        (self.checkout / "a.toml").symlink_to(self.release / "SHA256SUMS")
        for arguments in "*.toml", "a.toml", "--broker-config=a.toml":
            self.hunt(arguments, 65)
        self.hunt("../release/SHA256SUMS -- ./a.toml")

    def test_a_link_does_not_redirect_the_output(self):
        out = self.checkout / "out"
        out.symlink_to(".git")
        self.install(65)
        out.unlink()
        out.mkdir()
        (out / "latest").symlink_to("run-1")
        self.install()
        (out / "hunt").symlink_to("../.git")
        self.install(65)

    def test_the_workflows_pin_other_actions_to_commits(self):
        for workflow in (ROOT / ".github/workflows").iterdir():
            for action in re.findall(r"uses: (\S+)", workflow.read_text()):
                self.assertRegex(action, r"^\./$|@[0-9a-f]{40}$")


if __name__ == "__main__":
    unittest.main()
