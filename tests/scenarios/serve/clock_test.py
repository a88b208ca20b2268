#!/usr/bin/env python3
"""The clocks of a served cluster show the real date.

    clock_test.py PROGRAM
"""

import signal
import struct
import time
import unittest

from own_client import ORDERS_0, Client, batch, produce, write_to_leader
from serving import IDLE_FAULT, ServeTest

APPEND_TIME = "cluster.config.log.message.timestamp.type=LogAppendTime"


def seconds_ahead(client: Client) -> float:
    """Returns the broker's clock at an append minus the real time of the response."""
    append_ms = struct.unpack_from(">hqq", client.ask(produce(batch(b"x"))), len(ORDERS_0))[2]
    assert append_ms > 0
    return append_ms / 1000 - time.time()


class Clock(ServeTest):
    def test_the_clock_is_never_ahead_and_catches_up_after_a_stall(self):
        server = self.serve(self.scenario(), "--set", APPEND_TIME)
        write_to_leader(server.ports, batch(b"first"))
        with Client(server.ports[0]) as client:
            self.assertLess(seconds_ahead(client), 0.05)
            server.process.send_signal(signal.SIGSTOP)
            time.sleep(2.5)
            server.process.send_signal(signal.SIGCONT)
            while (ahead := seconds_ahead(client)) < -1.5:
                time.sleep(0.1)
            self.assertLess(ahead, 0.05)
        self.assertRegex(str(server.stop()), r"the cluster fell \d+ s behind real time.*timed out")

    def test_the_run_that_measures_the_start_ends_cleanly_with_a_fault_of_responses(self):
        fault = 'message = { api = "Produce", side = "response", fate = "drop" }'
        self.serve(self.scenario(f'[[fault]]\nat = "1s"\n{fault}')).stop(IDLE_FAULT)

    def test_the_clock_is_not_ahead_with_an_application(self):
        server = self.serve(self.scenario("[app]"), "--set", APPEND_TIME,
                            "--set", "cluster.controllers=3", "--", "sleep", 1000)  # A long start.
        write_to_leader(server.ports, batch(b"first"))
        with Client(server.ports[0]) as client:
            self.assertLess(seconds_ahead(client), 0.05)


if __name__ == "__main__":
    unittest.main()
