#!/usr/bin/env python3
"""TLS, logins and secrets of `assize serve`, with a client that does exactly what a test says.

    security_test.py PROGRAM
"""

import base64
import contextlib
import hashlib
import hmac
import re
import socket
import ssl
import stat
import struct
import time
import unittest
from pathlib import Path

from own_client import API_VERSIONS, Client, batch, produce, request, sized, uvarint
from secure_session import PASSWORD, SecureTest, private_keys, run, settings_in
from serving import assize

SASL_HANDSHAKE, SASL_AUTHENTICATE = 17, 36
ALTER_CONFIGS, INCREMENTAL_ALTER, ALTER_SCRAM = 33, 44, 51
AUTHENTICATION_FAILED = 58
BAD_INPUT = 65
PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule"


def text(value: str) -> bytes:
    return sized(value.encode(), ">h")


def compact(value: bytes) -> bytes:
    return uvarint(len(value) + 1) + value


class Connection:
    """With `ca` it uses TLS. `secrets` collects the proofs and keys of its logins."""
    exactly, response, ask = Client.exactly, Client.response, Client.ask
    write, wait_for_end = Client.write, Client.wait_for_end

    def __init__(self, test, port: int, ca: Path = None, own: Path = None, version=None):
        self.socket = test.enterContext(socket.create_connection(("127.0.0.1", port), timeout=60))
        if ca:
            context = ssl.create_default_context(cafile=ca)
            context.verify_flags |= ssl.VERIFY_X509_STRICT
            context.maximum_version = version or context.maximum_version
            if own:
                context.load_cert_chain(own)
            self.socket = test.enterContext(
                context.wrap_socket(self.socket, server_hostname="localhost"))
        self.recv, self.sendall = self.socket.recv, self.socket.sendall
        self.secrets = []

    def token(self, token: bytes) -> bytes | None:
        """Returns the broker's token, or None if it refuses."""
        answer = self.ask(request(SASL_AUTHENTICATE, 0, sized(token)))
        error, message_bytes = struct.unpack_from(">hh", answer)
        assert error in (0, AUTHENTICATION_FAILED), error
        return None if error else answer[8 + max(message_bytes, 0):]

    def plain(self, user: str, password: str) -> bool:
        assert self.ask(request(SASL_HANDSHAKE, 1, text("PLAIN")))[:2] == bytes(2)
        return self.token(f"\0{user}\0{password}".encode()) is not None

    def scram(self, user: str, password: str) -> bool:
        assert self.ask(request(SASL_HANDSHAKE, 1, text("SCRAM-SHA-512")))[:2] == bytes(2)
        return self.prove(user, password)

    def prove(self, user: str, password: str) -> bool:
        first = f"n={user},r=nonce"
        if not (challenge := self.token(f"n,,{first}".encode())):
            return False
        given = dict(each.split("=", 1) for each in challenge.decode().split(","))
        salted = hashlib.pbkdf2_hmac("sha512", password.encode(), base64.b64decode(given["s"]),
                                     int(given["i"]))
        key, server_key = (hmac.digest(salted, each, "sha512")
                           for each in (b"Client Key", b"Server Key"))
        final = f"c=biws,r={given['r']}"
        message = f"{first},{challenge.decode()},{final}".encode()
        stored_key = hashlib.sha512(key).digest()
        proof = bytes(a ^ b for a, b in zip(key, hmac.digest(stored_key, message, "sha512")))
        signature = hmac.digest(server_key, message, "sha512")
        self.secrets += [salted, stored_key, server_key, proof, signature]
        answer = self.token(f"{final},p=".encode() + base64.b64encode(proof))
        assert answer in (None, b"v=" + base64.b64encode(signature))
        return answer is not None


class MadeUp(SecureTest):
    def test_a_command_gets_a_private_folder_that_works_and_is_removed(self):
        script = ('stat -c %a "$ASSIZE_CLIENT_CONFIG"; ls "$ASSIZE_CLIENT_CONFIG"; '
                  'echo one | kcat -F "$ASSIZE_CLIENT_CONFIG/librdkafka.properties" -P -t orders')
        for protocol in "ssl", "sasl_plaintext", "sasl_ssl":
            server = self.serve("--security", protocol, "--", "sh", "-c", script)
            self.assertEqual(server.verdict()["stats"]["records_acked"], 1)
            self.assertIn("\n700\nca.pem\njava.properties\nlibrdkafka.properties\n", server.said)
            self.assertFalse(server.config.exists())

    def test_both_versions_of_tls_carry_frames_larger_than_the_limit_before_a_login(self):
        server = self.serve(self.scenario(), "--security", "sasl_ssl")
        self.assertEqual(stat.S_IMODE(server.config.stat().st_mode), 0o700)
        own, secrets = settings_in(server.config), []
        records = batch(bytes(600_000))
        for offset, version in enumerate((ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3)):
            client = Connection(self, server.ports[0], server.config / "ca.pem", version=version)
            self.assertEqual(client.socket.version(), version.name.replace("_", "."))
            self.assertTrue(client.scram(own["sasl.username"], own["sasl.password"]))
            self.assertEqual(client.write(records), offset)
            secrets += client.secrets
        self.finish(server, *secrets)

    def test_only_a_cluster_without_authentication_gets_the_warning(self):
        for options, warns in (([], True), (["--security", "ssl"], True),
                               (["--security", "sasl_plaintext"], False),
                               (["--security", "ssl", "--set", "security.client_certificates=true"],
                                False)):
            said = assize("serve", "--listen", "0.0.0.0", "--port", 0, "--out", self.folder,
                          "--for", "1ms", *options).stderr
            self.assertEqual("no authentication" in said, warns, options)

    def test_zookeeper_gets_plain(self):
        server = self.serve("--security", "sasl_ssl", "--set", "cluster.zookeepers=1")
        own = settings_in(server.config)
        client = Connection(self, server.ports[0], server.config / "ca.pem")
        self.assertTrue(client.plain(own["sasl.username"], own["sasl.password"]))
        self.finish(server)


class Translation(SecureTest):
    def test_neither_a_stand_in_nor_the_password_of_another_user_logs_in(self):
        for mechanism, login in ("PLAIN", Connection.plain), ("SCRAM-SHA-512", Connection.scram):
            server = self.secure(f'protocol = "sasl_plaintext"\nmechanism = "{mechanism}"')
            self.assertIn('"[hidden-1]"', (server.run / "plan.toml").read_text())
            other = settings_in(server.user("mallory"))["sasl.password"]
            for password in "[hidden-1]", "[unknown]", other, PASSWORD:
                client = Connection(self, server.ports[0])
                self.assertEqual(login(client, "alice", password), password == PASSWORD, password)
            self.finish(server, *client.secrets)

    def test_a_password_in_the_place_of_a_name_is_not_recorded(self):
        server = self.secure('protocol = "sasl_plaintext"')
        self.assertFalse(Connection(self, server.ports[0]).plain(PASSWORD, "alice"))
        client = Connection(self, server.ports[0])
        client.ask(request(SASL_HANDSHAKE, 1, text("PLAIN")))
        self.assertIsNone(client.token(f"{PASSWORD}\0alice\0x".encode()))
        self.finish(server)
        server = self.secure('protocol = "sasl_plaintext"\nmechanism = "SCRAM-SHA-512"')
        for name in PASSWORD, f"alice:{PASSWORD}":
            self.assertFalse(Connection(self, server.ports[0]).scram(name, "alice"))
        self.finish(server)

    def test_a_user_whose_name_is_its_password_logs_in(self):
        server = self.serve(self.scenario('[security]\nprotocol = "sasl_plaintext"\n'
                                          'user = [{ name = "admin", password = "admin" }]'))
        self.assertTrue(Connection(self, server.ports[0]).plain("admin", "admin"))

    def test_a_login_can_be_renewed(self):
        server = self.secure('protocol = "sasl_plaintext"\nmechanism = "SCRAM-SHA-512"\n'
                             'reauthenticate = "1h"')
        client = Connection(self, server.ports[0])
        for offset in range(2):
            self.assertTrue(client.scram("alice", PASSWORD))
            self.assertEqual(client.write(batch(b"order %d" % offset)), offset)
        while client.ask(request(SASL_HANDSHAKE, 1, text("SCRAM-SHA-512")))[:2] != bytes(2):
            time.sleep(0.1)  # Kafka allows one renewal in a second.
        self.assertFalse(client.prove("alice", "a-wrong-guess"))
        self.finish(server, *client.secrets)

    def test_a_password_that_a_client_sets_works_and_is_not_recorded(self):
        server = self.serve("--security", "sasl_plaintext")
        own = settings_in(server.config)
        admin = Connection(self, server.ports[0])
        self.assertTrue(admin.scram(own["sasl.username"], own["sasl.password"]))
        salted = hashlib.pbkdf2_hmac("sha512", PASSWORD.encode(), b"salt", 4096)
        for iterations in 1 << 30, 4096:
            admin.ask(request(ALTER_SCRAM, 0, b"\0\1\2" + compact(b"bob") + b"\2" + struct.pack(
                ">i", iterations) + compact(b"salt") + compact(salted) + b"\0\0"))
        while not (bob := Connection(self, server.ports[0])).scram("bob", PASSWORD):
            self.assertFalse(bob.secrets)  # The broker does not know the user yet.
        self.assertFalse(Connection(self, server.ports[0]).scram("bob", "a-wrong-guess"))
        jaas = f'{PLAIN_MODULE} required user_bob="{PASSWORD}";'
        for key, value in (("listener.name.external.ssl.key.password", PASSWORD),
                           ("listener.name.external.plain.sasl.jaas.config", jaas)):
            for api, operation in (ALTER_CONFIGS, b""), (INCREMENTAL_ALTER, b"\0"):
                admin.ask(request(api, 0, b"\0\0\0\1\4" + text("1") + b"\0\0\0\1" + text(key) +
                                  operation + text(value) + b"\0"))
        self.finish(server, *bob.secrets)

    def test_a_misplaced_or_malformed_frame_is_not_recorded_as_it_is(self):
        token = f"\0alice\0{PASSWORD}".encode()
        plain = request(SASL_HANDSHAKE, 1, text("PLAIN"))
        scram = request(SASL_HANDSHAKE, 1, text("SCRAM-SHA-512"))
        framed = request(SASL_AUTHENTICATE, 0, sized(token))
        for protocol in "ssl", "sasl_ssl":
            server = self.serve("--security", protocol)
            for frames in (sized(token), sized(PASSWORD.encode()), sized(b"\0" + b"1" + token[2:]),
                           framed, scram + framed, plain + sized(token),
                           plain + request(SASL_AUTHENTICATE, 9, sized(token)),
                           plain + request(SASL_AUTHENTICATE, 0, token),
                           plain + request(SASL_AUTHENTICATE, 0, sized(token[1:])),
                           plain + request(SASL_AUTHENTICATE, 0, sized(token + b"\0x")),
                           request(SASL_HANDSHAKE, 0, text("PLAIN")) + sized(token) * 2,
                           request(ALTER_CONFIGS, 0, token), request(ALTER_SCRAM, 0, token)):
                client = Connection(self, server.ports[0], server.config / "ca.pem")
                client.sendall(frames + sized(b""))
                client.wait_for_end()
            self.finish(server)


class Hostile(SecureTest):
    def test_each_bad_connection_ends_alone_with_its_reason(self):
        server = self.secure('protocol = "sasl_ssl"')
        port, ca = server.ports[0], server.config / "ca.pem"
        good = Connection(self, port, ca)
        self.assertTrue(good.plain("alice", PASSWORD))

        def ends(client: Connection, data: bytes, why: str):
            with contextlib.suppress(OSError):
                client.sendall(data)
                client.wait_for_end()
            server.wait_for(why)

        ends(Connection(self, port), request(API_VERSIONS, 0), "but the client does not")
        ends(Connection(self, port, ca), struct.pack(">i", 50 << 20), "max.receive.size")
        ends(Connection(self, port, ca), produce(batch(b"sent too early")), "wrong_protocol")
        wrong = Connection(self, port, ca)
        self.assertFalse(wrong.plain("alice", "a-wrong-guess"))
        ends(wrong, b"", "wrong_password")
        with self.assertRaises(ssl.SSLCertVerificationError):
            ssl.create_default_context().wrap_socket(Connection(self, port).socket,
                                                     server_hostname="localhost")
        server.wait_for("unknown ca")
        for _ in range(1500):  # Each claims a ClientHello of 16 000 bytes.
            with Client(port) as half:
                half.sendall(b"\x16\3\1\x3e\x80\1\0\x3e\x7c" + bytes(8000))
        server.wait_for("did not finish its TLS handshake")
        self.assertEqual(good.write(batch(b"still there")), 0)
        status = Path(f"/proc/{server.process.pid}/status").read_text()
        self.assertLess(int(re.search(r"VmHWM:\s+(\d+) kB", status)[1]), 300_000)
        self.finish(server, "a-wrong-guess", "sent too early")
        page = assize("replay", server.run).stdout
        self.assertIn("Set security.protocol of the client", page)
        self.assertNotIn("real TLS", page)
        self.assertEqual(server.said.count("did not finish"), 1)

    def test_a_client_that_does_not_trust_the_broker_is_told_so(self):
        answer = assize("serve", "--port", 0, "--out", self.folder, "--security", "ssl", "--",
                        "sh", "-c", 'kcat -b "$KAFKA_BOOTSTRAP_SERVERS" -X security.protocol=ssl '
                        "-L -m 2; true")
        self.assertIn("A client rejected the certificate of a broker", answer.stdout)
        self.assertIn("to a broker; its connections were refused", answer.stderr)

    def test_tls_on_a_plain_port_is_told(self):
        server = self.serve("--security", "sasl_plaintext")
        with self.assertRaises(OSError):
            Connection(self, server.ports[0], server.config / "ca.pem")
        server.wait_for("but the listener does not")


class OwnFiles(SecureTest):
    def setUp(self):
        super().setUp()
        self.enterContext(contextlib.chdir(self.folder))
        signed = "-CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE"
        for name, options in (("ca", "-subj /CN=Own -addext keyUsage=keyCertSign"),
                              ("stranger", "-subj /O=Shop/CN=carol"),
                              ("carol", f"-subj /O=Shop/CN=carol {signed}"),
                              ("broker", f"-subj /CN=b {signed} "
                                         "-addext subjectAltName=DNS:localhost")):
            self.openssl(f"req -x509 -newkey ec -pkeyopt group:P-256 -noenc -keyout {name}.key "
                         f"-out {name}.pem {options}")
            Path(f"{name}.both").write_text(
                Path(f"{name}.key").read_text() + Path(f"{name}.pem").read_text())
        self.openssl(f"pkcs12 -export -in broker.both -out broker.p12 -passout pass:{PASSWORD}")
        self.openssl(f"pkcs12 -export -nokeys -in ca.pem -out ca.p12 -passout pass:{PASSWORD}")
        self.openssl(f"pkcs8 -topk8 -in broker.key -out locked.pem -passout pass:{PASSWORD}")
        with open("locked.pem", "a") as locked:
            locked.write(Path("broker.pem").read_text())

    def openssl(self, arguments: str):
        done = run(["openssl"], *arguments.split())
        self.assertEqual(done.returncode, 0, done.stdout)

    def properties(self, *lines: str) -> list[str]:
        Path("server.properties").write_text("\n".join(
            ["ssl.keystore.type=PKCS12", "ssl.truststore.type=PKCS12", *lines]))
        return ["--broker-config", "server.properties"]

    def test_pem_and_pkcs12_work_and_the_subject_is_the_principal(self):
        def inline(name: str) -> str:
            return Path(name).read_text().replace("\n", " \\\n ")

        for lines in (["ssl.keystore.location=broker.p12", f"ssl.keystore.password={PASSWORD}",
                       "ssl.truststore.location=ca.p12", f"ssl.truststore.password={PASSWORD}"],
                      ["ssl.keystore.type=PEM", "ssl.keystore.location=locked.pem",
                       f"ssl.key.password={PASSWORD}", "ssl.truststore.location=ca.pem"],
                      ["ssl.keystore.type=PEM", f"ssl.keystore.key={inline('broker.key')}",
                       f"ssl.keystore.certificate.chain={inline('broker.pem')}",
                       f"ssl.truststore.certificates={inline('ca.pem')}"]):
            server = self.serve(self.scenario(), *self.properties(
                "listeners=SSL://:9093", "inter.broker.listener.name=SSL",
                "ssl.client.auth=required", *lines))
            carol = Connection(self, server.ports[0], Path("ca.pem"), Path("carol.both"))
            self.assertEqual(carol.write(batch(b"order")), 0)
            with self.assertRaises(OSError):
                Connection(self, server.ports[0], Path("ca.pem"), Path("stranger.both")).response()
            server.wait_for("certificate is not trusted")
            verdict = self.finish(server, *private_keys(Path("broker.key").read_text()),
                                  Path("broker.key").read_text().splitlines()[2])
            self.assertIn("a broker rejected the certificate of a client", str(verdict))
            self.assertNotIn("reads such files", str(verdict["notes"]))
            self.assertIn("User:CN=carol,O=Shop", assize("log", server.run).stdout)

    def test_the_users_of_a_jaas_line_can_log_in(self):
        server = self.serve(self.scenario(), *self.properties(
            "listeners=INSIDE://:9092,CLIENTS://:9093", "inter.broker.listener.name=INSIDE",
            "listener.security.protocol.map=INSIDE:PLAINTEXT,CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT",
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.clients.ssl.keystore.location=broker.both",
            f"listener.name.clients.plain.sasl.jaas.config={PLAIN_MODULE} required \\",
            f'    user_carol="{PASSWORD}";'))
        carol = Connection(self, server.ports[0], Path("ca.pem"))
        self.assertTrue(carol.plain("carol", PASSWORD))
        self.assertEqual(carol.write(batch(b"order")), 0)
        self.finish(server)

    def test_a_store_that_cannot_be_used_is_refused_with_the_reason(self):
        Path("old.jks").write_bytes(b"\xfe\xed\xfe\xed\0\0\0\2" + bytes(24))
        Path("mixed.pem").write_text(Path("carol.key").read_text() + Path("broker.pem").read_text())
        for name, why in (("old.jks", "keytool -importkeystore -srckeystore old.jks"),
                          ("none.p12", "cannot read none.p12"),
                          ("broker.p12", "broker.p12: the password of the store is wrong"),
                          ("locked.pem", "ssl.key.password does not open"),
                          ("broker.pem", "no private key"), ("broker.key", "no certificate"),
                          ("mixed.pem", "mismatch"), ("server.properties", "PEM or PKCS#12")):
            answer = assize("serve", "--port", 0, "--security", "ssl", *self.properties(
                f"ssl.keystore.location={name}", "ssl.keystore.password=a-wrong-guess"))
            self.assertEqual(answer.returncode, BAD_INPUT, answer.stderr)
            self.assertIn(why, answer.stderr)
            self.assertRegex(answer.stderr, r"server.properties:[34]: ssl.keystore")
            self.assertNotIn("a-wrong-guess", answer.stderr)

    def test_a_wrong_password_of_the_key_in_a_pkcs12_file_is_refused(self):
        answer = assize("serve", "--port", 0, "--for", "1ms", "--security", "ssl", *self.properties(
            "ssl.keystore.location=broker.p12", f"ssl.keystore.password={PASSWORD}",
            "ssl.key.password=a-wrong-guess"))
        self.assertEqual(answer.returncode, BAD_INPUT, answer.stderr)
        self.assertIn("server.properties:5: ssl.key.password: it does not open", answer.stderr)


if __name__ == "__main__":
    unittest.main()
