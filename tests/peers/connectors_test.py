#!/usr/bin/env python3
"""Kafka Connect with Debezium's outbox and its JDBC sink (docs/guides/connectors.md).

    connectors_test.py PROGRAM
"""

import json
import shutil
import subprocess
import unittest

from maven_project import copy_project, maven
from serving import PROGRAM, ROOT, ServeTest

EXAMPLES = ROOT / "docs/examples/connectors"


class Connectors(ServeTest):
    def fetch(self, source, *options: str):
        self.project = copy_project(source, self.folder)
        maven(self.project, *options)

    def run_assize(self, exit_code: int, *arguments: str, clock=("--virtual-time",)) -> str:
        done = subprocess.run(
            [PROGRAM, *arguments, "scenario.toml", "--allow-commands", "--allow-jars", "plugins",
             *clock], cwd=self.project, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            text=True, check=False)
        self.assertEqual(done.returncode, exit_code, done.stdout)
        return " ".join(done.stdout.split())

    def with_settings(self, file: str, **settings: str) -> str:
        connector = json.loads((self.project / file).read_text())
        connector["config"] |= {key.replace("_", "."): value for key, value in settings.items()}
        (self.project / "changed.json").write_text(json.dumps(connector))
        return "--set=app.service.1.connectors=changed.json"

    def test_the_outbox_loses_rows_in_a_failover_only_if_it_tolerates_errors(self):
        self.fetch(EXAMPLES / "outbox")
        crash = '--set=fault=[{crash="leader(outbox.event.order-0)",at="3s",for="15s"}]'
        safe = self.run_assize(0, "serve", crash)
        self.assertIn("30 records from", safe)
        self.assertNotIn("connect-", safe)
        lossy = self.run_assize(1, "serve", crash, "--set=app.service.1.connectors=lossy.json")
        self.assertIn("DATA LOST", lossy)

    def test_a_send_that_the_worker_gives_up_is_no_outage_until_the_end(self):
        self.fetch(EXAMPLES / "outbox")
        drop = '--set=fault=[{at="3s",for="15s",message={api="Produce",fate="drop"}}]'
        output = self.run_assize(1, "serve", drop, "--set=app.service.1.connectors=lossy.json")
        self.assertRegex(output, r" \d\.\d+ s A send of \S+ fails")
        self.assertNotRegex(output, r"write to \S+ for \d{3} s")

    def test_a_second_worker_takes_over_the_task_of_a_crashed_one(self):
        self.fetch(EXAMPLES / "outbox")
        scenario = self.project / "scenario.toml"
        scenario.write_text(scenario.read_text().replace(
            '"outbox.json" },', '"outbox.json" }, { name = "second", kind = "connect" },'))
        crashes = ('--set=fault=[{crash="connect",at="3s",for="40s"},'
                   '{crash="second",at="60s",for="1s"}]')
        self.assertRegex(self.run_assize(0, "serve", crashes), "of 30 records .* more than once")

    def test_a_connector_that_the_worker_rejects_is_named(self):
        self.fetch(EXAMPLES / "outbox")
        unknown = self.with_settings("outbox.json", connector_class="org.example.Missing")
        self.assertRegex(self.run_assize(69, "serve", unknown),
                         "changed.json: .*org.example.Missing.*check connector.class")

    def test_the_sink_agrees_with_its_topic_only_if_its_failed_task_is_restarted(self):
        self.fetch(EXAMPLES / "jdbc_sink")
        lost = ('--set=fault=[{at="0s",for="10s",message='
                '{service="db",command="COMMIT",nth=3,fate="drop"}}]')
        self.assertIn("The rows in orders agree with", self.run_assize(0, "serve", lost))
        stuck = self.run_assize(1, "serve", lost, "--set=app.service.2.command=sleep 1000")
        self.assertIn("STUCK: task 0 of the connector orders has failed: org.apache.kafka.connect."
                      "errors.ConnectException", stuck)

    def test_a_task_that_fails_after_each_restart_is_named_and_the_session_ends(self):
        self.fetch(EXAMPLES / "jdbc_sink")
        without_schema = """--set=producer.0.value='{"payload": {"id": {n}, "amount": 25}}'"""
        self.assertRegex(self.run_assize(1, "serve", without_schema),
                         r"Kafka Connect reported \d+ failures.*task 0 of the connector orders")

    def test_a_fixed_bug_of_debezium_loses_rows_only_in_its_old_release(self):
        for version, exit_code in ("3.6.4.Final", 1), ("3.7.0.Final", 0):
            shutil.rmtree(self.folder / "connector_bug", ignore_errors=True)
            self.fetch(ROOT / "tests/peers/connector_bug", f"-Dconnector.version={version}")
            self.assertEqual("DATA LOST" in self.run_assize(exit_code, "serve"), exit_code == 1)

    def test_a_worker_runs_in_real_time(self):
        self.fetch(EXAMPLES / "outbox")
        output = self.run_assize(0, "serve", clock=("--port=0",))
        self.assertIn("none of the 30 acknowledged records", output)
        self.assertIn("30 records from", output)


if __name__ == "__main__":
    unittest.main()
