#!/usr/bin/env python3
"""Hostile connections cost bounded memory, end with a fact, and harm no other client.

    hostile_test.py PROGRAM
"""

import collections
import contextlib
import random
import re
import resource
import select
import unittest
from pathlib import Path

from odd_requests import OddRequest
from own_client import API_VERSIONS, Client, batch, fetch, request, sized, write_to_leader
from serving import Server, ServeTest, assize, violated

MIB = 1 << 20
UNDECIDED = 2  # The exit code after requests whose API or version is not supported.


class Hostile(ServeTest):
    def assert_unharmed(self, server: Server, *facts: str, exit_code: int = 0):
        write_to_leader(server.ports, batch(b"still there"))
        status = Path(f"/proc/{server.process.pid}/status").read_text()
        self.assertLess(int(re.search(r"VmHWM:\s+(\d+) kB", status)[1]) * 1024, 800 * MIB)
        verdict = server.stop(exit_code)
        self.assertEqual(violated(verdict), set())
        self.assert_replays(server, verdict)
        events = assize("log", server.run).stdout
        self.assertEqual([fact for fact in facts if fact not in events], [])

    def test_garbage_and_impossible_sizes_end_their_connections(self):
        server = self.serve(self.scenario())
        for data in (b"GET / HTTP/1.1\r\n", b"\x7f\xff\xff\xff", b"\x80\0\0\0", sized(b""),
                     sized(b"\xff" * 50), request(0, 3, b"\1"), request(1, 99)):
            with Client(server.ports[0]) as client:
                client.sendall(data)
                client.wait_for_end()
        with Client(server.ports[0]) as client:
            client.sendall(fetch(0)[:20])
        self.assert_unharmed(server, "bad_size", "half_frame", "bad_header", "bad_body")

    def test_random_requests_of_all_apis_do_no_harm(self):
        server = self.serve(self.scenario(), "--speed", 20)
        draw = random.Random(1)
        for _ in range(2000):
            body = bytes(draw.choices(b"\0\0\0\0\1\1\2\2a\xff", k=draw.randrange(60)))
            name = draw.choice([b"", b"broker-1", b"reader-1", b"\xff/ \n", b"x" * 1000])
            with contextlib.suppress(ConnectionError), Client(draw.choice(server.ports)) as client:
                client.sendall(request(draw.randrange(70), draw.randrange(8), body, name))
        self.assert_unharmed(server, exit_code=UNDECIDED)

    def test_well_formed_requests_with_extreme_values_crash_nothing(self):
        server = self.serve(self.scenario(), "--speed", 20,
                            "--allow", "lost,skipped,torn,wrong,stuck,failed-sends")
        draw = random.Random(1)
        for _ in range(4000):
            frame = OddRequest(draw).frame
            with contextlib.suppress(OSError), Client(draw.choice(server.ports)) as client:
                client.settimeout(0.02)
                client.ask(frame)
        self.assert_replays(server, server.stop(UNDECIDED))

    def test_large_frames_that_never_end_share_a_limit(self):
        server = self.serve(self.scenario())
        start = (100 * MIB).to_bytes(4) + bytes(60 * MIB)
        for _ in range(16):
            with contextlib.suppress(ConnectionError):
                self.enterContext(Client(server.ports[0])).sendall(start)
        self.assert_unharmed(server, "too_many_bytes")

    def test_10000_silent_connections_do_not_displace_a_client(self):
        _, files = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (files, files))
        server = self.serve(self.scenario())
        good = self.enterContext(Client(server.ports[0]))
        silent = collections.deque()
        for number in range(10000):
            if number % 100 == 0:
                good.ask(request(API_VERSIONS, 0))
            silent.append(self.enterContext(Client(server.ports[0])))
            if len(silent) > min(2000, files - 50):
                with silent.popleft() as oldest:
                    oldest.wait_for_end()
        self.assert_unharmed(server, "too_many_connections")

    def test_a_client_that_never_reads_is_dropped_when_it_is_idle(self):
        records = batch(bytes(200_000))
        server = self.serve(self.scenario(), "--set", "cluster.config.connections.max.idle.ms=3000")
        write_to_leader(server.ports, records)
        with Client(server.ports[0]) as client, contextlib.suppress(ConnectionError):
            client.sendall(fetch(0) * 10000)
            end = select.poll()
            end.register(client, select.POLLRDHUP)
            end.poll()
        self.assert_unharmed(server, "not_reading")


if __name__ == "__main__":
    unittest.main()
