#!/usr/bin/env python3
"""The findings about KafkaJS in docs/client-libraries.md occur on two real Kafka nodes.

    kafkajs_test.py

Assize takes no part in these tests, and kcat reads the topics. Each test has a control that differs
from the failing case only in the condition that the finding names.
"""

import contextlib
import json
import os
import signal
import socket
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from kafka_jars import HERE, java, need
from library_cache import LIBRARIES

VERSION = "2.2.4"
PROPERTIES = """\
node.id={node}
process.roles={roles}
listeners=PLAINTEXT://127.0.0.1:{port}{more_listeners}
controller.listener.names=CONTROLLER
controller.quorum.voters=1@127.0.0.1:{controller}
log.dirs={folder}/data-{node}
log.cleaner.dedupe.buffer.size=2097152
auto.create.topics.enable=false
# A paused node keeps its partitions.
broker.session.timeout.ms=600000
"""


def wait_until(condition):
    deadline = time.monotonic() + 300
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("the real nodes did not reach the expected state")
        time.sleep(0.5)


class KafkaJs(unittest.TestCase):
    @classmethod
    def start(cls, command: list, **options) -> subprocess.Popen:
        process = cls.enterClassContext(subprocess.Popen(command, text=True, **options))
        cls.addClassCleanup(process.kill)
        return process

    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        with contextlib.ExitStack() as stack:
            controller, *ports = [
                stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
                for _ in range(3)]
        cls.addresses = [f"127.0.0.1:{port}" for port in ports]
        cls.nodes = []
        for node, port in enumerate(ports, start=1):
            file = folder / f"{node}.properties"
            file.write_text(PROPERTIES.format(
                node=node, port=port, controller=controller, folder=folder,
                roles="broker,controller" if node == 1 else "broker",
                more_listeners=f",CONTROLLER://127.0.0.1:{controller}" if node == 1 else ""))
            subprocess.run(java("kafka.tools.StorageTool", "format", "-t", "A" * 21 + "Q", "-c",
                                file), check=True)
            cls.nodes.append(cls.start(java("kafka.Kafka", file)))
        wait_until(lambda: all(len(cls.metadata(each).get("brokers", [])) == 2
                               for each in cls.addresses))
        *node_js, _ = LIBRARIES["kafkajs"].command(VERSION, "shop")
        cls.driver = cls.start([*node_js, HERE / "kafkajs_driver.js", cls.addresses[0]],
                               stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=1)

    @staticmethod
    def metadata(address: str) -> dict:
        done = subprocess.run([need("kcat"), "-b", address, "-L", "-J"], capture_output=True,
                              check=False)
        return json.loads(done.stdout) if done.returncode == 0 else {}

    def call(self, name: str, **options) -> str:
        print(json.dumps([name, options]), file=self.driver.stdin)
        return self.driver.stdout.readline().strip()

    def succeed(self, name: str, **options):
        self.assertEqual(self.call(name, **options), "ok")

    def wait_for_leaders(self, topic: str, leaders: list[int]):
        def known_to(address: str) -> dict:
            return {partition["partition"]: partition["leader"]
                    for each in self.metadata(address).get("topics", []) if each["topic"] == topic
                    for partition in each["partitions"]}
        wait_until(lambda: all(known_to(each) == dict(enumerate(leaders))
                               for each in self.addresses))

    def create(self, topic: str, *replicas: list[int]):
        assignment = [{"partition": at, "replicas": each} for at, each in enumerate(replicas)]
        self.succeed("createTopics", waitForLeaders=False,
                     topics=[{"topic": topic, "replicaAssignment": assignment}])
        self.wait_for_leaders(topic, [each[0] for each in replicas])

    def send(self, topic: str, **partition_of: int) -> str:
        return self.call("send", topic=topic, messages=[
            {"value": value, "partition": partition} for value, partition in partition_of.items()])

    def read(self, topic: str) -> list[str]:
        return sorted(subprocess.check_output(
            [need("kcat"), "-b", self.addresses[0], "-C", "-e", "-q", "-t", topic],
            text=True).split())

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
        os.kill(self.nodes[0].pid, signal.SIGSTOP)
        try:
            self.assertIn("KafkaJSNumberOfRetriesExceeded", self.send(topic, b=0))
        finally:
            os.kill(self.nodes[0].pid, signal.SIGCONT)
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
