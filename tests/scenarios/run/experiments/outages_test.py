"""Each kind of outage has its length and its facts, and shrinks with the advice that it gets.

Usage: outages_test.py ASSIZE
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ASSIZE = None

WRITER = """topic = [{ name = "t", assignment = [[1, 2, 3]] }]
producer = [{ topic = "t", rate = 5 }]
"""
GROUP = WRITER + 'consumer = [{ group = "g", topics = ["t"], commit = "after" }]\n'
TRANSACTIONS = """topic = [{ name = "t" }]
producer = [{ topic = "t", rate = 5, transactional_id = "pay" }, { topic = "t", rate = 5 }]
consumer = [{ topics = ["t"], config = { "isolation.level" = "read_committed" } }]
"""
FEW_PARTITIONS = ["cluster.config.offsets.topic.num.partitions=1",
                  "cluster.config.transaction.state.log.num.partitions=1"]
NEW_PROTOCOL = ["consumer.0.config.group.protocol=consumer"]
ZOOKEEPER = ["cluster.zookeepers=3"]


def faults(seconds, *tables):
    listed = ", ".join("{ %s }" % each for each in tables)
    return f'phases = {{ faults = "{seconds}s" }}\nfault = [{listed}]\n'


def crash(target, seconds):
    return f'at = "5s", crash = {json.dumps(target)}, for = "{seconds}s"'


NO_COORDINATOR = GROUP + faults(60, crash("coordinator(g)", 50))
MEMBER_RESTARTS = GROUP + faults(60, crash("consumer-1", 1))
NO_MAJORITY = """topic = [{ name = "t", assignment = [[1, 2, 3], [2, 3, 1]] }]
producer = [{ topic = "t", rate = 2, keys = 20 }]
""" + faults(155, crash(["controller-101", "controller-102", "broker-1"], 150))
MEMBER_DIES = GROUP + faults(60, crash("member(g, 0)", 55))
TWO_MEMBERS = ["consumer.0.count=2", "topic.0.assignment=[[1, 2, 3], [2, 3, 1]]",
               "producer.0.keys=20"]
FOLLOWER_DIES = WRITER + faults(35, crash("broker-2", 30))
LEADER_DIES = WRITER + faults(35, crash("broker-1", 30))
TRANSACTION_COORDINATOR_DIES = TRANSACTIONS + faults(45, crash("coordinator(pay)", 40))

# By the key of the advice: a scenario, its settings, the kind of outage, one of its facts, the
# least seconds that it takes, and the most that it takes with the advice.
CASES = {
    "replication.factor": (
        LEADER_DIES, ["topic.0.assignment=[[1]]"], "no_leader", "broker-1 was down", 30, 10),
    "offsets.topic.replication.factor": (
        NO_COORDINATOR, ["cluster.config.offsets.topic.replication.factor=1"],
        "no_group_coordinator", "broker-3 was down", 50, 10),
    "transaction.state.log.replication.factor": (
        TRANSACTION_COORDINATOR_DIES, ["cluster.config.transaction.state.log.replication.factor=1",
                                       "cluster.config.transaction.state.log.min.isr=1"],
        "no_transaction_coordinator", "broker-1 was down", 40, 10),
    "min.insync.replicas": (
        FOLLOWER_DIES, ["topic.0.config.min.insync.replicas=3"], "below_min_isr",
        "broker-2 was down", 20, 0),
    "transaction.state.log.min.isr": (
        TRANSACTIONS + faults(45, crash("broker-2", 40)),
        ["cluster.config.transaction.state.log.min.isr=3"],
        "no_transaction_coordinator", "broker-2 was down", 30, 10),
    "broker.session.timeout.ms": (
        FOLLOWER_DIES, ["cluster.config.broker.session.timeout.ms=18000"], "stalled_isr",
        "broker-2 was down", 16, 6.5),
    "zookeeper.session.timeout.ms": (
        LEADER_DIES, ZOOKEEPER, "no_leader", "broker-1 was down", 12, 9),
    "replica.lag.time.max.ms": (
        WRITER + faults(60, 'at = "5s", cut = { from = ["broker-1"], to = ["broker-2"] }'),
        [], "stalled_isr", "was cut off from broker-1", 30, 16),
    "controller.quorum.voters": (
        NO_MAJORITY, [], "no_controller", "controller-102 was down", 150, 10),
    "zookeeper.connect": (
        WRITER + faults(35, crash(["zookeeper-1", "zookeeper-2", "broker-2"], 30)), ZOOKEEPER,
        "no_controller", "zookeeper-2 was down", 30, 10),
    "group.instance.id": (
        MEMBER_RESTARTS, [], "dead_member", "consumer-1 was down", 42, 1.1),
    "session.timeout.ms": (
        MEMBER_DIES, TWO_MEMBERS, "dead_member", "consumer-1 was down", 42,
        15 + 3),  # A third of the timeout, and the next heartbeat of the other member.
    "group.consumer.session.timeout.ms": (
        MEMBER_DIES, TWO_MEMBERS + NEW_PROTOCOL, "dead_member",
        "consumer-1 was down", 40, 20),
    "max.poll.records": (
        GROUP + 'phases = { faults = "70s" }\n',
        ["consumer.0.count=3", "topic.0.assignment=[[1, 2, 3], [2, 3, 1]]",
         "producer.0.partition=0",
         "producer.0.records=150", "producer.0.rate=100", "consumer.0.processing=200ms",
         'consumer.0.joins=["0s", "0s", "10s"]'],
        "rebalance", "was in a rebalance", 15, 0),
    "transaction.timeout.ms": (
        TRANSACTIONS + faults(85, crash("producer-1", 80)), [], "open_transaction",
        "producer-1 was down", 60, 20 + 11),  # A third, and the next check for timeouts.
}


def run(scenario, settings=(), exit_code=0, reruns=True):
    """Returns the page as one line, and verdict.json."""
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "s.toml").write_text(scenario)
        arguments = [f"--set={each}" for each in FEW_PARTITIONS + list(settings)]
        arguments += [] if reruns else ["--max-rerun-events=0"]
        done = subprocess.run([ASSIZE, "run", "s.toml", "--seed", "1", *arguments], cwd=folder,
                              capture_output=True, text=True)
        assert done.returncode == exit_code, done.stdout + done.stderr
        verdict = json.loads(pathlib.Path(folder, "out/s-1/verdict.json").read_text())
    return " ".join(done.stdout.split()), verdict


def seconds(span):
    return (span[1] - span[0]) / 1000


def longest(verdict, kind):
    outages = verdict["account"]["cluster_outages"]
    return next((each for each in outages if each["kind"] == kind), None)


class Outages(unittest.TestCase):
    def test_an_outage_has_its_cause_and_shrinks_with_its_advice(self):
        for key, (scenario, settings, kind, cause, before, after) in CASES.items():
            with self.subTest(key):
                # This test runs each candidate itself, and measures the state of the cluster.
                page, verdict = run(scenario, settings, reruns=False)
                outage = longest(verdict, kind)
                self.assertIsNotNone(outage, page)
                self.assertIn(cause, outage["cause"] or outage["what"])
                self.assertIn(cause, page)
                self.assertGreaterEqual(seconds(outage["longest_ms"]), before, page)
                advice = [each for each in verdict["advice"] if each["key"] == key]
                self.assertTrue(advice, page)
                page, verdict = run(scenario, settings + advice[0]["set"], reruns=False)
                outage = longest(verdict, kind)
                self.assertLessEqual(seconds(outage["longest_ms"]) if outage else 0, after, page)

    def test_a_producer_that_waits_for_a_silent_leader_needs_a_shorter_request_timeout(self):
        silent = WRITER + faults(50, 'at = "5s", power_loss = "broker-1", for = "45s"')
        page, verdict = run(silent)
        self.assertIn("writes stopped for 30 s", page)
        self.assertEqual(verdict["advice"][0]["key"], "request.timeout.ms")
        _, verdict = run(silent, verdict["advice"][0]["set"])
        self.assertLess(seconds(verdict["account"]["longest_write_outage"]["span_ms"]), 13)

    def test_a_late_commit_ends_an_outage_although_the_producer_has_no_more_records(self):
        scenario = """topic = [{ name = "t" }]
producer = [{ topic = "t", rate = 10, records = 3, transactional_id = "pay" }]
""" + faults(30, 'at = "0s", message = { api = "EndTxn", fate = "delay", by = "20s", nth = 1 }')
        page, _ = run(scenario, ["phases.warm_up=0s", "producer.0.records_per_transaction=3"])
        self.assertIn("writes stopped for 20 s", page)

    def test_an_outage_names_the_later_stops_of_its_broker(self):
        again = [f'at = "{at}s", crash = "broker-1", for = "9950ms"' for at in (5, 15, 25)]
        page, _ = run(WRITER + faults(40, *again), ["topic.0.assignment=[[1]]"])
        self.assertIn("t-0 had no leader; broker-1 was down (crashed); producer-1", page)
        self.assertEqual(page.count("crashes. It restarts 9.9 s later"), 3)

    def test_the_steps_show_the_stops_of_nodes_that_no_fault_names(self):
        page, _ = run(WRITER + faults(20, 'at = "1s", disk_full = "broker-1", for = "15s"'))
        self.assertRegex(page, r"is full for 15 s\. .* offline \(.*\)\. 3 [\d.]+ s broker-1 stops")
        page, _ = run(WRITER + faults(60, 'at = "1s", rolling_restart = { target = "brokers" }'))
        self.assertRegex(page, r"rolling restart .*( s broker-\d stops\..*){3}")

    def test_a_group_without_a_coordinator_reads_nothing_while_producers_write(self):
        page, verdict = run(NO_COORDINATOR, ["cluster.config.offsets.topic.replication.factor=1"])
        self.assertIn("for 41 s. In that period, group g had no coordinator", page)
        self.assertIn("Set offsets.topic.replication.factor=3 on the brokers (it is 1 now)", page)
        wait = verdict["account"]["longest_read_outage"]
        self.assertEqual((wait["client"], wait["topic"], wait["kind"]),
                         ("group g", "t", "no_group_coordinator"))
        self.assertGreater(seconds(wait["span_ms"]), 39)

    def test_without_a_controller_no_leader_is_elected_and_no_isr_shrinks(self):
        page, verdict = run(NO_MAJORITY)
        self.assertRegex(page, r"No controller was active for 15\d s. In that period, controller-")
        self.assertRegex(page, r"t-0 for 1[56]\d s. In that period, t-0 had no leader")
        self.assertRegex(page, r"t-1 acknowledged nothing with acks=all for 1\d\d s")
        self.assertRegex(page, "does not occur [^.]* with a quorum of 5 nodes instead of 3")
        wait = verdict["account"]["longest_write_outage"]
        self.assertGreater(seconds(wait["span_ms"]), 145)

    def test_a_stalled_isr_holds_up_only_consumers_if_no_producer_waits_for_it(self):
        page, _ = run(FOLLOWER_DIES, ["producer.0.config.acks=1"])
        self.assertIn("t-0 gave consumers no new record for", page)

    def test_a_wait_for_a_deleted_topic_is_not_blamed_on_another_fault(self):
        page, _ = run(WRITER + faults(10, 'at = "4s", delete_topic = "t"', crash("broker-3", 2)),
                      ["cluster.config.auto.create.topics.enable=false"])
        self.assertRegex(page, r"t-0 did not exist\..* does not change without the crash")

    def test_a_cluster_whose_controller_zookeeper_has_lost_is_stuck(self):
        page, _ = run(WRITER + faults(5, 'at = "1s", wipe = "zookeepers", for = "1s"'), ZOOKEEPER,
                      exit_code=1)
        self.assertRegex(page, "^STUCK: .* ZooKeeper has lost /controller.*zookeeper-data-lost")

    def test_records_that_no_replica_has_are_lost_even_without_a_leader(self):
        page, verdict = run(WRITER + faults(5, 'at = "1s", wipe = "brokers", for = "1s"'),
                            exit_code=1)
        self.assertRegex(page, r"^DATA LOST: (\d+) of \1 acknowledged records")
        self.assertNotIn("could not be checked", page)
        self.assertNotIn("min.insync.replicas", [each["key"] for each in verdict["advice"]])

    def test_no_more_copies_are_advised_for_a_record_that_was_never_written(self):
        error = 'api = "Produce", fate = "error", error = "DUPLICATE_SEQUENCE_NUMBER", count = 1'
        _, verdict = run(WRITER + faults(5, 'at = "1s", message = { %s }' % error), exit_code=1)
        self.assertEqual((verdict["account"]["lost"], verdict["advice"]), (1, []))

    def test_a_refused_commit_had_no_effect_although_the_next_one_wrote_its_offset(self):
        error = 'api = "OffsetCommit", fate = "error", error = "REBALANCE_IN_PROGRESS", count = 1'
        _, verdict = run(GROUP + faults(20, 'at = "8s", message = { %s }' % error),
                         ["producer.0.records=3", "consumer.0.commit=auto"])
        refused = [(each["applied"], each["not_applied"]) for each in verdict["errors"]
                   if (each["request"], each["outcome"]) == ("commit_offset", "fail")]
        self.assertEqual(refused, [(0, 1)])

    def test_a_pipeline_does_not_wait_for_the_output_from_which_it_restored_its_state(self):
        scenario = """topic = [{ name = "t" }, { name = "u" }]
producer = [{ topic = "t", rate = 5 }]
pipeline = [{ name = "p", from = ["t"], to = "u" }]
""" + faults(40, 'at = "5s", pause = "p-1", for = "3s"')
        _, verdict = run(scenario)
        wait = verdict["account"]["longest_read_outage"]
        self.assertEqual((wait["topic"], wait["cause"]), ("t", "p-1 was paused"))
        self.assertLess(seconds(wait["span_ms"]), 3.5)

    def test_a_consumer_with_an_expired_certificate_waits_for_that_and_not_for_a_rebalance(self):
        scenario = WRITER + """consumer = [{ group = "g", topics = ["t"], user = "app" }]
security.protocol = "ssl"
security.user = [{ name = "app" }]
security.certificate = [{ of = "app", lifetime = "6s" }]
""" + faults(40, 'at = "8s", reset = { from = ["consumer-1"], to = ["brokers"] }')
        account = run(scenario)[1]["account"]
        self.assertRegex(account["longest_read_outage"]["cause"],
                         "^consumer-1 had no access: .* certificate CN=app, because it expired")
        self.assertEqual(account["cluster_outages"], [])

    def test_an_advertised_address_that_clients_cannot_reach_is_named_and_fixed(self):
        scenario = WRITER + """[cluster.nodes.broker-1.config]
"advertised.listeners" = "PLAINTEXT://%s:9092"
"""
        one_replica = ["topic.0.assignment=[[1]]"]
        _, verdict = run(scenario % "localhost", one_replica, exit_code=1)
        cause = "broker-1, which advertises the unreachable address localhost:9092"
        self.assertIn(cause, verdict["account"]["longest_write_outage"]["cause"])
        sends = next(each for each in verdict["properties"] if each["name"] == "liveness.sends-end")
        self.assertIn(cause, sends["summary"])
        self.assertEqual([(each["where"], each["proposed"]) for each in verdict["advice"]],
                         [("broker-1", "PLAINTEXT://broker-1:9092")])
        self.assertEqual(run(scenario % "broker-1", one_replica)[1]["advice"], [])

    def test_a_producer_stays_on_a_leader_that_it_cannot_reach_until_its_request_times_out(self):
        cut = 'at = "5s", cut = { from = ["broker-1"], to = ["controllers", "producer-1"] }'
        _, verdict = run(WRITER + faults(50, cut))
        self.assertIn("the Produce response of broker-1; broker-1 was cut off from producer-1",
                      verdict["account"]["longest_write_outage"]["cause"])

    def test_a_broker_that_restarts_at_once_waits_for_its_old_session(self):
        _, verdict = run(WRITER + faults(20, crash("broker-1", 1)), ["topic.0.assignment=[[1]]"])
        self.assertEqual(longest(verdict, "no_leader")["cause"],
                         "broker-1 was down (crashed) for 1.0 s; broker-1 was starting for 8.1 s")

    def test_a_session_of_zookeeper_starts_again_when_the_quorum_is_back(self):
        scenario = WRITER + faults(70, crash(["zookeeper-1", "zookeeper-2"], 30),
                                   crash("controller", 60))
        self.assertRegex(run(scenario, ZOOKEEPER, reruns=False)[0],
                         r"5\d\.\d+ s zookeeper.session.timeout.ms expires")

    def test_the_partitions_of_a_member_that_leaves_have_no_running_owner(self):
        _, verdict = run(GROUP + 'phases = { faults = "20s" }\n',
                         TWO_MEMBERS + ['consumer.0.leaves=["8s", "19s"]'])
        self.assertIn("consumer-1 was down (shut down)",
                      verdict["account"]["longest_read_outage"]["cause"])

    def test_no_setting_is_advised_that_the_operator_has_already_made(self):
        raised = 'at = "1s", alter_topic = { topic = "t", config = { "min.insync.replicas" = 2 } }'
        loss = ['at = "3s", cut = { from = ["broker-1"], to = ["broker-2", "broker-3"] }',
                'at = "4s", crash = "broker-1", for = "15s"']
        _, verdict = run(WRITER + faults(25, raised, *loss), ["producer.0.config.acks=1"],
                         exit_code=1)
        self.assertGreater(verdict["account"]["lost"], 0)
        self.assertNotIn("min.insync.replicas", [each["key"] for each in verdict["advice"]])

    def test_joins_transactions_and_slow_applications_are_no_outages(self):
        joining = ["consumer.0.count=3", 'consumer.0.joins=["0s", "5s", "10s"]',
                   "consumer.0.processing=150ms"]
        for scenario, settings in [(GROUP, joining), (TRANSACTIONS, []),
                                   (GROUP, joining + NEW_PROTOCOL)]:
            page, verdict = run(scenario + 'phases = { faults = "20s" }\n', settings)
            self.assertNotRegex(page, " (outages|waits|advice) ")
            self.assertEqual(verdict["account"]["cluster_outages"], [])


class OverlappingFaults(unittest.TestCase):
    """Each input has several faults, of which only some explain a part of the output."""

    def output(self, name: str, reruns: bool = False) -> str:
        with tempfile.TemporaryDirectory() as out:
            done = subprocess.run(
                [ASSIZE, "run", pathlib.Path(__file__).with_name("overlaps") / f"{name}.toml",
                 "--out", out, *([] if reruns else ["--max-rerun-events", "0"])],
                capture_output=True, text=True, check=False)
        return " ".join(done.stdout.split())

    def test_a_session_expires_only_after_the_quorum_is_back(self):
        self.assertRegex(self.output("quorum_lost_then_follower"),
                         "controller-103 becomes the active controller. .* fences broker-2")

    def test_a_pause_explains_only_its_part_of_a_rebalance(self):
        self.assertRegex(self.output("pause_in_long_rebalance"),
                         r"for 18 s\. In that period, [^.]* consumer-2 was paused for 10 s")

    def test_a_small_isr_does_not_explain_the_time_without_a_leader(self):
        self.assertIn("orders-1 had no leader for 12 s", self.output("crash_in_rolling_restart"))

    def test_a_leader_that_is_back_is_not_only_called_down(self):
        self.assertIn("had no leader; broker-1 was down (disk wiped) for 15 s",
                      self.output("only_replica_wiped"))

    def test_nobody_waits_for_a_transaction_that_holds_back_only_its_own_aborted_records(self):
        output = self.output("only_producer_dies_in_transaction")
        self.assertIn("4 records were aborted", output)
        self.assertNotIn("waited for an open transaction", output)

    def test_the_deletion_that_is_shown_has_unread_records(self):
        output = self.output("retention_passes_stopped_member")
        self.assertGreaterEqual(int(re.search(r"deletes offsets \d+ to (\d+)", output)[1]), 136)

    def test_a_paused_leader_that_is_not_replaced_remains_the_leader(self):
        self.assertIn("orders-1 had no running leader", self.output("short_pause_of_leader"))

    def test_a_cut_that_costs_the_quorum_is_named(self):
        self.assertRegex(self.output("rack_lost_then_cut"),
                         "separates [^.]* controller-103 for 15 s. [^A-Z]* becomes the active")

    def test_the_count_of_a_group_says_if_it_leaves_out_failed_sends(self):
        self.assertIn("1,408 acknowledged records exactly once", self.output("failed_sends_in_log"))

    def test_advice_that_stops_the_writes_does_not_claim_to_help_the_readers(self):
        self.assertRegex(self.output("isolated_leader_with_acks_one", reruns=True),
                         r"0 lost records instead of \d+, but writes now stop")


if __name__ == "__main__":
    ASSIZE = str(pathlib.Path(sys.argv.pop(1)).resolve())
    unittest.main()
