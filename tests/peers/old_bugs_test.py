"""The checkers see six fixed bugs of Kafka in steered plans. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
SCENARIOS = Path(__file__).resolve().parent / "old_bugs"
# For each scenario, a release with the bug, the guarantee that it violates, and a part of the text.
BUGS = {
    "missing_topic_id": ("3.7.0", "liveness.cluster-recovers", "broker-1"),
    "torn_epoch_checkpoint": ("3.7.0", "liveness.cluster-recovers", "broker-1"),
    "retention_reset": ("3.7.0", "durability.acked-survives", "deleted, although"),
    "compacted_log_end": ("3.7.0", "replication.high-watermark", "ends at offset 4"),
    "group_deleted_in_transaction": ("4.0.0", "group.offsets-survive", "group p"),
    "move_waits_for_kept_replica": ("4.0.0", "liveness.cluster-recovers", "being reassigned"),
}


class OldBugs(unittest.TestCase):
    def verdict(self, name: str, release: str, code: int) -> dict:
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run([PROGRAM, "run", SCENARIOS / f"{name}.toml", "--json",
                                   f"--on=kafka:{release}", "--max-rerun-events=0",
                                   "--out", folder], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout[:2000] + done.stderr)
        return json.loads(done.stdout)

    def test_each_bug_violates_its_guarantee(self):
        for name, (release, guarantee, words) in BUGS.items():
            with self.subTest(name):
                found = {each["name"]: each["summary"]
                         for each in self.verdict(name, release, 1)["properties"]
                         if each["status"] == "violated"}
                self.assertIn(words, found.get(guarantee, ""), found)

    def test_the_newest_release_passes(self):
        for name in BUGS:
            with self.subTest(name):
                self.verdict(name, "4.4.0", 0)


if __name__ == "__main__":
    unittest.main()
