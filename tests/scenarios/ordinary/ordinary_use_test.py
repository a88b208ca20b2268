#!/usr/bin/env python3
"""The first scenarios of new users, in inputs/, have the right results and the right causes.

    ordinary_use_test.py PROGRAM
"""

import json
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
INPUTS = Path(__file__).resolve().parent / "inputs"
LIMITS = INPUTS.parents[3] / "docs/examples/limits.toml"
HELD, VIOLATED, UNDECIDED, BAD_INPUT, INTERRUPTED = 0, 1, 2, 65, 130
ONE_PRODUCER = 'topic = [{ name = "t" }]\nproducer = [{ topic = "t", rate = 5 }]\n'
ISOLATED_LEADER = ONE_PRODUCER + """consumer = [{ topics = ["t"], group = "g" }]
[[fault]]
at = "3s"
cut = { from = ["leader(t-0)"], to = ["brokers", "controllers"] }
for = "40s"
"""


def durability(verdict: dict) -> dict:
    return next(each for each in verdict["properties"]
                if each["name"] == "durability.acked-survives")


class OrdinaryTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, exit_code: int, *arguments) -> subprocess.CompletedProcess:
        if arguments[0] == "run":  # The further runs cannot change a verdict.
            arguments += ("--max-rerun-events=0",)
        done = subprocess.run([PROGRAM, *map(str, arguments)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, exit_code, done.stdout[:3000] + done.stderr)
        return done

    def verdict(self, exit_code: int, scenario: Path | str, *settings: str) -> dict:
        if isinstance(scenario, str):
            (self.folder / "own.toml").write_text(scenario)
            scenario = self.folder / "own.toml"
        options = [f"--set={each}" for each in settings]
        return json.loads(self.assize(exit_code, "run", scenario, "--json", *options).stdout)

    def events(self, kind: str) -> list[dict]:
        said = self.assize(HELD, "log", "out/latest", "--kind", kind, "--json").stdout
        return json.loads(said)["events"]


class Headlines(OrdinaryTest):
    def output(self, exit_code: int, name: str, *options: str) -> str:
        said = self.assize(exit_code, "run", INPUTS / f"{name}.toml", *options).stdout
        return " ".join(said.split())

    def test_a_running_group_that_misses_the_start_of_a_new_topic_has_skipped_records(self):
        said = self.output(VIOLATED, "topic_made_again")
        self.assertRegex(said, "^SKIPPED: 27 of ")
        self.assertIn("58 records were written before it started", said)
        self.assertNotIn("exactly once", said)

    def test_a_producer_may_wait_for_its_topic(self):
        self.assertRegex(self.output(HELD, "topic_comes_late"),
                         r"writes stopped for 68 s \(the run passes\).* topic t did not exist")

    def test_a_growing_lag_is_no_plain_pass(self):
        self.assertRegex(self.output(HELD, "slow_group"),
                         r"^NO DATA LOST, BUT group g fell 35\d of 427 records \(8\d s\) behind")

    def test_a_group_that_leaves_permanently_is_no_plain_pass(self):
        said = self.output(HELD, "slow_group", "--set=consumer.0.processing=0s",
                           "--set=consumer.0.leaves=5s")
        self.assertRegex(said, r"^NO DATA LOST, BUT .*group g was still \d+ of 427 records behind")

    def test_a_stall_with_a_known_cause_is_decided(self):
        self.assertRegex(self.output(VIOLATED, "poison"), "^STUCK: consumer-1 is in a restart loop")

    def test_a_restart_loop_is_named_instead_of_its_symptoms(self):
        self.assertRegex(self.output(VIOLATED, "probe"), "^STUCK: broker-3 is in a restart loop")

    def test_the_first_line_says_whether_the_run_passes(self):
        for code, options, words in (HELD, ["--allow=skipped"], "passes"), (VIOLATED, [], "fails"):
            said = self.assize(code, "run", INPUTS / "topic_made_again.toml", *options).stdout
            self.assertRegex(said, rf"\ASKIPPED: .*\(the run {words}\)\n")

    def test_a_deleted_backlog_is_no_plain_pass(self):
        said = self.output(VIOLATED, "slow_group",
                           '--set=fault=[{ at = "10s", delete_topic = "t" }]')
        self.assertRegex(said, "^SKIPPED: .* An operator deleted them before group g read them")

    def test_a_reader_of_the_wrong_topic_is_no_plain_pass(self):
        said = self.output(HELD, "slow_group", '--set=topic=[{ name = "t" }, { name = "u" }]',
                           '--set=consumer.0.topics=["u"]')
        self.assertRegex(said, "^NO DATA LOST, BUT group g never processed a record")

    def test_a_fenced_producer_has_stopped_permanently(self):
        self.assertRegex(self.output(HELD, "fenced_producer"),
                         "^NO DATA LOST, BUT producer-1 never wrote again after ")

    def test_a_producer_that_cannot_initialise_has_tried_to_send(self):
        verdict = self.verdict(VIOLATED, """
            cluster = { brokers = 1 }
            topic = [{ name = "t", replication_factor = 1 }]
            producer = [{ topic = "t", rate = 5, transactional_id = "x" }]
            phases = { faults = "6s", within = "30s" }""")
        self.assertIn("transaction.state.log.replication.factor",
                      [each["key"] for each in verdict["advice"]])

    def test_wrong_results_after_duplicates_can_be_denied(self):
        self.output(HELD, "repeated_fold")
        self.assertIn('"wrong"', self.output(VIOLATED, "repeated_fold", "--deny=wrong"))

    def test_a_group_misses_nothing_that_was_deleted_before_it_joined(self):
        self.output(HELD, "topic_made_again", "--strict", "--set=consumer.0.joins=19s")

    def test_duplicates_outrank_a_rejection_that_holds_up_nobody(self):
        member = '{ group = "g", topics = ["t"], config = { "group.instance.id" = "a" } }'
        said = self.output(HELD, "slow_group", f"--set=consumer=[{member}, {member}]")
        self.assertRegex(said, "^DUPLICATED: ")

    def test_a_rejection_is_followed_by_the_outage_that_it_causes(self):
        self.assertRegex(self.output(HELD, "expired_broker_certificate"),
                         "^REJECTED: [^(]*; writes stopped for ")

    def test_a_slow_application_does_not_excuse_a_wait_in_which_it_was_idle(self):
        held = 'at = "5s", for = "9s", message = { api = "Fetch", from = "clients", fate = "hold" }'
        said = self.output(VIOLATED, "slow_group", "--set=producer.0.rate=2",
                           f"--set=fault=[{{ {held} }}]", "--set=expect.limits.read_outage=5s")
        self.assertRegex(said, "^LIMIT EXCEEDED: read_outage")

    def test_a_member_finds_the_leader_of_a_partition_that_it_does_not_know_yet(self):
        said = self.output(HELD, "slow_group", "--set=consumer.0.processing=0s",
                           '--set=consumer.0.config={ "group.protocol" = "consumer" }',
                           "--set=producer.0.starts=5s", "--set=producer.0.keys=9",
                           '--set=fault=[{at = "3s", add_partitions = {topic = "t", count = 2}}]')
        self.assertRegex(said, "^PASSED")

    def test_a_reader_has_waited_for_the_records_that_it_skips_afterwards(self):
        self.verdict(VIOLATED, ONE_PRODUCER + """
            consumer = [{ topics = ["t"] }]
            fault = [{ at = "1s", pause = "consumer-1", for = "15s" },
                     { at = "15s", delete_records = { partition = "t-0", before = 50 } }]
            expect.limits.read_outage = "12s" """)

    def test_a_large_record_meets_the_limits_of_kafka(self):
        self.assertRegex(self.output(VIOLATED, "large_record"), "^REJECTED: .*max.request.size")


class Placement(OrdinaryTest):
    def sets_of_brokers(self, *settings: str) -> int:
        self.verdict(HELD, INPUTS / "placement.toml", *settings)
        return len({frozenset(each["fact"]["replicas"])
                    for each in self.events("partition_changed")})

    def test_a_large_topic_uses_as_many_sets_of_brokers_as_in_kafka(self):
        self.assertIn(self.sets_of_brokers(), range(4, 9))

    def test_a_saved_plan_can_ask_for_the_placement_without_a_shuffle(self):
        self.assertEqual(self.sets_of_brokers("cluster.places_in_order=true"), 2)
        self.assize(HELD, "replay", "out/latest")


class Losses(OrdinaryTest):
    def test_records_above_a_high_watermark_that_stands_still_are_not_lost(self):
        verdict = self.verdict(HELD, INPUTS / "false_loss.toml")
        self.assertEqual(verdict["account"]["harms"], [])
        self.assertEqual(durability(verdict)["exposure"]["survived"], verdict["account"]["sent"])

    def test_they_are_not_lost_in_a_session_either(self):
        said = self.assize(HELD, "serve", INPUTS / "false_loss.toml", "--port", 0, "--traffic",
                           "--speed", 10, "--for", "1s", "--json").stdout
        self.assertEqual(durability(json.loads(said))["status"], "held")

    def test_records_that_cannot_be_read_are_undecided_also_with_acks_1(self):
        verdict = self.verdict(UNDECIDED, INPUTS / "false_loss.toml",
                               "topic.0.assignment=[[1, 2, 3]]",
                               'topic.0.config={"min.insync.replicas"=2}',
                               'phases.heal=["broker-1", "controllers"]')
        self.assertEqual(verdict["account"]["lost"], 0)
        self.assertIn("min.insync.replicas=2", durability(verdict)["summary"])

    def test_a_single_node_that_loses_its_disk_loses_all_records(self):
        verdict = self.verdict(VIOLATED, """
            cluster = { brokers = 1, roles = "combined" }
            topic = [{ name = "t", replication_factor = 1 }]
            producer = [{ topic = "t", every = "100ms", records = 20 }]
            fault = [{ at = "5s", wipe = "broker-1" }]""")
        self.assertEqual((verdict["account"]["lost"], durability(verdict)["status"]),
                         (20, "violated"))


class Causes(OrdinaryTest):
    def said_about(self, exit_code: int, scenario: str) -> str:
        (self.folder / "own.toml").write_text(scenario)
        return " ".join(self.assize(exit_code, "run", "own.toml").stdout.split())

    def test_a_disk_that_is_too_small_violates_no_guarantee(self):
        said = self.said_about(VIOLATED, """
            cluster = { timeouts = "short", disk.capacity = "1MiB" }
            topic = [{ name = "t" }]
            producer = [{ topic = "t", rate = 50, value_bytes = 8000 }]
            phases = { faults = "4s", within = "20s" }""")
        self.assertRegex(said, "^STUCK.* its disk is full")
        self.assertNotIn("violates", said)
        self.assertNotIn("another cause", said)

    def test_a_disk_that_is_full_only_until_the_healing_does_not_stay_full(self):
        verdict = self.verdict(HELD, """
            cluster.timeouts = "short"
            topic = [{ name = "t" }]
            producer = [{ topic = "t", rate = 50, value_bytes = 8000 }]
            fault = [{ at = "1s", disk_full = "broker-1" }]
            phases = { faults = "4s" }""")
        self.assertTrue(self.events("log_directory_failed"))
        self.assertNotIn("disk-stays-full", json.dumps(verdict))

    def test_a_minimum_above_the_number_of_replicas_has_one_value(self):
        said = self.said_about(HELD, """
            topic = [{ name = "t", replication_factor = 2, config."min.insync.replicas" = 3 }]
            producer = [{ topic = "t", rate = 5 }]
            fault = [{ at = "2s", crash = "followers(t-0)", for = "30s" }]""")
        self.assertIn("t-0 did not have all 2 of its replicas in sync", said)
        self.assertNotIn("than min.insync.replicas=2", said)

    def test_an_election_after_the_only_disk_was_wiped_is_not_blamed(self):
        verdict = self.verdict(VIOLATED, INPUTS / "forced_election.toml")
        self.assertEqual(durability(verdict)["caveats"], ["all-replicas-lose-data"])

    def test_the_same_election_is_blamed_if_the_disk_still_has_the_records(self):
        text = (INPUTS / "forced_election.toml").read_text().replace("wipe", "crash")
        self.assertEqual(durability(self.verdict(VIOLATED, text))["caveats"],
                         ["unclean-leader-election"])


class Waits(OrdinaryTest):
    def test_a_group_waits_for_its_restarted_member_and_not_for_an_earlier_fault(self):
        verdict = self.verdict(HELD, INPUTS / "restarted_worker.toml")
        cause = verdict["account"]["longest_read_outage"]["cause"]
        self.assertIn("group p was in a rebalance", cause)
        self.assertNotIn("broker-3", cause)


class ManyTopics(OrdinaryTest):
    @staticmethod
    def with_topics(count: int, last: str = "") -> str:
        topics = "".join(f'[[topic]]\nname = "t{each}"\n' for each in range(count))
        return ('producer = [{ topic = "t0", rate = 5 }]\nphases.faults = "1s"\n'
                f'cluster.timeouts = "short"\n{topics}{last}')

    def test_thousands_of_topics_are_created_in_a_few_requests(self):
        self.verdict(HELD, self.with_topics(2000))
        self.assertEqual(len(self.events("topic_created")), 2000)

    def test_clients_do_not_wait_for_the_logs_of_thousands_of_partitions(self):
        verdict = self.verdict(HELD, self.with_topics(1, "partitions = 2200"))
        self.assertNotIn("waited", json.dumps(verdict))

    def test_a_broker_that_cannot_create_its_logs_is_named(self):
        small = 'phases.within = "10s"\ncluster.nodes.broker-3.disk.capacity = "1MiB"\n'
        (self.folder / "own.toml").write_text(small + self.with_topics(1, "partitions = 600"))
        said = self.assize(VIOLATED, "run", "own.toml").stdout
        self.assertIn("broker-3 cannot run, because its disk is full", " ".join(said.split()))

    def test_a_topic_that_kafka_rejects_in_a_batch_is_named(self):
        colliding = '[[topic]]\nname = "a.b"\n[[topic]]\nname = "a_b"\n'
        (self.folder / "own.toml").write_text(self.with_topics(120, colliding))
        self.assertRegex(self.assize(BAD_INPUT, "run", "own.toml").stderr,
                         r"topic 'a_b' cannot be created: INVALID_TOPIC_EXCEPTION")


class NewPartitions(OrdinaryTest):
    START = """
        cluster = { brokers = 1, config = { "offsets.topic.replication.factor" = 1 } }
        phases = { faults = "8s", within = "10s" }
        topic = [{ name = "t", partitions = 2, replication_factor = 1 }]
        """

    def catching_up(self, scenario: str, exit_code: int = HELD) -> dict:
        return next(each for each in self.verdict(exit_code, self.START + scenario)["properties"]
                    if each["name"] == "liveness.consumers-catch-up")

    def test_the_run_continues_until_a_group_has_refreshed_its_metadata(self):
        for topic, action in (("t", 'add_partitions = { topic = "t", count = 4 }'),
                              ("t2", 'create_topic = { name = "t2", replication_factor = 1 }')):
            result = self.catching_up(f"""
                producer = [{{ topic = "{topic}", rate = 10, keys = 20, starts = "6s" }}]
                consumer = [{{ pattern = "t.*", group = "g" }}]
                fault = [{{ at = "5s", {action} }}]""")
            self.assertEqual(result["status"], "held")
            self.assertGreater(self.events("partition_assigned")[-1]["t"], 300e9)

    def test_a_refresh_after_the_end_of_the_run_leaves_it_undecided(self):
        self.verdict(UNDECIDED, self.START + """
            producer = [{ topic = "t", rate = 10, keys = 20, starts = "6s" }]
            consumer = [{ topics = ["t"], group = "g", config."metadata.max.age.ms" = 3600000 }]
            fault = [{ at = "5s", add_partitions = { topic = "t", count = 4 } }]""")

    def test_a_group_must_also_catch_up_with_a_recreated_topic(self):
        # The producer creates the topic again with one partition. With automatic commits, the
        # member then retries the commit for t-1 for minutes.
        for commit, status in ("auto", "violated"), ("none", "held"):
            result = self.catching_up(f"""
                producer = [{{ topic = "t", rate = 5, keys = 20 }}]
                consumer = [{{ topics = ["t"], group = "g", commit = "{commit}" }}]
                fault = [{{ at = "2s", pause = "consumer-1", for = "5s" }},
                         {{ at = "3s", delete_topic = "t" }}]
                expect.allow = ["skipped"]""", VIOLATED if status == "violated" else HELD)
            self.assertEqual(result["status"], status)
            self.assertEqual("commit-retried-for-deleted-topic" in str(result), commit == "auto")


class Limits(OrdinaryTest):
    def test_the_example_fails_with_the_default_timeouts_only(self):
        said = self.assize(VIOLATED, "run", LIMITS).stdout
        self.assertRegex(said, r"\ALIMIT EXCEEDED: write_outage was .* s \(limit: 5 s\)")
        self.verdict(HELD, LIMITS, "cluster.timeouts=short")

    def test_a_consumer_also_waits_for_records_that_are_lost_later(self):
        verdict = self.verdict(VIOLATED, ISOLATED_LEADER, "producer.0.config.acks=1",
                               "expect.limits.read_outage=20s")
        self.assertGreater(verdict["limits"][0]["observed"], 35_000)
        start, end = verdict["account"]["longest_read_outage"]["span_ms"]
        self.assertAlmostEqual(verdict["limits"][0]["observed"], end - start, delta=1)

    def test_an_outage_is_not_blamed_for_all_of_a_much_longer_wait(self):
        # A new leader is elected after 9 s, but the producer waits for its request timeout.
        self.verdict(VIOLATED, ISOLATED_LEADER, "expect.limits.write_outage=20s")
        page = self.assize(VIOLATED, "replay", "out/latest").stdout
        self.assertRegex(" ".join(page.split()),
                         r"request\.timeout\.ms expires in producer-1.* for 30 s\. In that period, "
                         r"t-0 [^;]* for \d\.\d s;")

    def test_the_figures_are_those_of_the_event_log(self):
        times = ", ".join(f'{name}="1h"' for name in
                          ("write_outage", "read_outage", "send_latency_p99", "end_to_end_p99"))
        verdict = self.verdict(HELD, LIMITS, f"expect.limits={{{times}}}")
        observed = {each["name"]: each["observed"] for each in verdict["limits"]}
        sent, acknowledged, processed = (
            {each["fact"]["value"]: each["t"] / 1e6 for each in self.events(kind)}
            for kind in ("send_invoked", "send_ended", "record_processed"))
        for name, outage, ends in (("send_latency_p99", "write_outage", acknowledged),
                                   ("end_to_end_p99", None, processed)):
            latencies = sorted(at - sent[value] for value, at in ends.items())
            self.assertAlmostEqual(observed[name], latencies[-(len(latencies) // 100) - 1], 3)
            if outage:
                self.assertAlmostEqual(observed[outage], latencies[-1], 3)
        # Records that were never acknowledged did not wait for the group.
        self.assertLess(observed["read_outage"], observed["write_outage"])

    def test_failed_sends_are_a_number_or_a_share(self):
        account = self.verdict(HELD, INPUTS / "sends_fail.toml")["account"]
        failed = account["sent"] - account["acknowledged"]
        percent = 100 * failed // account["sent"]
        for most, code in ((failed, HELD), (failed - 1, VIOLATED),
                           (f'"{percent + 1}%"', HELD), (f'"{percent}%"', VIOLATED)):
            self.verdict(code, INPUTS / "sends_fail.toml", f"expect.limits.failed_sends={most}")

    def test_rebalances_are_counted_for_both_group_protocols(self):
        consumer = [f'consumer.{each}.config={{"group.protocol"="consumer"}}' for each in (0, 1)]
        for settings in [], consumer:
            verdict = self.verdict(VIOLATED, INPUTS / "rebalances.toml",
                                   "expect.limits.rebalances=4", *settings)
            # The first assignment, five joins and five leaves.
            self.assertEqual(verdict["account"]["rebalances"], {"g": 11})
            self.assertEqual(verdict["limits"][0]["observed"], 11)

    def test_a_producer_that_never_gets_through_has_an_outage_without_any_fault(self):
        verdict = self.verdict(VIOLATED, """
            topic = [{ name = "t", config = { "max.message.bytes" = 50 } }]
            producer = [{ topic = "t", rate = 5 }]
            expect.limits = { failed_sends = 0 }""")
        self.assertFalse(verdict["limits"][0]["met"])

    def test_a_hunt_shrinks_an_exceeded_limit_to_the_fault_that_matters(self):
        faults = ('fault=[{at="1s", reset={from="clients", to="brokers"}},'
                  '{at="5s", crash="brokers"}]')
        hunt = json.loads(self.assize(VIOLATED, "hunt", LIMITS, "--runs", 1, "--json", "--set",
                                      faults).stdout)
        (kind,) = hunt["kinds"]
        self.assertEqual((kind["property"], kind["faults"]), ("limit.write_outage", 1))
        self.assize(VIOLATED, "run", kind["plan"])

    def test_wrong_limits_are_rejected_with_their_place(self):
        for table, words in (("[expect.limits]\nwrite_outag = '1s'", "did you mean write_outage"),
                             ("[expect.limits]\nwrite_outage = 10", "duration"),
                             ("[expect.limits]\nfailed_sends = 'few'", 'such as "1%"'),
                             ("[expect.limits]\nrebalances = -1", "found -1"),
                             ("[expect]\nrebalances = 1", r"belongs in \[expect.limits\]")):
            (self.folder / "own.toml").write_text(ONE_PRODUCER + table)
            self.assertRegex(self.assize(BAD_INPUT, "run", "own.toml").stderr, f"toml:4:.*{words}")


class Passes(OrdinaryTest):
    def test_a_hunt_fails_and_keeps_a_loss_that_the_scenario_forbids(self):
        arguments = "hunt", INPUTS / "expected_to_hold.toml", "--runs", 2, "--corpus", "c", "--json"
        self.assize(VIOLATED, *arguments, "--no-shrink")
        self.assertEqual(json.loads(self.assize(VIOLATED, *arguments).stdout)["corpus"],
                         {"still fails": 1})

    def test_one_scenario_of_a_hunt_does_not_hide_that_another_tests_nothing(self):
        (self.folder / "idle.toml").write_text(
            ONE_PRODUCER + 'fault = [{ when = { event = "topic_deleted" }, crash = "broker-1" }]')
        said = self.assize(BAD_INPUT, "hunt", "idle.toml", INPUTS / "false_loss.toml", "--runs", 2)
        self.assertIn("no run of idle.toml was decided", said.stderr)

    def test_the_faults_phase_grows_to_fit_the_file(self):
        for start in 'at = "1s"', 'at = "45s"', 'when = { event = "batch_appended", nth = 200 }':
            verdict = self.verdict(HELD, ONE_PRODUCER
                                   + f'fault = [{{ {start}, crash = "broker-1", for = "30s" }}]')
            (began,), (ended,) = self.events("fault_began"), self.events("fault_ended")
            self.assertEqual((ended["t"] - began["t"], verdict["notes"]), (30 * 10**9, []))


class Interruptions(OrdinaryTest):
    def stop(self, number: int, started: str, *arguments) -> int:
        """Sends a signal to a command, as soon as it has changed or made a file."""
        def content():
            return [each.read_bytes() for each in self.folder.glob(started)]
        before = content()
        with subprocess.Popen([PROGRAM, *map(str, arguments)], cwd=self.folder,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            while content() in (before, []):
                self.assertIsNone(process.poll())
                time.sleep(0.02)
            process.send_signal(number)
        return process.returncode

    def read(self, path: str) -> dict:
        return json.loads((self.folder / path).read_text())

    def test_a_killed_command_leaves_no_earlier_pass(self):
        scenario, long = INPUTS / "false_loss.toml", ("--set", "phases.faults=10h")
        self.assize(HELD, "run", scenario)
        self.stop(signal.SIGKILL, "out/latest/plan.toml", "run", scenario, "--seed", 2, *long)
        self.assertFalse((self.folder / "out/latest/verdict.json").exists())
        for path, arguments in (("out/hunt/hunt.json", ["hunt", scenario, "--runs", 1]),
                                ("out/sweep-false_loss/sweep.json",
                                 ["sweep", scenario, "--vary", "seed=1"])):
            self.assize(HELD, *arguments)
            self.assertTrue(self.read(path)["completed"])
            self.stop(signal.SIGKILL, path, *arguments, *long)
            self.assertFalse(self.read(path)["completed"])

    def test_a_session_whose_command_is_interrupted_does_not_pass(self):
        code = self.stop(signal.SIGTERM, "started", "serve", "--port", 0, "--traffic", "--",
                         "sh", "-c", "echo > started; sleep 600")
        verdict = self.read("out/latest/verdict.json")
        self.assertEqual((code, verdict["result"], verdict["completed"]),
                         (INTERRUPTED, "undecided", False))


if __name__ == "__main__":
    unittest.main()
