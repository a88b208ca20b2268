#!/usr/bin/env python3
"""kazoo works on the ZooKeeper servers of `assize serve`, and its session replays.

    zookeeper_test.py PROGRAM
"""

import socket
import unittest

from serving import HERE, ServeTest, violated

DEBIAN_PYTHON = "/usr/bin/python3"  # Only this Python has Debian's packages.

CONTROLLER_CRASH = """
[cluster]
brokers = 3
zookeepers = 3
[cluster.config]
"zookeeper.session.timeout.ms" = 4000
[[topic]]
name = "orders"
partitions = 1
[phases]
warm_up = "0s"
faults = "1h"
[[fault]]
at = "20s"
crash = "controller"
"""

# Each operation that kazoo has and the ensemble knows, with the answers of ZooKeeper 3.8.
OPERATIONS = """
import os, queue
from kazoo import exceptions as errors
from kazoo.client import KazooClient

def fails(error, call, *arguments):
    try:
        call(*arguments)
    except error:
        return True

one, other = (KazooClient(os.environ["ZOOKEEPER_CONNECT"], timeout=30) for _ in range(2))
one.start(60), other.start(60)
path, stat = one.create("/t", None, include_data=True)
assert (path, stat.version, one.get("/t")[0]) == ("/t", 0, None)
assert one.create("/t/", b"", ephemeral=True, sequence=True) == "/t/0000000000"
assert one.exists("/t/0000000000").ephemeralOwner == one.client_id[0]
assert one.set("/t", b"x", 0).version == 1
assert one.get_acls("/t")[0][0].id.id == "anyone"
assert fails(errors.BadVersionError, one.set, "/t", b"y", 0)
assert fails(errors.NotEmptyError, one.delete, "/t")
assert fails(errors.NoChildrenForEphemeralsError, one.create, "/t/0000000000/a")
for version, results in enumerate(["RolledBackError BadVersionError RuntimeInconsistency",
                                   "str bool bool"]):
    multi = one.transaction()
    multi.create("/m"), multi.check("/t", version), multi.delete("/m")
    assert [type(each).__name__ for each in multi.commit()] == results.split()

events = queue.Queue()
other.sync("/t")
assert other.get_children("/t", events.put, include_data=True)[1].numChildren == 1
one.stop()
assert events.get(timeout=60).type == "CHILD" and other.get_children("/t") == []
other.stop()
"""

LOGIN = """
import os
from kazoo.client import KazooClient

client = KazooClient(os.environ["ZOOKEEPER_CONNECT"], timeout=30)
client.start(60)
client.create("/t")
try:
    client.add_auth_async("digest", "ann:" + "top-secret"[::-1]).get(timeout=10)
except Exception:
    print("rejected", flush=True)
os._exit(0)
"""


class ZooKeeper(ServeTest):
    def test_kazoo_lists_brokers_keeps_an_offset_and_sees_the_controller_move(self):
        scenario = self.folder / "crash.toml"
        scenario.write_text(CONTROLLER_CRASH)
        server = self.serve(scenario, "--speed", "2", "--for", "200s", "--", DEBIAN_PYTHON,
                            HERE / "programs" / "with_kazoo.py")
        brokers = server.wait_for("brokers:").split()[1:]
        first, second = (server.wait_for("controller:").split()[1] for _ in range(2))
        self.assertEqual(brokers, ["1", "2", "3"])
        brokers.remove(first)
        self.assertIn(second, brokers)
        self.assertEqual(server.wait_for("brokers:").split()[1:], brokers)
        self.assertEqual(server.wait_for("offset:"), "offset: 42\n")
        verdict = server.verdict()
        self.assertEqual(violated(verdict), set())
        self.assert_replays(server, verdict)

    def test_each_operation_of_kazoo_gets_the_answer_of_zookeeper(self):
        server = self.serve("--set", "cluster.zookeepers=3", "--for", "200s", "--", DEBIAN_PYTHON,
                            "-c", OPERATIONS)
        verdict = server.verdict()
        self.assertNotIn("was stopped", str(verdict), server.said)
        self.assertEqual(violated(verdict), set())
        self.assert_replays(server, verdict)

    def test_the_password_of_a_login_is_in_no_file_of_the_session(self):
        server = self.serve("--set", "cluster.zookeepers=1", "--for", "200s", "--", DEBIAN_PYTHON,
                            "-c", LOGIN)
        verdict = server.verdict()
        self.assertIn("rejected", "".join(server.said))
        for file in server.run.iterdir():
            if file.is_file():
                self.assertNotIn(b"terces-pot", file.read_bytes(), file)
        self.assert_replays(server, verdict)

    def test_words_are_answered_and_damaged_frames_end_only_their_connection(self):
        server = self.serve("--set", "cluster.zookeepers=3")
        ports = [int(each.rsplit(":", 1)[1])
                 for each in server.wait_for("ZOOKEEPER_CONNECT=").split(",")]

        def answer(port: int, request: bytes) -> bytes:
            with socket.create_connection(("127.0.0.1", port), timeout=60) as client:
                client.sendall(request)
                try:
                    return client.recv(1000)
                except ConnectionResetError:
                    return b""

        for damaged in b"\xff\xff\xff\xff", b"\0\x10\0\0", b"\0\0\0\2ab", b"\0\0\0\0", b"help":
            self.assertEqual(answer(ports[0], damaged), b"")
        self.assertEqual(answer(ports[0], b"ruok\n"), b"imok")
        self.assertEqual(sorted(b"Mode: leader" in answer(port, b"srvr") for port in ports),
                         [False, False, True])
        self.assert_replays(server, server.stop())


if __name__ == "__main__":
    unittest.main()
