#!/usr/bin/env python3
"""An application must keep its place in its group, and must not wait for a broker that is down.

    progress_test.py PROGRAM
"""

import sys
import unittest

from app_test import OWN_CLIENT
from serving import PROGRAMS, ServeTest, property_of

ONE_BROKER = """
[cluster]
brokers = 1
[cluster.config]
"group.initial.rebalance.delay.ms" = 0
"offsets.topic.replication.factor" = 1
"offsets.topic.num.partitions" = 1
[[topic]]
name = "orders"
replication_factor = 1
[[producer]]
topic = "orders"
value = "last"
every = "1ms"
records = 2
[app]
timeout = "6s"
[[app.delivery]]
from = "orders"
group = "g"
guarantee = "at-least-once"
"""
WORK = "join 0", "read", "report"


class Progress(ServeTest):
    def check(self, *cases):
        """Each case has an exit code, a guarantee, a part of its summary, and the steps."""
        path = self.folder / "member.toml"
        path.write_text(ONE_BROKER)
        for code, name, summary, *steps in cases:
            server = self.serve(path, "--speed", 10, "--", sys.executable,
                                PROGRAMS / "scripted_member.py", *steps)
            verdict = server.verdict(code)
            self.assertIn(summary, property_of(verdict, name).get("summary") or "", steps)
            self.assertEqual("has caught up" in server.said, code == 0, steps)
            self.assert_replays(server, verdict)

    def test_a_member_that_the_group_has_removed_must_join_again(self):
        steps = *WORK, "expire"
        self.check((1, "app.progress", "dropped out of group g", *steps),
                   (0, "app.progress", "", *steps, "join 0", "commit"))

    def test_a_member_may_leave_only_a_group_that_has_finished(self):
        self.check((0, "app.progress", "", *WORK, "commit", "leave"),
                   (1, "app.progress", "left group g", "join 0", "read", "commit 1", "leave"))

    def test_each_partition_of_a_stable_group_needs_an_owner(self):
        steps = *WORK, "join"
        self.check((1, "app.progress", "orders-0 has no owner", *steps),
                   (0, "app.progress", "", *steps, "join 0", "commit"))

    def test_records_before_a_consumer_at_the_end_are_skipped_and_it_is_not_stuck(self):
        steps = "join 0", "skip", "report 1"
        self.check((1, "app.at-least-once", "never processed orders-0@0", *steps))

    def test_an_application_that_stores_its_offsets_elsewhere_catches_up(self):
        self.check((0, "app.progress", "", *WORK))

    def test_a_stall_counts_while_the_brokers_that_it_needs_are_available(self):
        program = OWN_CLIENT + "write(); print('written', flush=True); signal.pause()"
        for min_isr, is_stuck in (2, True), (3, False):
            scenario = self.scenario('[app]\ntimeout = "2s"\n[[fault]]\n'
                                     'when = { response = "Produce" }\ncrash = "broker-3"\n'
                                     'for = "80s"')
            scenario.write_text(scenario.read_text().replace('replicas" = 2',
                                                             f'replicas" = {min_isr}'))
            server = self.serve(scenario, "--speed", 10, "--", sys.executable, "-c", program)
            self.assertEqual(property_of(server.verdict(1), "app.progress")["status"], "violated")
            self.assertEqual(server.said.index("no progress") < server.said.index("Fault ended"),
                             is_stuck)

    def test_a_throttled_response_has_its_throttle_time(self):
        program = OWN_CLIENT + """
from own_client import fetch
with Client(ports[0]) as client:
    for _ in range(2): print(int.from_bytes(client.ask(fetch(0))[:4]), file=notes)"""
        scenario = self.scenario('[app]\n[[fault]]\nwhen = { request = "Fetch" }\nmessage = '
                                 '{ api = "Fetch", fate = "throttle", by = "700ms", count = 1 }')
        server = self.serve(scenario, "--", sys.executable, "-c", program)
        verdict = server.verdict()
        self.assertEqual((server.run / "app/1").read_text().split(), ["start", "700", "0"])
        self.assert_replays(server, verdict)


if __name__ == "__main__":
    unittest.main()
