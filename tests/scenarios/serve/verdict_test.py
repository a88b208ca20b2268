#!/usr/bin/env python3
"""The verdict about a real client is true, even if all its records are equal.
ASSIZE_REWRITE=1 records the session in recorded/ anew, after a change of the trace that is meant.

    verdict_test.py PROGRAM
"""

import json
import os
import shutil
import struct
import time
import unittest

from own_client import (API_VERSIONS, DELETE_TOPICS, Client, batch, fetch, produce, request,
                        write_to_leader)
from serving import HERE, Server, ServeTest, assize, property_of, violated

SURVIVES = "durability.acked-survives"
RECORDED = HERE / "recorded"

# The leader is cut off while it writes its first batch, and crashes soon after.
LOSS = """
[[fault]]
when = { event = "batch_appended", partition = "orders-0" }
cut = { from = ["broker-1"], to = ["broker-2", "broker-3"] }
[[fault]]
when = { event = "batch_appended", partition = "orders-0" }
then = "100ms"
crash = "broker-1"
"""

# The response for the first batch never arrives.
NO_RESPONSE = """
[[fault]]
when = { event = "batch_appended", partition = "orders-0" }
reset = { from = ["clients"], to = ["brokers"] }
"""

FOLLOWERS = ["broker-2", "broker-3"]


def timeline_until(server: Server, holds, after: int = 0) -> dict:
    while not holds(now := server.api("GET", f"/api/timeline?after={after}")):
        time.sleep(0.02)
    return now


class Verdict(ServeTest):
    def lose_three(self, acks: int, *options) -> Server:
        server = self.serve(self.scenario(LOSS), "--speed", 10, *options)
        records = batch(b"same", b"same", b"same")
        self.assertEqual(write_to_leader(server.ports, records, acks), 0)
        server.wait_for("Fault started: crash broker-1")
        self.assertEqual(write_to_leader(server.ports, records, acks), 0)
        return server

    def test_equal_records_in_equal_batches_are_no_duplicates(self):
        server = self.serve(self.scenario(), "--strict")
        write_to_leader(server.ports, batch(b"same"))
        with Client(server.ports[0]) as client:
            client.sendall(b"".join(produce(batch(b"same"), acks) for acks in [0, 1, -1] * 20))
            for _ in range(40):
                client.response()
            self.assertEqual(client.ask(fetch(0)).count(b"same"), 61)
        verdict = server.stop()
        self.assertEqual(violated(verdict), set())
        self.assertEqual(verdict["stats"]["records_acked"], 61)

    def test_a_loss_is_found_although_equal_records_took_its_offsets(self):
        server = self.lose_three(1)
        self.assertRaises(ConnectionRefusedError, Client, server.ports[0])
        lost = property_of(server.stop(1), SURVIVES)
        self.assertEqual((lost["status"], lost["promised"], lost["cases"]), ("violated", False, 3))
        self.assertIn("own", assize("timeline", server.run).stdout)
        self.assertIn("own/0", assize("log", server.run).stdout)
        self.assertEqual(assize("log", server.run, "--event", lost["witness"][0]).returncode, 0)

    def test_a_loss_is_found_although_the_client_deleted_the_topic(self):
        server = self.lose_three(1)
        with Client(server.ports[1]) as client:
            client.ask(request(DELETE_TOPICS, 1, struct.pack(">ih6si", 1, 6, b"orders", 30000)))
        lost = property_of(server.stop(1), SURVIVES)
        self.assertEqual(lost["cases"], 3)
        self.assertIn("deleted", lost["observed"])

    def test_a_broken_promise_becomes_a_plan_that_needs_no_session(self):
        server = self.lose_three(-1, "--bug", "acknowledge_before_isr")
        lost = property_of(server.stop(exit_code=1), SURVIVES)
        self.assertEqual((lost["status"], lost["responsible"]["party"]), ("violated", "cluster"))
        self.assertIn("--as-plan", assize("shrink", server.run).stderr)
        own_plan = f"{server.run}/plan.toml"
        self.assertIn("--as-plan", assize("hunt", own_plan, "--runs", 1).stderr)
        self.assertEqual(assize("replay", server.run, "--as-plan", own_plan).returncode, 64)
        plan = self.folder / "alone.toml"
        self.assertEqual(assize("replay", server.run, "--as-plan", plan).returncode, 1)
        self.assertIn(SURVIVES, violated(json.loads(assize("replay", plan, "--json").stdout)))

    def test_a_retry_is_a_duplicate_unless_the_producer_is_idempotent(self):
        for sequence, offset, status in (None, 1, "violated"), (0, 0, "held"):
            server = self.serve(self.scenario(NO_RESPONSE))
            self.assertEqual(write_to_leader(server.ports, batch(b"x", sequence=sequence)), offset)
            verdict = server.stop()
            self.assertEqual(property_of(verdict, "delivery.at-most-once")["status"], status)
            self.assertEqual(verdict["stats"]["records_acked"], 1)

    def test_a_retry_in_a_new_epoch_is_a_duplicate_with_a_known_cause(self):
        server = self.serve(self.scenario(NO_RESPONSE))
        with self.assertRaises(ConnectionError), Client(server.ports[0]) as client:
            while True:
                client.write(batch(b"old", b"young", sequence=0))
                time.sleep(0.02)
        self.assertEqual(write_to_leader(server.ports, batch(b"young", sequence=0, epoch=1)), 2)
        repeated = property_of(server.stop(exit_code=1), "delivery.at-most-once")
        self.assertEqual((repeated["cases"], repeated["caveat"]),
                         (1, "epoch-bump-after-failed-send"))

    def test_an_idempotent_producer_keeps_its_order_if_a_request_never_arrived(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"x", sequence=0))
        with Client(server.ports[0]) as client:
            offsets = [client.write(batch(b"x", sequence=each)) for each in (2, 1, 2)]
        self.assertEqual(offsets, [None, 1, 2])
        self.assertEqual(violated(server.stop()), set())

    def test_the_library_is_named_if_it_reuses_a_sequence_number_for_other_records(self):
        for software, library in (b"\5mine\0041.2", "mine 1.2"), (None, ""):
            server = self.serve(self.scenario(), "--speed", 5)
            write_to_leader(server.ports, batch(b"first", sequence=0))
            with Client(server.ports[0]) as client:
                if software:
                    client.ask(request(API_VERSIONS, 3, b"\0" + software + b"\0"))
                self.assertEqual(client.write(batch(b"other", sequence=0)), 0)
            verdict = server.stop(exit_code=1)
            for name in "client.protocol", SURVIVES:
                responsible = property_of(verdict, name)["responsible"]
                self.assertEqual((responsible["party"], responsible["library"]),
                                 ("library", library))
            self.assertRegex(assize("replay", server.run).stdout,
                             f"The client library {library} ?is responsible")

    def test_fetch_sessions_and_seeks_are_followed(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"a", b"b", b"c"))
        with Client(server.ports[0]) as client:
            _, _, session = struct.unpack_from(">ihi", client.ask(fetch(3, epoch=0)))
            client.write(batch(b"fourth"))
            self.assertIn(b"fourth", client.ask(fetch(None, session, epoch=1)))
            client.ask(fetch(2, session, epoch=2))
        verdict = server.stop()
        self.assertEqual((violated(verdict), verdict["stats"]["records_delivered"]), (set(), 3))

    def test_retention_by_the_real_date_is_no_loss(self):
        server = self.serve(self.scenario(), "--speed", 50, "--strict",
                            "--set", "topic.0.config.retention.ms=1000",
                            "--set", "cluster.config.log.retention.check.interval.ms=1000")
        write_to_leader(server.ports, batch(b"expires"))
        with Client(server.ports[0]) as client:
            while b"expires" in client.ask(fetch(0)):
                time.sleep(0.05)
        self.assertEqual(violated(server.stop()), set())

    def test_a_kept_session_replays_to_its_hash(self):
        if os.environ.get("ASSIZE_REWRITE"):
            server = self.lose_three(1)
            (RECORDED / "trace_hash").write_text(server.stop(1)["trace_hash"] + "\n")
            for name in "plan.toml", "session.bin":
                shutil.copy(server.run / name, RECORDED)
        verdict = json.loads(assize("replay", RECORDED, "--json").stdout)
        self.assertEqual(verdict["trace_hash"], (RECORDED / "trace_hash").read_text().strip())
        self.assertIn(SURVIVES, violated(verdict))


class VerdictSoFar(ServeTest):
    def test_a_loss_is_told_when_a_replica_without_the_records_leads(self):
        server = self.serve(self.scenario(), "--speed", 5)
        write_to_leader(server.ports, batch(b"kept"))
        server.api("POST", "/api/faults", {"cut": {"from": ["broker-1"], "to": FOLLOWERS}})
        write_to_leader(server.ports, batch(b"a", b"b", b"c"), acks=1)
        before = server.api("GET", "/api/verdict")
        self.assertEqual((before["provisional"], before["result"]), (True, "held"))
        self.assertEqual(before["report"]["headline"]["label"], "PASSED SO FAR")
        self.assertIn("liveness.cluster-recovers", before["awaits_end"])

        server.api("POST", "/api/faults", {"crash": "broker-1"})
        while not violated(now := server.api("GET", "/api/verdict?recent=1")):
            time.sleep(0.02)
        self.assertEqual(violated(now), {SURVIVES})
        headline = now["report"]["headline"]
        self.assertEqual((headline["tone"], headline["label"], headline["sentence"]),
                         ("bad", "DATA LOST", "3 of 4 acknowledged records"))
        story = [step["sentence"] for step in now["report"]["story"]]
        self.assertIn("A network partition separates broker-1", story[-4])
        self.assertIn("acknowledgement for offset 1", story[-3])
        self.assertIn("broker-1 crashes", story[-2])
        self.assertRegex(story[-1], "broker-[23] becomes the leader of orders-0 in epoch 1")

        final = server.stop(1)
        self.assertEqual(property_of(final, SURVIVES)["cases"], 3)
        self.assertEqual([each["name"] for each in now["properties"]],
                         [each["name"] for each in final["properties"]])
        self.assert_replays(server, final)
        self.assertIn("is acknowledged at orders-0@1", assize("log", server.run).stdout)

    def test_records_of_an_offline_partition_are_not_lost(self):
        server = self.serve(self.scenario(), "--speed", 5)
        write_to_leader(server.ports, batch(b"kept"))
        server.api("POST", "/api/faults", {"crash": FOLLOWERS})
        write_to_leader(server.ports, batch(b"only on broker-1"), acks=1)
        timeline_until(server, lambda now: " -> {1} of orders-0" in str(now["events"]))
        server.api("POST", "/api/faults", {"crash": "broker-1"})
        timeline_until(server, lambda now: 1 in now["plots"]["replicas"]["offline"])
        self.assertEqual(property_of(server.api("GET", "/api/verdict"), SURVIVES)["status"], "held")
        self.assertEqual(violated(server.stop()), set())

    def test_a_duplicate_counts_when_a_consumer_has_seen_it(self):
        server = self.serve(self.scenario(NO_RESPONSE))
        write_to_leader(server.ports, batch(b"x"))
        self.assertEqual(violated(server.api("GET", "/api/verdict")), set())
        with Client(server.ports[0]) as client:
            client.ask(fetch(0))
        now = server.api("GET", "/api/verdict")
        self.assertEqual(violated(now), {"delivery.at-most-once"})
        self.assertEqual(now["report"]["headline"]["label"], "DUPLICATED")

    def test_the_timeline_grows_with_a_crash(self):
        server = self.serve(self.scenario(), "--speed", 5)
        write_to_leader(server.ports, batch(b"a", b"b"))
        after = server.api("GET", "/api/timeline")["next"]
        server.api("POST", "/api/faults", {"crash": "broker-1"})
        now = timeline_until(
            server, lambda now: 1 in now["plots"]["replicas"]["under-replicated"], after)
        self.assertEqual([each["line"] for each in now["events"][:2]],
                         ["crash broker-1", "crashed"])
        self.assertIn("leader of orders-0 broker-1 -> broker-2", str(now["events"]))
        spans = {(each["lane"], each["text"], each["to"] is None) for each in now["spans"]}
        self.assertLessEqual({("", "crash broker-1", True), ("broker-1", "down", True),
                              ("broker-1", "leads orders-0", False),
                              ("broker-2", "leads orders-0", True)}, spans)
        self.assertIn(1, now["plots"]["replicas"]["leader down"])
        timeline_until(server, lambda now: now["plots"]["replicas"]["leader down"][-1] == 0)
        self.assertEqual(sum(now["plots"]["sends"]["acknowledged"]), 2)


if __name__ == "__main__":
    unittest.main()
