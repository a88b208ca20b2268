#!/usr/bin/env python3
"""Explains and compares runs: assize why, assize diff, and the causes that a run names.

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

HELD, USAGE, BAD_INPUT = 0, 64, 65  # As in scenarios/run/exit_code.h.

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


class Explain(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.scenario = str(Path(cls.folder.name) / "loses.toml")
        Path(cls.scenario).write_text(SCENARIO, encoding="utf-8")
        cls.run_folder = str(Path(cls.folder.name) / "latest")
        cls.assize("run", cls.scenario, "--out", cls.folder.name)

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    @staticmethod
    def assize(*arguments):
        return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)

    # --- why

    def test_why_names_the_needed_faults_and_the_share_of_futures_that_fail(self):
        answer = self.assize("why", self.run_folder, "--futures", "2", "--json")
        self.assertEqual(answer.returncode, HELD, answer.stderr)
        why = json.loads(answer.stdout)
        self.assertEqual(why["property"], "durability.acked-survives")
        self.assertEqual([fault["needed"] for fault in why["faults"]], [False, True, True])
        crash = why["faults"][2]
        self.assertLessEqual(crash["earliest_ns"], crash["at_ns"])
        self.assertLessEqual(crash["at_ns"], crash["latest_ns"])
        for step in why["witness"]:
            self.assertEqual((step["before"]["futures"], step["after"]["futures"]), (2, 2))
        self.assertEqual(why["witness"][-1]["after"]["failed"], 2)

    def test_why_prints_a_page(self):
        text = self.assize("why", self.run_folder, "--futures", "0").stdout
        self.assertRegex(text, r"\ADATA LOST: ")
        for words in ("What happened", "The failure needs 2 of 3 faults", "can start between",
                      "Not needed: pause consumer-1", "assize diff"):
            self.assertIn(words, text)
        self.assertLessEqual(max(map(len, text.splitlines())), 100)

    def test_why_has_the_likelihood_of_each_step_that_the_run_shows(self):
        text = self.assize("why", self.run_folder, "--futures", "1").stdout
        steps = re.findall(r"(?m)^  \d +-?[\d.]+ s .*", text)
        self.assertGreater(len(steps), 3)
        replay = self.assize("replay", self.run_folder).stdout
        self.assertEqual([step for step in steps if step not in replay], [])
        rows = re.findall(r"(?m)^ +\d +([01]) of 1 +([01]) of 1$", text)
        self.assertEqual((len(rows), rows[-1][1]), (len(steps), "1"))

    # --- diff

    def test_diff_compares_with_the_nearest_run_that_does_not_fail(self):
        answer = self.assize("diff", self.run_folder, "--json")
        self.assertEqual(answer.returncode, HELD, answer.stderr)
        diff = json.loads(answer.stdout)
        self.assertFalse(diff["same"])
        self.assertEqual(diff["first_difference"]["first"]["kind"], "fault_began")
        self.assertIn("crash broker-1", diff["second"]["run"])
        both = [row for row in diff["events"] if row["first"] and row["second"]]
        only_first = [row for row in diff["events"] if not row["second"]]
        self.assertTrue(both and only_first)

    def test_diff_of_equal_runs_says_so(self):
        text = self.assize("diff", self.run_folder, self.scenario).stdout
        self.assertIn("Both runs are the same", text)

    # --- Runs that do not fail.

    def test_a_run_without_a_failure_is_refused(self):
        quiet = str(Path(self.folder.name) / "quiet.toml")
        Path(quiet).write_text(SCENARIO.partition("[[fault]]")[0], encoding="utf-8")
        for command in ("why", "diff"):
            answer = self.assize(command, quiet)
            self.assertEqual((answer.returncode, answer.stdout), (USAGE, ""))
            self.assertIn("has no failure to explain", answer.stderr)

    def test_a_missing_run_is_refused(self):
        for command in ("why", "diff"):
            self.assertEqual(self.assize(command, "nowhere").returncode, BAD_INPUT)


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

    assize = staticmethod(Explain.assize)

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
        long, whole = (re.findall(r"Step \d+: +assize show .* (\d+)\n", page)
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
        for command in (("log", "--kind", "message_sent", "--to", "280s"), ("show", "100000")):
            long, whole = self.answers(*command)
            self.assertGreater(len(long), 100)
            self.assertTrue(long == whole, command)

    def test_diff_finds_the_fault_that_was_left_out(self):
        diff = json.loads(self.assize("diff", self.long, self.whole, "--json").stdout)
        self.assertTrue(diff["same"])
        diff = json.loads(self.assize("diff", self.long, "--json").stdout)
        self.assertEqual(diff["first_difference"]["first"]["kind"], "fault_began")


if __name__ == "__main__":
    unittest.main()
