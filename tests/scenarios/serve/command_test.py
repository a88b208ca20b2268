#!/usr/bin/env python3
"""The command line of `assize serve`: ports, signals, its COMMAND, and wrong input.

    command_test.py PROGRAM
"""

import json
import os
import signal
import time
import unittest

from own_client import Client, batch, request, write_to_leader
from serving import IDLE_FAULT, INTERRUPTED, PROGRAM, ServeTest, Server, assize

FILES = {"plan.toml", "session.bin", "verdict.json", "history.jsonl", "trace.jsonl.zst",
         "timeline.svg", "timeline.txt", "report.html"}
# Its child keeps standard error open, so Server.verdict() returns only if that is killed, too.
WITH_CHILD = ["--", "sh", "-c", "sleep 1000 & echo pid $$; wait"]
METADATA = request(3, 1, bytes(4))


class Command(ServeTest):
    def assert_whole(self, server: Server, verdict: dict):
        self.assertEqual({each.name for each in server.run.iterdir()}, FILES)
        self.assert_replays(server, verdict)

    def assert_refused(self, code: int, text: str, *arguments):
        done = assize(*arguments)
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertIn(text, done.stderr)

    def test_two_sessions_at_once_have_their_own_clusters_and_folders(self):
        servers = [self.serve(self.scenario()) for _ in range(2)]
        self.assertEqual([write_to_leader(each.ports, batch(b"x")) for each in servers], [0, 0])
        for server in servers:
            self.assert_whole(server, server.stop())

    def test_a_port_in_use_is_named_even_while_its_broker_is_down(self):
        server = self.serve(self.scenario('[[fault]]\nat = "0s"\ncrash = "broker-1"'))
        server.wait_for("Fault started: crash broker-1")
        for port in server.ports:
            self.assert_refused(74, f"port {port} ", "serve", "--port", port, "--out", self.folder)

    def test_a_signal_ends_the_command_and_its_children(self):
        for number in signal.SIGTERM, signal.SIGINT:
            server = self.serve(self.scenario(), *WITH_CHILD)
            server.wait_for("pid")
            write_to_leader(server.ports, batch(b"x"))
            server.process.send_signal(number)
            self.assert_whole(server, server.verdict(INTERRUPTED))

    def test_a_second_signal_ends_a_command_that_ignores_the_first(self):
        server = self.serve("--", "sh", "-c", "trap '' TERM; sleep 1000 & trap 'echo stays' TERM; "
                            "echo pid $$; while :; do wait; done")
        server.wait_for("pid")
        server.process.terminate()
        server.wait_for("stays")
        time.sleep(0.2)  # Two signals within a tenth of a second count as one.
        server.process.terminate()
        server.process.communicate()
        self.assertEqual(server.process.returncode, -signal.SIGTERM)

    def test_a_killed_command_gives_its_exit_code_and_leaves_nothing(self):
        server = self.serve(*WITH_CHILD)
        os.kill(int(server.wait_for("pid").split()[1]), signal.SIGKILL)
        self.assert_whole(server, server.verdict(exit_code=137))
        self.assertIn("sh failed with exit code 137", server.said)

    def test_a_command_that_fails_or_never_connects_is_no_success(self):
        serve = ["serve", "--port", 0, "--out", self.folder, "--"]
        self.assert_refused(7, "exit code 7", *serve, "sh", "-c", "exit 7", "--port", "--")
        self.assert_refused(127, "cannot start no-such-program", *serve, "no-such-program")
        self.assert_refused(4, "KAFKA_BOOTSTRAP_SERVERS", *serve, "true")

    def test_a_session_that_ends_by_time_fails_for_the_faults_that_it_missed(self):
        server = self.serve(self.scenario('[[fault]]\nat = "30m"\ncrash = "broker-1"'),
                            "--for", "50ms")
        self.assertIn("fault 1 (crash) never fired", str(server.verdict(IDLE_FAULT)["notes"]))

    def test_brokers_advertise_what_they_are_told_to(self):
        server = self.serve("--advertise", "kafka.invalid", "--set", "cluster.brokers=1")
        with Client(server.ports[0]) as client:
            while b"kafka.invalid" + server.ports[0].to_bytes(4) not in client.ask(METADATA):
                pass

    def test_a_command_reaches_its_session_whatever_the_brokers_advertise(self):
        for listen, advertise in ("127.0.0.2", "127.0.0.1"), ("0.0.0.0", "kafka.invalid"):
            session = assize("serve", "--port", 0, "--out", self.folder, "--listen", listen,
                             "--advertise", advertise, "--", PROGRAM, "ctl", "status")
            self.assertIn("4 of 4 nodes are up", session.stdout, session.stderr)

    def test_an_address_beyond_loopback_causes_a_warning(self):
        self.assert_refused(74, "warning: anybody", "serve", "--listen", "192.0.2.1")  # RFC 5737

    def test_wrong_options_are_named(self):
        for option, value in [("--port", 70000), ("--port", 65535), ("--speed", 0),
                              ("--speed", "nan"), ("--for", 60), ("--listen", "everywhere"),
                              ("--advertise", "host:9092")]:
            self.assert_refused(64, f"{option} is", "serve", option, value)

    def test_a_damaged_session_is_refused(self):
        server = self.serve("--for", "1ms")
        server.verdict()
        path = server.run / "session.bin"
        whole = path.read_bytes()
        for content, why in [(b"", "it is not a session"), (whole[:-1], "its end is missing"),
                             (whole[:-8] + bytes(8), "it is damaged")]:
            path.write_bytes(content)
            self.assert_refused(65, f"session.bin: {why}", "replay", server.run)
        path.unlink()
        self.assert_refused(65, "session.bin", "replay", server.run)

    def test_a_large_request_is_compressed_in_the_session_and_replayed(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"x" * 50_000))
        self.assert_replays(server, server.stop())
        self.assertLess((server.run / "session.bin").stat().st_size, 20_000)

    def test_the_session_of_a_killed_server_can_be_replayed(self):
        server = self.serve(self.scenario())
        write_to_leader(server.ports, batch(b"x"))
        server.kill()
        replayed = json.loads(assize("replay", server.run, "--json").stdout)
        self.assertEqual(replayed["account"]["acknowledged"], 1)


if __name__ == "__main__":
    unittest.main()
