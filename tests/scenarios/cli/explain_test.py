#!/usr/bin/env python3
"""The causes that a run names, and the reports of long runs.

    explain_test.py PROGRAM
"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()

# The leader acknowledges records that no other replica has, and crashes. The pause is harmless.
SCENARIO = """\
[cluster]
brokers = 3
controllers = 1

[cluster.config]
"broker.heartbeat.interval.ms" = 500
"broker.session.timeout.ms" = 2000
"replica.lag.time.max.ms" = 2500
"replica.fetch.wait.max.ms" = 200
"replica.socket.timeout.ms" = 2000

[[topic]]
name = "orders"
partitions = 1
assignment = [[1, 2, 3]]

[[producer]]
topic = "orders"
rate = 20
config = { acks = "1", "request.timeout.ms" = 2000, "delivery.timeout.ms" = 10000 }

[[consumer]]
topics = ["orders"]
config = { "auto.offset.reset" = "earliest" }

[phases]
warm_up = "500ms"
faults = "5s"
within = "60s"

[[fault]]
at = "100ms"
pause = "consumer-1"
for = "100ms"

[[fault]]
at = "1s"
cut = { from = ["broker-1"], to = ["broker-2", "broker-3"] }
for = "1500ms"

[[fault]]
at = "2s"
crash = "broker-1"
for = "2s"
"""


class Causes(unittest.TestCase):
    SMALL = """
        cluster = { controllers = 1, timeouts = "short" }
        topic = [{ name = "orders", partitions = 1 }]
        producer = [{ topic = "orders", rate = 10 }]
        phases = { warm_up = "500ms", faults = "1s", within = "10s" }
        """
    PROPERTIES = """
        listeners=IN://:9092,OUT://:9094
        listener.security.protocol.map=IN:SASL_PLAINTEXT,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT
        inter.broker.listener.name=IN
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:admin;User:ANONYMOUS
        listener.name.in.plain.sasl.jaas.config=M required user_admin="right" {};
        """

    def said(self, more, *options, login=None):
        """Returns all output of a run as one line."""
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "small.toml").write_text(self.SMALL + more)
            if login is not None:
                Path(folder, "server.properties").write_text(self.PROPERTIES.format(login))
                options += ("--broker-config", "server.properties")
            answer = subprocess.run([PROGRAM, "run", "small.toml", *options], cwd=folder,
                                    capture_output=True, text=True, check=False)
        return " ".join((answer.stdout + answer.stderr).split())

    def test_a_story_of_many_faults_starts_at_the_last_check_that_passed(self):
        pauses = "".join(f'[[fault]]\npause = "broker-3"\nat = "{at}s"\nfor = "100ms"\n'
                         for at in range(1, 9))
        loss = ('[[fault]]\ncut = { from = ["leader(orders-0)"], to = ["brokers"] }\nat = "20s"\n'
                'for = "2s"\n[[fault]]\npower_loss = "leader(orders-0)"\nat = "21s"\nfor = "5s"\n')
        said = self.said(pauses + loss, "--set=phases.faults=40s", '--set=phases.checks=["15s"]',
                         "--set=producer.0.config.acks=1", "--max-rerun-events=0")
        self.assertRegex(said, r"\ADATA LOST.* What happened 1 15\.\d+ s A check finds the cluster")
        self.assertNotIn("freezes", said)

    def test_a_node_that_is_stopping_does_not_start_another_shutdown(self):
        stops = "".join(f'[[fault]]\nshut_down = "broker-1"\nat = "{at}ms"\nfor = "500ms"\n'
                        for at in (100, 101))
        said = self.said(stops)
        self.assertEqual(said.count("starts a clean shutdown"), 1, said)
        self.assertIn("keeps broker-1 down", said)

    def test_a_wrong_clock_can_let_an_offset_expire_in_the_view_of_clients_too(self):
        more = """
            consumer = [{ topics = ["orders"], group = "g", commit = "after", leaves = "5s" }]
            fault = [{ at = "8s", clock_jump = { target = "brokers", by = "5m" } },
                     { at = "6s", read_offsets = { group = "g" } }]
            """
        said = self.said(more, "--clients-only", "--set=phases.faults=15s",
                         "--set=cluster.config.offsets.retention.minutes=1",
                         "--set=cluster.config.offsets.retention.check.interval.ms=1000")
        self.assertIn("the offsets of group g", said)
        self.assertNotIn("group.offsets-survive", said)

    def test_a_check_sees_that_a_fenced_producer_has_stopped_unless_it_restarts(self):
        pause = 'fault = [{ at = "1s", pause = "producer-1", for = "4s" }]'
        options = [f"--set={each}" for each in (
            "phases.faults=50s", 'phases.checks=["15s", "45s"]', "producer.0.transactional_id=p",
            "producer.0.records_per_transaction=5", "producer.0.config.transaction.timeout.ms=2000",
            "cluster.features.transaction.version=1",
            "cluster.config.transaction.abort.timed.out.transaction.cleanup.interval.ms=500")]
        self.assertIn("the producers have written only", self.said(pause, *options))
        restarted = self.said(pause, *options, "--set=producer.0.restart_when_fenced=true")
        self.assertIn("the run passes", restarted)
        self.assertNotIn("the producers have written only", restarted)

    def test_checks_need_a_member_in_each_group(self):
        late = '[[consumer]]\ntopics = ["orders"]\ngroup = "late"\njoins = "900ms"\n'
        self.assertIn("the first check comes before any member joins the group 'late'",
                      self.said(late, '--set=phases.checks=["500ms"]'))

    def test_brokers_log_in_as_their_file_says_and_a_note_names_what_is_added(self):
        right = self.said("", login='username="admin" password="right"')
        self.assertRegex(right, r"\APASSED: ")
        self.assertNotIn("Assize adds", right)
        self.assertIn("User:admin could not log in, because the password",
                      self.said("", login='username="admin" password="wrong"'))
        without = self.said("", login="")
        self.assertIn("Nodes log in at IN as `node`", without)
        self.assertIn("Assize adds User:node to `super.users`", without)

    def test_a_start_that_fails_names_the_fault_of_the_certificate(self):
        for fault, words in (('lifetime = "1ms"', "it expired at"),
                             ('hosts = ["other"]', "it is not for the host name"),
                             ('issuer = "CN=other"', "its issuer (CN=other) is not trusted")):
            self.assertIn(words, self.said(
                f'[security]\nprotocol = "ssl"\ncertificate = [{{ of = "broker-1", {fault} }}]',
                "--set=cluster.brokers=1", "--set=topic.0.replication_factor=1"))

    def test_a_mechanism_that_is_not_enabled_is_named_with_those_that_are(self):
        said = self.said("""
            security = { protocol = "sasl_ssl" }
            consumer = [{ topics = ["orders"], config = { "sasl.mechanism" = "SCRAM-SHA-256" } }]
            """)
        self.assertIn("its mechanism (SCRAM-SHA-256) is not enabled", said)
        self.assertIn("enabled: PLAIN", said)

    def test_a_revocation_that_matches_no_acl_is_a_fault_without_effect(self):
        self.assertIn("fault 1 (revoke) never fired", self.said("""
            security = { protocol = "sasl_ssl", authorizer = true }
            [[fault]]
            at = "100ms"
            revoke = { user = "client", allow = ["Write"], topic = "orders" }"""))

    def test_the_refusal_of_a_group_is_the_reason_that_it_is_stuck(self):
        self.assertRegex(self.said("""
            consumer = [{ user = "shop", topics = ["orders"], group = "g" }]
            [security]
            protocol = "sasl_ssl"
            authorizer = true
            user = [{ name = "shop" }]
            acl = [{ user = "shop", allow = ["Read"], topic = "orders" }]"""),
            r"^STUCK: group g .* has no access: User:shop was denied Describe on Group:g")

    def test_a_recovery_that_had_less_time_than_a_session_names_the_setting(self):
        for zookeepers, key in ((0, "broker.session.timeout.ms=9000"),
                                (3, "zookeeper.session.timeout.ms=18000")):
            self.assertIn("expired, after " + key, self.said(
                'fault = [{ at = "500ms", crash = "broker-1" }]', "--set=phases.within=3s",
                "--set=cluster.timeouts=default", f"--set=cluster.zookeepers={zookeepers}"))


class LongRun(unittest.TestCase):
    """The same loss after five minutes. With little memory that is a long run."""

    @staticmethod
    def assize(*arguments):
        return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        scenario = Path(cls.folder.name) / "loses.toml"
        scenario.write_text(SCENARIO.replace('up = "500ms"', 'up = "5m"'), encoding="utf-8")
        cls.long, cls.whole = (Path(cls.folder.name) / name / "latest" for name in ("a", "b"))
        cls.pages = [cls.assize("run", scenario, "-v", "--out", run.parent,
                                "--max-memory", most).stdout
                     for run, most in ((cls.long, "90MiB"), (cls.whole, "1GiB"))]

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def answers(self, command, *options):
        return [self.assize(command, run, *options).stdout for run in (self.long, self.whole)]

    def test_the_loss_has_the_same_story_as_with_all_events(self):
        self.assertTrue((self.long / "outline.json").exists())
        self.assertFalse((self.whole / "outline.json").exists())
        long, whole = (" ".join(re.search(r"(?s)\nWhat happened\n(.*?)\n\n", page)[1].split())
                       for page in self.pages)
        # Only a run that has all events knows the log of each replica.
        self.assertEqual(
            long, re.sub(r" It is the only replica that has offsets \d+ to \d+\.", "", whole))
        long, whole = (re.findall(r"Step \d+: +assize log .* --event (\d+)\n", page)
                       for page in self.pages)
        self.assertGreater(len(long), 3)
        self.assertEqual(long, whole)

    def test_the_page_is_small_and_the_folder_gives_it_again(self):
        page = (self.long / "report.html").read_bytes()
        self.assertLess(len(page), (self.whole / "report.html").stat().st_size / 2)
        again = Path(self.folder.name) / "again.html"
        self.assize("timeline", self.long, "-o", again)
        self.assertTrue(again.read_bytes() == page)

    def test_log_and_show_find_the_events_that_the_page_leaves_out(self):
        for command in (("log", "--kind", "message_sent", "--to=280s"), ("log", "--event=100000")):
            long, whole = self.answers(*command)
            self.assertGreater(len(long), 100)
            self.assertTrue(long == whole, command)


if __name__ == "__main__":
    unittest.main()
