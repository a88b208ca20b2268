#!/usr/bin/env python3
"""COMMAND as the application of a scenario: its faults, its end, and wrong input.

    app_test.py PROGRAM
"""

import json
import signal
import sys
import unittest
from pathlib import Path

from serving import (DEBIAN_PYTHON, HERE, INTERRUPTED, ServeTest, Server, assize, property_of,
                     violated)

# The start of a program with a client that does exactly what it is told.
OWN_CLIENT = f"""
import os, signal, sys, time
sys.path.insert(0, {str(HERE)!r})
from own_client import Client, batch, write_to_leader
ports = [int(each.split(":")[1]) for each in os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")]
copy = os.environ["ASSIZE_COPY"]
notes = open(os.environ["ASSIZE_APP_DIR"] + "/" + copy, "a+", buffering=1)
notes.seek(0)
is_first = not notes.read()
print("start", file=notes)
# print() can write the line feed separately, and then the lines of two copies run together.
os.write(1, os.path.expandvars("$ASSIZE_URL/#token=$ASSIZE_TOKEN\\n").encode())
def write():
    print(write_to_leader(ports, batch(os.urandom(8))), file=notes)
"""
# It commits first, and then takes longer for each record than a fast application is waited for.
SLOW_CONSUMER = """
import os, time
from confluent_kafka import Consumer
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": "g",
                     "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["orders"])
report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
records = consumer.consume(2)
consumer.commit(asynchronous=False)
for record in records:
    time.sleep(1.5)
    print("processed g orders 0", record.offset(), file=report)
time.sleep(1000)
"""
FEED = '[[producer]]\ntopic = "orders"\nevery = "1ms"\nrecords = 2\n'


def fault(action: str, when: str, lasts: str = "100ms") -> str:
    return f'[[fault]]\n{action}\nwhen = {{ {when} }}\nfor = "{lasts}"\n'


class Application(ServeTest):
    def start(self, scenario: str, program: str, *options) -> Server:
        return self.serve(self.scenario(scenario), *options, "--", sys.executable, "-c",
                          OWN_CLIENT + program)

    def notes(self, scenario: str, program: str, *options, exit_code: int = 0) -> list[list[str]]:
        """Runs a session, replays it, and returns the lines that each copy has noted."""
        self.server = self.start(scenario, program, *options)
        self.verdict = self.server.verdict(exit_code)
        self.assert_replays(self.server, self.verdict)
        return [each.read_text().split() for each in sorted((self.server.run / "app").iterdir())]

    def test_no_broker_gets_the_request_at_which_a_copy_crashes(self):
        self.assertEqual(self.notes(fault('crash = "app"', 'request = "Produce", nth = 2'),
                                    "write(); write()"), [["start", "0", "start", "1", "2"]])

    def test_a_copy_does_not_get_the_response_at_which_it_crashes(self):
        self.assertEqual(self.notes(fault('crash = "app"', 'response = "Produce", nth = 2'),
                                    "write(); write()"), [["start", "0", "start", "2", "3"]])
        self.assertIn("the client ended or gave up", json.dumps(self.verdict))

    def test_after_takes_the_first_message_after_another_request(self):
        program = ("from own_client import request\nwrite(); write()\n"
                   "if is_first: Client(ports[0]).ask(request(18, 0)); write()")
        trigger = 'request = "Produce", after = "ApiVersions"'
        self.assertEqual(self.notes(fault('crash = "app"', trigger), program),
                         [["start", "0", "1", "start", "2", "3"]])

    def test_only_the_copy_of_the_message_crashes(self):
        program = ("if copy == '2': write()\n"
                   "while '0' not in os.popen('cat $ASSIZE_APP_DIR/*').read(): time.sleep(0.02)")
        scenario = "[app]\ncopies = 2\n" + fault('crash = "app"', 'request = "Produce"')
        self.assertEqual(self.notes(scenario, program), [["start"], ["start", "start", "0"]])
        self.assertIn("app-2", (self.server.run / "timeline.txt").read_text())

    def test_a_paused_or_cut_off_copy_is_overtaken_by_another(self):
        for action in 'pause = "app-1"', 'cut = { from = "app-1", to = "brokers" }':
            server = self.start(
                "[app]\ncopies = 2\n" + fault(action, 'request = "Produce"', "30m"),
                "while copy == '2' and not os.path.exists(notes.name + '.go'): time.sleep(0.02)\n"
                "write(); print('written', flush=True)")
            server.wait_for("Fault started:")
            (server.run / "app/2.go").touch()
            server.wait_for("written")
            server.api("DELETE", "/api/faults")
            verdict = server.verdict()
            self.assertEqual(violated(verdict), set())
            self.assert_replays(server, verdict)
            self.assertEqual([(server.run / "app" / each).read_text().split() for each in "12"],
                             [["start", "1"], ["start", "0"]])

    def test_a_copy_that_is_shut_down_gets_sigterm_and_can_still_write(self):
        program = ("signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])\nwrite()\n"
                   "if is_first: signal.sigwait([signal.SIGTERM]); write()")
        self.assertEqual(self.notes(fault('shut_down = "app"', 'response = "Produce"'), program),
                         [["start", "0", "1", "start", "2"]])

    def test_a_copy_that_fails_after_a_fault_is_restarted_but_not_for_ever(self):
        scenario = fault('pause = "app"', 'request = "Produce"')
        notes = self.notes(scenario, "write(); sys.exit(3)", "--speed", 10, exit_code=3)
        self.assertEqual(notes[0].count("start"), 5)

    def test_a_copy_that_fails_without_a_fault_ends_the_session(self):
        self.assertEqual(self.notes("[app]", "write(); sys.exit(3)", exit_code=3), [["start", "0"]])

    def test_times_count_from_the_first_request(self):
        scenario = '[[fault]]\nat = "0s"\ncrash = "app"\nfor = "10ms"'
        program = "time.sleep(0.3); print('up', file=notes); write(); time.sleep(99 * is_first)"
        self.assertEqual(self.notes(scenario, program)[0][:2], ["start", "up"])

    def test_a_random_leader_needs_no_topic_in_the_scenario(self):
        path = self.folder / "bare.toml"
        path.write_text('[phases]\nwarm_up = "0s"\n[[fault]]\nat = "0s"\npause = "random leader"')
        server = self.serve(path, "--", "sh", "-c",
                            "echo x | kcat -P -b $KAFKA_BOOTSTRAP_SERVERS -t made; sleep 1000")
        server.wait_for("Fault started: pause broker-")
        self.assert_replays(server, server.stop(INTERRUPTED))

    def test_a_slow_application_has_caught_up_only_after_its_last_output(self):
        promise = '[[app.delivery]]\nfrom = "orders"\ngroup = "g"\nguarantee = "exactly-once"\n'
        server = self.serve(self.scenario(FEED + promise), "--set",
                            "cluster.config.group.initial.rebalance.delay.ms=0", "--",
                            DEBIAN_PYTHON, "-c", SLOW_CONSUMER)
        verdict = server.verdict()
        self.assertIn("The application has caught up", server.said)
        self.assertEqual(property_of(verdict, "app.at-least-once")["status"], "held")
        self.assert_replays(server, verdict)

    def test_an_application_without_progress_is_stopped_and_killed_if_it_stays(self):
        server = self.start('[app]\ntimeout = "5s"',
                            "signal.signal(15, signal.SIG_IGN); write(); signal.pause()")
        self.assertEqual(property_of(server.verdict(1), "app.progress")["status"], "violated")
        self.assertIn("has made no progress", server.said)
        self.assertIn("still ran 5s after SIGTERM, and was killed", server.said)

    def test_an_application_that_does_not_read_is_told_which_input_it_lacks(self):
        promise = '[[app.delivery]]\nfrom = "orders"\ngroup = "g"\nguarantee = "exactly-once"\n'
        scenario, program = FEED + '[app]\ntimeout = "5s"\n', "write(); signal.pause()"
        servers = [(self.start(scenario + promise, program), "never fetched orders-0"),
                   (self.start(scenario, program), "never fetched from a topic of the producers")]
        for server, lack in servers:
            verdict = server.verdict(1)
            self.assertIn(lack, property_of(verdict, "app.progress")["summary"])
            self.assert_replays(server, verdict)

    def test_a_command_that_cannot_start_ends_at_once_or_never_connects_is_named(self):
        path = self.scenario('[app]\ntimeout = "1s"')
        for code, text, *command in [(127, "cannot start no-such-program", "no-such-program"),
                                     (4, "true sent no request", "true"),
                                     (4, "sleep sent no request", "sleep", 1000), (64, "COMMAND",),
                                     (4, "in the foreground", "sh", "-c", "sleep 1000 &")]:
            done = assize("serve", path, "--port", 0, "--out", self.folder,
                          *(["--", *command] if command else []))
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertIn(text, done.stderr)

    def test_no_process_outlives_a_killed_server(self):
        server = self.serve("--", "sh", "-c", "(setsid sleep 1000 & echo pid $!); "
                            "sleep 1000 & kill -STOP $!; echo pid $!; wait")
        processes = [server.wait_for("pid").split()[1] for _ in range(2)]
        server.process.send_signal(signal.SIGKILL)
        server.process.communicate()  # The guardian closes the pipes last.
        self.assertEqual([each for each in processes if Path("/proc", each).exists()], [])

    def test_the_api_crashes_an_application_or_says_how_to_get_one(self):
        refusal = self.serve().api("POST", "/api/faults", {"crash": "app"}, 400)
        self.assertIn("--set app.copies=1", json.dumps(refusal))
        server = self.start("", "write(); print('up', flush=True); time.sleep(99 * is_first)",
                            "--set", "app.copies=1")
        server.wait_for("up\n")
        server.api("POST", "/api/faults", {"crash": "random app", "for": "10ms"})
        verdict = server.verdict()
        self.assert_replays(server, verdict)
        self.assertEqual(verdict["faults_fired"], [1])
        self.assertEqual((server.run / "app/1").read_text().split(), ["start", "0", "start", "1"])

    def test_a_wrong_scenario_is_refused_at_its_line(self):
        path = self.folder / "wrong.toml"
        delivery = '[[app.delivery]]\nguarantee = "at-most-once"\n'
        for text, line, message in [
                ('[app]\nidentity = { a = "heder:x" }', 2, "did you mean header:"),
                ('[app]\nidentity = { a = "json:a..b" }', 2, "json:FIELD.FIELD"),
                ('[app]\nuntil = "caught_up"', 2, "needs a [[producer]]"),
                (delivery, 1, "needs 'to'"),
                (delivery + 'group = "g"', 1, "'from' is missing"),
                (delivery + 'to = "a"\ngroup = "g"', 4, "contradict"),
                (delivery + 'to = "a"', 3, 'identity = { "a" = "value" }'),
                ('[[fault]]\nat = "0s"\nwipe = "app"', 3, "'wipe' cannot affect the application"),
                ('[[fault]]\nat = "0s"\ncrash = "app-2"', 3, "there are app-1"),
                (fault('crash = "app"', 'request = "EndTx"'), 3, "'EndTx' (did you mean EndTxn"),
                (fault('crash = "app"', 'response = "Zab"'), 3, "OffsetCommit or EndTxn\n"),
                (fault('crash = "app"', 'event = "app_exited", after = "Fetch"'), 3, "'after'"),
                ('[[random_faults]]\nkinds = ["disk"]\ntargets = "random app"', 2, "'disk'")]:
            path.write_text(text)
            done = assize("run", path, "--out", self.folder)
            self.assertEqual(done.returncode, 65, text)
            self.assertIn(f"wrong.toml:{line}:", done.stderr)
            self.assertIn(message, done.stderr)

    def test_commands_without_one_say_that_an_application_needs_a_command(self):
        for command, named, *more in [("run", "serve"), ("hunt", "hunt"),
                                      ("sweep", "hunt", "--vary", "seed=1,2")]:
            done = assize(command, self.scenario("[app]"), "--out", self.folder, *more)
            self.assertEqual(done.returncode, 65, done.stderr)
            self.assertIn(f"assize {named} SCENARIO -- ", done.stderr)


if __name__ == "__main__":
    unittest.main()
