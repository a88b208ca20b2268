#!/usr/bin/env python3
"""Faults, waits, the clock and resets of the HTTP API work, and a steered session replays.

    steering_test.py PROGRAM
"""

import json
import tomllib
import unittest
from pathlib import Path

from own_client import Client, batch, fetch, write_to_leader
from serving import (DEBIAN_PYTHON, IDLE_FAULT, PROGRAMS, ServeTest, Server, assize, property_of,
                     violated)

SURVIVES = "durability.acked-survives"
NO_DELAY = "cluster.config.group.initial.rebalance.delay.ms=0"

TRAFFIC = """
[[producer]]
topic = "orders"
rate = 10
[[consumer]]
topics = ["orders"]
group = "billing"
"""

# All that the examples of the actions name.
SECURITY = """
user = "alice"
[security]
protocol = "sasl_ssl"
mechanism = "SCRAM-SHA-256"
authorizer = true
user = [{ name = "alice", super = true }, { name = "bob" }]
"""


def begin(server: Server, **fault) -> dict:
    return server.api("POST", "/api/faults", fault)


def wait(server: Server, until, status: int = 200, **more) -> dict:
    return server.api("POST", "/api/wait", {"until": until} | more, status)


def end(server: Server, fault: dict) -> dict:
    server.api("DELETE", f"/api/faults/{fault['id']}")
    wait(server, {"fault": fault["id"], "state": "over"})
    return server.api("GET", f"/api/faults/{fault['id']}")


def let_pass(server: Server, time: str):
    """Waits for virtual time."""
    jump = begin(server, at=time, clock_jump={"target": "broker-3", "by": "1ms"})
    wait(server, {"fault": jump["id"]})


def let_sends_arrive(server: Server):
    """A simulated producer of a saved scenario needs virtual time to connect before it can send."""
    until = server.api("GET", "/api/clock")["now_ns"] + 200_000_000
    while server.api("GET", "/api/clock")["now_ns"] < until:
        continue


def lose_three(server: Server, acks: int):
    write_to_leader(server.ports, batch(b"kept"))
    let_sends_arrive(server)
    cut = begin(server, cut={"from": "leader(orders-0)", "to": "followers(orders-0)"})
    assert cut["sides"] == [["broker-1"], ["broker-2", "broker-3"]], cut
    assert write_to_leader(server.ports, batch(b"a", b"b", b"c"), acks) == 1
    let_sends_arrive(server)
    begin(server, crash="broker-1")
    assert write_to_leader(server.ports, batch(b"instead")) == 1


class Faults(ServeTest):
    def test_a_real_client_steers_its_cluster_without_a_sleep(self):
        server = self.serve(self.scenario(), "--set", NO_DELAY, "--strict", "--for", "100s",
                            "--", DEBIAN_PYTHON, PROGRAMS / "steers_its_cluster.py")
        verdict = server.verdict()
        self.assertEqual((verdict["stats"]["records_acked"], verdict["stats"]["faults"]), (4, 2))
        self.assertNotIn("was stopped", str(verdict))
        self.assert_replays(server, verdict)

    def test_each_action_begins_and_ends_at_run_time_and_replays(self):
        secure = self.serve(self.scenario(TRAFFIC + SECURITY), "--traffic", "--speed", 30,
                            "--set", "cluster.brokers=4", "--set", "producer.0.user=alice",
                            "--set", "cluster.config.auto.create.topics.enable=false",
                            "--allow", "skipped")  # A consumer skips a poison record.
        with_zookeeper = self.serve("--set", "cluster.zookeepers=1", "--speed", 30)
        examples = {each["name"]: tomllib.loads(each["example"])
                    for each in secure.api("GET", "/api/actions")}
        examples["change_quorum"]["change_quorum"].pop("add")
        for name in ("change_quorum", "set_feature", "remote_store", "migrate", "move_log",
                     "stall_thread"):
            response = secure.api("POST", "/api/faults", examples.pop(name), status=400)
            self.assertIn("--on kafka", response["error"])
        for name in "delete_topic", "create_topic", "replace_cluster":
            examples[name] = examples.pop(name)
        examples["delete_records"]["delete_records"]["before"] = 1
        examples["rotate_certificate"]["rotate_certificate"].pop("lifetime")
        for name, example in examples.items():
            with self.subTest(name):
                # That cluster has no records, which a power loss of all brokers could destroy.
                needs_other = name in ("expire_session", "power_loss", "replace_cluster")
                server = with_zookeeper if needs_other else secure
                wait(server, "healthy")
                fault = begin(server, **example)
                let_pass(server, "300ms")
                fault = end(server, fault)
                self.assertIsNone(fault["reason"])
                # The partition has a leader and the group has members, so Kafka rejects these two.
                self.assertEqual(fault["error"] is not None,
                                 name in ("elect_leader", "reset_offsets"), fault)
                self.assertIn(name, fault["fault"])
        # Some of the examples, such as a fault of the disk, meet nothing in so short a time.
        self.assert_replays(secure, secure.stop(IDLE_FAULT))
        self.assert_replays(with_zookeeper, with_zookeeper.stop())

    def test_a_fault_waits_for_its_target_its_time_or_its_event(self):
        server = self.serve(self.scenario('[[fault]]\nat = "0s"\npause = "leader(later-0)"\n'),
                            "--speed", 10)
        planned = server.api("GET", "/api/faults/1")
        self.assertEqual(planned["state"], "waiting")
        let_pass(server, "20ms")
        timed_out = wait(server, {"fault": 1}, 408, timeout="10ms")
        self.assertIn("later-0 does not exist", timed_out["error"])
        self.assertIn("no client has used", begin(server, crash="coordinator(nobody)")["reason"])
        late = begin(server, at="1h", crash="brokers")
        self.assertEqual(end(server, late)["reason"], "it was ended before it began")
        wait(server, {"fault": late["id"]}, 409)
        on_write = begin(server, when={"event": "batch_appended", "partition": "orders-0"},
                         pause="random broker", **{"for": "100ms"})
        self.assertIn("it waits for batch_appended", on_write["reason"])
        write_to_leader(server.ports, batch(b"x"))
        wait(server, {"fault": on_write["id"], "state": "over"})
        over = server.api("GET", f"/api/faults/{on_write['id']}")
        self.assertEqual(over["ended_ns"] - over["began_ns"], 100_000_000)
        begin(server, create_topic={"name": "later", "assignment": [[2, 3]]})
        wait(server, {"fault": 1})
        self.assertEqual(server.api("GET", "/api/faults/1")["what"], "pause broker-2")
        self.assert_replays(server, server.stop(IDLE_FAULT))

    def test_errors_name_the_field_and_change_nothing(self):
        server = self.serve(self.scenario())
        for path, body, field, words in [
                ("faults", {}, None, "the fault has no action"),
                ("faults", {"crsh": "broker-1"}, "crsh", "did you mean crash"),
                ("faults", {"crash": "broker-9"}, "crash", "there are broker-1"),
                ("faults", {"crash": None}, "crash", "found null"),
                ("faults", {"crash": "random follower of x-0"}, "crash", "no topic 'x'"),
                ("faults", {"cut": {"from": ["nodes", 5], "to": "nodes"}}, "cut.from.1", "target"),
                ("faults", {"crash": "broker-1", "for": 5}, "for", "expected a duration"),
                ("faults", {"crash": "broker-1", "when": {"event": "x"}}, "when.event", "no event"),
                ("faults", {"read_offsets": {"group": "g" * 40_000, "every": "1s"}},
                 "read_offsets.group", "at most 16 KiB"),
                ("wait", {"until": "well"}, "until", '"healthy"'),
                ("wait", {"until": {"fault": 1}}, "until.fault", "the id of a fault"),
                ("wait", {"until": {"group": "g", "members": -1}}, "until.members", "from 0"),
                ("wait", {"until": {"event": "batch_appended", "nth": 0}}, "until.nth", "1"),
                ("wait", {"until": "healthy", "timeout": 5}, "timeout", "a duration"),
                ("clock", {"speed": 0}, "speed", "from 0.01 to 1000")]:
            with self.subTest(body):
                error = server.api("POST", f"/api/{path}", body, 400)
                self.assertEqual(error["field"], field)
                self.assertIn(words, error["error"])
        server.api("DELETE", "/api/faults/1", status=404)
        self.assertEqual(server.api("GET", "/api/faults"), [])

    def test_a_file_has_the_same_limit_for_texts(self):
        long = "g" * 40_000
        for text in (f'[[fault]]\nat = "0s"\nset_quota = {{ client_id = "{long}" }}',
                     TRAFFIC.replace("billing", long),
                     '[[fault]]\nat = "0s"\nalter_topic = { topic = "orders", config = '
                     f'{{ "cleanup.policy" = {["delete"] * 6000} }} }}'):
            ran = assize("run", self.scenario(text), "--out", self.folder)
            self.assertEqual(ran.returncode, 65)
            self.assertRegex(ran.stderr, r"small.toml:\d+:\d+: .*a text of at most 16 KiB")

    def test_a_change_of_a_topic_that_was_deleted_ends(self):
        server = self.serve(self.scenario(), "--speed", 10)
        altered = begin(server, alter_topic={"topic": "orders", "config": {"retention.ms": 9000}})
        wait(server, {"fault": altered["id"]})
        wait(server, {"fault": begin(server, delete_topic="orders")["id"]})
        self.assertIsNone(end(server, altered)["error"])
        self.assert_replays(server, server.stop())

    def test_no_password_of_a_fault_reaches_a_file(self):
        server = self.serve(self.scenario())
        fault = begin(server, at="1h", alter_brokers={
            "broker": 1, "config": {"listener.name.external.ssl.key.password": "opensesame"}})
        self.assertIn("[hidden", str(fault))
        self.assert_replays(server, server.stop(IDLE_FAULT))
        for file in server.run.iterdir():
            self.assertNotIn(b"opensesame", file.read_bytes(), file)

    def test_faults_of_the_scenario_end_with_their_phase_and_healing_begins_with_the_end(self):
        server = self.serve(self.scenario('[[fault]]\nat = "0s"\ncrash = "broker-2"\n'),
                            "--set", "phases.faults=500ms", "--speed", 10)
        wait(server, {"fault": 1, "state": "over"})
        wait(server, "healthy")
        lose_three(server, 1)
        self.assertIn("broker-1 is down", wait(server, "healthy", 408, timeout="0s")["error"])
        verdict = server.stop(1)
        self.assertEqual(property_of(verdict, SURVIVES)["cases"], 3)
        log = assize("log", server.run, "--kind", "fault_began", "--kind", "phase_began").stdout
        self.assertLess(log.rindex("crash broker-1"), log.index("healing"))
        self.assert_replays(server, verdict)

    def test_a_saved_scenario_loses_the_same_records(self):
        server = self.serve(self.scenario(), "--set", "phases.warm_up=1h", "--speed", 10)
        end(server, begin(server, pause="broker-3"))
        lose_three(server, 1)
        saved, replayed = self.folder / "saved.toml", self.folder / "replayed.toml"
        saved.write_text(server.api("GET", "/api/scenario"))
        self.assertEqual(property_of(server.stop(1), SURVIVES)["cases"], 3)
        said = assize("replay", server.run, "--as-plan", replayed).stderr
        self.assertIn("like the session", said)
        for plan in saved, replayed:
            faults = tomllib.loads(plan.read_text())["fault"]
            self.assertEqual(["for" in each for each in faults], [True, False, False])
            again = assize("run", plan, "--json", "--out", self.folder / "again")
            self.assertEqual(property_of(json.loads(again.stdout), SURVIVES)["cases"], 3)


class Session(ServeTest):
    def test_a_paused_clock_lets_faults_begin_and_the_session_end(self):
        server = self.serve(self.scenario())
        paused = server.api("POST", "/api/clock", {"paused": True, "speed": 20})
        wait(server, {"event": "batch_appended"}, 408, timeout="50ms")
        self.assertEqual(server.api("GET", "/api/clock"), paused)
        self.assertEqual(begin(server, crash="broker-1")["state"], "active")
        self.assertRaises(ConnectionRefusedError, Client, server.ports[0])
        self.assertLess(server.api("GET", "/api/clock")["now_ns"] - paused["now_ns"], 10)
        server.api("POST", "/api/clock", {"paused": False})
        self.assertIn("event", wait(server, {"event": "batch_appended", "by": "controllers"}))
        server.api("POST", "/api/clock", {"paused": True})
        self.assert_replays(server, server.stop())

    def test_a_reset_gives_an_empty_cluster_and_keeps_the_run_before(self):
        server = self.serve(self.scenario(), "--strict", "--speed", 10)
        lose_three(server, 1)
        with Client(server.ports[1]) as old:
            old.ask(fetch(0))
            first = server.api("POST", "/api/reset")
            old.wait_for_end()
            self.assertEqual(server.api("GET", "/api/faults"), [])
            with Client(server.ports[0]) as new:
                self.assertEqual(new.write(batch(b"first")), 0)
            second = server.api("POST", "/api/reset")
        self.assertEqual([each["exit_code"] for each in (first, second)], [1, 0])
        self.assertEqual([each["open_connections"] for each in (first, second)], [1, 0])
        self.assertIn("What happened", first["page"])
        self.assertIn(SURVIVES, violated(first["verdict"]))
        self.assertEqual(second["verdict"]["stats"]["records_acked"], 1)
        self.assertEqual(server.api("GET", "/api/clock")["resets"], 2)
        self.assertEqual(server.stop(exit_code=1)["result"], "held")
        for each, has_page in (first, True), (second, False):
            server.run = Path(each["folder"])
            self.assertEqual((server.run / "report.html").exists(), has_page)
            self.assert_replays(server, each["verdict"])

    def test_a_cluster_without_a_verdict_does_not_hide_an_earlier_violation(self):
        server = self.serve(self.scenario(), "--strict", "--speed", 10)
        lose_three(server, 1)
        first = server.api("POST", "/api/reset")
        Path(f"{first['folder']}-2", "verdict.json").mkdir()
        server.process.terminate()
        self.assertIn(b"cannot write", server.process.communicate()[1])
        self.assertEqual(server.process.returncode, 1)

    def test_resets_do_not_prolong_a_session_that_was_asked_to_end(self):
        server = self.serve(self.scenario())
        server.api("GET", "/api/clock")
        server.process.terminate()
        # The first may arrive before the session has seen the signal.
        with self.assertRaises((AssertionError, ConnectionError)):
            for _ in range(2):
                server.api("POST", "/api/reset")
        self.assertEqual(server.verdict()["result"], "held")

    def test_simulated_and_real_clients_read_the_records_of_each_other(self):
        server = self.serve(self.scenario(TRAFFIC), "--traffic", "--strict", "--speed", 20,
                            "--set", "phases.faults=100ms", "--set", NO_DELAY)
        wait(server, {"group": "billing", "members": 1})
        write_to_leader(server.ports, batch(b"real \xff", b"real \xff"))
        wait(server, {"event": "send_ended", "by": "producer-1", "nth": 20})
        with Client(server.ports[0]) as client:
            self.assertIn(b"producer-1/0 ", client.ask(fetch(0)))
        verdict = server.stop()
        self.assertEqual(violated(verdict), set())
        self.assertEqual(property_of(verdict, "delivery.at-least-once")["status"], "held")
        self.assertIn("own/1", assize("log", server.run, "--process", "consumer-1").stdout)
        self.assert_replays(server, verdict)
        plan = self.folder / "alone.toml"
        self.assertIn("like the session", assize("replay", server.run, "--as-plan", plan).stderr)

    def test_traffic_without_a_scenario_has_a_group(self):
        server = self.serve("--traffic", "--strict", "--speed", 20)
        wait(server, {"group": "billing", "members": 2})
        clients = server.api("GET", "/api/cluster")["clients"]
        self.assertEqual({each["name"]: each["acks"] for each in clients if each["acks"]},
                         {"producer-1": "all"})
        self.assertEqual(begin(server, crash="coordinator(billing)", **{"for": "1s"})["hits"], 1)
        verdict = server.stop()
        self.assertGreater(verdict["stats"]["records_delivered"], 0)
        self.assertNotIn("no client sent", str(verdict))

    def test_without_a_running_node_no_partition_is_said_not_to_exist(self):
        server = self.serve(self.scenario())
        begin(server, crash="nodes")
        self.assertIn("no node", server.api("GET", "/api/records?topic=orders", None, 404)["error"])


if __name__ == "__main__":
    unittest.main()
