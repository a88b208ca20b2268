#!/usr/bin/env python3
"""Each harm of harms.py fails on each target, and its harmless twin passes. No cell is left out.

    table_test.py PROGRAM [CLASS[.CASE]...]

The class RealKafka needs Java and Kafka's jars, so it runs only if it is named.
"""

import json
import subprocess
import sys
import tempfile
import unittest
import zipfile
from pathlib import Path

from harms import HARMS, Harm, Sign

PROGRAM = Path(sys.argv.pop(1)).resolve()
HERE = Path(__file__).resolve().parent
PYTHON = "/usr/bin/python3"  # Only this Python has Debian's packages.


class Column:
    """A target. Its subclasses get one case for each row."""

    def __init_subclass__(cls):
        super().__init_subclass__()
        for name, harm in HARMS.items():
            setattr(cls, "test_" + name.replace("-", "_"),
                    lambda self, name=name, harm=harm: self.check(name, harm))

    def arguments(self, name: str, harm: Harm, has_bug: bool) -> list[str]:
        raise NotImplementedError

    def sign(self, harm: Harm) -> Sign:
        return harm.sign

    def verdict(self, exit_code: int, command: str, *arguments: str) -> dict:
        with tempfile.TemporaryDirectory() as out:
            done = subprocess.run([PROGRAM, command, "--out", out, *arguments], cwd=HERE,
                                  stdin=subprocess.DEVNULL, capture_output=True, text=True)
            self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
            return json.loads(Path(out, "latest/verdict.json").read_text())

    def check(self, name: str, harm: Harm):
        guarantee, effect = self.sign(harm)
        for has_bug, status in (True, "violated"), (False, "held"):
            with self.subTest("the harm" if has_bug else "its twin"):
                verdict = self.verdict(int(has_bug), *self.arguments(name, harm, has_bug))
                self.assertEqual(verdict["result"], status)
                self.assertGreater(verdict["account"]["acknowledged"], 0)
                if guarantee:
                    statuses = {each["name"]: each["status"] for each in verdict["properties"]}
                    self.assertEqual(statuses[guarantee], status)
                if has_bug and effect:
                    self.assertIn(effect, verdict["effects"])


def plant(bug: str | None, has_bug: bool) -> list[str]:
    return ["--bug", bug] if bug and has_bug else []


def run(name: str) -> list[str]:
    return ["run", f"scenarios/{name}.toml", "--max-rerun-events", "0"]


class Model(Column, unittest.TestCase):
    def arguments(self, name, harm, has_bug):
        return [*run(name), *plant(harm.planted, has_bug)]


class ClientsOnly(Column, unittest.TestCase):
    def arguments(self, name, harm, has_bug):
        return [*run(name), *plant(harm.planted, has_bug), "--clients-only"]


class RealClient(Column, unittest.TestCase):
    def sign(self, harm):
        return harm.sign_with_real_client or harm.sign

    def arguments(self, name, harm, has_bug):
        return ["serve", f"scenarios/{name}.toml", *plant(harm.planted, has_bug),
                *(f"--set={each}" for each in harm.set_for_real_client), "--virtual-time",
                "--", PYTHON, "client.py", name]


class WithDatabase(Column, unittest.TestCase):
    def sign(self, harm):
        return harm.in_application.sign

    def arguments(self, name, harm, has_bug):
        cell = harm.in_application
        return ["serve", "scenarios/billing.toml", *plant(cell.planted, has_bug),
                "--set", f"fault=[{' '.join(cell.faults.split())}]", "--allow-commands",
                "--virtual-time", "--", PYTHON, "billing.py",
                *([cell.bug] if cell.bug and has_bug else [])]


class RealKafka(Column, unittest.TestCase):
    """The harms come from a copy of the release, whose first jar has the changed classes."""

    @classmethod
    def setUpClass(cls):
        sys.path.append(str(HERE.parent / "peers"))
        import kafka_jars
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.sound, cls.faulty = kafka_jars.jars(), folder / "libs"
        cls.faulty.mkdir()
        for jar in cls.sound.glob("*.jar"):
            (cls.faulty / jar.name).symlink_to(jar.resolve())
        subprocess.run(kafka_jars.java(HERE / "PlantBugs.java", folder), check=True)
        # Without dates, the jar is the same each time, and Assize can use its warm JVM again.
        with zipfile.ZipFile(cls.faulty / "0-planted-bugs.jar", "w") as jar:
            for file in sorted(folder.rglob("*.class")):
                jar.writestr(zipfile.ZipInfo(str(file.relative_to(folder))), file.read_bytes())

    def arguments(self, name, harm, has_bug):
        return [*run(name), "--on", f"kafka:{self.faulty if has_bug else self.sound}"]


if __name__ == "__main__":
    unittest.main(defaultTest=["Model", "ClientsOnly", "RealClient", "WithDatabase"])
