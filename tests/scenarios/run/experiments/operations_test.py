"""The incidents of docs/guides/faults.md have their effect and cause, and end with their fix.

Usage: operations_test.py ASSIZE
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ASSIZE = pathlib.Path(sys.argv.pop(1)).resolve()
FOLDER = pathlib.Path(__file__).resolve().parents[4] / "scenarios/library/operations"

# For each scenario: the start of its report, words of the cause, and words of the advice.
OUTAGE = "NO DATA LOST, BUT"
INCIDENTS = {
    "wrong_advertised_listener": ("STUCK", "127.0.0.1:9094", "CLIENTS://broker-1:9094"),
    "advertised_pod_address": ("STUCK", "advertised instead of a name", "advertised.listeners"),
    "cached_pod_address": (OUTAGE, "networkaddress.cache.ttl=30", "survives its restart"),
    "dns_outage": (OUTAGE, "could not resolve", "networkaddress.cache.ttl"),
    "idle_connection_forgotten": (OUTAGE, "had forgotten", "connections.max.idle.ms=180000"),
    "new_cluster_id_old_volume": (OUTAGE, "cluster.id=first-installation", "Keep the cluster.id"),
    "other_node_id_old_volume": (OUTAGE, "has node.id=1", "Keep the node.id"),
    "cluster_replaced": ("DATA LOST", "another cluster.id", "persistent volumes"),
    "probe_kills_recovery": ("STUCK", "livenessProbe after 30 s", "startupProbe"),
    "grace_period_too_short": (OUTAGE, "terminationGracePeriodSeconds=10", "grace_period"),
    "roll_before_in_sync": (OUTAGE, "before broker-3 was back in the ISR", "in_sync"),
    "reset_of_active_group": ("STUCK", "fails with NON_EMPTY_GROUP", "Stop all members"),
    "offsets_reset_to_latest": ("SKIPPED", "The operator reset the offset", "--dry-run"),
    "poison_crash_loop": ("STUCK", "and crashed", "dead_letter"),
    "poison_retried_forever": ("STUCK", "and kept retrying", "dead_letter"),
}
AFTER_FIX = {"poison_retried_forever": "SKIPPED: 1 of"}


class Operations(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())

    def assize(self, *arguments, exit_code=0):
        done = subprocess.run([ASSIZE, *arguments], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def report(self, name, *settings, exit_code=0, tests_advice=False):
        options = [f"--set={each}" for each in settings]
        if options and not tests_advice:
            options = [*options, "--max-rerun-events=0"]
        return " ".join(self.assize("run", name, *options, exit_code=exit_code).split())

    def events(self, kind):
        log = json.loads(self.assize("log", "out/latest", "--kind", kind, "--json"))
        return [each["fact"] for each in log["events"]]

    def test_each_incident_is_explained_and_fixed(self):
        self.assertEqual({path.stem for path in FOLDER.iterdir()}, set(INCIDENTS))
        for name, (start, cause, advice) in INCIDENTS.items():
            with self.subTest(name):
                report = self.report(name, exit_code=0 if start == OUTAGE else 1)
                explanation, _, prevention = report.partition("How to prevent it")
                self.assertRegex(explanation, "^" + start)
                self.assertIn(cause, explanation)
                self.assertIn(advice, prevention)
                fix = re.findall("Fix: --set '(.*)'", (FOLDER / f"{name}.toml").read_text())
                self.assertRegex(self.report(name, *fix), "^" + AFTER_FIX.get(name, "PASSED"))

    def test_the_other_fixes_that_reports_propose_work_too(self):
        for name, *fix in [
            ("roll_before_in_sync", "fault.0.rolling_restart.wait=in_sync"),
            ("probe_kills_recovery", "cluster.config.num.recovery.threads.per.data.dir=16"),
            ("cached_pod_address", "cluster.dns_ttl=0s", "producer.0.host.dns_ttl=0s"),
        ]:
            self.assertRegex(self.report(name, *fix), "^PASSED")

    def test_clients_that_return_to_the_bootstrap_address_follow_a_new_address(self):
        report = self.report(
            "advertised_pod_address", "producer.0.config.metadata.recovery.strategy=rebootstrap",
            'consumer=[{ topics = ["orders"], host.dns_ttl = "0s" }]', "phases.faults=90s")
        self.assertRegex(report, r"orders-0 ends .* consumer-1 processed [3-9]\d\d records")

    def test_a_single_listener_on_localhost_is_explained_in_both_modes(self):
        localhost = 'cluster.nodes.broker-1.config.advertised.listeners=PLAINTEXT://localhost:9092'
        for servers in 0, 1:
            report = self.report("advertised_pod_address", localhost,
                                 f"cluster.zookeepers={servers}", exit_code=1)
            self.assertRegex(report, "^STUCK: producer-1 cannot connect .* localhost:9092")

    def test_a_slow_consumer_with_default_timeouts_has_its_cause(self):
        report = self.report("offsets_reset_to_latest", "fault=[]", "phases.faults=15m",
                             "consumer.0.processing=700ms", "consumer.0.joins=120s", exit_code=1)
        self.assertIn("(processing-exceeds-poll-interval)", report)

    def test_the_backoff_doubles_up_to_its_limit(self):
        self.report("new_cluster_id_old_volume", "cluster.orchestrator.restart_backoff_max=25s")
        self.assertEqual([each["by_ns"] / 1e9 for each in self.events("restart_delayed")],
                         [10, 20, 25, 25])

    def test_only_an_unclean_stop_needs_a_recovery(self):
        self.report("probe_kills_recovery", 'fault.0={ at = "5s", shut_down = "broker-1" }')
        self.assertEqual(self.events("log_recovery_began"), [])

    def test_only_a_probe_with_a_request_kills_a_paused_broker(self):
        pause = ['fault.0={ at = "5s", pause = "broker-1", for = "90s" }', "cluster.logs={}"]
        for sends_request, reasons in ("false", []), ("true", ["liveness_probe", "grace_period"]):
            self.report("probe_kills_recovery", *pause,
                        f"cluster.orchestrator.liveness_probe.sends_request={sends_request}")
            self.assertEqual([each["reason"] for each in self.events("node_killed")], reasons)

    def test_a_rolling_restart_that_does_not_finish_is_not_green(self):
        self.assertIn("fault 1 (rolling_restart) did not finish",
                      self.report("grace_period_too_short", "phases.faults=20s", exit_code=65))

    def test_a_reset_stays_within_the_log(self):
        offsets = {}
        for way in ('to = "earliest"', "shift_by = -999", 'by_duration = "1h"', "offset = 7",
                    'to = "latest"', "offset = 999", 'by_duration = "0s"'):
            self.report("offsets_reset_to_latest",
                        f'fault.1.reset_offsets={{ group = "billing", {way} }}',
                        'expect.allow=["skipped"]')
            offsets[way] = self.events("offset_reset")[0]["to"]
        self.assertEqual(list(offsets.values()), [0, 0, 0, 7] + [offsets['to = "latest"']] * 3)

    def test_a_dead_letter_is_written_once_after_the_retries(self):
        self.report("poison_crash_loop", "fault.0.poison.policy=dead_letter",
                    "fault.0.poison.retries=2")
        self.assertEqual([each["reaction"] for each in self.events("processing_failed")],
                         ["retry", "retry", "dead_letter"])
        topics = [each["topic"] for each in self.events("send_invoked")]
        self.assertEqual(topics.count("dead-letters"), 1)

    def test_a_skipped_poison_record_is_the_cause_however_the_group_commits(self):
        poison = ('{ at = "5s", '
                  'poison = { group = "billing", partition = "orders-0", policy = "skip" } }')
        restart = '{ at = "8s", shut_down = "consumer-1", for = "1s" }'
        for commit in "after", "before", "auto":
            for faults in f"fault=[{poison}]", f"fault=[{poison}, {restart}]":
                report = self.report("poison_crash_loop", faults, f"consumer.0.commit={commit}",
                                     exit_code=1, tests_advice=True)
                self.assertRegex(report, "^SKIPPED.*[Tt]he application (could not|moved past)")
                self.assertEqual(report.count("to a dead-letter topic"), 1, report)
                self.assertEqual(report.count("Cost:"), 1, report)  # No setting would help.

    def test_wrong_input_is_rejected_with_what_was_expected(self):
        for name, setting, message in [
            ("dns_outage", "fault.0.dns=slow", "needs 'by'"),
            ("dns_outage", "producer.0.host.listener=OUT", "broker-1 has no listener 'OUT'"),
            ("dns_outage", "producer.0.host.bootstrap=[9]", "no broker"),
            ("roll_before_in_sync", "fault.0.rolling_restart.wait=fixed", "needs 'pause'"),
            ("other_node_id_old_volume", "fault.0.restart_with=broker-1", "expected 'cluster_id'"),
            ("other_node_id_old_volume", "fault.0.restart_with.cluster_id=a", "KRaft"),
            ("offsets_reset_to_latest", "fault.1.reset_offsets=billing", "exactly one of"),
            ("poison_retried_forever", "fault.0.poison.policy=dead_letter", "dead_letter_topic"),
        ]:
            with self.subTest(setting):
                self.assertIn(message, self.report(name, setting, exit_code=65))


if __name__ == "__main__":
    unittest.main()
