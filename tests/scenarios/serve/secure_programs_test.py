#!/usr/bin/env python3
"""Real client libraries write and read with SASL_SSL and with a certificate while a leader crashes.
They are refused without the password, the certificate or the ACL.

    secure_programs_test.py PROGRAM
"""

import unittest

from secure_session import SecureTest
from serving import DEBIAN_PYTHON, PROGRAMS, go_program


class Programs(SecureTest):
    def check(self, mechanism: str, *client):
        with self.subTest(mechanism):
            self.check_with_password(list(client), mechanism)
        with self.subTest("certificate"):
            self.check_with_certificate(list(client))

    def test_kcat_works(self):
        self.check("SCRAM-SHA-512", "bash", PROGRAMS / "secure_kcat.sh")

    def test_confluent_kafka_works(self):
        self.check("PLAIN", DEBIAN_PYTHON, PROGRAMS / "secure_confluent_kafka.py")

    # These two send their tokens bare, after SaslHandshake v0.
    def test_kafka_python_works(self):
        self.check("SCRAM-SHA-256", DEBIAN_PYTHON, PROGRAMS / "secure_kafka_python.py")

    def test_sarama_works(self):
        self.check("PLAIN", go_program(PROGRAMS / "secure_sarama.go", self.folder))


if __name__ == "__main__":
    unittest.main()
