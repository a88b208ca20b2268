#!/usr/bin/env python3
"""A session waits for late outputs, and does not blame the application for the waits of others.

    waiting_test.py PROGRAM
"""

import os
import unittest
from unittest import mock

from services_test import Sessions
from serving import DEBIAN_PYTHON, PROGRAMS, assize, property_of, violated

OUTBOX = """
[[topic]]
name = "events"
[app]
identity = { events = "value" }
load = "sleep 5"
"""
DELIVERY = '[[app.delivery]]\nfrom = { command = "echo row-1" }\nto = "events"\n'
ONCE = DELIVERY + 'guarantee = "exactly-once"\n'
# It comes after the acknowledgement, and before the row is marked.
CRASH = '[[fault]]\ncrash = "app"\nat = "1200ms"\nfor = "1s"\n'
RELAY = """
topic = [{ name = "b" }, { name = "c" }]
producer = [{ topic = "b", rate = 1, records = 10, value = "v{n}" }]
[app]
identity = { b = "value", c = "value" }
delivery = [{ from = "b", to = "c", guarantee = "at-least-once" }]
"""
SENDS_ONE = """
import os, signal, time
from confluent_kafka import Producer
signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
producer.list_topics("b")
time.sleep(8)
producer.produce("b", "order")
producer.flush()
time.sleep(1e6)
"""


class LateOutputs(Sessions):
    options = ()

    def outbox(self, exit_code: int, scenario: str, *arguments, options=()) -> dict:
        return self.session(exit_code, OUTBOX + scenario, "--virtual-time", *options, "--",
                            DEBIAN_PYTHON, PROGRAMS / "leased_outbox.py", *arguments)

    def test_a_row_that_is_sent_again_when_its_lease_ends_is_a_duplicate(self):
        verdict = self.outbox(1, ONCE + 'within = "10m"\n' + CRASH, 30)
        self.assertEqual(violated(verdict), {"app.at-most-once"})

    def test_the_default_outlasts_a_lease_of_five_minutes(self):
        self.assertEqual(violated(self.outbox(1, ONCE + CRASH, 300)), {"app.at-most-once"})

    def test_the_time_also_counts_from_the_last_input_if_there_is_no_fault(self):
        verdict = self.outbox(1, ONCE + 'within = "40s"\n', 30, "forgets")
        self.assertEqual(violated(verdict), {"app.at-most-once"})

    def test_the_time_starts_again_with_each_fault(self):
        late = '[[fault]]\npause = "app"\nat = "25s"\nfor = "1s"\n[phases]\nfaults = "1m"\n'
        self.outbox(0, ONCE + 'within = "20s"\n' + CRASH, 30)
        self.outbox(1, ONCE + 'within = "20s"\n' + CRASH + late, 30)

    def test_a_session_that_ends_too_early_is_undecided_also_in_its_replay(self):
        verdict = self.outbox(2, ONCE + CRASH, 30, options=["--for", "20s"])
        self.assertIn("can be repeated for 360 s",
                      property_of(verdict, "app.at-most-once")["summary"])
        self.assertEqual(assize("replay", verdict["folder"]).returncode, 2)

    def test_a_result_is_compared_only_after_that_time(self):
        verdict = self.outbox(1, '[[app.result]]\nof = "events"\n' + CRASH, 100)
        self.assertEqual(violated(verdict), {"app.result"})

    def test_a_row_that_a_lease_only_delays_is_not_lost(self):
        # The crash comes before the only record.
        verdict = self.outbox(0, DELIVERY + 'guarantee = "at-least-once"\n' + CRASH, 200, "early",
                              options=["--allow", "unchecked"])
        self.assertEqual(verdict["deliveries"][0]["once"], 1)
        self.assertGreater(verdict["stats"]["virtual_ns"], 200 * 10**9)


class WaitsOfOthers(Sessions):
    options = ()

    def relay(self, exit_code: int, scenario: str, *settings) -> dict:
        verdict = self.session(exit_code, RELAY + scenario, "--virtual-time", "--",
                               DEBIAN_PYTHON, PROGRAMS / "correct_relay.py", *settings)
        self.assertGreater(verdict["stats"]["virtual_ns"], 80 * 10**9)
        return verdict

    def test_a_consumer_may_wait_for_the_session_of_its_predecessor(self):
        self.relay(0, '[[fault]]\ncrash = "app"\nat = "4s"\nfor = "1s"', "session.timeout.ms=90000")

    def test_a_consumer_may_wait_for_the_first_rebalance(self):
        self.relay(0, '[cluster.config]\n"group.initial.rebalance.delay.ms" = 90000')

    def test_a_consumer_may_wait_for_the_transaction_of_its_predecessor(self):
        with mock.patch.dict(os.environ, TRANSACTION_MS="120000"):
            self.relay(0, '[[fault]]\ncrash = "app"\nwhen = { request = "EndTxn", nth = 3 }\n'
                          'for = "1s"')

    def test_a_consumer_may_wait_for_a_fetch_with_a_minimum(self):
        self.relay(0, "", "fetch.min.bytes=100000", "fetch.wait.max.ms=90000",
                   "socket.timeout.ms=200000")

    def test_an_application_that_hangs_after_such_a_wait_is_still_stuck(self):
        hangs = (PROGRAMS / "correct_relay.py").read_text().replace(
            'subscribe(["b"])', 'subscribe(["b"], on_assign=lambda *_: time.sleep(1e6))')
        scenario = RELAY + '[cluster.config]\n"group.initial.rebalance.delay.ms" = 90000'
        verdict = self.session(1, scenario, "--virtual-time", "--", DEBIAN_PYTHON, "-c", hangs)
        self.assertIn("app.progress", violated(verdict))

    def test_an_application_that_hangs_after_its_library_has_fetched_everything_is_stuck(self):
        hangs = (PROGRAMS / "correct_relay.py").read_text().replace(
            "producer.flush()", "producer.flush(); record.value() == b'v3' and time.sleep(1e6)")
        verdict = self.session(1, RELAY.replace("rate = 1,", "rate = 1000,"), "--virtual-time",
                               "--", DEBIAN_PYTHON, "-c", hangs)
        self.assertIn("app.progress", violated(verdict))

    def test_the_time_of_the_setup_does_not_count(self):
        for seconds in 55, 150:
            self.session(0, f'topic = [{{ name = "b" }}]\n[app]\nsetup = "sleep {seconds}"\n'
                            'load = "sleep 12"\ncheck = "true"',
                         "--virtual-time", "--", DEBIAN_PYTHON, "-c", SENDS_ONE)
            self.assertNotRegex(self.done.stderr, "has sent no request|is idle")

    def test_a_setup_that_hangs_ends_the_session(self):
        self.session(4, '[app]\nsetup = "sleep 999"\ntimeout = "2s"', "--virtual-time", "--",
                     "true")
        self.assertIn("the setup did not end", self.done.stderr)


if __name__ == "__main__":
    unittest.main()
