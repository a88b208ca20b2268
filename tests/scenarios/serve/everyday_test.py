#!/usr/bin/env python3
"""A served cluster without faults responds as an everyday Kafka of its release does.

    everyday_test.py PROGRAM
"""

import json
import os
import struct
import time
import unittest

from own_client import Client, batch, request, sized, text
from serving import ServeTest, assize, property_of

PRODUCE, OFFSET_FETCH, FIND_COORDINATOR, CREATE_TOPICS = 0, 9, 10, 19
INIT_PRODUCER_ID, ADD_PARTITIONS, END_TXN, ALTER_CONFIGS = 22, 24, 26, 33
ALTER_LOG_DIRS, ALTER_QUOTAS, ALTER_SCRAM, CONSUMER_GROUP_DESCRIBE = 34, 49, 51, 69
NOT_LEADER, LOADING, NO_COORDINATOR, LARGER_THAN_SEGMENT = 6, 14, 15, 18
UNKNOWN_TOPIC, INVALID_CONFIG, CONCURRENT_TRANSACTIONS = 3, 40, 51
ONE_BROKER = "--set", "cluster.brokers=1"
ZOOKEEPER = *ONE_BROKER, "--set", "cluster.zookeepers=1"


def array(*items: bytes) -> bytes:
    return struct.pack(">i", len(items)) + b"".join(items)


def settings(config: dict) -> bytes:
    return array(*(text(key.encode()) + text(str(value).encode()) for key, value in config.items()))


def short(data: bytes, at: int) -> int:
    return struct.unpack_from(">h", data, at)[0]


def create(client: Client, topic: bytes, config: dict | None = None) -> int:
    """Creates a topic whose only replica is on broker-1, and returns the error."""
    replicas = array(bytes(4) + array(struct.pack(">i", 1)))
    body = array(text(topic) + struct.pack(">ih", -1, -1) + replicas + settings(config or {}))
    response = client.ask(request(CREATE_TOPICS, 2, body + struct.pack(">i?", 30000, False)))
    return short(response, 10 + len(topic))


def write(client: Client, topic: bytes, value: bytes = b"a") -> int:
    body = array(text(topic) + array(bytes(4) + sized(batch(value))))
    response = client.ask(request(PRODUCE, 3, struct.pack(">hhi", -1, -1, 30000) + body))
    return short(response, 14 + len(topic))


def find_coordinator(client: Client, kind: int) -> tuple[int, bytes, int]:
    """Returns the error, its message, and the coordinator's port."""
    response = client.ask(request(FIND_COORDINATOR, 1, text(b"id") + bytes([kind])))
    return short(response, 4), response[8:8 + short(response, 6)], int.from_bytes(response[-4:])


def errors_until(wanted: int, attempt) -> set[int]:
    """Repeats an attempt until it returns `wanted`. Returns the other results."""
    errors, deadline = set(), time.monotonic() + 60
    while (error := attempt()) != wanted:
        assert time.monotonic() < deadline, error
        errors.add(error)
        time.sleep(0.001)
    return errors


def coordinator(client: Client, kind: int) -> Client:
    errors_until(0, lambda: find_coordinator(client, kind)[0])
    return Client(find_coordinator(client, kind)[2])


def transactions(client: Client, topic: bytes, count: int) -> list[set[int]]:
    """Starts each transaction as soon as the last one has ended. Returns the errors of each."""
    start = request(INIT_PRODUCER_ID, 0, text(b"id") + struct.pack(">i", 60000))
    errors_until(0, lambda: short(client.ask(start), 4))
    producer = text(b"id") + client.ask(start)[6:]
    add = request(ADD_PARTITIONS, 0, producer + array(text(topic) + array(bytes(4))))
    rounds = []
    for _ in range(count):
        rounds.append(errors_until(0, lambda: short(client.ask(add), -2)))
        assert short(client.ask(request(END_TXN, 0, producer + b"\1")), 4) == 0
    return rounds


class EverydayTest(ServeTest):
    def connect(self, *options) -> Client:
        self.server = self.serve(*options)
        return self.enterContext(Client(self.server.ports[0]))


class ShortLivedErrors(EverydayTest):
    def test_a_transaction_usually_meets_the_end_of_the_previous_one(self):
        for options in ONE_BROKER, ():
            client = self.connect("--speed", "0.5", *options)
            create(client, b"t")
            with coordinator(client, 1) as own:
                rounds = transactions(own, b"t", 40)
            self.assertGreater(sum(CONCURRENT_TRANSACTIONS in each for each in rounds), 10)
            self.assert_replays(self.server, self.server.stop())

    def test_a_new_topic_rejects_writes_at_first(self):
        client = self.connect("--speed", "0.2")
        errors = set()
        for topic in (b"t%d" % number for number in range(20)):
            create(client, topic)
            errors |= errors_until(0, lambda: write(client, topic))
        self.assertEqual(errors, {UNKNOWN_TOPIC, NOT_LEADER})
        self.server.stop()

    def test_a_new_coordinator_is_loading_at_first(self):
        for options in (), ZOOKEEPER:
            with coordinator(self.connect("--speed", "0.2", *options), 0) as own:
                fetch = request(OFFSET_FETCH, 2, text(b"id") + array())
                self.assertIn(LOADING, errors_until(0, lambda: short(own.ask(fetch), -2)))

    def test_a_delay_fault_replaces_the_usual_time(self):
        client = self.connect(*ONE_BROKER)
        create(client, b"t")
        self.server.api("POST", "/api/faults", body={
            "delay": {"target": "brokers", "point": "marker_send", "by": "300ms"}})
        with coordinator(client, 1) as own:
            transactions(own, b"t", 2)
        self.server.stop()
        self.assertIn("300", assize("log", self.server.run, "--kind", "work_delayed").stdout)

    def test_find_coordinator_has_the_messages_of_kafka(self):
        client = self.connect(*ONE_BROKER)
        self.assertEqual(find_coordinator(client, 0)[:2],
                         (NO_COORDINATOR, b"The coordinator is not available."))
        coordinator(client, 0).close()
        self.assertEqual(find_coordinator(client, 0)[:2], (0, b"NONE"))


class Releases(EverydayTest):
    def test_only_kafka_3_9_has_tiny_segments(self):
        tiny = {"cleanup.policy": "compact", "segment.bytes": 200}
        self.assertEqual(create(self.connect(*ONE_BROKER), b"t", tiny), INVALID_CONFIG)
        client = self.connect(*ZOOKEEPER)
        self.assertEqual(create(client, b"t", {"segment.bytes": 13}), INVALID_CONFIG)
        self.assertEqual(create(client, b"t", tiny), 0)
        for _ in range(5):
            errors_until(0, lambda: write(client, b"t"))
        self.assertEqual(write(client, b"t", bytes(300)), LARGER_THAN_SEGMENT)
        self.server.stop()

    def test_kafka_3_9_rejects_the_topic_settings_of_later_releases(self):
        later = {"max.decompressed.message.bytes": 1000}
        self.assertEqual(create(self.connect(*ONE_BROKER), b"t", later), 0)
        self.assertEqual(create(self.connect(*ZOOKEEPER), b"t", later), INVALID_CONFIG)
        self.server.stop()

    def test_the_ranges_in_a_scenario_follow_its_release(self):
        path = self.folder / "ranges.toml"
        for table, key, value, valid_with in [
                ("topic", "segment.bytes", 2000, 1),
                ("cluster", "log.segment.bytes", 2000, 1),
                ("cluster", "remote.log.manager.copier.thread.pool.size", -1, 1),
                ("cluster", "group.coordinator.append.linger.ms", -1, 0)]:
            path.write_text(f'[[topic]]\nname = "t"\n[{table}.config]\n"{key}" = {value}\n'
                            '[[producer]]\ntopic = "t"\nrate = 2\n')
            for servers in 0, 1:
                with self.subTest(key, zookeepers=servers):
                    run = assize("run", path, "--out", self.folder,
                                 "--set", f"cluster.zookeepers={servers}")
                    self.assertEqual(run.returncode, 0 if servers == valid_with else 65, run.stderr)
                    self.assertEqual(run.stderr.count("Invalid value"), servers != valid_with)

    def test_a_feature_that_only_the_model_is_missing_leaves_the_session_undecided(self):
        client = self.connect(*ZOOKEEPER)
        old = array(b"\2" + text(b"t") + settings({"message.downconversion.enable": "false"}))
        cases = {
            "moves between log directories":
                lambda: client.ask(request(ALTER_LOG_DIRS, 1, array(text(b"/b") + array()))),
            "client quotas": lambda: client.ask(request(ALTER_QUOTAS, 0, array() + b"\0")),
            "SCRAM credentials": lambda: client.ask(request(ALTER_SCRAM, 0, b"\0\1\1\0")),
            "the setting message.format.version":
                lambda: create(client, b"t", {"message.format.version": "3.0"}),
            "the setting message.downconversion.enable":
                lambda: client.ask(request(ALTER_CONFIGS, 0, old + b"\0")),
        }
        for send in cases.values():
            send()
        self.assertEqual(create(client, b"t"), 0)
        verdict = self.server.stop(2)
        for feature in cases:
            sentence = f"does not support {feature}, although Kafka does"
            self.assertIn(sentence, self.server.said)
            self.assertIn(sentence, property_of(verdict, "client.understood")["observed"])
        self.assert_replays(self.server, verdict)

    def test_a_request_that_gets_the_response_of_kafka_is_not_reported(self):
        self.connect(*ZOOKEEPER).ask(request(CONSUMER_GROUP_DESCRIBE, 0, b"\0\2\2g\0\0"))
        self.server.stop()
        self.connect(*ONE_BROKER).ask(request(ALTER_QUOTAS, 0, array() + b"\0"))
        self.server.stop()


class LargeRecords(ServeTest):
    LIMIT = "--set", "cluster.config.message.max.bytes=17000000"

    def test_a_simulated_group_reads_a_record_of_16_mib(self):
        path = self.folder / "large.toml"
        path.write_text("""
            topic = [{ name = "t" }]
            consumer = [{ topics = ["t"], group = "g" }]
            [[producer]]
            config = { "max.request.size" = 17000000 }
            sends = [[8000000, "t", 0, "", 16777216]]
        """)
        run = assize("run", path, *self.LIMIT, "--strict", "--json", "--out", self.folder)
        self.assertEqual(run.returncode, 0, run.stderr)
        self.assertEqual(json.loads(run.stdout)["account"]["acknowledged"], 1)

    def test_a_real_client_writes_and_reads_a_record_of_16_mib(self):
        path = self.folder / "value"
        path.write_bytes(os.urandom(16 << 20))
        kcat = "kcat -b $KAFKA_BOOTSTRAP_SERVERS -t t -X message.max.bytes=17000000"
        server = self.serve(*self.LIMIT, "--", "sh", "-c",
                            f"{kcat} -P {path} && {kcat} -C -e -f %s | cmp - {path}")
        verdict = server.verdict()
        self.assertEqual(verdict["account"]["acknowledged"], 1)
        self.assert_replays(server, verdict)


if __name__ == "__main__":
    unittest.main()
