#!/usr/bin/env python3
"""Real client libraries write and read with SASL_SSL and with a certificate while a leader crashes.
They are refused without the password, the certificate or the ACL.

    secure_programs_test.py PROGRAM
"""

import re
import unittest

from secure_session import SecureTest, run
from serving import DEBIAN_PYTHON, PROGRAMS, go_program


class Programs(SecureTest):
    def check(self, mechanism: str, *client):
        with self.subTest(mechanism):
            self.check_with_password(list(client), mechanism)
        with self.subTest("certificate"):
            self.check_with_certificate(list(client))

    def test_kcat_works(self):
        self.check("PLAIN", "bash", PROGRAMS / "secure_kcat.sh")

    def test_scram_needs_librdkafka_2_6_1_as_with_kafka_4(self):
        version = re.search(r"librdkafka (\d+)\.(\d+)\.(\d+)", run(["kcat", "-V"]).stdout)
        repeats_nonce = tuple(map(int, version.groups())) < (2, 6, 1)
        server = self.secure('protocol = "sasl_plaintext"\nmechanism = "SCRAM-SHA-512"')
        done = run(["kcat", "-L", "-m", "3", "-F", server.user("alice") / "librdkafka.properties"])
        self.assertEqual(done.returncode != 0, repeats_nonce, done.stdout)
        self.finish(server)
        self.assertEqual("bad_token" in server.said, repeats_nonce, server.said)

    def test_confluent_kafka_works(self):
        self.check("PLAIN", DEBIAN_PYTHON, PROGRAMS / "secure_confluent_kafka.py")

    # These two send their tokens bare, after SaslHandshake v0.
    def test_kafka_python_works(self):
        self.check("SCRAM-SHA-256", DEBIAN_PYTHON, PROGRAMS / "secure_kafka_python.py")

    def test_sarama_works(self):
        self.check("PLAIN", go_program(PROGRAMS / "secure_sarama.go", self.folder))


if __name__ == "__main__":
    unittest.main()
