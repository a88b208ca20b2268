"""Secure sessions for tests, and the checks that every client library must pass.

A client is a command that takes a folder of settings, writes 20 orders, and reads them.
"""

import base64
import ctypes
import re
import shutil
import subprocess
import tempfile
import zlib
from pathlib import Path

from serving import Server, ServeTest, assize, property_of, violated

PASSWORD = "open-sesame"
# Alice may use the topic and the group; Mallory may only see the topic.
USERS = f"""
authorizer = true
user = [{{ name = "alice", password = "{PASSWORD}" }}, {{ name = "mallory" }}]
acl = [{{ user = "alice", allow = ["Read", "Write"], topic = "orders" }},
       {{ user = "alice", allow = ["Read"], group = "billing" }},
       {{ user = "mallory", allow = ["Describe"], topic = "orders" }}]
"""
CRASH = """
[[fault]]
when = { event = "batch_appended", partition = "orders-0", offset = 5 }
crash = "leader(orders-0)"
for = "2s"
"""


def run(command: list, *arguments) -> subprocess.CompletedProcess:
    return subprocess.run([*command, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace", timeout=200, check=False)


def settings_in(folder: Path) -> dict[str, str]:
    lines = (folder / "librdkafka.properties").read_text().splitlines()
    return dict(line.split("=", 1) for line in lines)


def zstd_frames_in(content: bytes) -> list[bytes]:
    """Returns each zstd frame that begins anywhere in the content, decompressed."""
    zstd = ctypes.CDLL("libzstd.so.1")
    zstd.ZSTD_findFrameCompressedSize.argtypes = [ctypes.c_char_p, ctypes.c_size_t]
    zstd.ZSTD_decompress.argtypes = [ctypes.c_char_p, ctypes.c_size_t] * 2
    zstd.ZSTD_findFrameCompressedSize.restype = zstd.ZSTD_decompress.restype = ctypes.c_ssize_t
    room = ctypes.create_string_buffer(256 << 20)
    frames = []
    for magic in re.finditer(rb"\x28\xb5\x2f\xfd", content):
        rest = content[magic.start():]
        packed = zstd.ZSTD_findFrameCompressedSize(rest, len(rest))
        size = zstd.ZSTD_decompress(room, len(room), rest, packed) if packed > 0 else 0
        if size > 0:
            frames.append(ctypes.string_at(room, size))
    return frames


def unpacked(path: Path) -> bytes:
    """Returns a file of a run, followed by all that is compressed in it."""
    content = path.read_bytes()
    if path.suffix in (".zst", ".bin"):
        frames = zstd_frames_in(content)
        assert frames or path.suffix == ".bin", path
        return content + b"\n" + b"".join(frames)
    if path.suffix == ".html" and b'id="events"' in content:
        packed = re.search(rb'<script id="events" type="text/plain">(.*?)</script>', content, re.S)
        content += zlib.decompress(base64.b64decode(packed[1]))
    return content


def spellings(secret: bytes) -> list[bytes]:
    """Returns a secret as it is, in hex, and in base64 at each of the three alignments."""
    shifted = [base64.b64encode(bytes(shift) + secret)[4:-4] for shift in range(3)]
    return [secret, secret.hex().encode(), secret.hex().upper().encode(), *shifted]


def private_keys(pem: str) -> list[bytes]:
    """Returns the secret bytes of each key: the scalar of P-256, or the end of any other."""
    keys = map(base64.b64decode, re.findall(r"PRIVATE KEY-----([^-]+)-----END", pem))
    return [key[36:68] if len(key) < 200 else key[-32:] for key in keys]


class SecureTest(ServeTest):
    def serve(self, *arguments) -> Server:
        server = super().serve(*arguments)
        line = server.wait_for("ASSIZE_CLIENT_CONFIG=")
        config = server.config = Path(line.split("=", 1)[1].strip())
        self.addCleanup(shutil.rmtree, config, ignore_errors=True)  # If the session is killed.
        server.user = lambda name: config / "users" / name
        return server

    def secure(self, keys: str, faults: str = "") -> Server:
        return self.serve(self.scenario(f"[security]\n{keys}\n{USERS}{faults}"))

    def changed(self, config: Path, replacements: dict[str, str]) -> Path:
        """Returns a copy of a client's settings in which patterns are replaced."""
        copy = Path(tempfile.mkdtemp(dir=self.folder))
        for path in config.glob("*.properties"):
            text = path.read_text()
            for pattern, new in replacements.items():
                text = re.sub(pattern, new, text)
            (copy / path.name).write_text(text)
        return copy

    def finish(self, server: Server, *more_secrets: str | bytes, unpromised=()) -> dict:
        """Ends a session, which must hold, replay, and have no secret in a file or its output."""
        secrets = [PASSWORD, *more_secrets]
        for path in server.config.rglob("*.pem"):
            secrets += private_keys(path.read_text())
        for path in server.config.rglob("librdkafka.properties"):
            secrets += filter(None, [settings_in(path.parent).get("sasl.password")])
        verdict = server.stop()
        self.assertEqual(violated(verdict) - set(unpromised), set())
        self.assertFalse(server.config.exists())
        self.assert_replays(server, verdict)
        places = {path.name: unpacked(path) for path in server.run.iterdir()}
        self.assertLessEqual({"plan.toml", "session.bin", "trace.jsonl.zst", "report.html"},
                             set(places))
        places["output"] = (server.said + str(verdict) + assize("log", server.run).stdout).encode()
        for secret in secrets:
            for form in spellings(secret.encode() if isinstance(secret, str) else secret):
                self.assertEqual([name for name, text in places.items() if form in text], [], form)
        return verdict

    def check_client(self, server: Server, client: list, impostor: Path, why: str):
        done = run(client, server.user("alice"))
        self.assertEqual((done.returncode, "read 20 orders" in done.stdout), (0, True), done.stdout)
        for config, words in ((impostor, r"(?i)authenticat|ssl|tls|sasl|run out of available|eof"),
                              (server.user("mallory"), r"(?i)authoriz")):
            refused = run(client, config)
            self.assertNotEqual(refused.returncode, 0, refused.stdout)
            self.assertRegex(refused.stdout, words)
        # A client without idempotence repeats the record that the crash has left unanswered.
        verdict = self.finish(server, "a-wrong-guess",
                              unpromised=["delivery.at-most-once", "delivery.exactly-once"])
        self.assertIn("Fault started: crash broker-", server.said)
        self.assertIn(why, server.said)
        self.assertRegex(server.said, r"denied: User:(CN=)?mallory")
        self.assertGreaterEqual(verdict["stats"]["records_acked"], 20)
        for name in "durability.acked-survives", "security.authenticated", "security.authorized":
            self.assertEqual(property_of(verdict, name)["status"], "held")

    def check_with_password(self, client: list, mechanism: str, more: str = "") -> Server:
        server = self.secure(f'protocol = "sasl_ssl"\nmechanism = "{mechanism}"\n{more}', CRASH)
        impostor = self.changed(server.user("alice"), {PASSWORD: "a-wrong-guess"})
        self.check_client(server, client, impostor, "wrong_password")
        return server

    def check_with_certificate(self, client: list):
        server = self.secure('protocol = "ssl"', CRASH)
        impostor = self.changed(server.user("alice"), {r"ssl\.(key|certificate).*\n": ""})
        self.check_client(server, client, impostor, "requires a client certificate")
