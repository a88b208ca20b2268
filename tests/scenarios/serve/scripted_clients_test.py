#!/usr/bin/env python3
"""Verdicts on clients that send an exact sequence of requests: transactions that end without an
EndTxn, and requests in versions that are old or not supported.

    scripted_clients_test.py PROGRAM
"""

import struct
import time
import unittest

from own_client import (API_VERSIONS, FETCH, NOW_MS, ORDERS_0, PRODUCE, Client, batch, crc32c,
                        produce, request, sized, uvarint, write_to_leader)
from serving import Server, ServeTest, assize, property_of, violated

LIST_OFFSETS, FIND_COORDINATOR, INIT_PRODUCER_ID, ADD_PARTITIONS, END_TXN = 2, 10, 22, 24, 26
SHARE_GROUP_HEARTBEAT = 76
MESSAGE_TOO_LARGE, UNSUPPORTED_VERSION = 10, 35
LATEST, EARLIEST = -1, -2
TOO_LARGE = bytes(2000)

ONE_BROKER = """
[cluster]
brokers = 1
{}
[cluster.config]
"transaction.state.log.num.partitions" = 1
"transaction.state.log.replication.factor" = 1
"transaction.state.log.min.isr" = 1
[[topic]]
name = "orders"
partitions = 2
replication_factor = 1
config = {{ "max.message.bytes" = 1000 }}
[phases]
warm_up = "0s"
faults = "1h"
"""


def compact(data: bytes) -> bytes:
    return uvarint(len(data) + 1) + data


def list_offsets_v0(timestamp: int, most: int = 1, client: bytes = b"own") -> bytes:
    body = struct.pack(">i", -1) + ORDERS_0 + struct.pack(">qi", timestamp, most)
    return request(LIST_OFFSETS, 0, body, client)


class Transactional:
    """A producer for the topic orders, with the requests of transaction.version 2 or 1."""

    def __init__(self, client: Client, version: int = 2):
        self.client, self.version = client, version
        while True:
            client.ask(request(FIND_COORDINATOR, 1, sized(b"t", ">h") + b"\1"))
            response = client.ask(request(INIT_PRODUCER_ID, 0,
                                          sized(b"t", ">h") + struct.pack(">i", 60000)))
            error, *self.producer = struct.unpack_from(">hqh", response, 4)
            if not error:
                return
            time.sleep(0.02)

    def write(self, *batches: tuple[int, int, list[bytes]]) -> list[int]:
        """Sends (partition, sequence, values) in one request, and returns the errors."""
        producer = struct.pack(">qh", *self.producer)
        if self.version == 1:
            partitions = struct.pack(">ih6siii", 1, 6, b"orders", 2, 0, 1)
            self.client.ask(request(ADD_PARTITIONS, 0, sized(b"t", ">h") + producer + partitions))
        body = b"\0" + compact(b"t") + struct.pack(">hi", -1, 30000) + b"\2" + compact(b"orders")
        body += uvarint(len(batches) + 1)
        for partition, sequence, values in batches:
            plain = batch(*values, sequence=sequence)
            checked = b"\0\x10" + plain[23:43] + producer + plain[53:]
            records = plain[:17] + struct.pack(">I", crc32c(checked)) + checked
            body += struct.pack(">i", partition) + compact(records) + b"\0"
        response = self.client.ask(request(PRODUCE, 10 + self.version, body + b"\0\0"))
        errors, at = {}, 10
        for _ in batches:
            partition, errors[partition] = struct.unpack_from(">ih", response, at)
            at += 32 + max(0, response[at + 31] - 1) + 1
        return [errors[each[0]] for each in batches]

    def commit(self):
        body = b"\0" + compact(b"t") + struct.pack(">qh?", *self.producer, True) + b"\0"
        response = self.client.ask(request(END_TXN, 3 + self.version, body))
        assert response[5:7] == bytes(2), response


class ScriptedTest(ServeTest):
    def one_broker(self, mode: str = "controllers = 1", *options) -> Server:
        path = self.folder / "one.toml"
        path.write_text(ONE_BROKER.format(mode))
        return self.serve(path, *options)


class Transactions(ScriptedTest):
    def verdict_after(self, *requests, version: int = 2, exit_code: int = 0) -> dict:
        """Commits after some Produce requests. Only batches with TOO_LARGE are rejected."""
        server = self.one_broker()
        producer = Transactional(self.enterContext(Client(server.ports[0])), version)
        for batches in requests:
            self.assertEqual(producer.write(*batches),
                             [MESSAGE_TOO_LARGE * (TOO_LARGE in each[2]) for each in batches])
        producer.commit()
        verdict = server.stop(exit_code)
        self.assert_replays(server, verdict)
        return verdict

    def assert_whole(self, *requests):
        verdict = self.verdict_after(*requests)
        self.assertEqual(violated(verdict), set())
        self.assertEqual(property_of(verdict, "atomicity.transaction")["status"], "held")

    def assert_torn(self, *requests, version: int = 2):
        verdict = self.verdict_after(*requests, version=version, exit_code=1)
        self.assertIn("atomicity.transaction", violated(verdict))

    def test_a_transaction_whose_first_batch_is_rejected_can_end_without_end_txn(self):
        self.assert_whole([(0, 0, [TOO_LARGE])], [(0, 0, [b"a"])])

    def test_the_next_transaction_can_repeat_some_of_its_records(self):
        self.assert_whole([(0, 0, [b"a", b"b", TOO_LARGE])], [(0, 0, [b"a", b"b", b"c"])])

    def test_several_transactions_can_end_so_and_the_next_can_use_another_partition(self):
        self.assert_whole([(0, 0, [TOO_LARGE]), (1, 0, [TOO_LARGE])], [(0, 0, [b"a", TOO_LARGE])],
                          [(1, 0, [b"b"])])

    def test_a_commit_without_a_batch_that_was_rejected_after_an_acknowledgement_is_torn(self):
        self.assert_torn([(0, 0, [b"a"])], [(1, 0, [TOO_LARGE])])

    def test_a_commit_of_one_of_two_batches_of_a_request_is_torn(self):
        self.assert_torn([(0, 0, [TOO_LARGE]), (1, 0, [b"a"])])

    def test_a_rejected_batch_that_is_sent_again_belongs_to_the_transaction(self):
        self.assert_torn([(0, 0, [TOO_LARGE])], [(1, 0, [b"a"])], [(0, 0, [TOO_LARGE])])

    def test_a_client_that_has_added_partitions_cannot_abort_without_end_txn(self):
        self.assert_torn([(0, 0, [TOO_LARGE])], [(1, 0, [b"a"])], version=1)


class Versions(ScriptedTest):
    def send_until_closed(self, server: Server, frame: bytes):
        with Client(server.ports[0]) as client:
            client.sendall(frame)
            client.wait_for_end()

    def test_a_rejected_client_is_named_at_once_and_leaves_the_result_undecided(self):
        # The broker also rejects a request with acks=0, whose record is then lost.
        server = self.one_broker("controllers = 1", "--allow", "lost")
        write_to_leader(server.ports, batch(b"a"))
        unacknowledged = struct.pack(">hi", 0, 30000) + ORDERS_0 + sized(batch(b"b"))
        cases = {
            'the client "burrow" sent ListOffsets v0, and the brokers do not support that version':
                list_offsets_v0(LATEST, client=b"burrow"),
            'the client "sh" sent ShareGroupHeartbeat v1, and the brokers do not support that API':
                request(SHARE_GROUP_HEARTBEAT, 1, b"\0", b"sh"),
            'the client "old" sent Produce v2, and the brokers do not support that version':
                request(PRODUCE, 2, unacknowledged, b"old"),
            'the client "a\\x1b" sent Fetch v0, and the brokers do not support that version':
                request(FETCH, 0, client=b"a\x1b"),
        }
        for sentence, frame in cases.items():
            for _ in range(2):
                self.send_until_closed(server, frame)
            self.assertEqual(server.wait_for("rejected: "), f"rejected: {sentence}\n")
        live = server.api("GET", "/api/verdict")
        self.assertEqual((live["result"], live["exit_code"]), ("undecided", 2))

        verdict = server.stop(2)
        understood = property_of(verdict, "client.understood")
        self.assertEqual((verdict["result"], understood["status"], understood["cases"]),
                         ("undecided", "undecided", 4))
        self.assertEqual(set(understood["observed"].split("; ")), set(cases))
        self.assert_replays(server, verdict)
        page = " ".join(assize("replay", server.run, "--allow", "lost").stdout.split())
        self.assertIn("The result is undecided", page)
        self.assertIn(next(iter(cases)), page)

    def test_a_client_that_probes_and_then_finds_a_version_is_not_rejected(self):
        server = self.one_broker()
        self.send_until_closed(server, request(PRODUCE, 99, b"\0"))
        with Client(server.ports[0]) as client:
            probe = client.ask(request(API_VERSIONS, 99, b"\0"))
            self.assertEqual(int.from_bytes(probe[:2]), UNSUPPORTED_VERSION)
            client.ask(produce(batch(b"a")))
        self.assertEqual(server.stop()["result"], "held")
        self.assertNotIn("ApiVersions", server.said)

    def test_other_requests_and_other_clients_do_not_make_up_for_a_rejection(self):
        server = self.one_broker()
        self.send_until_closed(server, request(FETCH, 0))
        self.send_until_closed(server, request(PRODUCE, 2, client=b"old"))
        write_to_leader(server.ports, batch(b"a"))
        self.assertEqual(property_of(server.stop(2), "client.understood")["cases"], 2)

    def test_list_offsets_v0_returns_the_starts_of_segments_with_zookeeper(self):
        server = self.one_broker("zookeepers = 1")
        client = self.enterContext(Client(server.ports[0]))

        def offsets(timestamp: int, most: int = 1) -> list[int] | int:
            response = client.ask(list_offsets_v0(timestamp, most))
            error, count = struct.unpack_from(">hi", response, len(ORDERS_0))
            return error or list(struct.unpack_from(f">{count}q", response, len(ORDERS_0) + 6))

        self.assertEqual(offsets(LATEST, 5), [0])
        write_to_leader(server.ports, batch(b"a", b"b", b"c"))
        self.assertEqual([offsets(LATEST), offsets(LATEST, 5), offsets(LATEST, 0)],
                         [[3], [3, 0], []])
        self.assertEqual(offsets(EARLIEST, 5), [0])
        self.assertEqual([offsets(1000, 5), offsets(2 * NOW_MS, 5)], [[], [3, 0]])
        self.assertEqual(offsets(-3), UNSUPPORTED_VERSION)
        self.assertEqual(server.stop()["result"], "held")


if __name__ == "__main__":
    unittest.main()
