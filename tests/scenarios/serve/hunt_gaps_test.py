#!/usr/bin/env python3
"""A hunt in an application does not pass what it has not tested."""

import json
import platform
import shlex
import socket
import sys
import unittest
from pathlib import Path

from serving import DEBIAN_PYTHON, HERE, ServeTest, assize

# It writes its arguments to Kafka. After a restart, it writes all of them again.
SENDER = f"""
import os, sys
sys.path.append({str(HERE)!r})
from own_client import batch, write_to_leader
ports = [int(each.split(":")[1]) for each in os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")]
for value in sys.argv[1:]:
    write_to_leader(ports, batch(value.encode()))
    with open(os.environ["ASSIZE_REPORT"], "a") as report:
        report.write(f"accepted {{value}}\\n")
"""
APP = """
[app]
identity = { orders = "value" }
[[app.delivery]]
to = "orders"
guarantee = "at-least-once"
"""
EXACTLY_ONCE = "--set=app.delivery.0.guarantee=exactly-once"
SILENT = '[[app.service]]\nname = "second"\ncommand = "exec sleep 9999"\n'
CACHE = """
[[app.service]]
name = "cache"
command = "exec %s -m http.server --bind 127.0.0.1 %d"
ready = { port = %d }
"""


class HuntGaps(ServeTest):
    def hunt(self, exit_code: int, tables: str, *options, values="ab", before="") -> str:
        self.command = ["--", DEBIAN_PYTHON, "-BS", "-c", before + SENDER, *values]
        done = assize("hunt", self.scenario(tables), "--seed", 1, "-j", 1, "--allow-commands",
                      "--out", self.folder / "out", *options, *self.command)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        self.result = json.loads((self.folder / "out/hunt.json").read_text())
        return done.stdout + done.stderr

    def test_an_application_that_declares_nothing_is_undecided(self):
        options = "--virtual-time", "--runs", 1
        silent = "import os; os.environ['ASSIZE_REPORT'] = os.devnull\n"
        self.assertIn("[app]", self.hunt(2, "[app]", *options, before=silent))
        self.hunt(0, "[app]", *options, "--allow", "unchecked", before=silent)

    def test_a_hunt_without_the_table_app_needs_no_declaration_but_a_record(self):
        options = "--virtual-time", "--runs", 1
        exits = SENDER + "sys.exit()\n"
        self.hunt(0, "", *options, before=exits)
        only_joins = ("import os, time, confluent_kafka\n"
                      "consumer = confluent_kafka.Consumer({'group.id': 'g', 'bootstrap.servers':"
                      " os.environ['KAFKA_BOOTSTRAP_SERVERS']})\n"
                      "consumer.subscribe(['orders']); consumer.poll(8); consumer.close(); exit()")
        done = assize("hunt", self.scenario(""), "--out", self.folder / "out", *options, "--",
                      DEBIAN_PYTHON, "-c", only_joins)
        self.assertEqual(done.returncode, 2, done.stdout + done.stderr)

    def test_a_hunt_without_limits_needs_all_cases_and_a_sample_says_so(self):
        output = self.hunt(0, APP, "--virtual-time", "--runs", 2, values="a")
        self.assertRegex(output, r"\APASSED: 2 of \d+ cases .*\(only a sample\)\n")
        cases = self.result["systematic"]["cases"]
        # The command continues the sample, but leaves out the cases between them.
        output = self.hunt(2, APP, "--virtual-time", "--from-case", cases, values="a")
        self.assertRegex(output, r"\AINCOMPLETE: 3 of \d+ cases")
        self.assertEqual(self.result["systematic"]["random_runs"], 0)

    def test_a_service_without_a_step_is_named_and_keeps_the_hunt_incomplete(self):
        output = self.hunt(0, APP + SILENT, "--virtual-time", "--runs", 1)
        self.assertRegex(output, r"\APASSED: .*not the steps of the service second")
        output = self.hunt(2, APP + SILENT, "--virtual-time", "--from-case", 2)
        self.assertRegex(output, r"\AINCOMPLETE: \d+ cases (?s:.*)no message to or from the")

    def test_a_service_that_is_used_at_its_own_port_in_real_time_is_not_tested(self):
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        use = ("import os, socket\nwith socket.create_connection(('127.0.0.1', int(%s))) as to:\n"
               "    to.sendall(b'HEAD / HTTP/1.0\\r\\n\\r\\n'); to.recv(1)\n")
        arguments = APP + CACHE % (DEBIAN_PYTHON, port, port), "--runs", 1
        self.assertIn("never connected to the service cache at the port in CACHE_PORT",
                      self.hunt(2, *arguments, before=use % port))
        self.hunt(0, *arguments, before=use % "os.environ['CACHE_PORT']")

    def test_a_saved_fault_that_does_not_occur_makes_the_session_undecided(self):
        self.hunt(1, APP, EXACTLY_ONCE, "--virtual-time", "--runs", 8, "--max-fail", 1,
                  "--no-shrink", values="abcdef")
        (kind,) = self.result["kinds"]
        serve = shlex.split(kind["reproduce"])[1:]
        serve[serve.index("--"):] = self.command  # A result hides the arguments.
        serve[1:1] = "--out", self.folder / "again"
        self.assertEqual(assize(*serve).returncode, 1)
        # With one record, the application never reaches the request at which the fault starts.
        of_format_1 = self.folder / "old.toml"
        of_format_1.write_text(Path(kind["plan"]).read_text().replace("saved =", "optional ="))
        for plan in kind["plan"], Path(kind["run"], "plan.toml"), of_format_1:
            serve[3] = plan
            done = assize(*serve[:-5])
            self.assertEqual(done.returncode, 2, done.stdout + done.stderr)
            self.assertIn("saved failure needs", " ".join(done.stdout.split()))
        self.assertIn("corpus is undecided",
                      self.hunt(2, APP, EXACTLY_ONCE, "--virtual-time", "--runs", 0, "--corpus",
                                self.folder / "out/corpus", values="a"))


if __name__ == "__main__":
    if platform.machine() != "x86_64":
        print("skipped: the supervisor needs x86-64")
        sys.exit(77)
    unittest.main()
