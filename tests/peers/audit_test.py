#!/usr/bin/env python3
"""`assize audit` reads a real Kafka, logs in to it, and predicts what a restart does to it.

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

TOPICS = "org.apache.kafka.tools.TopicCommand"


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
        return node

    def test_it_has_the_table_of_the_served_cluster_and_of_its_own_files(self):
        ports = free_ports(6)
        files = one_cluster.write_server_properties(self.folder, ports)
        for properties in files:
            self.start(properties)
        # A node listens for clients only when it is ready, and each command waits for its node.
        topics = [(TOPICS, "--bootstrap-server", f"127.0.0.1:{port}") for port in ports[:3]]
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

    def rejects_writes(self, servers: str, partition: str) -> bool:
        topic, _, number = partition.rpartition("-")
        done = subprocess.run(["kcat", "-P", "-b", servers, "-t", topic, "-p", number, "-Xacks=all",
                               "-Xmessage.timeout.ms=3000"], input="record\n", capture_output=True,
                              text=True, check=False)
        return done.returncode != 0

    def test_a_restart_stops_the_writes_that_it_predicts_from_requests_and_from_the_tools(self):
        ports = free_ports(5)
        nodes = {}
        for node, port in enumerate(ports):
            role, listener = ("broker", "PLAINTEXT") if node else ("controller", "CONTROLLER")
            path = self.folder / f"node-{node}.properties"
            path.write_text(
                f"process.roles={role}\nnode.id={node}\nlog.dirs={self.folder}/data-{node}\n"
                f"listeners={listener}://127.0.0.1:{port}\ncontroller.listener.names=CONTROLLER\n"
                f"controller.quorum.voters=0@127.0.0.1:{ports[0]}\nbroker.rack=zone-{node % 2}\n")
            nodes[node] = self.start(path)
        for port in ports[1:]:
            self.tool(TOPICS, "--list", "--bootstrap-server", f"127.0.0.1:{port}")
        server = f"127.0.0.1:{ports[1]}"
        topics = {"orders": (2, "1:2:3,1:2:4,1:3:4,2:3:4"), "clicks": (1, "2:3,2:1,3:1,4:2"),
                  "views": (1, "2,1,4,1")}
        for name, (min_isr, replicas) in topics.items():
            self.tool(TOPICS, "--bootstrap-server", server, "--create", "--topic", name,
                      "--replica-assignment", replicas, f"--config=min.insync.replicas={min_isr}")
        partitions = [f"{name}-{number}" for name in topics for number in range(4)]
        nodes[3].terminate()
        nodes[3].wait()
        self.assertFalse([each for each in partitions if self.rejects_writes(server, each)])

        files = []
        for name, *arguments in (("Topic", "--describe"), ("LogDirs", "--describe"),
                                 ("MetadataQuorum", "describe", "--replication"),
                                 ("BrokerApiVersions",)):
            files.append(self.folder / f"{name}.txt")
            files[-1].write_text(self.tool(f"org.apache.kafka.tools.{name}Command",
                                           "--bootstrap-server", server, *arguments))
        others = [self.folder / "endpoints.txt", self.folder / "status.txt"]
        others[0].write_text(self.tool("org.apache.kafka.tools.ClusterTool", "list-endpoints",
                                       "--bootstrap-server", server, "--include-fenced-brokers"))
        others[1].write_text(self.tool("org.apache.kafka.tools.MetadataQuorumCommand",
                                       "--bootstrap-server", server, "describe", "--status"))
        move = self.folder / "move.json"
        move.write_text('{"partitions": [{"topic": "views", "partition": 0, "replicas": [4]}]}')
        sources = ["--bootstrap-server", server], files, files[:2] + others
        results = [[audit(self.folder / "out", *source, option, "--allow=one-more-fault")
                    for option in ("--restart=2", f"--reassign={move}", "--remove=3")]
                   for source in sources]
        for restart, moved, removal in results:
            self.assertEqual(restart["operation"], results[0][0]["operation"])
            self.assertEqual(restart["questions"], [])
            self.assertGreater(moved["operation"][1]["bytes"], 0)
        self.tool("org.apache.kafka.tools.reassign.ReassignPartitionsCommand", "--verify",
                  "--bootstrap-server", server, "--reassignment-json-file",
                  removal["corrected"]["path"])

        nodes[2].terminate()
        nodes[2].wait()
        predicted = {each["partition"]: each["kind"] for each in restart["operation"][1]["risks"]}
        self.assertEqual(predicted,
                         {"orders-0": "below-min-isr", "orders-3": "below-min-isr",
                          "clicks-0": "offline", "views-0": "offline"})
        self.assertEqual({each for each in partitions if self.rejects_writes(server, each)},
                         set(predicted))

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
        self.tool(TOPICS, "--create", "--topic", "orders",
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
