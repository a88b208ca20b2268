#!/usr/bin/env python3
"""Real clients get errors on demand, and faults of the network single out one client.id.

    errors_test.py PROGRAM
"""

import select
import struct
import unittest

from own_client import (API_VERSIONS, ORDERS_0, Client, batch, fetch, produce, request,
                        write_to_leader)
from serving import DEBIAN_PYTHON, IDLE_FAULT, PROGRAMS, ServeTest, assize, violated

NOT_LEADER_OR_FOLLOWER, FETCH_SESSION_ID_NOT_FOUND = 6, 70


def error(api: str, name: str, keys: str) -> str:
    return (f'[[fault]]\nat = "0s"\n'
            f'message = {{ api = "{api}", fate = "error", error = "{name}", {keys} }}\n')


class Errors(ServeTest):
    def begin(self, server, **fault) -> str:
        return f"/api/faults/{server.api('POST', '/api/faults', fault)['id']}"

    def test_confluent_kafka_gets_each_error_and_is_not_accused(self):
        server = self.serve(self.scenario(
            error("CreateTopics", "POLICY_VIOLATION", "count = 1")
            + error("Produce", "INVALID_RECORD", 'client_id = "refused"')
            + error("Produce", "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                    'client_id = "retries", side = "response", count = 2')
            + error("Fetch", "NOT_LEADER_OR_FOLLOWER", 'partition = "orders-0", nth = 1')
            + error("OffsetCommit", "REBALANCE_IN_PROGRESS", "count = 2")),
            "--strict", "--for", "60s", "--", DEBIAN_PYTHON, PROGRAMS / "meets_errors.py")
        verdict = server.verdict()
        self.assertIn("all as expected", server.said)
        self.assertNotIn("never fired", str(verdict))
        self.assertEqual(violated(verdict), set())
        self.assertEqual(verdict["stats"]["records_acked"], 2)
        self.assert_replays(server, verdict)
        assize("replay", server.run, "--as-plan", self.folder / "alone.toml")
        self.assertRegex((self.folder / "alone.toml").read_text(), '"client.id" = "refused"')

    def test_an_error_keeps_its_place_among_the_responses_and_closes_with_acks_0(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"first"))
        message = {"api": "Produce", "fate": "error", "error": "NOT_LEADER_OR_FOLLOWER"}
        self.begin(server, message=message | {"nth": 2, "topic": "orders"})
        with Client(server.ports[0]) as client:
            client.sendall(b"".join(produce(batch(value)) for value in (b"a", b"b", b"c")))
            results = [struct.unpack_from(">hq", client.response(), len(ORDERS_0)) for _ in "abc"]
            self.assertEqual(results, [(0, 1), (NOT_LEADER_OR_FOLLOWER, -1), (0, 2)])
            self.begin(server, message=message | {"count": 1})
            client.sendall(produce(batch(b"d"), acks=0))
            client.wait_for_end()
        self.assertEqual(write_to_leader(server.ports, batch(b"last")), 3)
        self.assert_replays(server, server.stop(1))  # The record with acks=0 is lost.

    def test_requests_are_watched_only_while_a_fault_needs_their_responses(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"first"))
        message = {"api": "Produce", "side": "response"}
        self.begin(server, message=message | {"fate": "error", "error": "INVALID_RECORD", "nth": 9})
        for _ in range(2):
            drop = self.begin(server, message=message | {"fate": "drop", "topic": "orders"})
            with Client(server.ports[0]) as client:
                client.sendall(produce(batch(b"a"), acks=0) + produce(batch(b"b")))
                client.wait_for_end()
            self.assertEqual(server.api("GET", drop)["hits"], 1)
            server.api("DELETE", drop)
        self.assert_replays(server, server.stop(IDLE_FAULT))  # There was no ninth response.
        self.assertEqual(assize("log", server.run).stdout.count("match responses to their"), 2)

    def test_an_error_reaches_a_partition_that_only_the_fetch_session_names(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"first"))
        with Client(server.ports[0]) as client:
            session, = struct.unpack_from(">i", client.ask(fetch(1, epoch=0)), 6)
            fault = self.begin(server, message={"api": "Fetch", "fate": "error", "count": 1,
                                                "error": "NOT_LEADER_OR_FOLLOWER",
                                                "partition": "orders-0"})
            self.assertEqual(struct.unpack_from(">h", client.ask(fetch(None, session, 1)), 4),
                             (FETCH_SESSION_ID_NOT_FOUND,))
            full = client.ask(fetch(1, epoch=0))
            self.assertEqual(struct.unpack_from(">h", full, 10 + len(ORDERS_0)),
                             (NOT_LEADER_OR_FOLLOWER,))
            self.assertEqual(server.api("GET", fault)["hits"], 1)
            self.assertNotEqual(struct.unpack_from(">i", client.ask(fetch(1, epoch=0)), 6), (0,))

    def test_a_fault_ends_when_its_count_is_used_up_and_no_message_waits(self):
        server = self.serve(self.scenario(), "--speed", 10)
        message = {"api": "Fetch", "from": "broker-2", "count": 1}
        for more in ({"fate": "error", "error": "NOT_LEADER_OR_FOLLOWER"},
                     {"fate": "delay", "by": "1s"}, {"fate": "hold"}):
            path = self.begin(server, message=message | more, **{"for": "1h"})
            until = {"fault": int(path.rsplit("/", 1)[1]), "hits": 1}
            if more["fate"] != "hold":
                until["state"] = "over"
            server.api("POST", "/api/wait", {"until": until})
        _, delayed, held = server.api("GET", "/api/faults")
        self.assertGreaterEqual(delayed["ended_ns"] - delayed["began_ns"], 10**9)
        self.assertEqual(held["state"], "active")
        verdict = server.stop()
        self.assertEqual(str(verdict).count("instead of"), 1)
        self.assert_replays(server, verdict)

    def test_a_cut_of_a_client_id_that_nobody_uses_has_no_hits(self):
        server = self.serve(self.scenario())
        with Client(server.ports[0]) as client:
            client.ask(request(API_VERSIONS, 0, client=b"east"))
        names = "client(east)", "client(typo)"
        for name in names:
            self.begin(server, cut={"from": name, "to": "broker-1", "one_way": True})
        self.assertEqual([each["hits"] for each in server.api("GET", "/api/faults")], [1, 0])
        self.assertEqual(server.api("GET", "/api/cluster")["blocked_links"],
                         [{"from": name, "to": "broker-1", "state": "cut"} for name in names])
        [idle] = [each for each in server.stop(IDLE_FAULT)["notes"] if "never fired" in each]
        self.assertIn("fault 2 (cut) never fired: no request has come from client(typo)", idle)

    def test_a_fault_of_the_network_hits_old_and_new_connections_of_one_client_id(self):
        server = self.serve(self.scenario())
        east, west = (request(API_VERSIONS, 0, client=name) for name in (b"east", b"west"))
        old, other = (self.enterContext(Client(server.ports[0])) for _ in range(2))
        old.ask(east)
        other.ask(west)
        sides = {"from": ["client(east)"], "to": ["brokers"]}
        for action in ({"cut": sides}, {"stall": sides},
                       {"partition": {"groups": [["client(east)"], ["brokers"]]}}):
            fault = self.begin(server, **action)
            with Client(server.ports[1]) as new:
                old.sendall(east)
                new.sendall(east)
                for _ in range(20):
                    other.ask(west)
                self.assertEqual(select.select([old, new], [], [], 0)[0], [], action)
                server.api("DELETE", fault)
                self.assertEqual(old.response(), new.response())

        # It would take minutes to send that request, and the other client does not wait behind it.
        self.begin(server, slow_link=sides | {"bandwidth_divisor": 1000000})
        old.sendall(request(API_VERSIONS, 0, bytes(1 << 19), b"east"))
        for _ in range(20):
            other.ask(west)
        self.begin(server, reset=sides)
        old.wait_for_end()
        other.ask(west)
        self.assert_replays(server, server.stop())


if __name__ == "__main__":
    unittest.main()
