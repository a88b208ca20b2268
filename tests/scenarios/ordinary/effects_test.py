#!/usr/bin/env python3
"""A run passes only if its records were checked and are safe, or if the user allows the effect.

    effects_test.py PROGRAM
"""

import json
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
HERE = Path(__file__).resolve().parent
LOSS = HERE / "inputs/loss.toml"
REJECTED = HERE / "inputs/all_sends_rejected.toml"
DELETED_LATER = HERE / "inputs/loss_and_deletions.toml"
RESULTS = {0: "held", 1: "violated", 2: "undecided"}


class Effects(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assize(self, exit_code, *arguments):
        done = subprocess.run([PROGRAM, *map(str, arguments)], cwd=self.folder, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, exit_code, done.stdout[:3000] + done.stderr)
        return done.stdout + done.stderr

    def verdict(self, exit_code, *arguments):
        self.assize(exit_code, "run", *arguments, "--max-rerun-events=0")
        verdict = json.loads((self.folder / "out/latest/verdict.json").read_text())
        self.assertEqual(verdict["result"], RESULTS[exit_code])
        return verdict

    def test_an_effect_that_kafka_allows_fails_unless_it_is_allowed(self):
        for scenario, effect in [(LOSS, "lost"), ("auto_commit_skips", "skipped"),
                                 ("default_reader_sees_aborts", "torn"),
                                 ("probe_kills_recovery", "stuck")]:
            with self.subTest(effect):
                self.assertIn(effect, self.verdict(1, scenario, "--set=expect={}")["effects"])
                self.assize(1, "replay", "out/latest")
                self.verdict(0, scenario, "--set=expect={}", "--allow", effect)

    def test_a_plan_keeps_what_its_scenario_allows_and_the_options_override_it(self):
        self.verdict(0, LOSS, '--set=expect.allow=["lost"]')
        self.assize(0, "replay", "out/latest")
        self.assize(1, "replay", "out/latest", "--deny=lost")
        self.assize(1, "replay", "out/latest", "--strict")
        self.assize(0, "replay", "out/latest", "--strict", "--allow=lost")
        self.verdict(0, LOSS, '--set=expect.deny=["lost"]', "--allow=lost")

    def test_clients_see_a_loss_whose_offsets_were_used_again_and_then_deleted(self):
        for setting in "cleanup.policy=compact", "retention.ms=3000":
            with self.subTest(setting):
                options = DELETED_LATER, f"--set=topic.0.config.{setting}"
                inside = self.verdict(1, *options)["account"]
                outside = self.verdict(1, *options, "--clients-only")["account"]
                self.assertGreater(inside["deleted"], 100)
                self.assertEqual(outside["lost"], inside["lost"])

    def test_a_reader_does_not_call_records_deleted_that_were_lost_with_acks_zero(self):
        verdict = self.verdict(1, DELETED_LATER, "--set=producer.0.config.acks=0",
                               '--set=consumer=[{topics=["t"]}]', "--clients-only",
                               "--set=topic.0.config.retention.ms=3000")
        self.assertGreater(verdict["account"]["lost"], 0)
        self.assertEqual(verdict["readers"][0]["lost"], verdict["account"]["lost"])

    def test_duplicates_fail_only_if_they_are_denied(self):
        self.assertIn("duplicated", self.verdict(0, "crash_between_commits")["effects"])
        self.verdict(1, "crash_between_commits", "--deny=duplicated")
        self.verdict(1, "crash_between_commits", '--set=expect.deny=["duplicated"]')

    def test_an_allowed_effect_does_not_accept_a_bug_of_kafka(self):
        bug = ["removed_replica_stays_eligible", "--set=expect={}"]
        self.verdict(1, *bug, "--allow=lost,skipped,torn,wrong,stuck")
        self.verdict(0, *bug, "--allow=removed-replica-stays-eligible")

    def test_an_allowed_cause_does_not_accept_a_loss_with_another_cause(self):
        self.verdict(1, LOSS, "--allow=unclean-leader-election")

    def test_a_run_fails_if_nothing_was_acknowledged(self):
        self.assertEqual(self.verdict(1, REJECTED)["effects"], ["failed-sends"])
        self.verdict(0, REJECTED, "--allow=failed-sends")
        self.assertRegex(self.assize(1, "run", "wrong_advertised_listener", "--allow=stuck"),
                         "because no record was acknowledged")

    def test_faults_that_met_no_record_leave_the_run_undecided(self):
        late = [LOSS, "--set=producer.0.starts=9s", "--set=phases.faults=12s"]
        self.assertEqual(self.verdict(2, *late)["unknowns"],
                         ["the faults had ended before the first record was sent"])
        self.verdict(0, *late, "--allow=unchecked")

    def test_an_expectation_does_not_excuse_a_run_from_having_records(self):
        self.verdict(2, LOSS, "--set=producer.0.starts=9s", "--set=phases.faults=12s",
                     '--set=expect."liveness.cluster-recovers"=held')

    def test_a_fault_that_delays_the_first_record_has_met_it(self):
        self.verdict(0, LOSS, "--set=producer.0.starts=1s",
                     '--set=fault=[{ at = "0s", crash = "producer-1", for = "3s" }]')

    def test_the_printed_fix_passes_even_if_the_scenario_expects_the_failure(self):
        for exit_code, *scenario in [
                (1, "acks_one_loses"), (1, REJECTED),
                (0, LOSS, '--set=expect."durability.acked-survives"=violated'),
                (0, "unclean_election_loses")]:
            with self.subTest(scenario[0]):
                fixes = re.findall(r"^ +(--set .*)", self.assize(exit_code, "run", *scenario), re.M)
                self.assertTrue(fixes)
                for fix in fixes:
                    self.verdict(0, *scenario, *shlex.split(fix))

    def test_a_partial_fix_says_that_the_run_still_fails(self):
        said = self.assize(1, "run", "crash_between_commits", "--deny=duplicated")
        self.assertIn("This change alone does not make the run pass", " ".join(said.split()))

    def test_a_sweep_fails_for_the_value_that_loses_records(self):
        sweep = ["sweep", LOSS, "--vary=producer.0.config.acks=1,all", "-j1"]
        self.assertRegex(self.assize(1, *sweep), r"(?s)FAILED: 1 of 2 runs.*lost 15")
        self.assize(0, *sweep, "--allow=lost")

    def test_a_wrong_name_is_rejected_with_a_suggestion(self):
        self.assertIn("did you mean lost?", self.assize(64, "run", LOSS, "--allow=lsot"))
        self.assertIn("can only be allowed", self.assize(64, "run", LOSS, "--deny=unchecked"))
        (self.folder / "own.toml").write_text('[expect]\nallow = ["skiped"]\n')
        self.assertRegex(self.assize(65, "run", "own.toml"), r"own.toml:2.*did you mean skipped")


if __name__ == "__main__":
    unittest.main()
