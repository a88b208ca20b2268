#!/usr/bin/env python3
"""The steps of a report are facts, and each dependence is the result of a run.

    dependences_test.py PROGRAM

$ASSIZE_SEED is the first seed of the long check, and $ASSIZE_SEEDS is the number of its seeds.
"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from generated_scenarios import scenario_of
from opinions import seeds_of_long_check

PROGRAM = Path(sys.argv.pop(1)).resolve()
INPUTS = Path(__file__).with_name("inputs")
ROOT = Path(__file__).resolve().parents[3]
NO_RERUNS = "--max-rerun-events=0"
WRITER = """
topic = [{ name = "t", assignment = [[1, 2, 3]], config."min.insync.replicas" = 2 }]
producer = [{ topic = "t", rate = 5 }]
"""
STEP = re.compile(r"(?m)^ +(\d+) +(-?[\d.]+) s  (.*(?:\n {10,}\S.*)*)")


def size_of(effect: dict, verdict: dict) -> float | None:
    """Returns the size of an effect in a verdict, or None for a kind that this test cannot size."""
    kind, account = effect["effect"], verdict["account"]
    if kind.endswith("_outage"):
        start, end = effect["span_ms"]
        return max((int(each["span_ms"][1] - each["span_ms"][0] + 1e-6) / 1000
                    for each in verdict["waits"]
                    if (each["activity"] + "_outage", each["client"]) == (kind, effect["subject"])
                    and effect["partition"].startswith(each["topic"])
                    and ("-" not in effect["partition"]
                         or each["partition"] in (effect["partition"], each["topic"]))
                    and each["span_ms"][0] < end and start < each["span_ms"][1]), default=0)
    if kind in ("failed_sends", "abandoned_sends"):
        abandoned = sum(each["records"] for each in account["failed"]
                        if each["error"] == "CLIENT_CRASHED")
        abandoned += sum(each["times"] for each in account["client_errors"]
                         if each.get("kind") == "aborted")
        failed = sum(each["records"] for each in account["failed"])
        return abandoned if kind == "abandoned_sends" else failed - abandoned
    if kind == "lag":
        return max(int(each["longest_delay_ms"]) / 1000 for each in verdict["readers"]
                   if each["reader"] == effect["subject"] and not each["pending"])
    if kind in ("lost", "skipped", "repeated", "reordered", "torn", "wrong", "refused"):
        return max((each["records"] for each in account["harms"] if each["harm"] == kind
                    and each.get("group", "") == effect["subject"]), default=0)
    return None


class DependenceTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, *arguments, codes=(0, 1, 2)) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder, text=True,
                              capture_output=True)
        self.assertIn(done.returncode, codes, done.stderr)
        return done.stdout if done.returncode <= 2 else done.stderr

    def explain(self, scenario, *options) -> str:
        """Runs a scenario, and returns its output without the line breaks."""
        own = INPUTS / f"{scenario}.toml"
        self.arguments = own if own.exists() else scenario, *options
        self.output = self.assize("run", *self.arguments)
        self.verdict = json.loads((self.folder / "out/latest/verdict.json").read_text())
        return " ".join(self.output.split())

    def explain_text(self, text: str, *options) -> str:
        (self.folder / "s.toml").write_text(text)
        return self.explain("s.toml", *options)

    def after(self, argument: str) -> float:
        """Returns the size of the effect with the change whose first argument starts so."""
        return next(each["after"] for each in self.verdict["depends_on"]
                    if each["set"][0].startswith(argument))

    def advised(self) -> list:
        return [each["key"] for each in self.verdict["advice"] if each["tested"]]

    def check_dependences(self) -> int:
        """Repeats each change that matters through the command line. Returns their number."""
        effect, count = self.verdict.get("experiments"), 0
        for each in self.verdict.get("depends_on", []):
            if not each["finding"].endswith("confirmed"):
                continue
            options = [f"--set={one}" for one in each["set"]]
            changed = json.loads(self.assize("run", *self.arguments, *options, NO_RERUNS, "--json",
                                             "--out=changed"))
            size = size_of(effect, changed)
            if size is None:
                continue
            # A report does not count the records of another partition or time.
            if size > each["after"] and not effect["in_seconds"]:
                self.assertTrue(self.has_other_harm(changed), (each, size))
            else:
                self.assertEqual(size, each["after"], each)
            count += 1
        return count

    def has_other_harm(self, changed: dict) -> bool:
        """Returns true if the changed run has its effect for other records than the first run."""
        def subjects(verdict: dict) -> list:
            return [(each["name"], each.get("subjects"), each.get("summary"))
                    for each in verdict["properties"] if each["status"] == "violated"]
        return subjects(changed) != subjects(self.verdict) or (
            changed["account"]["client_errors"] != self.verdict["account"]["client_errors"])

    def check_steps(self):
        """Each step is an event of the log or an end of a wait, at the time that it gives."""
        details = self.assize("run", *self.arguments, NO_RERUNS, "-v")
        events = dict(re.findall(r"Step (\d+): +assize log \S+ --event (\d+)", details))
        zero = self.verdict["time_zero_ms"]
        ends = [(end - zero) / 1000 for each in self.verdict["waits"] for end in each["span_ms"]]
        steps = STEP.findall(details.partition("What happened")[2].partition("\n\n")[0])
        for number, time, sentence in steps:
            self.assertNotIn("because", sentence)
            if number not in events:
                self.assertLess(min(abs(float(time) - each) for each in ends), 0.101, sentence)
                continue
            event = self.log("--event", events[number])
            self.assertAlmostEqual((event["t"] / 1e6 - zero) / 1000, float(time), delta=0.001)
            for name in re.findall(r"^(?:broker|producer|consumer|controller)-\d+", sentence):
                self.assertIn(name, json.dumps(event), sentence)
        faults = self.log("--kind=fault_began")["events"]
        for each in faults if len(faults) <= 8 else []:
            self.assertIn(f"{(each['t'] / 1e6 - zero) / 1000:.3f} s", self.output)

    def log(self, *options) -> dict:
        return json.loads(self.assize("log", "out/latest", "--json", *options))


class Stories(DependenceTest):
    def tearDown(self):
        if hasattr(self, "output"):
            self.assertLessEqual(len(self.output.splitlines()), 40, self.output)
            self.check_steps()

    def test_a_long_load_and_not_a_session_drives_a_wait(self):
        said = self.explain(ROOT / "docs/examples/slow_coordinator.toml")
        self.assertIn("It lasts 86 s if fault 1 (delay) has by=50s instead of 200s.", said)
        self.assertGreater(self.after("consumer.0.config.session.timeout.ms"), 200)
        self.assertNotIn("members", self.advised())
        self.assertGreaterEqual(self.check_dependences(), 4)

    def test_commits_that_fail_for_long_are_an_outage(self):
        self.assertRegex(self.explain("slow_load_alone"),
                         "^NO DATA LOST, BUT commits stopped for 198")
        self.assertEqual(self.verdict["effects"], ["outage"])
        self.assertLess(self.after("fault.0.delay.by"), 50)

    def test_an_offline_directory_needs_a_restart(self):
        said = self.explain("directory_never_returns")
        self.assertIn("The log directory /y of broker-1 goes offline", said)
        self.assertNotIn("broker-1 stops", said)
        self.assertEqual(self.advised()[0], "restart")
        self.check_dependences()

    def test_the_limit_that_rejected_a_batch_is_named_and_raised(self):
        for name in "one_large_input", "blamed_limit":
            said = self.explain(name)
            self.assertRegex(said, r"a batch exceeds max.message.bytes=\d+ of topic b")
            self.assertNotRegex(said, "max.request.size|violates the guarantee")
            self.assertEqual(self.advised(), ["max.message.bytes"])

    def test_the_internal_size_of_a_segment_is_named_if_it_is_set(self):
        said = self.explain_text(WRITER, "--set=topic.0.config.internal.segment.bytes=4096",
                                 "--set=producer.0.value_bytes=6000")
        self.assertIn("a batch exceeds internal.segment.bytes=4096", said)
        self.assertEqual(self.advised(), ["internal.segment.bytes"])

    def test_a_narrow_network_is_measured_and_a_throttle_is_tried(self):
        said = self.explain("narrow_network")
        self.assertIn("The network of broker-3 is saturated.", said)
        self.assertLess(self.after("cluster.bandwidth"), 10)
        self.assertIn("with a replication throttle", said)

    def test_a_rolling_restart_has_an_end(self):
        self.assertIn("It has started 3 of 3 nodes again.", self.explain("roll_without_an_end"))
        self.assertIn("It has started 12 of 12 nodes again.",
                      self.explain("roll_without_an_end", "--set=cluster.brokers=12"))

    def test_a_reassignment_has_an_end(self):
        self.assertIn("The reassignment of t-0 ends after", self.explain_text(
            WRITER + 'cluster.brokers = 4\n'
            'fault = [{ at = "2s", reassign = { partition = "t-0", replicas = [2, 3, 4] } }]'))

    def test_a_key_in_two_partitions_is_mentioned(self):
        self.assertIn("The key k is in both t-0 and t-1", self.explain("one_key_two_partitions"))

    def test_what_was_tried_in_vain_is_said_in_words(self):
        said = self.explain("tried_members")
        self.assertRegex(said, "It does not change .*with 4 members in group g")
        self.assertLess(self.after("consumer.0.processing"), 3)

    def test_a_retention_does_not_hide_the_slow_reader_that_it_overtakes(self):
        self.explain("retention_overtakes_consumer")
        self.assertLess(self.after("topic.0.config.retention.ms"), 100)
        self.assertLess(self.after("consumer.0.processing"), 400)

    def test_a_reader_that_starts_over_misses_deleted_records(self):
        said = self.explain("read_again_after_retention")
        self.assertRegex(said, "^NO DATA LOST, BUT .* 10 records that it had read were gone")
        self.assertEqual(self.advised(), ["retention.ms"])
        self.assertNotIn("crashed", self.assize("log", "out/latest", "--kind=process_died"))

    def test_a_pipeline_shows_all_its_faults_and_the_guarantee_that_held(self):
        self.explain("exactly_once_pipeline")
        self.assertIn("delivery.exactly-once held", self.output.splitlines()[0])

    def test_a_setting_does_not_allow_a_loss_that_occurs_without_it(self):
        said = self.explain_text(WRITER + 'fault = [{ at = "3s", wipe = "brokers", for = "2s" }]',
                                 "--set=producer.0.config.acks=1")
        self.assertIn("This also occurs with acks=all", said)
        self.assertNotIn("Kafka allows this", said)

    def test_a_rejected_request_of_the_operator_is_not_told_as_done(self):
        said = self.explain_text(
            WRITER + 'fault = [{ at = "2s", add_partitions = { topic = "t", count = 2 } }]',
            "--set=topic.0.assignment=[[1,2],[2,3],[3,1]]")
        self.assertIn("The operator tries to extend t to 2 partitions, but the request fails with "
                      "INVALID_PARTITIONS.", said)
        self.assertNotIn("operator extends", said)

    def test_another_outage_does_not_stand_in_for_the_longest_one(self):
        self.explain_text(WRITER + """fault = [
            { at = "2s", for = "24s", cut = { from = "producer-1", to = "brokers" } },
            { at = "50s", for = "22s", cut = { from = "producer-1", to = "brokers" } }]""")
        self.assertEqual(self.after("fault.0.off"), 0)
        self.assertGreater(self.after("fault.1.off"), 20)
        self.assertIn("(another one lasts 2", " ".join(self.output.split()))

    def test_a_process_that_is_down_is_not_restarted_in_an_experiment(self):
        self.explain_text(WRITER + """fault = [
            { at = "2s", for = "1s", pause = "broker-1" },
            { at = "3s", for = "60s", crash = ["broker-1", "broker-2"] }]""")
        self.assertNotIn("restart of", json.dumps(self.verdict["depends_on"]))

    def test_a_move_out_of_a_rack_keeps_the_leader(self):
        self.explain_text(WRITER + """cluster = { brokers = 6, racks = ["a", "b", "c"] }
            fault = [{ at = "5s", for = "45s", power_loss = "rack(a)" }]""",
                          "--set=topic.0.assignment=[[2,1,4]]")
        self.assertLess(self.after("topic.0.assignment.0=[2,1,3]"), 15)

    def test_a_broker_that_is_down_neither_starts_nor_freezes(self):
        said = self.explain_text(WRITER + """fault = [
            { at = "2s", for = "9950ms", crash = "broker-1" },
            { at = "4s", for = "1s", pause = "broker-1" },
            { at = "12s", for = "20s", crash = "broker-1" }]""", "--set=topic.0.assignment=[[1]]",
                                 "--set=topic.0.config.min.insync.replicas=1")
        self.assertNotRegex(said, "was starting|freezes")

    def test_the_default_budget_suffices_for_five_minutes_with_three_faults(self):
        self.explain_text(WRITER + """consumer = [{ group = "g", topics = ["t"] }]
            phases.faults = "300s"
            fault = [{ at = "20s", for = "60s", power_loss = "broker-1" },
                     { at = "120s", for = "20s", crash = "consumer-1" },
                     { at = "200s", for = "30s", pause = "controller" }]""")
        self.assertTrue(self.verdict["experiments"]["complete"])


class Errors(DependenceTest):
    def test_a_cluster_that_does_not_start_says_what_it_lacks(self):
        self.assertIn("no controller was active",
                      self.assize("run", INPUTS / "slow_disks.toml", codes=[65]))

    def test_the_log_of_a_broker_points_to_the_guide(self):
        (self.folder / "server.log").write_text(
            "[2027-01-01 00:00:00,000] INFO Truncating to offset 7 (kafka.log.UnifiedLog)\n")
        for command in "audit", "timeline":
            self.assertIn("Rebuilding an incident", self.assize(command, "server.log", codes=[65]))

    def test_the_last_option_for_a_fault_counts(self):
        self.assize("run", "acks_one_loses", NO_RERUNS, "--set=fault.0.off=true",
                    "--set=fault.0.off=false", codes=[1])

    def test_a_send_may_block_without_a_limit(self):
        said = self.explain_text(WRITER, f"--set=producer.0.config.max.block.ms={2**63 - 1}")
        self.assertRegex(said, "^PASSED")

    def test_only_a_fault_of_the_plan_can_be_switched_off(self):
        self.assertIn("the plan has 2 faults",
                      self.assize("run", "acks_one_loses", "--set=fault.2.off=true", codes=[65]))


class Generated(DependenceTest):
    def test_many_generated_scenarios(self):
        checked = 0
        for seed in seeds_of_long_check(1, 40):
            with self.subTest(f"tests/scenarios/ordinary/generated_scenarios.py {seed}"):
                self.explain_text(scenario_of(seed))
                checked += self.check_dependences()
                self.check_steps()
        print(f"{checked} dependences were repeated.")
        self.assertGreater(checked, 0)


if __name__ == "__main__":
    unittest.main()
