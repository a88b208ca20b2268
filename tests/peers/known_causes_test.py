"""Known causes are recognized from the logs of real nodes. The first argument is the program."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
HUNTS = Path(__file__).resolve().parents[2] / "docs/findings/hunts"


class KnownCausesTest(unittest.TestCase):
    def causes_of_first_violation(self, scenario: str) -> set:
        """Tries seeds until one has a violation, because the result depends on the machine."""
        folder = self.enterContext(tempfile.TemporaryDirectory())
        for seed in range(1, 25):
            done = subprocess.run([PROGRAM, "run", HUNTS / f"{scenario}.toml", "--on=kafka:4.4.0",
                                   f"--seed={seed}", "--json"], cwd=folder, capture_output=True,
                                  text=True, check=False)
            self.assertIn(done.returncode, (0, 1, 2), done.stderr)
            violated = [each for each in json.loads(done.stdout)["properties"]
                        if each["status"] == "violated" and each["name"] in (
                            "liveness.cluster-recovers", "replication.log-matching")]
            if violated:
                self.assertTrue(all(each.get("caveat") for each in violated), violated)
                return {name for each in violated for name in each["caveats"]}
        return set()

    def test_a_broker_that_cannot_start(self):
        self.assertIn("no-start-after-power-loss",
                      self.causes_of_first_violation("no_start_after_power_loss"))

    def test_a_coordinator_that_writes_before_its_registration(self):
        self.assertIn("restarted-coordinator-writes",
                      self.causes_of_first_violation("restarted_coordinator_writes"))

    def test_a_controller_whose_clock_jumps_back(self):
        self.assertIn("clock-jump", self.causes_of_first_violation("controller_clock_jumps_back"))

    def test_a_java_producer_whose_clock_jumps_ahead(self):
        done = subprocess.run(
            [PROGRAM, "run", "exactly_once_pipeline", "--clients=java:4.4.0", "--json",
             '--set=fault=[{at="1s",clock_jump={target="accounting-1",by="2h"}}]'],
            cwd=self.enterContext(tempfile.TemporaryDirectory()), capture_output=True, text=True,
            check=False)
        self.assertIn("clock-jump", [each.get("caveat")
                                     for each in json.loads(done.stdout)["properties"]])


if __name__ == "__main__":
    unittest.main()
