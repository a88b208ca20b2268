"""Deletions and errors of real nodes. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from admin_session import CLUSTER, delete_in_each_way

PROGRAM = Path(sys.argv.pop(1)).resolve()
SCENARIOS = Path(__file__).resolve().parent / "deletions"


class Deletions(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_on(self, scenario: str, release: str, seed=1) -> subprocess.CompletedProcess:
        return subprocess.run([PROGRAM, "run", SCENARIOS / scenario, f"--on=kafka:{release}",
                               f"--seed={seed}", "--json", "--out", self.folder],
                              capture_output=True, text=True, check=False)

    def verdict(self, scenario: str, release: str, code: int) -> dict:
        done = self.run_on(scenario, release)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def assert_deleted_too_early(self, verdict: dict):
        results = {each["name"]: each for each in verdict["properties"]}
        lost = results["durability.acked-survives"]
        self.assertEqual((lost["status"], lost["promised"]), ("violated", True))
        self.assertRegex(lost["summary"], "deleted, although .* retention.ms=604800000")
        self.assertEqual(verdict["account"]["deleted"], 0)

    def test_an_early_deletion_fails_only_on_the_release_with_the_bug(self):
        self.assert_deleted_too_early(self.verdict("deleted_too_early.toml", "4.3.0", 1))
        self.verdict("deleted_too_early.toml", "4.4.0", 0)

    def test_random_faults_reveal_the_same_bug(self):
        """Which seeds meet the bug depends on the JDK and the machine."""
        for seed in range(1, 15):
            done = self.run_on("many_faults.toml", "4.3.0", seed)
            if done.returncode != 0:
                break
        self.assert_deleted_too_early(json.loads(done.stdout))

    def test_deletions_that_are_due_pass(self):
        for release in "4.3.0", "4.4.0":
            with self.subTest(release):
                verdict = self.verdict("due.toml", release, 0)
                self.assertGreater(verdict["account"]["deleted"], 200)
                log = (Path(verdict["folder"]) / "nodes/broker-1.log").read_text()
                for topic, reason in (("age", "retention time"), ("old", "retention time"),
                                      ("appended", "retention time"), ("size", "retention size"),
                                      ("altered", "retention time")):
                    self.assertRegex(log, f"partition={topic}-0.*Deleting segment.*{reason}")
                self.assertRegex(log, "cleaned log compacted-0")

    def test_a_real_client_may_delete_records_and_topics(self):
        scenario = self.folder / "served.toml"
        scenario.write_text(CLUSTER)
        verdict = delete_in_each_way(self, PROGRAM, scenario, "--on=kafka:4.4.0")
        self.assertEqual((verdict["account"]["deleted"], verdict["account"]["lost"]), (12, 0))


if __name__ == "__main__":
    unittest.main()
