#!/usr/bin/env python3
"""pip installs Assize from its repository.

    pip_test.py [FromGit|Missing]
"""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PYTHON = "/usr/bin/python3"


class Pip(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run([PYTHON, "-m", "venv", "--without-pip", self.folder / "venv"], check=True)

    def call(self, *command) -> subprocess.CompletedProcess:
        return subprocess.run(command, cwd=self.folder, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False)

    def install(self, what: str) -> subprocess.CompletedProcess:
        return self.call(PYTHON, "-m", "pip", "--python", "venv/bin/python", "install",
                         "--no-index", "--no-cache-dir", what)


class FromGit(Pip):
    @unittest.skipUnless((ROOT / ".git").exists(), "this is not a clone")
    def test_the_installation_runs_a_scenario(self):
        done = self.install(f"git+file://{ROOT}")
        self.assertEqual(done.returncode, 0, done.stdout)
        done = self.call("venv/bin/assize", "run", "leader_crash")
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stdout, r"\APASSED")


class Missing(Pip):
    @unittest.skipUnless(shutil.which("dpkg-query"), "this is not Debian")
    def test_the_error_has_the_command_that_installs_the_packages(self):
        source = self.folder / "source"
        (source / "cmake/package").mkdir(parents=True)
        for name in "assize", "pyproject.toml", "cmake/package/pip_backend.py":
            shutil.copy(ROOT / name, source / name)
        (source / "packages.txt").write_text("libmade-up-dev\n")
        done = self.install(str(source))
        self.assertNotEqual(done.returncode, 0)
        self.assertIn("sudo apt-get install libmade-up-dev", done.stdout)


if __name__ == "__main__":
    unittest.main()
