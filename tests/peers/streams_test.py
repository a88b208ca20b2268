#!/usr/bin/env python3
"""A program of Kafka Streams is judged by the identity of its records alone.

    streams_test.py PROGRAM
"""

import subprocess
import unittest

from kafka_jars import HERE, jars, java, need
from serving import ServeTest, own_count, property_of


class Streams(ServeTest):
    def session(self, guarantee: str, *kills: str):
        """Kills the program at each of these messages, and starts it again."""
        if not any(jars().glob("kafka-streams-*.jar")):
            self.fail(f"{jars()} has no jar of kafka-streams")
        subprocess.run([need("javac"), "-cp", f"{jars()}/*", "-d", self.folder,
                        HERE / "Invoicing.java"], check=True)
        scenario = self.folder / "streams.toml"
        scenario.write_text((HERE / "streams.toml").read_text() + "".join(
            f'[[fault]]\ncrash = "app"\nfor = "1s"\nwhen = {{ {each} }}\n' for each in kills))
        return self.serve(scenario, "--", *java(
            "-cp", f"{jars()}/*:{self.folder}", f"-Djava.io.tmpdir={self.folder}", "Invoicing",
            guarantee, self.folder / "state"))

    def test_exactly_once_v2_holds_while_it_is_killed_and_brokers_crash(self):
        server = self.session("exactly_once_v2", 'request = "EndTxn"',
                              'response = "EndTxn", nth = 2')
        verdict = server.verdict()
        self.assertEqual(own_count(server.run), {"orders": 600, "missing": 0, "repeated": 0})
        self.assertEqual((verdict["stats"]["faults"], verdict["deliveries"][0]["once"]), (4, 600))
        for name in "app.at-least-once", "app.at-most-once":
            self.assertEqual(property_of(verdict, name)["status"], "held")
        self.assert_replays(server, verdict)

    def test_at_least_once_is_reported_as_duplicating(self):
        server = self.session("at_least_once", 'request = "OffsetCommit"')
        verdict = server.verdict(exit_code=1)
        own = own_count(server.run)
        self.assertGreater(own["repeated"], 0)
        self.assertEqual(property_of(verdict, "app.at-most-once")["cases"], own["repeated"])
        self.assertEqual(own["missing"], 0)
        self.assertEqual(property_of(verdict, "app.at-least-once")["status"], "held")


if __name__ == "__main__":
    unittest.main()
