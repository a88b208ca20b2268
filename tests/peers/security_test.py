#!/usr/bin/env python3
"""Kafka's Java client and its tools work on a secure `assize serve`.

    security_test.py PROGRAM
"""

import json
import re
import subprocess
import unittest

from kafka_jars import HERE, java, need
from secure_session import PASSWORD, SecureTest, run, unpacked
from serving import assize


class JavaClient(SecureTest):
    client = java(HERE / "SecureClient.java")

    def test_it_works_with_sasl_ssl_and_renews_its_login(self):
        server = self.check_with_password(self.client, "SCRAM-SHA-512", 'reauthenticate = "1s"')
        events = map(json.loads, re.findall(rb'(?m)^{.*"login_accepted".*"alice".*',
                                            unpacked(server.run / "trace.jsonl.zst")))
        connections = [(each["process"], each["fact"]["peer_port"]) for each in events]
        self.assertLess(len(set(connections)), len(connections))

    def test_it_works_with_a_certificate(self):
        self.check_with_certificate(self.client)


class Tools(SecureTest):
    def tool(self, server, name: str, config, *arguments) -> subprocess.CompletedProcess:
        return run(java(f"org.apache.kafka.tools.{name}"),
                   "--bootstrap-server", f"127.0.0.1:{server.ports[0]}",
                   "--command-config", config / "java.properties", *arguments)

    def test_kafka_configs_and_kafka_acls_let_a_new_user_in(self):
        server = self.secure('protocol = "sasl_ssl"\nmechanism = "SCRAM-SHA-256"')
        operator, password = server.user("operator"), "chosen-by-the-operator"
        add_user = ("--alter", "--entity-type", "users", "--entity-name", "bob", "--add-config",
                    f"SCRAM-SHA-256=[password={password}],producer_byte_rate=1000000")
        for config in add_user[-1].split(","):
            done = self.tool(server, "ConfigCommand", operator, *add_user[:-1], config)
            self.assertIn("Completed updating config for user bob", done.stdout)
        described = self.tool(server, "ConfigCommand", operator, "--describe", *add_user[1:5])
        self.assertIn("SCRAM-SHA-256=iterations=4096", described.stdout)
        self.assertIn("producer_byte_rate=1000000", described.stdout)

        bob = self.changed(server.user("alice"), {'"alice"': '"bob"', PASSWORD: password})
        grant = ("--add", "--allow-principal", "User:bob", "--producer", "--consumer",
                 "--topic", "orders", "--group", "billing")
        self.assertIn("ClusterAuthorizationException",
                      self.tool(server, "AclCommand", bob, *grant).stdout)
        wrong = self.changed(bob, {password: "a-wrong-guess"})
        for name, *arguments in ("AclCommand", *grant), ("ConfigCommand", *add_user[:-1], config):
            self.assertIn("SaslAuthenticationException",
                          self.tool(server, name, wrong, *arguments).stdout)
        self.assertIn("AuthorizationException",
                      self.tool(server, "ConfigCommand", bob, *add_user[:-1], config).stdout)
        self.assertEqual(self.tool(server, "AclCommand", operator, *grant).returncode, 0)
        self.assertIn("principal=User:bob, host=*, operation=WRITE, permissionType=ALLOW",
                      self.tool(server, "AclCommand", operator, "--list").stdout)
        self.assertIn("read 20 orders", run(JavaClient.client, bob).stdout)
        self.finish(server, password, "a-wrong-guess")


class Keytool(SecureTest):
    def test_the_command_in_the_refusal_of_jks_makes_a_keystore_that_works(self):
        store = self.folder / "broker.jks"
        run([need("keytool"), "-genkeypair", "-keyalg", "EC", "-storetype", "JKS", "-keystore",
             store, "-storepass", PASSWORD, "-keypass", PASSWORD, "-dname", "CN=broker"])
        options = ["--security", "ssl", "--set", f"cluster.config.ssl.keystore.password={PASSWORD}",
                   "--set", "cluster.config.ssl.keystore.type=PKCS12", "--set"]
        refusal = assize("serve", *options, f"cluster.config.ssl.keystore.location={store}").stderr
        run(refusal[refusal.index("keytool"):].split(), "-srcstorepass", PASSWORD,
            "-deststorepass", PASSWORD)
        self.finish(self.serve(*options, f"cluster.config.ssl.keystore.location={store}.p12"))


if __name__ == "__main__":
    unittest.main()
