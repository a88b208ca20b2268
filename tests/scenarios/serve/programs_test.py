#!/usr/bin/env python3
"""Programs of real client libraries work on `assize serve`, and are not accused.

    programs_test.py PROGRAM
"""

import unittest

from serving import (DEBIAN_PYTHON, PROGRAMS, ROOT, ServeTest, assize, go_program, property_of,
                     violated)


class Programs(ServeTest):
    def check(self, records: int, *command) -> dict:
        server = self.serve("--strict", "--for", "200s", "--", *command)
        verdict = server.verdict()
        self.assertNotIn("was stopped", str(verdict), server.said)
        self.assertEqual(violated(verdict), set())
        self.assertEqual(verdict["stats"]["records_acked"], records)
        self.assertGreaterEqual(verdict["stats"]["records_delivered"], records)
        self.assert_replays(server, verdict)
        plan = self.folder / "alone.toml"
        self.assertIn("like the session", assize("replay", server.run, "--as-plan", plan).stderr)
        return verdict

    def test_kafka_python_works(self):
        self.check(60, DEBIAN_PYTHON, PROGRAMS / "with_kafka_python.py")

    def test_confluent_kafka_works(self):
        verdict = self.check(64, DEBIAN_PYTHON, PROGRAMS / "with_confluent_kafka.py")
        self.assertEqual(property_of(verdict, "atomicity.transaction")["exposure"],
                         {"transactions": 2, "committed": 1, "aborted": 1})
        self.assertEqual(property_of(verdict, "isolation.read-committed")["status"], "held")

    def test_deleting_topics_and_committing_lower_offsets_are_no_faults(self):
        self.check(12, DEBIAN_PYTHON, PROGRAMS / "like_a_test_suite.py")

    def test_kcat_works(self):
        self.check(12, "bash", PROGRAMS / "with_kcat.sh")

    def test_sarama_works(self):
        self.check(60, go_program(PROGRAMS / "with_sarama.go", self.folder))

    def test_the_example_of_the_readme_loses_nothing_in_a_crash(self):
        server = self.serve("leader_crash", "--",
                            "python3", ROOT / "docs/examples/producer.py")
        verdict = server.verdict()
        self.assertIn("1000 of 1000 orders", server.said)
        self.assertIn("Fault started: crash broker-", server.said)
        self.assertGreaterEqual(verdict["stats"]["records_acked"], 1000)
        self.assertEqual(property_of(verdict, "durability.acked-survives")["status"], "held")
        self.assert_replays(server, verdict)


if __name__ == "__main__":
    unittest.main()
