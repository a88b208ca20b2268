#!/usr/bin/env python3
"""`assize audit` says what a planned operation does to a cluster.

    operation_test.py PROGRAM
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

from audits import BAD_INPUT, HELD, UNDECIDED, USAGE, VIOLATED
from operations import (Partition, described, endpoints, log_dirs, quorum, reassignment, risks_in,
                        run_audit)

PROGRAM = Path(sys.argv.pop(1)).resolve()
RACKS = {1: "a", 2: "b", 3: "c", 4: "a", 5: "b", 6: "c"}
EXACT = "--allow=one-more-fault"
COMBINED = ("process.roles=broker,controller\nnode.id=1\n"
            "controller.quorum.voters=1@a:1,2@b:1,3@c:1\n")
BROKER = "process.roles=broker\ncontroller.quorum.bootstrap.servers=a:1,b:1,c:1\n"
ZOOKEEPER = "broker.id=1\nzookeeper.connect=a:2181,b:2181,c:2181\n"


def cluster(topics, down=(), voters=(101, 102, 103), behind=()) -> dict[str, str]:
    return {"topics.txt": described(topics), "brokers.txt": endpoints(RACKS, down),
            "quorum.txt": quorum(list(voters), behind)}


def sound(*partitions: Partition, min_isr=2):
    return {"t": (min_isr, list(partitions) or [Partition([1, 2, 3]), Partition([4, 5, 6])])}


class OperationTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def audit(self, code: int, files, *options, moves=None) -> dict:
        done = run_audit(PROGRAM, self.folder, files, *options, moves=moves)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.text = " ".join(done.stdout.split())
        self.stderr = done.stderr
        return json.loads((self.folder / "out/audit.json").read_text(encoding="utf-8"))

    def risks(self, files, *options, moves=None) -> set:
        return risks_in(self.audit(VIOLATED, files, EXACT, *options, moves=moves))

    def error(self, files, *options, moves=None, code=BAD_INPUT) -> str:
        done = run_audit(PROGRAM, self.folder, files, *options, moves=moves)
        self.assertEqual((done.returncode, done.stdout), (code, ""), done.stderr)
        return done.stderr


class Restarts(OperationTest):
    def test_a_sound_cluster_can_restart_rack_by_rack(self):
        result = self.audit(HELD, cluster(sound()), EXACT, "--restart=all")
        self.assertEqual([each["step"] for each in result["operation"]],
                         ["now", *(f"restart {broker}" for broker in RACKS)])
        self.assertEqual(result["restart_order"], [[1, 4], [2, 5], [3, 6]])
        self.audit(HELD, cluster(sound()), EXACT, "--restart=rack:a", "--restart=2,5")

    def test_the_brokers_of_one_option_stop_together(self):
        self.assertEqual(self.risks(cluster(sound()), "--restart=1,2"),
                         {("restart 1,2", "below-min-isr", "t-0")})
        self.assertIn("--restart 1 --restart 2", self.text)

    def test_a_partition_that_is_short_of_a_replica_blocks_its_other_brokers(self):
        files = cluster(sound(Partition([1, 2, 3], [1, 2]), Partition([4, 5, 6])))
        self.assertEqual(self.risks(files, "--restart=all"),
                         {(f"restart {each}", "below-min-isr", "t-0") for each in (1, 2)})
        self.assertIn("1 replica stays in sync, and writes need 2; broker 3 is down or behind",
                      self.text)
        self.assertEqual(self.audit(VIOLATED, files, EXACT, "--restart=all")["cannot_restart"],
                         [1, 2])
        self.audit(HELD, files, EXACT, "--restart=3,4")

    def test_an_eligible_replica_keeps_a_partition_online(self):
        topics = sound(Partition([1, 2, 3], [1], elr=[2]), Partition([1, 2, 3], [1], elr=[3]))
        found = self.risks(cluster(topics, down=[3]), "--restart=1")
        self.assertEqual({each[1:] for each in found if each[0] != "now"},
                         {("below-min-isr", "t-0"), ("offline", "t-1")})

    def test_a_running_move_can_end_before_the_restart(self):
        topics = sound(Partition([1, 4, 2, 3], [1, 2, 3], adding=[4], removing=[2, 3]))
        self.assertEqual(self.risks(cluster(topics), "--restart=4"),
                         {("restart 4", "below-min-isr", "t-0")})

    def test_a_voter_cannot_restart_while_another_is_behind(self):
        files = cluster(sound(), voters=[1, 2, 103], behind=[103])
        self.assertEqual(self.risks(files, "--restart=all"),
                         {("restart 1", "quorum", None), ("restart 2", "quorum", None)})
        self.audit(HELD, files, EXACT, "--restart=103")

    def test_a_removed_voter_stays_in_the_quorum(self):
        files = cluster(sound(Partition([1, 2, 3])), voters=[4, 5, 6])
        self.assertEqual(self.risks(files, "--remove=6", "--restart=5"),
                         {("restart 5", "quorum", None)})

    def test_the_status_of_the_quorum_does_not_say_which_voter_is_behind(self):
        status = ('LeaderId: 101\nMaxFollowerLagTimeMs: {}\n'
                  'CurrentVoters: [{{"id": 1, "endpoints": ["C://h2:9093"]}}, {{"id": 101}}, '
                  '{{"id": 102}}]\n')
        for lag, code in (300, HELD), (90_000, UNDECIDED):
            self.audit(code, cluster(sound()) | {"quorum.txt": status.format(lag)}, EXACT,
                       "--restart=1")

    def test_a_broker_that_is_in_no_isr_counts_as_down(self):
        files = {"topics.txt": described(sound(Partition([1, 2, 3], [1, 2]), min_isr=1)),
                 "server.properties": COMBINED}
        self.assertEqual(self.risks(files, "--restart=2"), {("restart 2", "quorum", None)})
        self.assertIn("is in no ISR counts as down: 3", self.text)

    def test_the_controller_of_a_running_broker_may_be_behind(self):
        files = {"topics.txt": described(sound(Partition([1, 2, 3]))),
                 "server.properties": COMBINED}
        self.assertIn("kafka-metadata-quorum",
                      self.audit(UNDECIDED, files, EXACT, "--restart=2")["questions"][0])

    def test_a_broker_that_is_down_does_not_count_although_it_is_in_an_isr(self):
        self.assertEqual(self.risks(cluster(sound(), down=[2]), "--restart=1"),
                         {("restart 1", "below-min-isr", "t-0")})

    def test_old_sizes_do_not_show_that_a_broker_runs(self):
        files = cluster(sound()) | {"sizes.txt": log_dirs(sound(), RACKS), "brokers.txt": endpoints(
            {broker: rack for broker, rack in RACKS.items() if broker != 2})}
        self.assertEqual(self.risks(files, "--restart=1"), {("restart 1", "below-min-isr", "t-0")})

    def test_the_largest_minimum_of_the_brokers_counts(self):
        files = cluster(sound(Partition([1, 2, 3], [1, 2]), min_isr=None))
        for each in 1, 2:
            files[f"{each}.properties"] = f"{BROKER}node.id={each}\nmin.insync.replicas={each}\n"
        self.assertEqual(self.risks(files, "--restart=1"), {("restart 1", "below-min-isr", "t-0")})

    def test_no_removed_broker_is_forgotten(self):
        files = cluster(sound(Partition([1, 2, 3])))
        self.assertEqual(self.risks(files, "--remove=1", "--remove=6"),
                         {("remove 1,6", "left-on-removed-broker", "t-0")})
        self.assertIn("empty", self.error(files, "--remove", "", code=USAGE))
        self.error(files, "--reassign=a.json", moves={"t-0": [1, 2, 3]}, code=USAGE)

    def test_the_quorum_of_another_cluster_is_no_evidence(self):
        other = quorum([101, 102, 103, 77]).removesuffix("Follower\n") + "Observer\n"
        self.audit(UNDECIDED, cluster(sound()) | {"quorum.txt": other}, EXACT, "--restart=1")


class Moves(OperationTest):
    def test_each_flaw_is_named_and_corrected(self):
        topics = sound(*(Partition([1, 2, 3]) for _ in range(3)), Partition([4, 5, 3]),
                       Partition([1, 2]))
        files = cluster(topics)
        moves = {"t-0": [1, 2, 6], "t-1": [1, 2], "t-2": [1, 2, 6], "t-4": [1, 4]}
        result = self.audit(VIOLATED, files, EXACT, "--remove=3", moves=moves)
        self.assertEqual(risks_in(result), {("reassign", "fewer-replicas", "t-1"),
                                            ("reassign", "fewer-racks", "t-1"),
                                            ("reassign", "one-rack", "t-4"),
                                            ("remove 3", "left-on-removed-broker", "t-3")})
        self.assertEqual((result["corrected"]["changed"], result["corrected"]["label"]),
                         (3, "PASSED"))
        self.assertRegex(self.text, "and leaves . partitions? on the present brokers")
        path = self.folder / result["corrected"]["path"]
        self.assertEqual({each["partition"]: each["replicas"]
                          for each in json.loads(path.read_text())["partitions"]},
                         {0: [1, 2, 6], 1: [1, 2, 6], 2: [1, 2, 6], 3: [4, 5, 6], 4: [1, 2]})
        self.audit(HELD, files, EXACT, "--remove=3", "--reassign", path)
        self.assertTrue(path.exists())

    def test_a_move_must_not_make_the_writes_depend_on_one_rack(self):
        moves = {"t-0": [1, 2, 4]}
        result = self.audit(VIOLATED, cluster(sound()), EXACT, "--remove=3", moves=moves)
        self.assertEqual(risks_in(result), {("reassign", "fewer-racks", "t-0")})
        self.assertIn("[1,2,6]", (self.folder / result["corrected"]["path"]).read_text())
        self.audit(HELD, cluster(sound(min_isr=1)), EXACT, moves=moves)

    def test_allow_accepts_one_kind(self):
        files, moves = cluster(sound(min_isr=1)), {"t-0": [1, 2]}
        self.audit(HELD, files, EXACT, "--allow=fewer-replicas", moves=moves)
        self.audit(VIOLATED, files, EXACT, "--allow=one-rack,lost,skipped,torn,wrong,stuck",
                   moves=moves)
        self.audit(VIOLATED, cluster(sound(Partition([1, 2, 3, 4]))), EXACT,
                   "--allow=fewer-replicas", moves={"t-0": [1, 2, 4]})

    def test_a_running_move_to_a_broker_that_is_down_is_stuck_now(self):
        topics = sound(Partition([1, 2, 6, 3], [1, 2, 3], adding=[6], removing=[3]))
        self.assertEqual(self.risks(cluster(topics, down=[6]), "--restart=4"),
                         {("now", "stuck", "t-0")})

    def test_a_correction_does_not_take_back_a_running_move(self):
        topics = sound(Partition([1, 2, 6, 3], [1, 2, 3], adding=[6], removing=[3]))
        files = cluster(topics) | {"brokers.txt": endpoints(RACKS | {7: "c"})}
        result = self.audit(VIOLATED, files, EXACT, "--remove=6")
        self.assertEqual(result["corrected"]["label"], "PASSED")

    def test_a_broker_without_a_working_directory_is_down(self):
        sizes = log_dirs(sound(), [6]).replace("null", '"KafkaStorageException"')
        self.assertIn(("reassign", "stuck", "t-0"),
                      self.risks(cluster(sound()) | {"sizes.txt": sizes}, moves={"t-0": [1, 2, 6]}))

    def test_a_move_to_a_broker_that_is_down_never_ends(self):
        self.assertEqual(self.risks(cluster(sound(Partition([1, 2, 3])), down=[6]), "--remove=3",
                                    moves={"t-0": [1, 2, 6]}),
                         {("reassign", "stuck", "t-0"),
                          ("remove 3", "left-on-removed-broker", "t-0")})

    def test_a_new_replica_raises_the_minimum_of_a_single_replica(self):
        self.assertEqual(self.risks(cluster(sound(Partition([1]))), moves={"t-0": [2]}),
                         {("reassign", "below-min-isr", "t-0")})
        self.assertNotIn("down or behind", self.text)

    def test_whether_a_move_waits_for_a_kept_replica_depends_on_the_release(self):
        files = cluster(sound(Partition([1, 2, 3], [1, 2])))
        moves = {"t-0": [4, 2, 3]}
        result = self.audit(UNDECIDED, files, EXACT, moves=moves)
        self.assertRegex(result["warnings"][0], r"^KAFKA-19975 \(t-0\)")
        del files["quorum.txt"]
        self.assertEqual(self.risks(files | {"server.properties": ZOOKEEPER}, moves=moves),
                         {("reassign", "stuck", "t-0")})

    def test_taking_back_a_running_move_meets_a_known_bug(self):
        topics = sound(Partition([1, 2, 6, 3], [1, 2, 3], adding=[6], removing=[3]))
        result = self.audit(VIOLATED, cluster(topics), EXACT, moves={"t-0": [1, 2, 3]})
        self.assertEqual(risks_in(result), {("reassign", "stuck", "t-0")})
        self.assertRegex(result["warnings"][0], "^endless-reassignment")

    def test_the_busiest_broker_gives_the_time(self):
        topics = sound(Partition([1, 2, 3], size=3 * 10**9), Partition([2, 1, 3], size=10**9))
        files = cluster(topics) | {"sizes.txt": log_dirs(topics, RACKS)}
        moves = {"t-0": [1, 5, 6], "t-1": [2, 1, 6]}
        step = self.audit(HELD, files, EXACT, "--throttle=50MB/s", moves=moves)["operation"][1]
        self.assertEqual((step["bytes"], step["seconds"]), (7 * 10**9, 120))
        self.assertEqual([(each["id"], each["sent"] // 10**9, each["received"] // 10**9)
                          for each in step["brokers"]],
                         [(1, 6, 0), (2, 1, 0), (5, 0, 3), (6, 0, 4)])
        step = self.audit(HELD, cluster(topics), EXACT, "--throttle=1", moves=moves)["operation"][1]
        self.assertEqual((step["bytes"], step["seconds"]), (None, None))
        self.assertIn("The bytes and the time are unknown", self.text)


class Unknowns(OperationTest):
    def test_each_missing_input_is_asked_for(self):
        whole = cluster(sound())
        for name, option, words in (("quorum.txt", "--restart=1", "kafka-metadata-quorum"),
                                    ("brokers.txt", "--reassign=move.json", "--racks")):
            (self.folder / "move.json").write_text(reassignment({"t-0": [4, 2, 3]}))
            files = {key: text for key, text in whole.items() if key != name}
            self.assertIn(words, self.audit(UNDECIDED, files, EXACT, option)["questions"][0])
        result = self.audit(UNDECIDED, cluster(sound(min_isr=None)), EXACT, "--restart=1")
        self.assertIn("min.insync.replicas", result["questions"][0])
        self.assertEqual(result["restart_order"], [])

    def test_a_short_partition_may_be_below_an_unknown_minimum_now(self):
        self.audit(UNDECIDED, cluster(sound(Partition([1, 2, 3], [1]), min_isr=None)), EXACT,
                   "--restart=4")

    def test_the_file_of_one_broker_does_not_show_who_votes(self):
        files = cluster(sound()) | {"a.properties": BROKER + "node.id=4\n"}
        del files["quorum.txt"]
        self.audit(UNDECIDED, files, EXACT, "--restart=1")

    def test_the_sizes_show_that_a_partition_is_missing(self):
        for name in "other", "t":
            sizes = log_dirs(sound() | {name: (1, [Partition([1])] * 3)}, RACKS)
            result = self.audit(UNDECIDED, cluster(sound()) | {"sizes.txt": sizes}, EXACT,
                                "--restart=1")
            self.assertIn(f"such as those of {name}.", result["questions"][0])

    def test_racks_and_brokers_name_a_new_broker(self):
        files = {"topics.txt": described(sound(Partition([1, 2, 3])))}
        moves = {"t-0": [1, 2, 7]}
        self.assertRegex(self.error(files, moves=moves), "move.json:2:.* t-0: there is no broker 7")
        self.audit(HELD, files, EXACT, "--racks=1:a,2:b,3:c,7:c", moves=moves)
        self.audit(UNDECIDED, files, EXACT, "--brokers=4", moves=moves)

    def test_without_an_operation_the_present_risks_are_named(self):
        topics = sound(Partition([1, 2, 3], [1, 2]), Partition([1, 2, 3], [1]),
                       Partition([1, 2, 3], []), Partition([1, 4]), Partition([4, 5, 6]))
        result = self.audit(VIOLATED, cluster(topics), "--runs=1", "--budget=2s")
        self.assertEqual(risks_in(result),
                         {("now", "one-more-fault", "t-0"), ("now", "below-min-isr", "t-1"),
                          ("now", "offline", "t-2"), ("now", "one-rack", "t-3")})
        self.assertIn("crash", [row["fault"] for row in result["rows"]])


class BadInput(OperationTest):
    def test_a_reassignment_is_rejected_with_its_line(self):
        good = reassignment({"t-0": [1, 2, 3], "t-1": [4, 5, 6]})
        for text, words in (
                (good.replace('"partition": 1', '"partition": 2'), "3:.*no partition t-2"),
                (good.replace('"partition": 1', '"partition": 0'), "3:.*t-0 is listed twice"),
                (good.replace('"t"', '"tt"'), "2:.*topic 'tt' .did you mean t"),
                (good.replace("5, 6", "5, 5"), "3:.*t-1 has a broker twice"),
                (good.replace("4, 5, 6", "101"), "3:.*node 101 is only a controller"),
                (good.replace("4, 5, 6", ""), "3:.*t-1 has no replicas"),
                (good.replace("4, 5, 6", '"4"'), "3:.*wrong type"),
                (good.replace('6]', '6], "log_dirs": ["any"]'), "3:.*as many log_dirs"),
                (good.replace('"replicas": [4', '"replica": [4'), "3:.*a member is missing"),
                (good.replace(":1,", ":2,"), "1:.*the version 1"),
                (good[:-4], r"\d:.*incomplete"), (good + good, "5:.*more text"),
                ('{"version":1,"partitions":[]}', "1:.*at least one"),
                ("Proposed partition reassignment configuration\n" + good, "1:.*only the JSON")):
            (self.folder / "bad.json").write_text(text)
            with self.subTest(words):
                self.assertRegex(self.error(cluster(sound()), "--reassign=bad.json"),
                                 "bad.json:" + words)

    def test_a_reassignment_needs_its_option(self):
        files = cluster(sound()) | {"a.json": reassignment({"t-0": [1, 2, 3]})}
        self.assertIn("pass it with --reassign", self.error(files))

    def test_an_option_is_rejected_with_its_name(self):
        files = cluster(sound())
        self.assertIn("--restart 9: there is no node 9", self.error(files, "--restart=9"))
        self.assertIn("the racks are a, b, c", self.error(files, "--restart=rack:x"))
        self.assertIn("cannot restart after", self.error(files, "--remove=1", "--restart=1,2"))
        self.assertIn("broker 1 has the rack 'a'", self.error(files, "--racks=1:b"))
        self.assertIn("--racks", self.error(files, "--racks=1=a", code=USAGE))
        self.assertIn("--throttle", self.error(files, "--throttle=fast", moves={"t-0": [1]},
                                               code=USAGE))
        self.assertIn("needs the state of the partitions",
                      self.error({"server.properties": ZOOKEEPER}, "--restart=1"))

    def test_a_cut_output_of_a_tool_is_rejected(self):
        files = cluster(sound()) | {"sizes.txt": log_dirs(sound(), RACKS)}
        for name, line in ("sizes.txt", 3), ("brokers.txt", 7), ("quorum.txt", 4):
            self.assertIn(f"{name}:{line}:", self.error(files | {name: files[name][:-12]}))
        self.assertIn("save each in its own file", self.error({"all.txt": "".join(files.values())}))
        files["topics.txt"] = files["topics.txt"].replace("Partition: 1", "Partition: 0")
        self.assertIn("topics.txt:3:", self.error(files))


class OneMoreFault(OperationTest):
    def test_three_replicas_survive_it(self):
        result = self.audit(HELD, cluster(sound()), "--restart=all", moves={"t-0": [4, 2, 3]})
        self.assertEqual([row["fault"] for row in result["rows"] if "disk" in row["fault"]],
                         ["move-set-a-disk-loss", "restart-set-a-disk-loss"])
        self.assertRegex(self.stderr, "^The exact answer")
        self.audit(UNDECIDED, cluster(sound()), "--restart=all", "--runs=1")

    def test_two_replicas_lose_records_and_the_plan_shows_it(self):
        topics = sound() | {"weak": (1, [Partition([1, 2])])}
        result = self.audit(VIOLATED, cluster(topics), "--restart=1", "--junit=junit.xml")
        self.assertEqual(risks_in(result), {("restart 1", "one-more-fault", "weak-0")})
        (risk,) = result["operation"][1]["risks"]
        ElementTree.parse(self.folder / risk["timeline"])
        replay = subprocess.run([PROGRAM, "replay", risk["plan"]], cwd=self.folder,
                                capture_output=True, text=True, check=False)
        self.assertRegex(replay.stdout, "^DATA LOST")
        self.assertIn("weak-0", (self.folder / "out/operation.svg").read_text(encoding="utf-8"))
        self.assertTrue(ElementTree.parse(self.folder / "junit.xml").findall(".//failure"))

    def test_an_impact_that_needs_no_operation_is_not_its_risk(self):
        result = self.audit(HELD, cluster(sound(Partition([1]), min_isr=1)), moves={"t-0": [4]})
        harms = next(row["harms"] for row in result["rows"]
                     if row["fault"] == "move-set-a-disk-loss")
        self.assertEqual(harms["lost"]["concern"], "without-operation")
        self.assertNotIn("records are lost after", self.text)


class InScenarios(OperationTest):
    SCENARIO = """
        cluster = { brokers = 6, racks = ["a", "b", "c"] }
        topic = [{ name = "t", assignment = [[1, 2, 3], [1, 2, 3]] }]
        producer = [{ topic = "t", rate = 5, keys = 20 }]
        phases = { faults = "40s" }
        [[fault]]
        at = "0s"
        shut_down = "broker-6"
        %s
        [[fault]]
        at = "1s"
        reassign = { wait = true, moves = [{ partition = "t-0", replicas = %s },
                                           { partition = "t-1", replicas = [1, 2, 6] }] }
        [[fault]]
        when = { event = "fault_ended", fields = { fault = 1 } }
        shut_down = "broker-3"
        for = "2s"
        """

    def run_scenario(self, length: str, replicas: list[int]) -> tuple[int, str]:
        (self.folder / "s.toml").write_text(self.SCENARIO % (length, replicas))
        done = subprocess.run([PROGRAM, "run", "s.toml"], cwd=self.folder, capture_output=True,
                              text=True, check=False)
        return done.returncode, " ".join((done.stdout + done.stderr).split())

    def test_a_later_step_waits_for_all_moves(self):
        code, text = self.run_scenario('for = "15s"', [1, 2, 4])
        self.assertEqual(code, HELD, text)
        self.assertRegex(text, r"reassignment of 2 partitions ends after 1\d s.* broker-3 starts")
        self.assertIn("leaves no partition with fewer replicas", text)

    def test_a_weaker_partition_is_named(self):
        self.assertIn("leaves t-0 weaker, with 2 replicas instead of 3",
                      self.run_scenario('for = "5s"', [1, 2])[1])

    def test_a_move_that_is_replaced_or_rejected_does_not_end(self):
        again = 'reassign = { partition = "t-1", replicas = [1, 2, 3] }'
        text = self.run_scenario(f'for = "15s"\n[[fault]]\nat = "4s"\n{again}', [1, 2, 4])[1]
        self.assertNotIn("2 partitions ends", text)
        text = self.run_scenario('[[fault]]\nat = "0s"\ndelete_topic = "t"', [1, 2, 4])[1]
        self.assertIn("its request failed with UNKNOWN_TOPIC_OR_PARTITION", text)

    def test_a_move_that_waits_for_a_dead_broker_is_stuck(self):
        code, text = self.run_scenario("", [1, 2, 4])
        self.assertEqual(code, VIOLATED, text)
        self.assertIn("t-1 waits for its new replica on broker-6", text)


if __name__ == "__main__":
    unittest.main()
