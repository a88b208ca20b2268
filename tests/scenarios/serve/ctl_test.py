#!/usr/bin/env python3
"""Tests `assize ctl` against a running session."""

import json
import os
import pty
import subprocess
import tomllib
import unittest
from unittest import mock

from own_client import batch, write_to_leader
from serving import IDLE_FAULT, PROGRAM, ServeTest, assize


class CtlTest(ServeTest):
    def start(self, *arguments):
        server = self.serve(self.scenario(), *arguments)
        # As a user copies them.
        lines = server.wait_for("ASSIZE_URL="), server.wait_for("ASSIZE_TOKEN=")
        self.enterContext(mock.patch.dict(os.environ, [each.strip().split("=") for each in lines]))
        return server

    def ctl(self, *arguments, code: int = 0) -> str:
        answer = assize("ctl", *arguments)
        self.assertEqual(answer.returncode, code, answer.stdout + answer.stderr)
        return answer.stdout + answer.stderr

    def test_a_shell_crashes_a_leader_waits_heals_and_resets(self):
        server = self.start("--speed", 10)
        self.assertRegex(self.ctl("status"), r"orders-0 +leader 1, replicas \S+ ISR \[1,2,3\]")
        self.assertRegex(self.ctl("crash", "leader(orders-0)"), r"fault 1 +active: .*broker-1")
        self.assertRegex(self.ctl("status"),
                         r"(?s)\A3 of 4 nodes are up.*broker-1 +down.*fault 1 +active")
        self.ctl("wait", "healthy", "--timeout", "10ms", code=1)
        self.assertRegex(self.ctl("heal", 1), r"fault 1 +over")
        server.wait_for("Fault ended: crash broker-1 (id 1)")
        self.ctl("pause", "broker-3", "--for", "10ms", "--when", '{ event = "fault_ended" }')
        self.assertEqual(self.ctl("heal"), "All faults have ended.\n")
        self.ctl("wait")
        # The pause was still waiting for its event, so healing has withdrawn it.
        self.assertIn("PASSED SO FAR", self.ctl("verdict"))
        self.ctl("crash", "leader(odrers-0)")
        self.assertIn("UNDECIDED", self.ctl("verdict", code=IDLE_FAULT))
        self.assertIn("UNDECIDED", self.ctl("reset"))
        self.assertEqual(json.loads(self.ctl("crash", "broker-2", "--json"))["id"], 1)

    def test_a_delay_inside_a_follower_takes_it_out_of_the_isr_until_it_is_healed(self):
        server = self.start("--speed", 10)
        delay = '{ target = "broker-2", point = "fetcher_append", by = "1h" }'
        self.assertRegex(self.ctl("delay", delay), r"fault 1 +active: delay .* in broker-2")
        self.assertEqual(write_to_leader(server.ports, batch(b"late")), 0)
        self.assertRegex(self.ctl("status"), r"orders-0 .* ISR \[1,3\]")
        self.assertRegex(self.ctl("heal", 1), r"fault 1 +over")
        self.ctl("wait")
        self.assertRegex(self.ctl("status"), r"orders-0 .* ISR \[1,(2,3|3,2)\]")
        of_other_mode = delay.replace("fetcher_append", "controller_send")
        self.assertIn("needs a cluster with ZooKeeper", self.ctl("delay", of_other_mode, code=65))
        self.assert_replays(server, server.stop())

    def test_each_action_makes_the_fault_of_its_example_in_a_scenario_file(self):
        server = self.start("--paused")
        self.assertTrue(server.api("GET", "/api/clock")["paused"])
        for action in server.api("GET", "/api/actions"):
            with self.subTest(action["name"]):
                answer = assize("ctl", "--json", *action["example"].split(" = ", 1))
                fault = tomllib.loads(action["example"])
                with server.request("POST", "/api/faults", fault) as reply:
                    self.assertEqual(answer.returncode, {200: 0, 400: 65}[reply.status])
                    self.assertEqual(json.loads(answer.stdout).get("fault"),
                                     json.load(reply).get("fault"))

    def test_a_short_form_is_the_table_that_a_scenario_file_would_have(self):
        self.start("--paused")
        sides = {"from": ["broker-1"], "to": ["nodes", "clients"]}
        for words, table in [
                ("cut broker-1", sides), ("stall broker-1", sides), ("reset broker-1", sides),
                ("corrupt broker-1 per_mille=5", sides | {"per_mille": 5}),
                ("cut broker-1 to=broker-2 one_way=true",
                 {"from": ["broker-1"], "to": ["broker-2"], "one_way": True}),
                ("slow_link broker-1 by=50ms", sides | {"by": "50ms"}),
                ("partition broker-1", {"groups": [["broker-1"], ["nodes", "clients"]]}),
                ("ring nodes", {"nodes": ["nodes"]}),
                ("message Produce fate=hold", {"api": "Produce", "fate": "hold"}),
                ("clock_jump broker-1 by=-5s", {"target": "broker-1", "by": "-5s"}),
                ("disk broker-1 operation=sync", {"target": "broker-1", "operation": "sync"}),
                ("create_topic payments", {"name": "payments"}),
                ("add_partitions orders count=6", {"topic": "orders", "count": 6}),
                ("reassign orders-0 replicas=[3,2]", {"partition": "orders-0", "replicas": [3, 2]}),
                ("elect_leader orders-0", {"partition": "orders-0"}),
                ("delete_records orders-0", {"partition": "orders-0"})]:
            with self.subTest(words):
                short = self.ctl("--json", *words.split())
                full = self.ctl("--json", words.split()[0], json.dumps(table))
                self.assertEqual(json.loads(short)["fault"], json.loads(full)["fault"])

    def test_a_broker_is_cut_from_all_hosts_and_restarted(self):
        server = self.start("--speed", 10)
        self.assertRegex(self.ctl("cut", "broker-3"),
                         r"cut {broker-3} \| {broker-1 broker-2 controller-101 .*outside")
        self.ctl("heal")
        self.assertIn("create topic payments", self.ctl("create_topic", "payments"))
        self.assertIn("shut down broker-1", self.ctl("restart", "broker-1"))
        server.wait_for("Fault ended: shut down broker-1")
        self.ctl("wait")
        self.assertRegex(self.ctl("status"), r"(?s)broker-1 +up.*orders-0 +leader 2.*payments-0")

    def test_the_verdict_of_a_broken_promise_is_exit_code_1(self):
        server = self.start("--speed", 10, "--bug", "acknowledge_before_isr")
        self.ctl("cut", '{ from = ["broker-1"], to = ["broker-2", "broker-3"] }')
        self.assertEqual(write_to_leader(server.ports, batch(b"lost")), 0)
        self.ctl("crash", "broker-1")
        self.assertEqual(write_to_leader(server.ports, batch(b"next")), 0)
        self.assertRegex(self.ctl("verdict", code=1),
                         "durability.acked-survives is violated: record .* lost\n +expected")

    def test_a_command_of_serve_needs_no_options(self):
        answer = assize("serve", "--port", 0, "--out", self.folder, "--", PROGRAM, "ctl", "status")
        self.assertRegex(answer.stdout, r"broker-3 +up")
        self.assertEqual(answer.returncode, 4, "no Kafka client ran")

    def test_the_token_of_a_session_with_a_command_is_shown_only_on_a_terminal(self):
        serve = [PROGRAM, "serve", "--port=0", "--out", self.folder, "--", "sh", "-c",
                 f'echo $ASSIZE_TOKEN >{self.folder}/token']
        answer = assize(*serve[1:])
        self.assertIn("The live page: http://", answer.stdout)
        self.assertNotIn((self.folder / "token").read_text().strip(), answer.stdout + answer.stderr)
        screen, terminal = pty.openpty()
        with open(screen) as shown, open(terminal) as _:
            subprocess.run(serve, stdout=terminal, stderr=subprocess.DEVNULL, check=False)
            line = next(each for each in shown if "The live page" in each)
        self.assertIn("#token=" + (self.folder / "token").read_text(), line)

    def test_a_loss_that_was_not_promised_fails_a_strict_verdict_and_is_told_by_a_reset(self):
        server = self.start("--speed", 10, "--strict")
        write_to_leader(server.ports, batch(b"kept"))
        self.ctl("cut", '{"from": "broker-1", "to": ["broker-2", "broker-3"]}')
        self.assertEqual(write_to_leader(server.ports, batch(b"lost"), 1), 1)
        self.ctl("crash", "broker-1")
        self.assertEqual(write_to_leader(server.ports, batch(b"next")), 1)
        self.assertIn("LOST", self.ctl("verdict", code=1))
        self.assertIn("DATA LOST: 1 of 3 acknowledged records", self.ctl("reset"))

    def test_a_request_of_the_operator_returns_with_its_answer(self):
        self.start("--speed", 10)
        self.assertIn("INVALID_PARTITIONS",
                      self.ctl("add_partitions", '{ topic = "orders", count = 1 }', code=65))
        self.assertRegex(self.ctl("delete_topic", "orders"), "over: delete topic orders.*again")

    def test_a_mistake_is_named_with_its_exit_code(self):
        server = self.start()
        for arguments, code, text in [
                (["crsh", "broker-1"], 64, "did you mean crash?"),
                (["cut"], 64, "cut needs a value, as in cut = {"),
                (["cut", "broker-1", "broker-2"], 64, "expected KEY=VALUE"),
                (["crash", "broker-1", "broker-2"], 64, "expected one value"),
                (["heal", "1", "2"], 64, "takes no argument '2'"),
                (["restart"], 64, "restart needs a target"),
                (["cut", "{ from = "], 64, "not valid TOML"),
                (["status", "--for", "1s"], 64, "neither --for nor --when"),
                (["status", "--url", "https://localhost:1"], 64, "expected http://HOST:PORT"),
                (["crash", "broker-9"], 65, "broker-9"),
                (["crash", "broker-1", "--for", "5"], 64, "a duration such as 5s"),
                (["crash", "broker-1", "--when", "nonsense"], 65, "no event"),
                (["crash", "outside"], 65, "only faults of the network"),
                (["crash", "client(x)"], 65, "only faults of the network"),
                (["cut", '{ from = "brokers", to = "broker-1" }'], 65, "cut.to: "),
                (["revoke", '{ user = "operator", allow = ["Write"], topic = "orders" }'], 65,
                 "super user"),
                (["heal", "7"], 65, "7")]:
            self.assertIn(text, self.ctl(*arguments, code=code))
        with mock.patch.dict(os.environ, ASSIZE_TOKEN="wrong"):
            self.assertIn("ASSIZE_TOKEN", self.ctl("status", code=64))
        server.stop()
        self.assertIn("nothing listens there", self.ctl("status", code=69))
        del os.environ["ASSIZE_URL"]
        self.assertIn("set ASSIZE_URL", self.ctl("status", code=64))


if __name__ == "__main__":
    unittest.main()
