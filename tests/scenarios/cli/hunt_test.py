#!/usr/bin/env python3
"""Hunts with the real program: what it finds, keeps and answers, also when it is disturbed.

    hunt_test.py PROGRAM [--mpirun=PATH]
"""

import json
import os
import re
import resource
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import xml.etree.ElementTree as ElementTree
from pathlib import Path

PROGRAM = Path(sys.argv.pop(1)).resolve()
HAS_MPI = len(sys.argv) > 1 and sys.argv[1].startswith("--mpirun=")
MPIRUN = sys.argv.pop(1).partition("=")[2] if HAS_MPI else None

HELD, VIOLATED, UNDECIDED, NOTHING_RAN, USAGE, BAD_INPUT = 0, 1, 2, 4, 64, 65
CANNOT_WRITE, INTERRUPTED = 74, 130  # As in scenarios/run/exit_code.h.

# The leader crashes.
SCENARIO = """\
[cluster]
brokers = 3
controllers = 1

[cluster.config]
"broker.heartbeat.interval.ms" = 500
"broker.session.timeout.ms" = 2000
"replica.lag.time.max.ms" = 2500
"replica.fetch.wait.max.ms" = 200

[[topic]]
name = "orders"
partitions = 1
replication_factor = 3
config = { "min.insync.replicas" = 1 }

[[producer]]
topic = "orders"
rate = 50
config = { acks = "all" }

[[consumer]]
topics = ["orders"]

[phases]
warm_up = "500ms"
faults = "3s"
within = "60s"

[[fault]]
at = "1s"
crash = "leader(orders-0)"
for = "2s"
"""
BUG = ["--bug", "acknowledge_before_isr", "--no-shrink"]
# A CI or a batch system around this test must not change it.
FOREIGN = re.compile("GTEST_|OMPI_|SLURM_|CI_NODE_|JOB_COMPLETION|GITHUB_")


def children_of(pid):
    return [int(child) for task in Path(f"/proc/{pid}/task").iterdir()
            for child in (task / "children").read_text().split()]


class Hunts(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = Path(scratch.name)
        self.result = self.folder / "out" / "hunt"
        (self.folder / "small.toml").write_text(SCENARIO)

    def assize(self, *arguments, preexec=None, **environment):
        ours = {name: value for name, value in os.environ.items() if not FOREIGN.match(name)}
        return subprocess.run([PROGRAM, *arguments], capture_output=True, text=True,
                              cwd=self.folder, env={**ours, **environment}, preexec_fn=preexec)

    def hunt(self, *arguments, **more):
        return self.assize("hunt", "small.toml", "--seed", "1", "-j", "2", *arguments, **more)

    def kept(self):
        return json.loads((self.result / "hunt.json").read_text())

    def wait_for(self, process, condition):
        while not condition():
            self.assertIsNone(process.poll())
            time.sleep(0.01)

    def wait_for_failure(self, process):
        self.wait_for(process, lambda: self.kept()["kinds"])

    def assert_failure_is_kept(self):
        replay = self.assize("replay", self.kept()["kinds"][0]["plan"])
        self.assertEqual(replay.returncode, VIOLATED)

    def begin(self, *arguments, launcher=()):
        process = subprocess.Popen(
            [*launcher, PROGRAM, "hunt", "small.toml", "--seed", "1", "-j", "2", *arguments],
            cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.enterContext(process)
        self.addCleanup(process.terminate)
        for line in process.stderr:
            if line.startswith("assize: hunting in"):
                break
        return process

    def failures_of_junit(self):
        suite = ElementTree.parse(self.folder / "junit.xml").getroot().find("testsuite")
        return {case.get("name"): [child.tag for child in case]
                for case in suite.iter("testcase") if len(case)}


class Hunt(Hunts):
    def test_a_hunt_that_finds_nothing_says_so(self):
        answer = self.hunt("--runs", "4", "--junit", "junit.xml")
        self.assertEqual(answer.returncode, HELD, answer.stdout)
        self.assertRegex(answer.stderr, r"\Aassize: hunting in small.toml from seed 1, .*\n\Z")
        self.assertEqual(answer.stdout.splitlines()[0], "PASSED: no failure was found in 4 runs")
        self.assertEqual(answer.stdout.splitlines()[-1],
                         "Reproduce:  assize hunt small.toml --seed 1 --runs 4")
        self.assertEqual((self.kept()["runs"], self.kept()["kinds"]), (4, []))
        self.assertEqual(self.failures_of_junit(), {})

    def test_a_hunt_that_finds_a_bug_keeps_a_plan_of_it(self):
        answer = self.hunt("--runs", "6", "--max-fail", "1", "--junit", "junit.xml", *BUG)
        self.assertEqual(answer.returncode, VIOLATED, answer.stdout + answer.stderr)
        kind = self.kept()["kinds"][0]
        self.assertRegex(answer.stdout, rf"\AFAILED: \d of \d runs? .*{kind['property']}")
        self.assertEqual(self.failures_of_junit()[kind["property"]], ["failure"])
        self.assertIn(kind["first_run"], range(1, self.kept()["runs"] + 1))
        self.assertEqual(self.assize(*kind["reproduce"].split()[1:]).returncode, VIOLATED)
        self.assertEqual(self.assize("replay", kind["plan"]).returncode, VIOLATED)
        self.assize("shrink", kind["plan"], "-o", "shrunk.toml")
        self.assertIn(kind["signature"], (self.folder / "shrunk.toml").read_text())
        again = self.hunt("--runs", "0", "--corpus", "out/hunt/corpus", *BUG)
        self.assertEqual(again.returncode, VIOLATED, "the corpus is run first")
        self.assertIn("The corpus had this failure before the hunt.", again.stdout)
        self.assertEqual(self.kept()["kinds"][0]["fault_lines"],
                         ['at = "1s", crash = "leader(orders-0)", for = "2s"'])
        without_bug = self.hunt("--runs", "1", "--corpus", "out/hunt/corpus")
        self.assertEqual(without_bug.returncode, HELD)

    def test_a_hunt_names_the_kind_of_fault_that_loses_records_with_a_broker_config(self):
        wipe = '[[fault]]\nat = "2s"\nwipe = "broker-1"\nfor = "500ms"\n'
        one_replica = SCENARIO.replace("replication_factor = 3", "assignment = [[1]]")
        (self.folder / "small.toml").write_text(one_replica.replace('"2s"', '"500ms"') + wipe)
        (self.folder / "server.properties").write_text("auto.leader.rebalance.enable=false\n"
                                                       "log.flush.interval.messages=1\n")
        answer = self.hunt("--runs", "2", "--allow", "lost,stuck", "--broker-config",
                           "server.properties")
        text = " ".join(answer.stdout.split())
        self.assertRegex(text, "^DATA LOST: 2 of 2 runs lost acknowledged records "
                               r"\(the hunt passes\).*code is 0")
        self.assertRegex(text, "only wipe faults, 2 of 2 runs lost records.*replication.factor=3")
        self.assertIn("Nothing was lost with only crash faults (2 runs)", text)
        self.assertEqual(self.kept()["single_faults"]["wipe"]["runs_with_loss"], 2)
        self.hunt("--runs", "1", "--no-shrink", "--broker-config", "server.properties")
        kind = self.kept()["kinds"][0]
        self.assertIn("--broker-config server.properties", kind["reproduce"])
        self.assertIn("log.flush.interval.messages", (self.folder / kind["plan"]).read_text())

    def test_a_loss_that_does_not_fail_the_hunt_has_a_command_with_its_random_faults(self):
        one_replica = SCENARIO.replace("replication_factor = 3", "assignment = [[1]]")
        (self.folder / "small.toml").write_text(
            '[hunt]\nfaults = ["wipe"]\n' + one_replica.partition("[[fault]]")[0])
        for part in ("1/2", "2/2"):
            self.hunt("--runs", "8", "--shard", part, "--allow", "lost,skipped,stuck")
        merged = self.assize("hunt", "--merge", "out/hunt-2of2", "out/hunt-1of2")
        # A run in which the cluster stays down cannot read its records.
        self.assertEqual(merged.returncode, UNDECIDED, merged.stdout + merged.stderr)
        command = re.search(r"(?s)Lost records.*?Example: +assize ([^\n]*)", merged.stdout)[1]
        seed = json.loads((self.folder / "out/merged/hunt.json").read_text())["loss_seeds"][0]
        self.assertIn(f"--seed {seed} ", command)
        self.assertRegex(self.assize(*shlex.split(command)).stdout, r"\ADATA LOST")

    def test_the_terminal_the_summary_the_page_and_junit_have_the_same_explanation(self):
        (self.folder / "step-summary").write_text("An earlier step.\n")
        answer = self.hunt("--runs", "1", "--junit", "junit.xml", "--summary",
                           "step-summary", "--set", "producer.0.config.acks=1", "--set",
                           'fault.1={at="500ms", cut={from=["leader(orders-0)"], to=["brokers"]}}')
        result, example = answer.stdout.splitlines()[:2]
        self.assertEqual(result, "FAILED: 1 of 1 run lost acknowledged records")
        command = re.fullmatch(r"Smallest example, \d faults?: +assize (replay .*)", example)[1]
        replay = self.assize(*shlex.split(command)).stdout
        headline = replay.splitlines()[0].removesuffix(" (the run fails)")
        self.assertRegex(headline, "^DATA LOST")
        step = re.search(r"(?m)^  1 +\S+ s +(.{20})", replay)[1]
        failure = ElementTree.parse(self.folder / "junit.xml").find(".//failure")
        self.assertEqual(failure.get("message"), headline)
        summary = (self.folder / "step-summary").read_text()
        self.assertTrue(summary.startswith(f"An earlier step.\n# {result}\n"), summary)
        self.assertIn(f"```\nassize {command}\n```", summary)
        page = (self.result / "hunt.html").read_text()
        for text in (answer.stdout, summary, page, failure.text):
            self.assertIn(headline, text)
            self.assertIn(step, text)
        self.assertTrue((self.result / re.search(r'<img src="(.*?)"', page)[1]).exists())

    def test_a_summary_is_written_with_json_too(self):
        json.loads(self.hunt("--runs", "1", "--json", "--summary", "step-summary").stdout)
        self.assertRegex((self.folder / "step-summary").read_text(), r"\A# PASSED: .* 1 run\n")

    def test_a_hunt_with_the_same_seed_is_the_same(self):
        first = json.loads(self.hunt("--runs", "5", "--json").stdout)
        second = json.loads(self.hunt("--runs", "5", "--json", "-j", "1").stdout)
        self.assertEqual(first["trace_hash"], second["trace_hash"])
        other = json.loads(self.hunt("--runs", "5", "--json", "--seed", "2").stdout)
        self.assertNotEqual(first["trace_hash"], other["trace_hash"])

    def test_a_hunt_of_the_swarm_takes_the_length_of_the_faults(self):
        def hunt(length):
            return self.assize("hunt", "--seed", "1", "--runs", "2", "--json", "--set", length)
        usual = self.assize("hunt", "--seed", "1", "--runs", "2", "--json")
        hashes = [json.loads(each.stdout)["trace_hash"]
                  for each in (usual, hunt("phases.faults=20s"), hunt("phases.faults=5s"))]
        self.assertEqual(hashes[0], hashes[1])
        self.assertNotEqual(hashes[0], hashes[2])
        for wrong in ("phases.faults=1s", "phases.faults=long", "cluster.brokers=5"):
            self.assertEqual(hunt(wrong).returncode, USAGE)

    def test_a_hunt_of_the_swarm_takes_the_shares_of_features(self):
        for wrong, expected in (("features.disks=1%", "bad_disks"), ("features.groups", "100%"),
                                ("features.groups=101%", "100%")):
            refused = self.assize("hunt", "--runs", "1", "--set", wrong)
            self.assertEqual(refused.returncode, USAGE)
            self.assertIn(expected, refused.stderr)
        hashes = [json.loads(self.assize("hunt", "--seed", "1", "--runs", "1", "--json", "--set",
                                         f"features.groups={share}").stdout)["trace_hash"]
                  for share in ("0%", "100%")]
        self.assertNotEqual(*hashes)

    def test_the_swarm_takes_the_size_of_the_ensemble_unless_a_bug_needs_the_other_mode(self):
        def run(size, *more):
            return self.assize("run", "swarm", "--set", f"cluster.zookeepers={size}", *more)
        run(5, "--out", "five")
        self.assertIn("zookeepers = 5", (self.folder / "five/latest/plan.toml").read_text())
        self.assertEqual(run(2).returncode, USAGE)
        for size, bug, reason in ((0, "no_broker_epochs", "needs a cluster with ZooKeeper"),
                                  (3, "metadata_not_flushed", "needs KRaft")):
            refused = run(size, "--bug", bug)
            self.assertEqual(refused.returncode, BAD_INPUT)
            self.assertIn(reason, refused.stderr)
        refused = self.assize("hunt", "quiet", "--runs", "1", "--bug", "no_broker_epochs")
        self.assertEqual(refused.returncode, BAD_INPUT)

    def test_a_hunt_has_plans_that_can_be_shrunk(self):
        self.hunt("--runs", "6", "--max-fail", "1", "--corpus", "corpus", *BUG)
        plan = self.folder / self.kept()["kinds"][0]["plan"]
        files, size = set(self.folder.glob("corpus/*/*")), plan.stat().st_size
        self.assertEqual(self.assize("shrink", plan).returncode, HELD)
        self.assertEqual(set(self.folder.glob("corpus/*/*")), files)
        shrunk, = self.folder.glob("out/*-shrunk.toml")
        self.assertLess(shrunk.stat().st_size, size)
        self.assertEqual(plan.stat().st_size, size)
        self.assertIn("still fails", self.assize("corpus", "verify").stdout)

    def test_a_hunt_in_parts_is_merged(self):
        whole = json.loads(self.hunt("--runs", "6", "--json", *BUG).stdout)
        for part in ("1/2", "2/2"):
            self.hunt("--runs", "6", "--shard", part, *BUG)
        merged = self.assize("hunt", "--merge", "out/hunt-1of2", "out/hunt-2of2", "--json")
        self.assertEqual(merged.returncode, VIOLATED, merged.stderr)
        result = json.loads(merged.stdout)
        for key in ("runs", "trace_hash", "endings"):
            self.assertEqual(result[key], whole[key])
        plan = self.folder / result["kinds"][0]["plan"]
        self.assertTrue(plan.is_relative_to(self.folder / "out" / "merged"))
        self.assertTrue(plan.exists())

    def test_a_hunt_with_a_lost_part_does_not_pass(self):
        first = self.hunt("--runs", "4", "--shard", "1/2")
        self.assertEqual(first.stdout.splitlines()[-1],
                         "Reproduce:  assize hunt small.toml --seed 1 --runs 4 --shard 1/2")
        killed = self.begin("--budget", "5m", "--shard", "2/2")
        killed.kill()
        killed.communicate()
        for parts, code, words in ((["1of2"], UNDECIDED, "only 1 of 2 shards"),
                                   (["1of2", "1of2"], BAD_INPUT, "the same seeds"),
                                   (["1of2", "2of2"], UNDECIDED, "shard 2/2 has not ended")):
            merged = self.assize("hunt", "--merge", *(f"out/hunt-{each}" for each in parts),
                                 "--junit", "junit.xml")
            self.assertEqual(merged.returncode, code, merged.stderr)
            self.assertIn(words, merged.stderr)
        self.assertEqual(self.failures_of_junit()["hunt"], ["error"])

    def test_a_hunt_in_a_later_part_does_not_replace_known_plans(self):
        self.hunt("--runs", "6", "--corpus", "corpus", *BUG)
        plans = {path: path.read_text() + "# by hand\n"
                 for path in (self.folder / "corpus").rglob("*.toml")}
        for path, text in plans.items():
            path.write_text(text)
        part = self.hunt("--runs", "6", "--corpus", "corpus", "--shard", "1/2", *BUG)
        self.assertIn("The corpus had this failure before the hunt.", part.stdout)
        self.assertIn(" --corpus corpus ", part.stdout.splitlines()[-1])
        self.assertEqual({path: path.read_text() for path in plans}, plans)

    def test_a_hunt_that_is_strict_keeps_plans_that_still_fail(self):
        strict = self.hunt("--runs", "6", "--strict", "--no-shrink", "--corpus", "corpus",
                           "--set", "producer.0.config.acks=1", "--set",
                           'fault.1={at="500ms", cut={from=["leader(orders-0)"], to=["brokers"]}}')
        self.assertEqual(strict.returncode, VIOLATED, strict.stdout + strict.stderr)
        self.assertIn("--strict", strict.stdout.splitlines()[-1])
        verified = self.assize("corpus", "verify")
        self.assertEqual(verified.returncode, VIOLATED, verified.stdout)
        self.assertIn("still fails", verified.stdout)
        self.assertEqual(self.hunt("--runs", "1", "--corpus", "corpus").returncode, HELD)
        self.assertEqual(list(self.kept()["corpus"]), ["fixed"])

    def test_a_hunt_that_proves_nothing_has_an_error_in_junit(self):
        self.hunt("--runs", "0", "--junit", "junit.xml")
        self.assertEqual(self.failures_of_junit()["hunt"], ["error"])

    def test_a_hunt_in_github_actions_marks_the_scenario(self):
        answer = self.hunt("--runs", "6", "--max-fail", "1", *BUG, GITHUB_ACTIONS="true")
        self.assertRegex(answer.stderr, "(?m)^::error file=small.toml,title=[a-z.-]+::.*%0A")


class HuntOfSwarm(Hunts):
    def test_a_hunt_reaches_the_same_probes_with_any_number_of_processes(self):
        def swarm(*workers, ranks=()):
            subprocess.run([*ranks, PROGRAM, "hunt", "--seed", "1", "--set", "phases.faults=3s",
                            "--no-shrink", "--runs", "20", "--out", "swarm", *workers],
                           cwd=self.folder, capture_output=True)
            result = json.loads((self.folder / "swarm/hunt.json").read_text())
            shutil.rmtree(self.folder / "swarm")
            self.assertEqual(result["runs"], 20)
            return result["trace_hash"], result["probes"]

        alone = swarm("-j", "1")
        self.assertEqual(swarm("-j", "5"), alone)
        if MPIRUN:
            ranks = MPIRUN, "--allow-run-as-root", "--oversubscribe", "-n", "3"
            self.assertEqual(swarm(ranks=ranks), alone)


class DisturbedHunt(Hunts):
    def test_a_hunt_interrupted_by_ctrl_c_keeps_what_it_found(self):
        process = self.begin("--budget", "60s", *BUG)
        while not list(self.result.glob("corpus/*/*.toml")):
            self.assertIsNone(process.poll())
            time.sleep(0.05)
        process.send_signal(signal.SIGINT)
        output, errors = process.communicate(timeout=30)
        self.assertEqual(process.returncode, INTERRUPTED, errors)
        self.assertIn("FAILED", output)
        self.assertTrue(self.kept()["interrupted"])
        self.assertGreater(len(self.kept()["kinds"]), 0)

    def test_a_hunt_interrupted_by_the_two_signals_of_timeout_writes_its_result(self):
        process = self.begin("--budget", "5m")
        self.wait_for(process, lambda: children_of(process.pid))
        for _ in range(2):
            process.terminate()
            time.sleep(0.001)
        process.communicate()
        self.assertTrue(self.kept()["interrupted"])

    def test_a_hunt_interrupted_by_killed_workers_loses_no_run(self):
        process = self.begin("--runs", "12")
        for _ in range(2):
            time.sleep(0.1)
            for worker in children_of(process.pid):
                os.kill(worker, signal.SIGKILL)
        process.communicate(timeout=60)
        self.assertEqual(process.returncode, HELD)
        disturbed = self.kept()
        self.hunt("--runs", "12")
        self.assertEqual(disturbed["trace_hash"], self.kept()["trace_hash"])

    def test_a_hunt_interrupted_by_killed_workers_loses_no_failure(self):
        process = self.begin("--budget", "5m", *BUG)
        self.wait_for_failure(process)
        workers = set(children_of(process.pid))
        for worker in workers:
            os.kill(worker, signal.SIGKILL)
        self.wait_for(process, lambda: set(children_of(process.pid)) - workers)
        process.send_signal(signal.SIGINT)
        process.communicate()
        self.assertNotIn("crashed", self.kept()["endings"])
        self.assert_failure_is_kept()

    def test_a_hunt_that_is_killed_keeps_what_it_found(self):
        process = self.begin("--budget", "5m", *BUG)
        self.wait_for_failure(process)
        process.kill()
        process.communicate()
        self.assert_failure_is_kept()

    def test_a_hunt_interrupted_by_a_disk_that_fills_up_keeps_its_earlier_files(self):
        process = self.begin("--budget", "5m", *BUG,
                             launcher=["sh", "-c", 'trap "" XFSZ; exec "$@"', "sh"])
        self.wait_for_failure(process)
        resource.prlimit(process.pid, resource.RLIMIT_FSIZE, (100, resource.RLIM_INFINITY))
        process.send_signal(signal.SIGINT)
        self.assertIn("cannot write", process.communicate()[1])
        self.assert_failure_is_kept()

    def test_a_hunt_interrupted_by_a_full_disk_prints_what_it_found(self):
        def no_space():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (100, resource.RLIM_INFINITY))
        answer = self.hunt("--runs", "6", *BUG, preexec=no_space)
        self.assertEqual(answer.returncode, CANNOT_WRITE, answer.stdout)
        self.assertIn("FAILED", answer.stdout)
        self.assertRegex(answer.stdout, "Example, 1 fault:  assize run small.toml --seed ")
        self.assertIn("cannot write", answer.stderr)
        self.assertEqual(list(self.folder.rglob("*.part")), [])


@unittest.skipUnless(MPIRUN, "the program was built without MPI")
class HuntOfRanks(Hunts):
    def begin_ranks(self, *arguments, options=()):
        return self.begin(*arguments, "-j", "1", *BUG, launcher=[
            MPIRUN, "--allow-run-as-root", "--oversubscribe", *options, "-n", "3"])

    def kill_working_rank(self, process):
        rank = next(pid for pid in children_of(process.pid)
                    if b"OMPI_COMM_WORLD_RANK=1\0" in Path(f"/proc/{pid}/environ").read_bytes())
        self.wait_for(process, lambda: children_of(rank))  # It forks at its first job.
        os.kill(rank, signal.SIGKILL)

    def assert_same_as_alone(self, runs):
        alone = json.loads(self.hunt("--runs", runs, "--json", "--out", "alone", *BUG).stdout)
        for key in ("runs", "trace_hash", "endings", "probes"):
            self.assertEqual(self.kept()[key], alone[key])
        self.assert_failure_is_kept()

    def test_a_hunt_over_mpi_ranks_is_one_hunt(self):
        process = self.begin_ranks("--runs", "12")
        output, errors = process.communicate()
        self.assertEqual(process.returncode, VIOLATED, output + errors)
        self.assertEqual(list(self.result.parent.iterdir()), [self.result])
        self.assert_same_as_alone("12")

    def test_an_mpi_hunt_runs_the_seeds_of_a_lost_rank_elsewhere(self):
        process = self.begin_ranks("--runs", "100", options=["--enable-recovery"])
        self.kill_working_rank(process)
        process.communicate()
        self.assert_same_as_alone("100")

    def test_an_mpi_hunt_that_mpirun_ends_keeps_what_it_found(self):
        process = self.begin_ranks("--budget", "5m")
        self.wait_for_failure(process)
        self.kill_working_rank(process)
        process.communicate()
        self.assertNotEqual(process.returncode, HELD)
        self.assert_failure_is_kept()


class Refused(Hunts):
    def test_invalid_hunt_options_are_refused(self):
        (self.folder / "varied.toml").write_text(
            '[hunt]\nvary = { "cluster.brokrs" = [4] }\n' + SCENARIO)
        for arguments, code, words in (
                (["--runs", "many"], USAGE, "--runs is 'many'"),
                (["--budget", "5"], USAGE, "--budget is '5'; it is a duration such as"),
                (["--shard", "5/4"], USAGE, "--shard is '5/4'; it is a part such as 2/4"),
                (["--bug", "acknowledge_before_irs"], USAGE, "did you mean"),
                (["--set", "cluster.brokrs=5"], BAD_INPUT, "did you mean brokers?"),
                (["-j", "4294967296"], USAGE, "it is at most 1024"),
                (["--corpus", "small.toml"], BAD_INPUT, "a corpus is a folder"),
                (["varied.toml"], BAD_INPUT, "varied.toml:2:10: cluster.brokrs=4: "),
                (["missing.toml"], BAD_INPUT, "missing.toml"),
                (["--runs", "0"], NOTHING_RAN, "nothing ran")):
            with self.subTest(arguments):
                answer = self.hunt(*arguments)
                self.assertEqual(answer.returncode, code, answer.stderr)
                self.assertIn(words, answer.stderr)


if __name__ == "__main__":
    unittest.main()
