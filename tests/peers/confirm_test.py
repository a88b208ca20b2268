#!/usr/bin/env python3
"""`assize confirm` shows a known bug on a real Kafka, through the command of the measurements.

    confirm_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import confirmed_runs
import kafka_jars

PROGRAM = Path(sys.argv.pop(1)).resolve()
SCRIPT = Path(__file__).with_name("fidelity.py")
CAVEAT = "producer-snapshot-keeps-one-batch"


class KnownBug(unittest.TestCase):
    def test_kafka_writes_duplicates_after_a_restart_but_not_in_the_control_run(self):
        with tempfile.TemporaryDirectory() as scratch:
            confirmed = Path(scratch, "confirmed.toml")
            subprocess.run([sys.executable, "-B", SCRIPT, "findings", CAVEAT,
                            "--attempts=2", "-j2", "--on", f"kafka:{kafka_jars.jars()}",
                            "--program", PROGRAM, "--out", scratch, "--confirmed", confirmed],
                           check=True)
            result = json.loads(Path(scratch, "findings", CAVEAT, "kafka.json").read_bytes())
            self.assertEqual(result["status"], 0, result)
            found = result["output"]
            self.assertEqual(found["versions"]["kafka"], kafka_jars.VERSION)
            self.assertEqual(found["control"]["summary"], "no guarantee is violated")
            self.assertEqual(found["control"]["seed"], found["seed"])
            self.assertEqual(found["replayable"], found["clock"] == "virtual")
            if found["replayable"]:
                self.assertEqual(found["cold_attempts"][-1]["outcome"], "shown")
            shown = f"with seed {found['seed']}" if found["replayable"] else "in 1 of [12] attempts"
            run = confirmed_runs.read(confirmed)[CAVEAT]
            self.assertRegex(run.result(), f"{shown}; the control run held")
            self.assertEqual(run.kafka, kafka_jars.VERSION)
            report = " ".join(Path(found["folder"], "README.md").read_text("utf-8").split())
            for part in ("was written twice", "exactly one copy of each message",
                         "5 (incoming seq. number)", "| yes | step 1 |",
                         "| no | a crash instead of a clean shutdown in step 3 |",
                         "Three replicas prevent it"):
                self.assertIn(part, report)
            has_java = found["clock"] == "virtual"
            self.assertEqual(found["versions"]["clients"], kafka_jars.VERSION if has_java else None)
            self.assertEqual(run.clients, f"java:{kafka_jars.VERSION}" if has_java else "model")
            self.assertEqual("ProducerId set to 0 with epoch 1" in report, has_java)
            self.assertEqual("the clients were models" in report, not has_java)
            log = Path(found["folder"], found["attempts"][-1]["run"], "nodes/broker-1.log")
            self.assertEqual(log.read_text("utf-8").count("Kafka Server started"), 2)


if __name__ == "__main__":
    unittest.main()
