#!/usr/bin/env python3
"""`assize audit` gives the same table for a real Kafka and for `assize serve`.

    audit_test.py PROGRAM
"""

import contextlib
import socket
import subprocess
import unittest

import one_cluster
from kafka_jars import java
from one_cluster import audit, table_of
from secure_session import run
from serving import ServeTest


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        bound = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [each.getsockname()[1] for each in bound]


class RealKafka(ServeTest):
    def tool(self, name: str, *arguments) -> str:
        done = run(java(name), *arguments)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def start(self, properties):
        self.tool("kafka.tools.StorageTool", "format", "-t", "A" * 21 + "Q", "-c", properties)
        log = self.enterContext(properties.with_suffix(".log").open("w"))
        node = self.enterContext(
            subprocess.Popen(java("kafka.Kafka", properties), stdout=log, stderr=log))
        self.addCleanup(node.kill)

    def test_it_has_the_table_of_the_served_cluster_and_of_its_own_files(self):
        ports = free_ports(6)
        files = one_cluster.write_server_properties(self.folder, ports)
        for properties in files:
            self.start(properties)
        # A node listens for clients only when it is ready, and each command waits for its node.
        topics = [("org.apache.kafka.tools.TopicCommand", "--bootstrap-server", f"127.0.0.1:{port}")
                  for port in ports[:3]]
        for command in topics:
            self.tool(*command, "--list")
        for name, (replicas, config) in one_cluster.TOPICS.items():
            self.tool(*topics[0], "--create", "--topic", name, "--replica-assignment",
                      ",".join(":".join(map(str, each)) for each in replicas),
                      *(f"--config={key}={value}" for key, value in config.items()))
        described = self.folder / "topics.txt"
        described.write_text(self.tool(*topics[0], "--describe"))
        real = audit(self.folder / "real", "--bootstrap-server", f"127.0.0.1:{ports[0]}", runs=3)
        self.assertTrue(any(row["lost"] for row in real["rows"]))
        self.assertEqual(table_of(audit(self.folder / "files", *files, described, runs=3)),
                         table_of(real))

        (self.folder / "same.toml").write_text(one_cluster.scenario())
        port = self.serve(self.folder / "same.toml").ports[0]
        served = audit(self.folder / "served", "--bootstrap-server", f"127.0.0.1:{port}", runs=3)
        self.assertEqual(table_of(served), table_of(real))
        self.assertEqual(served["assumed"], real["assumed"])


if __name__ == "__main__":
    unittest.main()
