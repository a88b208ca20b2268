#!/usr/bin/env python3
"""`assize audit` gives the same table for a real Kafka and for `assize serve`, and logs in to it.

    audit_test.py PROGRAM

ASSIZE_KAFKA_VERSION selects another release of Kafka, such as 3.9.2.
"""

import contextlib
import os
import socket
import subprocess
import unittest

import kafka_jars
import one_cluster
from one_cluster import audit, table_of
from secure_session import PASSWORD, run
from serving import ServeTest, assize


def java(*arguments) -> list:
    command = kafka_jars.java(*arguments)
    version = os.environ.get("ASSIZE_KAFKA_VERSION", kafka_jars.VERSION)
    command[command.index("-cp") + 1] = f"{kafka_jars.jars(version)}/*"
    return command


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as stack:
        bound = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [each.getsockname()[1] for each in bound]


class RealKafka(ServeTest):
    def tool(self, name: str, *arguments) -> str:
        done = run(java(name), *arguments)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def start(self, properties, *format_options):
        self.tool("kafka.tools.StorageTool", "format", "-t", "A" * 21 + "Q", "-c", properties,
                  *format_options)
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

    def start_with_scram(self, mechanisms: list[str]) -> dict[str, int]:
        """Starts one node with the user alice, and returns its port for each protocol."""
        ports = dict(zip(("PLAINTEXT", "SASL_PLAINTEXT", "SASL_SSL", "CONTROLLER"), free_ports(4)))
        key, certificate = self.folder / "key.pem", self.folder / "ca.pem"
        run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=broker"],
            "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate)
        key.write_text(key.read_text() + certificate.read_text())
        own = {"process.roles": "broker,controller", "node.id": 1, "log.dirs": self.folder / "data",
               "controller.quorum.voters": f"1@127.0.0.1:{ports['CONTROLLER']}",
               "controller.listener.names": "CONTROLLER", "offsets.topic.replication.factor": 1,
               "listeners": ",".join(f"{name}://127.0.0.1:{ports[name]}" for name in ports),
               "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,"
                                                 "SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL",
               "ssl.keystore.type": "PEM", "ssl.keystore.location": key,
               "sasl.enabled.mechanisms": ",".join(mechanisms)}
        for listener in "sasl_plaintext", "sasl_ssl":
            for mechanism in mechanisms:
                own[f"listener.name.{listener}.{mechanism.lower()}.sasl.jaas.config"] = (
                    "org.apache.kafka.common.security.scram.ScramLoginModule required;")
        path = self.folder / "server.properties"
        path.write_text("".join(f"{name}={value}\n" for name, value in own.items()))
        self.start(path, *(f"--add-scram={each}=[name=alice,password={PASSWORD}]"
                           for each in mechanisms))
        self.tool("org.apache.kafka.tools.TopicCommand", "--create", "--topic", "orders",
                  "--bootstrap-server", f"127.0.0.1:{ports['PLAINTEXT']}")
        return ports

    def test_it_logs_in_with_scram_with_and_without_tls(self):
        mechanisms = ["SCRAM-SHA-256", "SCRAM-SHA-512"]
        ports = self.start_with_scram(mechanisms)
        path = self.folder / "admin.properties"

        def source(protocol: str, mechanism: str, password: str) -> list:
            path.write_text(
                f"security.protocol={protocol}\nsasl.mechanism={mechanism}\n"
                f"ssl.truststore.type=PEM\nssl.truststore.location={self.folder}/ca.pem\n"
                "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule "
                f'required username="alice" password="{password}";\n')
            return ["--bootstrap-server", f"127.0.0.1:{ports[protocol]}", "--command-config", path]

        for protocol in "SASL_PLAINTEXT", "SASL_SSL":
            for mechanism in mechanisms:
                with self.subTest(protocol=protocol, mechanism=mechanism):
                    done = assize("audit", "--runs", 0, "--out", self.folder / "out",
                                  "--emit-scenario", self.folder / f"{protocol}-{mechanism}.toml",
                                  *source(protocol, mechanism, PASSWORD))
                    self.assertEqual(done.returncode, 0, done.stderr)
            wrong = assize("audit", *source(protocol, "SCRAM-SHA-512", "a-wrong-guess"))
            self.assertRegex(wrong.stderr, "the login failed.*invalid credentials")
        result = audit(self.folder / "out", *source("SASL_SSL", "SCRAM-SHA-512", PASSWORD))
        self.assertEqual(result["label"], "AT RISK")
        self.assertIn("orders", str(result["read"]))
        self.assertNotIn("unknown", str(result["assumed"]))


if __name__ == "__main__":
    unittest.main()
