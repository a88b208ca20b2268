#!/usr/bin/env python3
"""Our findings about librdkafka and kafka-python occur on real nodes.

    python_libraries_test.py

Assize takes no part in these tests. Each test has a control that differs from the failing case only
in the condition that the finding names.
"""

import importlib
import sys
import threading
import unittest

from library_cache import LIBRARIES
from two_nodes import TwoNodes, wait_until


def load(library: str, version: str, module: str):
    """Installs a version of a library, and returns one of its modules."""
    _, variable, *_ = LIBRARIES[library].command(version, "shop")
    sys.path.insert(0, variable.removeprefix("PYTHONPATH="))
    return importlib.import_module(module)


kafka = load("kafka-python", "3.0.13", "kafka")
rdkafka = load("librdkafka", "2.16.2", "confluent_kafka")
rdkafka_admin = importlib.import_module("confluent_kafka.admin")

HANG_SECONDS = 30
TOO_LARGE = b"x" * 1100000  # A value that exceeds the default message.max.bytes of a broker.


def in_background(function, *arguments) -> threading.Thread:
    thread = threading.Thread(target=function, args=arguments, daemon=True)
    thread.start()
    return thread


class PythonLibraries(TwoNodes):
    session_ms = 30000

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.common = {"bootstrap.servers": cls.addresses[0], "log_level": 0}
        cls.admin = rdkafka_admin.AdminClient(cls.common)
        cls.create("__consumer_offsets", [2])
        # Node 1 coordinates the transactional ids "2" and "4", and node 2 coordinates "1" and "3".
        cls.create("__transaction_state", [1], [2])

    @classmethod
    def create(cls, topic: str, *replicas: list[int]):
        new = rdkafka_admin.NewTopic(topic, len(replicas), replica_assignment=list(replicas))
        cls.admin.create_topics([new])[topic].result()
        cls.wait_for_leaders(topic, [each[0] for each in replicas])

    def assert_hangs(self, call: threading.Thread):
        call.join(HANG_SECONDS)
        self.assertTrue(call.is_alive(), "the call has ended")

    def test_kafka_python_drops_a_request_while_the_coordinator_is_down(self):
        def open_transaction(name: str):
            producer = kafka.KafkaProducer(bootstrap_servers=self.addresses[0],
                                           transactional_id=name, transaction_timeout_ms=900000,
                                           request_timeout_ms=15000)
            self.addCleanup(producer.close, timeout=1)
            producer.init_transactions()
            producer.begin_transaction()
            producer.send("invoices", name.encode()).get()
            return producer

        self.create("invoices", [1])
        control, affected = open_transaction("1"), open_transaction("3")
        with self.shut_down(2), self.assertLogs("kafka.producer.sender", "WARNING") as log:
            commit = in_background(affected.commit_transaction)
            wait_until(lambda: "Going to back off and retry" in str(log.output))
        in_background(control.commit_transaction)  # This producer commits after the restart.
        wait_until(lambda: self.read("invoices"))
        self.assert_hangs(commit)
        self.assertEqual(self.read("invoices"), ["1"])

    def test_librdkafka_waits_for_a_cached_coordinator_that_was_missing_from_the_metadata(self):
        self.create("orders", [1])
        consumer = rdkafka.Consumer({**self.common, "group.id": "invoicing"})
        offsets = [rdkafka.TopicPartition("orders", 0, 0)], consumer.consumer_group_metadata()
        consumer.close()

        def commit_offsets(producer):
            producer.begin_transaction()
            producer.send_offsets_to_transaction(*offsets)
            producer.commit_transaction()

        control, affected = producers = [
            rdkafka.Producer({**self.common, "transactional.id": name}) for name in ("2", "4")]
        for each in producers:
            each.init_transactions()
        commit_offsets(affected)  # Only this producer caches the group's coordinator.
        with self.shut_down(2):
            wait_until(lambda: all(2 not in each.list_topics().brokers for each in producers))
        wait_until(lambda: all(2 in each.list_topics().brokers for each in producers))
        commit_offsets(control)
        affected.begin_transaction()
        timeout = HANG_SECONDS / 3
        self.assert_hangs(in_background(affected.send_offsets_to_transaction, *offsets, timeout))

    def send_during_retries(self, topic: str, other: bytes) -> list[str]:
        """Sends `other` to partition 1 while "c" is retried, and returns the topic's records."""
        self.create(topic, [1, 2], [1, 2])
        segment = next(self.folder.glob(f"data-1/{topic}-0/*.log"))
        errors = {}
        producer = rdkafka.Producer({
            **self.common, "enable.idempotence": True, "request.timeout.ms": 1000,
            "message.max.bytes": 2 * len(TOO_LARGE),
            "on_delivery": lambda error, record: errors.update({record.value(): error})})
        producer.produce(topic, "a", partition=0)
        producer.produce(topic, "b", partition=1)
        producer.flush()
        with self.paused(2):  # The leader writes "c", but responds with REQUEST_TIMED_OUT.
            producer.produce(topic, "c", key="retried", partition=0)
            wait_until(lambda: b"retried" in segment.read_bytes())
            producer.produce(topic, other, partition=1)
            producer.flush(10)
        producer.flush()
        self.assertIsNone(errors[b"c"])
        return self.read(topic)

    def test_librdkafka_writes_a_batch_again_after_another_batch_is_rejected(self):
        self.assertEqual(self.send_during_retries("accepted", b"d"), ["a", "b", "c", "d"])
        self.assertEqual(self.send_during_retries("rejected", TOO_LARGE), ["a", "b", "c", "c"])


if __name__ == "__main__":
    unittest.main()
