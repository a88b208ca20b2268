#!/usr/bin/env python3
"""Sessions with random faults and reconnects break no promise, and replay exactly.

    random_sessions_test.py PROGRAM
"""

import random
import shutil
import time
import unittest

from own_client import Client, batch, fetch, produce
from serving import ServeTest

FAULTS = """
[[random_faults]]
every = "700ms"
kinds = ["crash", "power_loss", "pause", "shut_down", "cut", "slow_link", "stall", "reset"]
targets = ["random broker"]
for = ["100ms", "2s"]
"""


def use(ports: list[int], draw: random.Random):
    """Writes and reads on many short connections, and leaves some before their responses."""
    sequence = 0
    for _ in range(30):
        time.sleep(0.002)
        try:
            with Client(draw.choice(ports)) as client:
                client.settimeout(0.01)
                if client.write(batch(b"once", b"once", sequence=sequence)) is not None:
                    sequence += 2
                    client.write(batch(b"same"), draw.choice([1, -1]))
                    client.ask(fetch(draw.randrange(sequence)))
                    client.sendall(produce(batch(b"same"), draw.choice([0, 1, -1])))
        except OSError:
            pass


class RandomSessions(ServeTest):
    def test_each_of_100_sessions_replays_to_its_hash(self):
        totals = {"faults": 0, "records_acked": 0, "records_delivered": 0}
        for seed in range(100):
            with self.subTest(seed=seed):
                server = self.serve(self.scenario(FAULTS), "--seed", seed, "--speed", 30,
                                    "--set", "phases.faults=4s", "--allow", "lost,failed-sends")
                use(server.ports, random.Random(seed))
                verdict = server.stop()
                self.assert_replays(server, verdict)
                shutil.rmtree(server.run)
                for key in totals:
                    totals[key] += verdict["stats"][key]
        self.assertTrue(all(totals.values()), totals)


if __name__ == "__main__":
    unittest.main()
