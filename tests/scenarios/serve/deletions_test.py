"""A deletion counts only if it was due, with and without the events of the nodes."""

import json
import unittest

from admin_session import CLUSTER, delete_in_each_way
from serving import HERE, PROGRAM, ServeTest, assize, property_of

DUE = HERE.parents[1] / "peers/deletions/due.toml"
SURVIVES = "durability.acked-survives"
ONE_TOPIC = """
cluster = {{ brokers = 1, roles = "combined", config = {{ "log.initial.task.delay.ms" = 0, \
"log.retention.check.interval.ms" = 1000, "log.roll.ms" = 1000 }} }}
topic = [{{ name = "t", replication_factor = 1, config = {{ {topic} }} }}]
producer = [{{ topic = "t", rate = 5, {producer} }}]
phases = {{ faults = "30s" }}
{rest}
"""
RESTORED = """fault = [{ at = "1s", for = "2s", \
alter_topic = { topic = "t", config = { "retention.ms" = 1000 } } }]"""

FAILOVER = """
cluster = {{ timeouts = "short" }}
topic = [{{ name = "t", assignment = [[1, 2, 3]] }}]
producer = [{{ topic = "t", rate = 20, config = {{ acks = {acks} }} }}]
phases = {{ faults = "9s" }}
fault = [
  {{ at = "1s", for = "1500ms", cut = {{ from = ["broker-1"], to = ["broker-2", "broker-3"] }} }},
  {{ at = "2s", for = "4s", crash = "broker-1" }},
  {{ at = "{at}", delete_records = {{ partition = "t-0", before = {before} }} }},
]
"""
ACKS_0 = "config = { acks = 0 }"
CONSUMER = 'consumer = [{ topics = ["t"] }]'


class Deletions(ServeTest):
    def verdict(self, code: int, *arguments) -> dict:
        done = assize("run", *arguments, "--json", "--out", self.folder)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads(done.stdout)

    def with_bug(self, code: int, topic="", producer="records = 100", rest="") -> dict:
        """Returns what clients see of a broker that deletes each segment at once."""
        path = self.folder / "one.toml"
        path.write_text(ONE_TOPIC.format(topic=topic, producer=producer, rest=rest))
        return self.verdict(code, path, "--clients-only", "--bug=retention_before_due")

    def test_deletions_that_are_due_pass_and_are_counted(self):
        counts = {self.verdict(0, DUE, *view)["account"]["deleted"]
                  for view in ([], ["--clients-only"])}
        self.assertEqual(len(counts), 1)
        self.assertGreater(min(counts), 200)
        page = assize("run", DUE, "--clients-only", "--out", self.folder).stdout
        self.assertIn(f"deleted {min(counts)} acknowledged records", " ".join(page.split()))

    def test_an_early_deletion_is_a_loss_and_has_its_reason(self):
        trim = 'fault = [{ at = "2s", delete_records = { partition = "t-0" } }]'
        default = """fault = [{ at = "0s", \
alter_brokers = { config = { "log.retention.ms" = 1000 } } }]"""
        for reason, parts in (
                ("retention.ms=604800000", {}),
                ("no limit on the age", {"topic": '"retention.ms" = -1'}),
                ("retention.bytes=100000", {"topic": '"retention.bytes" = 100000'}),
                ("no operator had deleted it", {"rest": trim}),
                ("retention.ms=3600000", {"topic": '"retention.ms" = 3600000', "rest": default}),
                ("retention.ms=604800000", {"topic": '"message.timestamp.type" = "LogAppendTime"',
                                            "producer": 'timestamps = ["-720h", "-719h"]'}),
                ("retention.ms=604800000", {"producer": ACKS_0, "rest": CONSUMER})):
            with self.subTest(reason, **parts):
                verdict = self.with_bug(1, **parts)
                self.assertIn(reason, property_of(verdict, SURVIVES)["summary"])
                self.assertGreater(verdict["account"]["lost"], 50)

    def test_the_terminal_says_why_a_deletion_was_not_due(self):
        self.with_bug(1)
        page = assize("replay", self.folder / "latest").stdout
        self.assertRegex(" ".join(page.split()), "Kafka deleted 100 acknowledged records before "
                                                 "that was due.* old, with retention.ms=604800000")

    def test_a_deletion_by_a_replaced_limit_is_undecided(self):
        self.assertIn("cannot tell whether their deletion was due",
                      property_of(self.with_bug(2, rest=RESTORED), SURVIVES)["summary"])

    def test_a_deletion_by_a_replaced_limit_is_undecided_with_acks_0(self):
        self.with_bug(2, producer=ACKS_0, rest=RESTORED)

    def test_due_deletions_pass_and_are_counted_with_acks_0(self):
        acks = [f"--set=producer.{each}.config.acks=0" for each in range(8)]
        for readers in ([], ["--set=consumer=[]"]):
            with self.subTest(readers):
                counts = {self.verdict(0, DUE, *acks, *readers, *view)["account"]["deleted"]
                          for view in ([], ["--clients-only"])}
                self.assertEqual(len(counts), 1)
                self.assertGreater(min(counts), 200)

    def test_due_deletions_with_acks_0_leave_no_other_check_undecided(self):
        path = self.folder / "mixed.toml"
        path.write_text(ONE_TOPIC.format(
            topic='"retention.ms" = 2000', producer=ACKS_0 + ' }, { topic = "t", rate = 5',
            rest=""))
        self.assertGreater(self.verdict(0, path, "--clients-only")["account"]["deleted"], 200)

    def test_weak_acks_do_not_excuse_an_early_deletion(self):
        for acks, topic, readers in ((0, "", ""), (0, "", CONSUMER), (1, "", ""),
                                     (0, '"retention.bytes" = 3000', "")):
            with self.subTest(acks=acks, topic=topic, readers=readers):
                verdict = self.with_bug(1, topic, f"config = {{ acks = {acks} }}",
                                        readers + '\nexpect = { allow = ["lost"] }')
                self.assertIn("before it is due", property_of(verdict, SURVIVES)["reason"])
                self.assertGreater(verdict["account"]["lost"], 10)

    def test_an_early_deletion_with_acks_0_is_a_loss_with_the_events_of_nodes_too(self):
        scenario = HERE.parents[1] / "harms/scenarios/early-deletion.toml"
        account = self.verdict(1, scenario, "--max-rerun-events=0", "--bug=retention_before_due",
                               "--set=producer.0.config.acks=0")["account"]
        self.assertEqual((account["lost"], account.get("deleted", 0)), (30, 0))

    def failover(self, code: int, *options, **parts) -> dict:
        """Returns the verdict on a run that loses records in an election, and deletes others."""
        path = self.folder / "failover.toml"
        path.write_text(FAILOVER.format(**parts))
        return self.verdict(code, path, "--max-rerun-events=0", *options)

    def test_a_deletion_does_not_hide_a_loss_with_acks_0(self):
        for at, before in (("0s", 1), ("8s", 60)):
            with self.subTest(before=before):
                inside, outside = (self.failover(1, *view, acks=0, at=at, before=before)["account"]
                                   for view in ([], ["--clients-only"]))
                self.assertGreater(inside["lost"], 0)
                self.assertEqual((outside["lost"], outside["deleted"]), (inside["lost"], before))

    def test_a_loss_in_an_election_is_no_early_deletion(self):
        for acks in (0, 1):
            with self.subTest(acks=acks):
                verdict = self.failover(0, "--clients-only", "--allow=lost", acks=acks, at="8s",
                                        before=60)
                self.assertGreater(verdict["account"]["lost"], 0)

    def test_a_wrong_clock_is_the_known_cause_of_a_loss(self):
        verdict = self.verdict(0, "clock_jump_deletes_records", "--clients-only")
        self.assertEqual(property_of(verdict, SURVIVES)["caveat"], "clock-jump")
        self.assertGreater(verdict["account"]["lost"], 0)

    def test_a_real_client_may_delete_records_and_topics(self):
        path = self.folder / "served.toml"
        path.write_text(CLUSTER)
        account = delete_in_each_way(self, PROGRAM, path)["account"]
        self.assertEqual((account["deleted"], account["lost"]), (12, 0))


if __name__ == "__main__":
    unittest.main()
