#!/usr/bin/env python3
"""The findings about KafkaJS in docs/findings/client-libraries.md occur on two real Kafka nodes.

    kafkajs_test.py

Assize takes no part in these tests, and kcat reads the topics. Each test has a control that differs
from the failing case only in the condition that the finding names.
"""

import json
import subprocess
import unittest

from kafka_jars import HERE
from library_cache import LIBRARIES
from two_nodes import TwoNodes, wait_until

VERSION = "2.2.4"


class KafkaJs(TwoNodes):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        *node_js, _ = LIBRARIES["kafkajs"].command(VERSION, "shop")
        cls.driver = cls.start([*node_js, HERE / "kafkajs_driver.js", cls.addresses[0]],
                               stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=1)

    def call(self, name: str, **options) -> str:
        print(json.dumps([name, options]), file=self.driver.stdin)
        return self.driver.stdout.readline().strip()

    def succeed(self, name: str, **options):
        self.assertEqual(self.call(name, **options), "ok")

    def create(self, topic: str, *replicas: list[int]):
        assignment = [{"partition": at, "replicas": each} for at, each in enumerate(replicas)]
        self.succeed("createTopics", waitForLeaders=False,
                     topics=[{"topic": topic, "replicaAssignment": assignment}])
        self.wait_for_leaders(topic, [each[0] for each in replicas])

    def send(self, topic: str, **partition_of: int) -> str:
        return self.call("send", topic=topic, messages=[
            {"value": value, "partition": partition} for value, partition in partition_of.items()])

    def send_after_a_move(self, topic: str, **partition_of: int) -> list[str]:
        """Moves partition 1 from node 2 to node 1, sends, and returns the topic's records."""
        self.create(topic, [1], [2])
        # The long backoff lets node 1 respond before the retry, even on a slow machine.
        self.succeed("newProducer", retry={"initialRetryTime": 5000})
        self.assertEqual(self.send(topic, a=0, b=1), "ok")
        self.succeed("reassign", topics=[
            {"topic": topic, "partitionAssignment": [{"partition": 1, "replicas": [1]}]}])
        self.wait_for_leaders(topic, [1, 1])
        self.assertEqual(self.send(topic, **partition_of), "ok")
        return self.read(topic)

    def test_a_retry_skips_a_new_leader_that_has_responded_for_another_partition(self):
        self.assertEqual(self.send_after_a_move("one-partition", d=1), ["a", "b", "d"])
        self.assertEqual(self.send_after_a_move("two-partitions", c=0, d=1), ["a", "b", "c"])

    def fail_a_send_that_is_written(self, topic: str):
        self.create(topic, [1])
        self.succeed("newProducer")
        self.assertEqual(self.send(topic, a=0), "ok")
        with self.paused(1):
            self.assertIn("KafkaJSNumberOfRetriesExceeded", self.send(topic, b=0))
        wait_until(lambda: self.read(topic) == ["a", "b"])

    def test_the_send_after_a_failed_send_is_dropped_as_a_duplicate(self):
        self.fail_a_send_that_is_written("new-producer")
        self.succeed("newProducer")
        self.assertEqual(self.send("new-producer", c=0), "ok")
        self.assertEqual(self.read("new-producer"), ["a", "b", "c"])

        self.fail_a_send_that_is_written("same-producer")
        self.assertEqual(self.send("same-producer", c=0), "ok")
        self.assertEqual(self.read("same-producer"), ["a", "b"])


if __name__ == "__main__":
    unittest.main()
