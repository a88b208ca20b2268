"""Tests of conformance_real. Arguments: assize, conformance_real, conformance, a class of tests."""

import json
import subprocess
import sys
import unittest
from pathlib import Path

from serving import ServeTest

CONFORMANCE_REAL = sys.argv.pop(1)
CONFORMANCE = sys.argv.pop(1)
TRANSCRIPT = Path(__file__).resolve().parents[1] / "groups/group_named_twice.transcript"

NODE = """
[cluster]
brokers = 1
roles = "combined"
[phases]
warm_up = "0s"
faults = "1h"
[cluster.config]
"offsets.topic.replication.factor" = 1
"offsets.topic.num.partitions" = 1
"transaction.state.log.replication.factor" = 1
"transaction.state.log.num.partitions" = 1
"transaction.state.log.min.isr" = 1
"auto.create.topics.enable" = false
"group.initial.rebalance.delay.ms" = 0
"group.consumer.assignor.offload.enable" = false
"group.consumer.assignment.interval.ms" = 0
"""


def run(*command) -> subprocess.CompletedProcess:
    return subprocess.run([*map(str, command)], capture_output=True, text=True, check=False)


def steps_of(text: str) -> list[dict]:
    return [json.loads(line) for line in text.splitlines() if line.startswith("{")]


class RealTest(ServeTest):
    def real(self, *arguments, exit_code: int = 0) -> subprocess.CompletedProcess:
        done = run(CONFORMANCE_REAL, "--out", self.folder / "found", *arguments)
        self.assertEqual(done.returncode, exit_code, done.stdout + done.stderr)
        return done

    def assert_records(self, *target):
        expected = steps_of(TRANSCRIPT.read_text())
        script = self.folder / "script.jsonl"
        script.write_text("# A title\n" + "".join(
            json.dumps({key: step[key] for key in step if key != "answer"}) + "\n"
            for step in expected))
        recorded = self.real("--record", script, *target).stdout
        self.assertTrue(recorded.startswith("# A title\n"))
        self.assertEqual(steps_of(recorded), expected)


class WithServe(RealTest):
    """`assize serve` stands in for Kafka."""

    def node(self, settings: str = "") -> list[str]:
        path = self.folder / "node.toml"
        path.write_text(NODE + settings)
        return ["--on", f"port:{self.serve(path).ports[0]}"]

    def test_the_model_does_not_differ_from_itself(self):
        said = self.real(*self.node(), "--scripts", 12).stdout
        self.assertRegex(said, r"12 scripts, \d{3} answers: .* 0 different")

    def test_a_planted_difference_is_found_and_shrunk_to_a_transcript(self):
        node = self.node('"group.consumer.heartbeat.interval.ms" = 7000\n')
        said = self.real(*node, "--scripts", 12, exit_code=1).stdout
        self.assertIn("new: ConsumerGroupHeartbeat /heartbeatIntervalMs _ _", said)
        path = next(each for each in (self.folder / "found").glob("*.transcript")
                    if "/heartbeatIntervalMs" in each.read_text().splitlines()[0])
        [step] = [step for step in steps_of(path.read_text()) if "until" not in step]
        self.assertEqual(step["body"]["subscribedTopicNames"], [])
        self.assertNotIn("memberEpoch", step["body"])
        self.assertIn("/heartbeatIntervalMs: 7000, 5000", run(CONFORMANCE, path).stdout)

    def test_a_script_is_recorded_with_its_comments(self):
        self.assert_records(*self.node())

    def test_a_node_that_does_not_answer_is_not_a_difference(self):
        self.assertIn("does not answer", self.real("--on", "port:1", exit_code=70).stderr)

    def test_a_bad_script_is_refused_with_its_line(self):
        script = self.folder / "bad.jsonl"
        script.write_text('# A title\n{"ask": "Nothing", "v": 0}\n')
        self.assertIn("bad.jsonl:2: ask", self.real("--record", script, exit_code=65).stderr)


class WithKafka(RealTest):
    def test_random_scripts_show_no_new_kind_of_difference(self):
        self.assertRegex(self.real("--scripts", 20).stdout, r"20 scripts, \d{3} answers")

    def test_a_transcript_is_recorded_again(self):
        self.assert_records()


if __name__ == "__main__":
    unittest.main()
