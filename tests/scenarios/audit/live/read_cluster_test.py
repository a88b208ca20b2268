#!/usr/bin/env python3
"""`assize audit --bootstrap-server` reads the cluster of `assize serve`.

    read_cluster_test.py PROGRAM
"""

import json
import re
import signal
import socket
import subprocess
import time
import unittest

import one_cluster
from managed_service import ManagedService
from one_cluster import audit, table_of
from secure_session import PASSWORD, SecureTest, run, settings_in, unpacked
from serving import PROGRAM, ServeTest, assize

READING = {"ApiVersions", "Metadata", "DescribeConfigs"}
DETAILS = {"DescribeLogDirs", "DescribeQuorum", "DescribeTopicPartitions",
           "ListPartitionReassignments"}


def address(server) -> str:
    return f"127.0.0.1:{server.ports[0]}"


def understood(test, servers: str, *arguments) -> str:
    """Returns the cluster that the audit reads, as a scenario."""
    path = test.folder / "understood.toml"
    path.unlink(missing_ok=True)
    done = assize("audit", "--bootstrap-server", servers, "--emit-scenario", path,
                  "--runs", 0, "--out", test.folder / "out", *arguments)
    test.assertEqual((done.returncode in (0, 1, 2), "%3|" in done.stderr), (True, False),
                     done.stderr)
    test.assertNotIn(PASSWORD, done.stdout + done.stderr + path.read_text())
    return path.read_text()


def apis_of_audit(server) -> set[str]:
    server.stop()
    lines = re.findall(rb'(?m)^{"id".*', unpacked(server.run / "trace.jsonl.zst"))
    return {each["fact"]["api"] for each in map(json.loads, lines)
            if each["kind"] == "message_sent" and each["process"] == "assize-audit"}


def refusal(test, servers: str, *arguments) -> str:
    begun = time.monotonic()
    done = assize("audit", "--bootstrap-server", servers, "--out", test.folder / "out", *arguments)
    test.assertLess(time.monotonic() - begun, 10)
    test.assertEqual((done.returncode, done.stdout), (65, ""), done.stderr)
    test.assertEqual(len(done.stderr.splitlines()), 1, done.stderr)
    return done.stderr


class PlainCluster(ServeTest):
    def test_it_is_only_read_and_has_the_table_of_its_files(self):
        (self.folder / "same.toml").write_text(one_cluster.scenario())
        server = self.serve(self.folder / "same.toml")
        client = self.folder / "producer.properties"
        client.write_text("acks=1\nkey.serializer=Text\n")
        live = audit(self.folder / "live", "--bootstrap-server", address(server), client)
        self.assertEqual(apis_of_audit(server), READING)
        lines = re.findall(rb'(?m)^{"id".*', unpacked(server.run / "trace.jsonl.zst"))
        events = [json.loads(line) for line in lines]
        created = {each["fact"]["topic"] for each in events if each["kind"] == "topic_created"}
        self.assertEqual(created, set(one_cluster.TOPICS))

        described = self.folder / "topics.txt"
        with described.open("w") as file:
            for name, (replicas, config) in one_cluster.TOPICS.items():
                configs = ",".join(f"{key}={value}" for key, value in config.items())
                print(f"Topic: {name}\tPartitionCount: {len(replicas)}\t"
                      f"ReplicationFactor: {len(replicas[0])}\tConfigs: {configs}", file=file)
                for index, ids in enumerate(",".join(map(str, each)) for each in replicas):
                    print(f"\tTopic: {name}\tPartition: {index}\tLeader: {ids[0]}\t"
                          f"Replicas: {ids}\tIsr: {ids}", file=file)
        files = one_cluster.write_server_properties(self.folder, list(range(9092, 9098)))
        self.assertEqual(table_of(audit(self.folder / "files", *files, described, client)),
                         table_of(live))
        self.assertTrue(any(row["lost"] for row in live["rows"]))

    def test_an_operation_gets_the_isr_the_sizes_and_the_quorum_from_requests_that_only_read(self):
        (self.folder / "same.toml").write_text(
            one_cluster.scenario() + '[[fault]]\nat = "0s"\nshut_down = "broker-3"\nfor = "30m"\n')
        server = self.serve(self.folder / "same.toml")
        while "broker 3 at" in run(["kcat", "-L", "-t", "orders", "-b", address(server)]).stdout:
            time.sleep(0.2)
        move = self.folder / "move.json"
        move.write_text('{"partitions": [{"topic": "clicks", "partition": 0, "replicas": [2]}]}')
        time.sleep(3)  # A voter is behind only after two seconds.
        result = audit(self.folder / "out", "--bootstrap-server", address(server), "--restart=1",
                       "--reassign", move, "--allow=one-more-fault")
        _, moved, restart = result["operation"]
        self.assertEqual(moved["bytes"], 0)
        self.assertEqual({(each["kind"], each["partition"]) for each in restart["risks"]},
                         {("quorum", None), ("below-min-isr", "orders-0"),
                          ("below-min-isr", "orders-1")})
        self.assertEqual(apis_of_audit(server), READING | DETAILS)

    def test_zookeeper_is_recognised(self):
        server = self.serve("--set", "cluster.zookeepers=3")
        self.assertIn("zookeepers = 3", understood(self, address(server)))

    def test_all_topics_are_read_while_a_broker_is_down(self):
        topics = "".join(f'[[topic]]\nname = "t{it}"\nassignment = [[1]]\n' for it in range(120))
        server = self.serve(self.scenario(
            topics + '[[fault]]\nat = "0s"\nshut_down = "broker-3"\nfor = "30m"\n'))
        while "broker 3 at" in run(["kcat", "-L", "-t", "orders", "-b", address(server)]).stdout:
            time.sleep(0.2)
        result = audit(self.folder / "out", "--bootstrap-server", address(server), "--budget", "1s")
        self.assertIn("Broker 3 is down", str(result["assumed"]))
        self.assertEqual(len(set(re.findall(r"'t\d+'", str(result["read"])))), 120)


class HiddenBrokers(ServeTest):
    SAFE = {"min.insync.replicas": 2, "unclean.leader.election.enable": "false"}

    def test_safe_topics_are_undecided_and_the_unknown_settings_are_named(self):
        service = ManagedService(self, self.SAFE, {"num.partitions": 6})
        client = self.folder / "client.properties"
        client.write_text("acks=all\nkey.serializer=Text\n"
                          "group.id=billing\nenable.auto.commit=false\n")
        result = audit(self.folder / "out", "--bootstrap-server", address(service), client)
        self.assertEqual((result["label"], result["exit_code"]), ("UNDECIDED", 2))
        self.assertIn("orders", str(result["read"]))
        for words in "Only the topics were audited", "offsets.topic.replication.factor=3", "quorum":
            self.assertIn(words, str(result["assumed"]))

    def test_a_topic_keeps_its_inherited_settings_whatever_error_the_brokers_return(self):
        weak = {"min.insync.replicas": 1, "unclean.leader.election.enable": "true"}
        unknown_topic, not_authorized, invalid_request = 3, 31, 42
        for error in 0, unknown_topic, not_authorized, invalid_request:
            scenario = understood(self, address(ManagedService(self, weak, {}, error)))
            self.assertRegex(scenario, r'unclean.leader.election.enable"? = "?true')

    def test_without_topics_there_is_nothing_to_audit(self):
        self.assertIn("nothing to audit", refusal(self, address(ManagedService(self, None, {}))))


class NoCluster(ServeTest):
    def test_a_closed_port_and_a_silent_one_give_their_reasons(self):
        with socket.create_server(("127.0.0.1", 0)) as silent:
            servers = f"127.0.0.1:{silent.getsockname()[1]}"
            self.assertIn("no broker has answered", refusal(self, servers))
        self.assertIn("Connection refused", refusal(self, servers))

    def test_the_reasons_are_the_same_with_scram(self):
        path = self.folder / "client.properties"
        path.write_text("security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\n"
                        f"sasl.username=alice\nsasl.password={PASSWORD}\n")
        with socket.create_server(("127.0.0.1", 0)) as silent:
            arguments = f"127.0.0.1:{silent.getsockname()[1]}", "--command-config", path
            self.assertIn("no broker has answered", refusal(self, *arguments))
        self.assertIn("Connection refused", refusal(self, *arguments))

    def test_ctrl_c_ends_the_wait(self):
        with socket.create_server(("127.0.0.1", 0)) as silent, subprocess.Popen(
                [PROGRAM, "audit", "--bootstrap-server", f"127.0.0.1:{silent.getsockname()[1]}"],
                preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as process:
            with silent.accept()[0]:
                process.send_signal(signal.SIGINT)
                self.assertEqual(process.wait(3), -signal.SIGINT)

    def test_a_bad_command_config_is_refused_with_its_line_and_without_its_secret(self):
        (self.folder / "trust.jks").write_bytes(b"\xfe\xed\xfe\xed")
        path = self.folder / "client.properties"
        for line, words in ((f"ssl.truststore.location={self.folder}/trust.jks", "keytool"),
                            (f"sasl.jaas.config=Module required password={PASSWORD} ?", "expected"),
                            (f"security.protocol={PASSWORD}", "this value of"),
                            (f"sasl.pasword={PASSWORD}", "the key 'sasl.pasword'")):
            path.write_text(f"# A client.\n{line}\n")
            said = refusal(self, "127.0.0.1:1", "--command-config", path)
            self.assertRegex(said, rf"client.properties:2:.*{words}")
            self.assertNotIn(PASSWORD, said)


class SecureCluster(SecureTest):
    def assert_logs_in(self, server, path):
        self.assertIn("brokers = 3", understood(self, address(server), "--command-config", path))
        result = audit(self.folder / "out", "--bootstrap-server", address(server), "--restart=1",
                       "--command-config", path, "--allow=one-more-fault")
        self.assertNotIn("could not be read", str(result["ignored"]))

    def test_the_files_of_java_and_librdkafka_log_in_and_each_refusal_has_its_reason(self):
        server = self.secure('protocol = "sasl_ssl"\nmechanism = "SCRAM-SHA-512"')
        for name in "java.properties", "librdkafka.properties":
            self.assert_logs_in(server, server.user("operator") / name)
        alice = server.user("alice")
        for config, words in ((alice, "needs the ACL DescribeConfigs"),
                              (self.changed(alice, {PASSWORD: "a-wrong-guess"}), "login failed"),
                              (self.changed(alice, {r"ssl\.truststore.*\n": ""}), "certificate"),
                              (self.changed(alice, {"SASL_SSL": "PLAINTEXT"}),
                               "security.protocol")):
            said = refusal(self, address(server), "--command-config", config / "java.properties",
                           "--allow-files", server.config)
            self.assertIn(words, said)
            self.assertNotRegex(said, f"{PASSWORD}|a-wrong-guess")

    def test_plain_and_scram_log_in_without_tls(self):
        for mechanism in "PLAIN", "SCRAM-SHA-256":
            server = self.secure(f'protocol = "sasl_plaintext"\nmechanism = "{mechanism}"')
            self.assert_logs_in(server, server.user("operator") / "java.properties")
            other = self.changed(server.user("operator"), {f"={mechanism}": "=SCRAM-SHA-512"})
            self.assertRegex(
                refusal(self, address(server), "--command-config", other / "java.properties"),
                f"login failed.*{mechanism}")
            server.stop()

    def test_scram_works_with_a_client_certificate_and_checks_the_host_name(self):
        server = self.secure('protocol = "sasl_ssl"\nmechanism = "SCRAM-SHA-256"\n'
                             "client_certificates = true")
        path = server.user("operator") / "librdkafka.properties"
        self.assert_logs_in(server, path)
        # This is another spelling of 127.0.0.1, and the certificate does not have it.
        alias = f"127.1:{server.ports[0]}"
        self.assertIn("certificate", refusal(self, alias, "--command-config", path))
        path.write_text(path.read_text() + "ssl.endpoint.identification.algorithm=none\n")
        self.assertIn("brokers = 3", understood(self, alias, "--command-config", path))

    def test_a_certificate_logs_in_from_pem_from_pkcs12_and_from_the_properties_themselves(self):
        server = self.secure('protocol = "ssl"')
        own = settings_in(server.user("operator"))
        ca, certificate, key = (own[f"ssl.{it}.location"] for it in ("ca", "certificate", "key"))
        export = ["openssl", "pkcs12", "-export", "-passout", f"pass:{PASSWORD}", "-out"]
        run(export, self.folder / "key.p12", "-in", certificate, "-inkey", key)
        run(export, self.folder / "trust.p12", "-in", ca, "-nokeys")
        (self.folder / "pkcs12").write_text("security.protocol=SSL\n" + "".join(
            f"ssl.{each}store.location={self.folder}/{each}.p12\nssl.{each}store.type=PKCS12\n"
            f"ssl.{each}store.password={PASSWORD}\n" for each in ("key", "trust")))
        with open(self.folder / "inline", "w") as file:
            print("security.protocol=SSL", file=file)
            for name, path in (("truststore.certificates", ca), ("keystore.key", key),
                               ("keystore.certificate.chain", certificate)):
                with open(path) as pem:
                    print(f"ssl.{name}=" + " \\\n  ".join(pem.read().splitlines()), file=file)
        self.assert_logs_in(server, server.user("operator") / "java.properties")
        self.assert_logs_in(server, self.folder / "pkcs12")
        self.assert_logs_in(server, self.folder / "inline")


if __name__ == "__main__":
    unittest.main()
