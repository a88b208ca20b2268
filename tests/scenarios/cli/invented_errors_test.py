#!/usr/bin/env python3
"""Simulated clients cope with the errors that faults invent, or a caveat explains the harm.

    invented_errors_test.py PROGRAM [--all]

Without --all, it tries every tenth combination of API, error and side.
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)
STEP = 1 if "--all" in sys.argv and not sys.argv.remove("--all") else 10
CLIENTS = Path(__file__).with_name("invented_errors.toml").read_text()
APIS = """Produce Fetch ListOffsets Metadata OffsetForLeaderEpoch FindCoordinator OffsetCommit
          OffsetFetch JoinGroup SyncGroup Heartbeat LeaveGroup ConsumerGroupHeartbeat ApiVersions
          InitProducerId AddPartitionsToTxn AddOffsetsToTxn TxnOffsetCommit EndTxn""".split()
STEADY_APIS = "Produce Fetch OffsetCommit OffsetFetch Heartbeat TxnOffsetCommit EndTxn".split()
OLD_TRANSACTIONS = ("--set", 'cluster.features={"transaction.version"=1}')


def error(api: str, name: str, keys: str) -> str:
    return f'api = "{api}", fate = "error", error = "{name}", {keys}'


def caveats(verdict: dict) -> set[str]:
    return {caveat for each in verdict["properties"] for caveat in each["caveats"]}


class InventedErrors(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_with(self, keys: str, *options, at: str = "0s") -> subprocess.CompletedProcess:
        path = self.folder / "s.toml"
        path.write_text(f'{CLIENTS}\n[[fault]]\nat = "{at}"\nmessage = {{ {keys} }}\n')
        return subprocess.run([PROGRAM, "run", path, "--seed", "1", "--out", self.folder / "out",
                               "--max-rerun-events=0", *options],
                              capture_output=True, text=True, check=False)

    def verdict(self, keys: str, *options, at: str = "0s", exit_code: int = 0) -> dict:
        result = self.run_with(keys, "--json", *options, at=at)
        self.assertEqual(result.returncode, exit_code, result.stderr + result.stdout[:2000])
        return json.loads(result.stdout)

    def errors_of(self, api: str) -> list[str]:
        said = self.run_with(f'api = "{api}", fate = "error", error = "NONE"').stderr
        return said.partition("'NONE', but with ")[2].splitlines()[0].split(", ")

    def events(self, kind: str) -> list[dict]:
        shown = subprocess.run([PROGRAM, "log", self.folder / "out" / "s-1", "--kind", kind,
                                "--json"], capture_output=True, text=True, check=True)
        return [each["fact"] for each in json.loads(shown.stdout)["events"]]

    def test_each_error_hits_and_breaks_no_promise_without_a_caveat(self):
        cases = [(api, name, side) for side in ("request", "response") for api in APIS
                 for name in self.errors_of(api)]
        self.assertGreater(len(cases), 400)
        for api, name, side in cases[::STEP]:
            with self.subTest(api=api, error=name, side=side):
                verdict = self.verdict(error(api, name, f'side = "{side}", count = 3'),
                                       "--allow=lost,skipped,torn,wrong,stuck",
                                       *OLD_TRANSACTIONS if api.startswith("Add") else (),
                                       at="600ms" if api in STEADY_APIS else "0s")
                self.assertLessEqual(caveats(verdict), {"invented-answer"})

    def test_an_answer_that_contradicts_the_broker_explains_its_harm(self):
        for api, name, keys, harm, exit_code in (
                ("Produce", "MESSAGE_TOO_LARGE", 'side = "response"', "delivery.at-most-once", 0),
                ("Produce", "DUPLICATE_SEQUENCE_NUMBER", 'topic = "orders"',
                 "delivery.at-least-once", 1),
                ("Fetch", "OFFSET_OUT_OF_RANGE", 'topic = "orders"', "delivery.exactly-once", 0),
                ("EndTxn", "PRODUCER_FENCED", 'side = "response"', "atomicity.transaction", 1),
                ("Fetch", "FENCED_LEADER_EPOCH", 'from = "brokers"',
                 "liveness.cluster-recovers", 1)):
            with self.subTest(api=api, error=name):
                verdict = self.verdict(error(api, name, f"{keys}, count = 3"), at="600ms",
                                       exit_code=exit_code)
                found = next(each for each in verdict["properties"] if each["name"] == harm)
                self.assertEqual((found["status"], found["caveats"]),
                                 ("violated", ["invented-answer"]))

    def test_a_transaction_whose_marker_was_refused_fails_the_run_without_a_caveat(self):
        keys = error("WriteTxnMarkers", "INVALID_PRODUCER_EPOCH", 'from = "brokers", count = 3')
        found = next(each for each in self.verdict(keys, at="600ms", exit_code=1)["properties"]
                     if each["name"] == "liveness.transactions-close")
        self.assertEqual((found["status"], found["caveats"]), ("violated", []))

    def test_an_answer_that_kafka_could_give_hides_no_bug(self):
        keys = error("Produce", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", 'side = "response", count = 3')
        self.assertEqual(caveats(self.verdict(keys, at="600ms")), set())
        result = self.run_with(keys, "--json", "--bug", "epoch_bump_after_append", at="600ms")
        self.assertEqual((result.returncode, caveats(json.loads(result.stdout))), (1, set()))

    def test_the_report_blames_no_setting_for_an_invented_error(self):
        said = self.run_with(error("JoinGroup", "GROUP_MAX_SIZE_REACHED", "count = 1")).stdout
        self.assertIn("a fault injected this error", " ".join(said.split()))
        self.assertNotIn("group.max.size", said)

    def test_the_keys_select_the_requests_and_limit_the_hits(self):
        self.verdict(error("Fetch", "KAFKA_STORAGE_ERROR",
                           'partition = "orders-1", nth = 2, count = 3'))
        self.assertEqual([each["partition"] for each in self.events("answer_invented")],
                         ["orders-1"] * 3)
        self.verdict(error("OffsetCommit", "NOT_COORDINATOR", 'group = "modern", chance = "30%"'))
        self.assertEqual({each["group"] for each in self.events("answer_invented")}, {"modern"})
        self.verdict('api = "Produce", side = "response", fate = "delay", by = "1ms", '
                     'client_id = "shop", partition = "orders-1", count = 2')
        self.assertEqual(len(self.events("frame_delayed")), 2)
        idle = self.run_with('api = "Produce", fate = "drop", client_id = "shop", topic = "totals"')
        self.assertIn("nothing matched it", idle.stderr)

    def test_what_kafka_never_does_is_refused_with_what_it_does(self):
        for keys, said in (
                (error("Heartbeat", "INVALID_RECORD", "count = 1"),
                 "Kafka never answers Heartbeat with 'INVALID_RECORD', but with COORDINATOR_NOT"),
                ('api = "EndTxn", fate = "error"', "the key 'error' is missing: one of CONCURRENT"),
                (error("Vote", "INVALID_REQUEST", "count = 1"), "Vote cannot be answered with an"),
                ('api = "Fetch", fate = "drop", error = "X"', "'error' is only allowed with fate"),
                ('api = "Fetch", fate = "drop", group = "modern"', "Fetch cannot be selected by")):
            with self.subTest(keys):
                result = self.run_with(keys)
                self.assertEqual(result.returncode, 65)
                self.assertIn(said, result.stderr)


if __name__ == "__main__":
    unittest.main()
