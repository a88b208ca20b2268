#!/usr/bin/env python3
"""The requests of real clients show their groups, their transactions, and whether they are stuck.

    activity_test.py PROGRAM
"""

import time
import unittest

from own_client import Client, batch, fetch, produce, request, write_to_leader
from serving import DEBIAN_PYTHON, INTERRUPTED, PROGRAMS, ServeTest, Server, assize, property_of

PROGRESS = "app.progress"
SPEED = 4


def pass_time(server: Server, seconds: float):
    """Waits for so many seconds of the clients, by the clock of the cluster."""
    end = server.api("GET", "/api/cluster")["now_ns"] + seconds * SPEED * 1e9
    while server.api("GET", "/api/cluster")["now_ns"] < end:
        time.sleep(0.05)


def page_of(server: Server) -> str:
    return assize("replay", server.run).stdout


def in_one_line(page: str) -> str:
    return " ".join(page.split())


class Activity(ServeTest):
    def run_cases(self, cases: str, *options) -> Server:
        server = self.serve("--speed", SPEED, "--stuck-after", "1s", *options, "--", "sh", "-c",
                            f'echo "$ASSIZE_URL/#token=$ASSIZE_TOKEN"; exec "$@" {cases}', "sh",
                            DEBIAN_PYTHON, PROGRAMS / "leaves_traces.py")
        server.wait_for("done")
        pass_time(server, 1.5)
        return server

    def test_each_end_of_a_transaction_is_counted_and_none_of_them_is_stuck(self):
        server = self.run_cases("ends_transactions waits_at_open_transaction", "--strict")
        verdict = server.stop(INTERRUPTED)
        self.assertEqual(property_of(verdict, PROGRESS)["status"], "held")
        page = in_one_line(page_of(server))
        self.assertIn("3 committed (7 records), 1 aborted by the client (2 records), 1 timed out "
                      "(5 records), 1 aborted by a successor (3 records), 1 still open (1 record), "
                      "1 rejected at the commit (5 records)", page)
        self.assertRegex(page, r"transaction.timeout.ms=\d+ on late \(it is 8000 now\)")

    def test_a_client_that_lets_its_transaction_time_out_is_stuck_also_in_the_replay(self):
        server = self.run_cases("hangs_in_transaction")
        verdict = server.stop(1)
        self.assertIn("let its transaction time out", property_of(verdict, PROGRESS)["summary"])
        self.assertIn("was stopped", verdict["notes"][0])
        self.assert_replays(server, verdict)

    def test_a_member_that_stops_reading_is_stuck_which_fails_without_a_promise(self):
        server = self.run_cases("stops_reading")
        progress = property_of(server.stop(1), PROGRESS)
        self.assertEqual((progress["status"], progress["promised"]), ("violated", False))
        self.assertRegex(page_of(server), r"STUCK: |1 of 2 real clients was stuck")
        self.assertIn("billing owns input-0 in group billing", progress["summary"])

    def test_a_partition_is_stuck_although_its_owner_keeps_reading_another_one(self):
        progress = property_of(self.run_cases("neglects_a_partition").stop(1), PROGRESS)
        self.assertIn("billing owns input-0 in group billing", progress["summary"])

    def test_groups_with_one_client_id_must_each_have_fetched_what_they_commit(self):
        self.run_cases("shares_client_id_and_reads_all").stop(INTERRUPTED)
        warning = self.run_cases("shares_client_id_and_jumps").stop(1)["clients"]["warnings"][0]
        self.assertEqual((warning["group"], warning["records"]),
                         ("absent or audit or billing or late", 4))

    def test_only_an_idempotent_producer_that_gives_no_retry_is_stuck(self):
        for sequence, retries, status in (0, False, "violated"), (None, False, "undecided"), \
                                         (0, True, "held"):
            server = self.serve(self.scenario(), "--speed", SPEED, "--stuck-after", "1s")
            with Client(server.ports[1]) as follower:
                self.assertIsNone(follower.write(batch(b"x", sequence=sequence)))
                if retries:
                    write_to_leader(server.ports, batch(b"x", sequence=sequence))
                pass_time(server, 1.5)
                # Without the retry, nothing is acknowledged.
                verdict = server.stop(0 if retries else 1)
                self.assertEqual(property_of(verdict, PROGRESS)["status"], status)

    def test_a_reader_that_fetches_the_same_records_again_and_again_is_stuck(self):
        server = self.serve(self.scenario(), "--speed", SPEED, "--stuck-after", "1s")
        write_to_leader(server.ports, batch(b"a", b"b"))
        with Client(server.ports[0]) as client:
            end = server.api("GET", "/api/cluster")["now_ns"] + 2 * SPEED * 1e9
            while server.api("GET", "/api/cluster")["now_ns"] < end:
                client.ask(fetch(1))
                time.sleep(0.05)
            progress = property_of(server.stop(1), PROGRESS)
        self.assertEqual((progress["status"], progress["summary"]),
                         ("violated", "own fetches orders-0@1 again and again"))

    def test_the_end_of_a_message_fault_says_which_it_was(self):
        server = self.serve(self.scenario("""
            [[fault]]
            at = "0s"
            message = { api = "EndTxn", fate = "drop" }
            for = "10ms"
            optional = true"""))
        server.wait_for("Fault ended: ")
        server.stop()
        self.assertRegex(assize("log", server.run).stdout, "message fault ended: .*EndTxn")

    def test_a_commit_past_records_that_were_not_fetched_skips_them_but_a_late_begin_not(self):
        server = self.run_cases("seeks_and_commits begins_late")
        clients = server.stop(1)["clients"]
        self.assertEqual(clients["warnings"][0]["group"], "billing")
        self.assertEqual([(each["kind"], each["records"]) for each in clients["warnings"]],
                         [("commit_unfetched", 4)] + [("commit_unfetched", 0)] * 8)
        self.assertEqual([each["before_start"] for each in clients["groups"]], [0] + [3] * 8)
        page = page_of(server)
        self.assertIn("billing committed offset 7 of input-0, and its lag is 0", page)
        self.assertIn("report.html lists 6 more groups", page)
        self.assertLessEqual(len(page.splitlines()), 40)

    def test_offsets_beside_a_transaction_get_a_warning_that_fails_no_session(self):
        server = self.run_cases("commits_within commits_beside", "--strict")
        clients = server.stop(INTERRUPTED)["clients"]
        self.assertEqual([(each["kind"], each["group"]) for each in clients["warnings"]],
                         [("commit_beside_transaction", "beside")])
        self.assertEqual([each["committed"] for each in clients["groups"]],
                         [{"beside-0": 2}, {"within-0": 2}])
        self.assertIn({"after": "EndTxn", "api": "OffsetCommit", "times": 1}, clients["pairs"])
        self.assertEqual(clients["read"], ["beside-0", "within-0"])

    def test_long_client_ids_keep_their_ends_and_stay_distinct(self):
        server = self.serve(self.scenario())
        ids = [f"wordcount-{each * 36}-StreamThread-1-{role}"
               for each, role in (("a", "producer"), ("a", "consumer"), ("b", "producer"))]
        with Client(server.ports[0]) as client:
            for each in ids:
                client.ask(request(0, 3, produce(batch(b"x"))[17:], each.encode()))
        names = ["wordco~Thread-1-producer", "wordco~Thread-1-consumer", "word~2~Thread-1-producer"]
        self.assertEqual(server.stop()["clients"]["ids"], dict(zip(names, ids)))
        self.assertIn(names[2] + "/0", assize("log", server.run).stdout)

    def test_a_client_never_gets_the_name_of_a_node(self):
        server = self.serve(self.scenario())
        ids = ["broker-1", "zookeeper-1"]
        with Client(server.ports[0]) as client:
            for each in ids:
                client.ask(request(0, 3, produce(batch(b"x"))[17:], each.encode()))
        self.assertEqual(server.stop()["clients"]["ids"], {f"client-{each}": each for each in ids})


if __name__ == "__main__":
    unittest.main()
