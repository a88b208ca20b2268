#!/usr/bin/env python3
"""One fault shows the bug of each program in docs/examples/applications, and spares its twin.

    examples_test.py PROGRAM
"""

import json
import unittest

from serving import DEBIAN_PYTHON, EXAMPLES, ServeTest, assize, own_count, property_of

CRASH = 'crash = "app"\nfor = "200ms"\n'
# The broker never sees these requests, and the client waits for its timeouts. librdkafka looks for
# expired records once a second, so its timeout of 1 s can take 2 s.
LOST_PRODUCE = ('when = { request = "Produce", nth = 10 }\n'
                'message = { api = "Produce", fate = "drop" }\nfor = "2500ms"\n')


class Examples(ServeTest):
    def check(self, name: str, fault: str, harm: str):
        """`harm` is "missing" or "repeated". Both programs run at the same time."""
        scenario = self.folder / f"{name}.toml"
        scenario.write_text((EXAMPLES / name / "scenario.toml").read_text()
                            + '[phases]\nwarm_up = "0s"\nfaults = "1h"\n[[fault]]\n' + fault)
        buggy, correct = (self.serve(scenario, "--", DEBIAN_PYTHON, EXAMPLES / name / program)
                          for program in ("buggy.py", "correct.py"))
        broken = {"missing": "app.at-least-once", "repeated": "app.at-most-once"}[harm]

        verdict = buggy.verdict(exit_code=1)
        own = self.assert_same_count(buggy, verdict)
        self.assertGreater(own[harm], 0)
        self.assertEqual(property_of(verdict, broken)["cases"], own[harm])

        verdict = correct.verdict()
        own = self.assert_same_count(correct, verdict)
        self.assertEqual((own[harm], own["missing"]), (0, 0))
        self.assertEqual(property_of(verdict, broken)["status"], "held")

    def assert_same_count(self, server, verdict: dict) -> dict:
        own, delivery = own_count(server.run), verdict["deliveries"][0]
        self.assertEqual(verdict["stats"]["faults"], 1)
        self.assertEqual(own, {"orders": delivery["records"], "missing": delivery["lost"],
                               "repeated": delivery["repeated"]})
        return own

    def test_a_commit_before_processing_skips_orders(self):
        self.check("commit_before_processing",
                   CRASH + 'when = { response = "OffsetCommit", nth = 3 }', "missing")

    def test_ignored_send_errors_lose_orders(self):
        self.check("ignored_send_errors", LOST_PRODUCE, "missing")

    def test_blind_resends_repeat_orders(self):
        self.check("blind_resends", LOST_PRODUCE, "repeated")

    def test_a_crash_without_a_flush_loses_orders(self):
        self.check("no_flush", CRASH + 'when = { request = "Produce" }', "missing")

    def test_offsets_outside_the_transaction_repeat_invoices(self):
        self.check("offsets_outside_transaction", CRASH + 'when = { response = "EndTxn", nth = 3 }',
                   "repeated")

    def test_a_commit_whose_response_a_crash_prevents_is_no_outage(self):
        folder = EXAMPLES / "offsets_outside_transaction"
        scenario = self.folder / "crash.toml"
        for nth in 1, 10:  # The last commit has no successor.
            scenario.write_text((folder / "scenario.toml").read_text() + "[[fault]]\n" + CRASH
                                + f'when = {{ response = "EndTxn", nth = {nth} }}')
            verdict = json.loads(assize("serve", scenario, "--json", "--out", self.folder / "out",
                                        "--virtual-time", "--", DEBIAN_PYTHON,
                                        folder / "correct.py").stdout)
            self.assertEqual(verdict["stats"]["faults"], 1)
            start, end = (verdict["account"].get("longest_write_outage") or {}).get(
                "span_ms", (0, 0))
            self.assertLess(end - start, 5000)


if __name__ == "__main__":
    unittest.main()
