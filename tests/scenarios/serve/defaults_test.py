#!/usr/bin/env python3
"""A session passes only if its faults happened, and its records were checked and are safe.

    defaults_test.py PROGRAM
"""

import json
import os
import socket
import subprocess
import sys
import time
import unittest
from unittest import mock

from activity_test import SPEED, pass_time
from own_client import API_VERSIONS, Client, batch, fetch, request, write_to_leader
from services_test import Sessions, free_port
from serving import (CLUSTER, DEBIAN_PYTHON, HERE, IDLE_FAULT, PROGRAM, PROGRAMS, Server,
                     ServeTest, assize, property_of)

RESULTS = {0: "held", 1: "violated", 2: "undecided", 4: "undecided", IDLE_FAULT: "undecided"}
NEVER = {"when": {"event": "topic_deleted"}, "crash": "broker-3"}
WRITES = f"""
import os, sys, time
sys.path.insert(0, {str(HERE)!r})
from own_client import batch, write_to_leader
ports = [int(each.split(":")[1]) for each in os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")]
write_to_leader(ports, batch(b"x"))
"""


class AllInterfaces(ServeTest):
    options = ()

    def assert_result(self, server: Server, exit_code: int) -> dict:
        """Compares the API, `ctl verdict`, the end of the session and its replay."""
        so_far = server.api("GET", "/api/verdict")
        self.assertEqual((so_far["exit_code"], so_far["result"]), (exit_code, RESULTS[exit_code]))
        with mock.patch.dict(os.environ, ASSIZE_URL=server.url, ASSIZE_TOKEN=server.token):
            self.assertEqual(assize("ctl", "verdict").returncode, exit_code)
        verdict = server.stop(exit_code)
        self.assertEqual(verdict["result"], RESULTS[exit_code])
        self.assertEqual(verdict.get("objections"), so_far.get("objections"))
        again = subprocess.run(["sh", "-c", '"$0"' + verdict["reproduce"].removeprefix("assize"),
                                PROGRAM], capture_output=True, check=False)
        self.assertEqual(again.returncode, exit_code)
        return verdict

    def with_record(self, *options) -> Server:
        server = self.serve(self.scenario(), *options)
        write_to_leader(server.ports, batch(b"kept"))
        return server

    def test_a_loss_with_acks_1_fails_unless_it_is_allowed(self):
        for exit_code, options in (1, []), (0, ["--allow", "lost"]):
            server = self.with_record("--speed", 10, *options)
            server.api("POST", "/api/faults", {"cut": {"from": "broker-1", "to": "brokers"}})
            write_to_leader(server.ports, batch(b"lost"), acks=1)
            server.api("POST", "/api/faults", {"crash": "broker-1"})
            write_to_leader(server.ports, batch(b"instead"))
            verdict = self.assert_result(server, exit_code)
            self.assertIn("lost", verdict["effects"])
            self.assertEqual(verdict.get("objections"), {"lost": 1} if exit_code else None)

    def test_a_commit_past_unread_records_fails_unless_it_is_allowed(self):
        for exit_code, options in (1, []), (0, ["--allow", "skipped"]):
            server = self.serve(*options)
            with subprocess.Popen(
                    [DEBIAN_PYTHON, PROGRAMS / "leaves_traces.py", "seeks_and_commits"],
                    env={"KAFKA_BOOTSTRAP_SERVERS": f"127.0.0.1:{server.ports[0]}"},
                    stdout=subprocess.PIPE) as client:
                self.assertEqual(client.stdout.readline(), b"done\n")
                client.kill()
            self.assertIn("skipped", self.assert_result(server, exit_code)["effects"])

    def test_a_stuck_client_fails_without_a_table_app(self):
        server = self.with_record("--speed", SPEED, "--stuck-after", "1s")
        with Client(server.ports[1]) as follower:
            self.assertIsNone(follower.write(batch(b"never sent again", sequence=0)))
            pass_time(server, 1.5)
            self.assertEqual(server.api("GET", "/api/verdict")["objections"], {"stuck": 1})
            self.assertEqual(server.stop(1)["objections"], {"stuck": 1})

    def test_a_session_without_a_client_has_the_exit_code_4(self):
        self.assert_result(self.serve(), 4)

    def test_resets_do_not_make_such_a_session_pass(self):
        server = self.serve()
        self.assertEqual(server.api("POST", "/api/reset")["exit_code"], 0)
        server.stop(4)

    def test_a_session_without_a_record_is_undecided(self):
        server = self.serve(self.scenario())
        with Client(server.ports[0]) as client:
            client.ask(request(API_VERSIONS, 0))
            client.ask(fetch(0))
        self.assert_result(server, 2)

    def test_a_session_whose_sends_are_all_rejected_fails(self):
        server = self.serve(self.scenario(), "--set", "topic.0.config.max.message.bytes=10")
        with Client(server.ports[0]) as client:
            self.assertIsNone(client.write(batch(b"too large")))
        self.assertEqual(self.assert_result(server, 1)["objections"], {"failed-sends": 1})

    def test_a_table_app_that_declares_nothing_is_undecided_unless_that_is_allowed(self):
        for exit_code, options in (2, []), (0, ["--allow", "unchecked"]):
            asks = WRITES + f"os.system('{PROGRAM} ctl verdict -q; echo ctl says $? >&2')"
            server = self.serve(self.scenario("[app]"), *options, "--", sys.executable, "-c", asks)
            server.verdict(exit_code)
            self.assertIn(f"ctl says {exit_code}", server.said)

    def test_a_fault_that_is_withdrawn_before_its_trigger_does_not_count(self):
        for path in "/api/faults/1", "/api/faults":
            server = self.with_record()
            server.api("POST", "/api/faults", NEVER)
            server.api("DELETE", path)
            self.assertIn("fault 1 (crash) was withdrawn before it began",
                          self.assert_result(server, 0)["notes"])

    def test_a_fault_without_a_target_is_withdrawn_only_by_its_id(self):
        for exit_code, path in (0, "/api/faults/1"), (IDLE_FAULT, "/api/faults"):
            server = self.with_record()
            server.api("POST", "/api/faults", {"crash": "leader(odrers-0)"})
            server.api("DELETE", path)
            self.assert_result(server, exit_code)

    def test_a_test_cannot_withdraw_a_fault_without_a_target(self):
        server = self.with_record()
        server.api("POST", "/api/faults", {"crash": "leader(odrers-0)"})
        server.api("DELETE", "/api/faults/1")
        self.assertEqual(server.api("POST", "/api/reset?loss=forbidden")["exit_code"], 2)

    def test_a_fault_that_is_not_withdrawn_must_still_start(self):
        server = self.with_record()
        server.api("POST", "/api/faults", NEVER)
        server.stop(IDLE_FAULT)


class OutOfReach(Sessions):
    """The test itself plays the daemon that starts a program on behalf of COMMAND."""

    options = ()

    def test_a_crash_that_does_not_reach_the_application_leaves_the_session_undecided(self):
        server = self.serve(
            self.scenario('[app]\ncheck = "true"\n[[fault]]\ncrash = "app"\nat = "1s"\nfor = "1s"'),
            "--allow-commands", "--speed", 5, "--", "sh", "-c",
            f"until test -e {self.folder}/over; do sleep 0.1; done")
        write_to_leader(server.ports, batch(b"x"))
        server.wait_for("Fault ended")
        (self.folder / "over").touch()
        self.assertIn("no descendant of COMMAND", server.verdict(2)["unknowns"][0])

    def test_a_service_that_outlives_its_crash_leaves_the_session_undecided(self):
        port = free_port()
        scenario = self.scenario(
            f'[app]\ncheck = "true"\n[[app.service]]\nname = "db"\nready = {{ port = {port} }}\n'
            f'command = "touch {self.folder}/asked; sleep 999"\n'
            '[[fault]]\ncrash = "db"\nat = "0s"\nfor = "2s"')
        server = self.serve(scenario, "--allow-commands", "--", sys.executable, "-c",
                            WRITES + "time.sleep(3)")
        while not (self.folder / "asked").exists():
            time.sleep(0.02)
        with socket.create_server(("127.0.0.1", port)):
            self.assertIn("service-db kept its port open", server.verdict(2)["unknowns"][0])

    def test_udp_packets_get_a_note(self):
        first, second, third = ports = [free_port() for _ in range(3)]
        sends = ("import socket\nudp = socket.socket(type=socket.SOCK_DGRAM)\n"
                 f"udp.sendto(b'a', ('127.0.0.1', {first}))\n"
                 f"udp.sendmsg([b'b'], [], 0, ('127.0.0.1', {second}))\n"
                 f"udp.connect(('127.0.0.1', {third}))\nudp.send(b'c')\n")
        verdict = self.session(0, CLUSTER, "--virtual-time", "--", DEBIAN_PYTHON, "-c",
                               WRITES + sends)
        self.assertEqual({each.split(",")[0] for each in verdict["notes"]},
                         {f"COMMAND sent UDP packets to 127.0.0.1:{port}" for port in ports})

    def test_the_names_of_inherited_urls_are_printed_without_their_values(self):
        with mock.patch.dict(os.environ, SHOP_DB_URL="made-up"):
            self.session(0, CLUSTER, "--", sys.executable, "-c", WRITES)
            hunt = assize("hunt", "--out", self.folder / "hunt", "--", "true")
        for said in self.done.stderr, hunt.stderr:
            self.assertRegex(said, "COMMAND inherits .*SHOP_DB_URL")
            self.assertNotIn("made-up", said)


class DefaultLogin(ServeTest):
    def test_acls_apply_to_the_generated_settings_but_not_to_those_of_the_operator(self):
        scenario = self.scenario('[security]\nauthorizer = true\nuser = [{ name = "client" }]')
        for exit_code, folder in (1, "."), (0, "users/operator"):
            done = assize("serve", scenario, "--security", "sasl_ssl", "--port", 0, "--json",
                          "--out", self.folder, "--", "sh", "-c",
                          f"echo one | kcat -F $ASSIZE_CLIENT_CONFIG/{folder}/librdkafka.properties"
                          " -P -t orders -X message.timeout.ms=5000")
            self.assertEqual(done.returncode, exit_code, done.stderr)
            self.assertEqual("denied: User:client" in done.stderr, exit_code != 0)
            survives = property_of(json.loads(done.stdout), "durability.acked-survives")
            self.assertEqual(survives["exposure"]["acknowledged"], 1 - exit_code)


if __name__ == "__main__":
    unittest.main()
