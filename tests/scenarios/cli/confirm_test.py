#!/usr/bin/env python3
"""`assize confirm` and the report of tests/peers/fidelity.py, with a stand-in for Kafka.

    confirm_test.py PROGRAM

The stand-in differs from the model in two ways: a crash loses all its records, and it sends no
heartbeats. It runs only in real time.
"""

import fcntl
import json
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path += [str(TESTS / "scenarios/kafka"), str(TESTS / "peers")]
import confirmed_runs
import stand_in

PROGRAM = Path(sys.argv.pop(1)).resolve()
SHOWN, NOT_SHOWN, UNDECIDED, NOTHING, USAGE, REFUSED, NO_JAVA = 0, 1, 2, 4, 64, 65, 69
LOSE_ANSWER = 'message = { api = "Produce", side = "response", fate = "drop", count = 1 }\n'
DUPLICATE = f'[[fault]]\nat = "0s"\n{LOSE_ANSWER}'
CRASH = '[[fault]]\nat = "2s"\ncrash = "broker-1"\nfor = "100ms"\n'
WIPE = '[[fault]]\nat = "2800ms"\nwipe = "broker-1"\nfor = "100ms"\n'
AT_HEARTBEAT = ('[[fault]]\nwhen = { event = "message_sent", fields.api = "BrokerHeartbeat" }\n'
                + LOSE_ANSWER)
NEVER_HEALED = """cluster = { brokers = 1, controllers = 1, timeouts = "short" }
phases = { faults = "4s", within = "5s", heal = ["controllers"] }
topic = [{ name = "orders", replication_factor = 1 }]
[[producer]]
topic = "orders"
rate = 20
config = { "delivery.timeout.ms" = 3000, "request.timeout.ms" = 2000 }
"""


class WithStandIn(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.on, self.environment = stand_in.make(self.folder / "kafka", PROGRAM)

    def call(self, *command, code):
        answer = subprocess.run(command, capture_output=True, text=True, cwd=self.folder,
                                env=self.environment, check=False)
        self.assertEqual(answer.returncode, code, answer.stdout + answer.stderr)
        return answer

    def plan(self, faults: str) -> str:
        # On a busy machine a short timeout would cause duplicates without any fault.
        patient = stand_in.PLAN.replace('timeout.ms" = 1000', 'timeout.ms" = 30000')
        text = 'title = "<b>One</b> | two"\n' + patient + faults
        (self.folder / "small.toml").write_text(text, "utf-8")
        return "small.toml"

    def confirm(self, what: str, *options, code, attempts=1):
        return self.call(PROGRAM, "confirm", what, "--on", self.on, f"--runs={attempts}", "-j3",
                         "--real-time", *options, code=code)

    def written(self, name: str) -> Path:
        (folder,) = self.folder.glob("out/confirm-*")
        return folder / name


class Confirm(WithStandIn):
    def test_an_anomaly_of_both_targets_is_confirmed_and_the_folder_is_complete(self):
        self.call(PROGRAM, "run", self.plan(DUPLICATE), code=0)
        answer = self.confirm("out/latest", "--json", "--seed=7", code=SHOWN, attempts=3)
        found = json.loads(answer.stdout)
        self.assertEqual(found, json.loads(self.written("confirm.json").read_bytes()))
        self.assertEqual((found["result"], found["shown"]), ("confirmed", 1))
        self.assertEqual((found["seed"], found["clock"], found["replayable"]), (7, "real", False))
        # The three attempts ran side by side, but only the lowest seed counts.
        self.assertEqual([each.name for each in self.written("").glob("attempt-*")], ["attempt-1"])
        self.assertIn("delivery.at-most-once", [each["property"] for each in found["anomaly"]])
        self.assertEqual(found["control"]["outcome"], "held")
        self.assertIn('fate = "drop"', found["control"]["without"])
        self.assertRegex(answer.stderr, r"attempt-1: Failure shown: record .* was written twice")
        self.assertFalse(found["promised"])
        self.assertEqual(shlex.split(found["reproduce"]),
                         ["assize", "confirm", "out/latest", "--seed", "7", "--on", self.on,
                          "--runs", "3", "--real-time"])
        for run in (*found["attempts"], found["control"]):
            log = self.written(run["run"] + "/nodes/broker-1.log")
            self.assertIn("an empty disk", log.read_text("utf-8"))
            verdict = json.loads(self.written(run["run"] + "/verdict.json").read_bytes())
            self.assertEqual((run["seed"], verdict["seed"]), (7, 7))

        story, page = (self.written(name).read_text("utf-8")
                       for name in ("README.md", "confirm.html"))
        for text in (story, page):
            for part in ("may not reproduce it", "written twice", "the clients were models",
                         "they run only in virtual time", "not a Kafka bug", "exactly one copy",
                         "omits step 1", *filter(None, found["versions"].values())):
                self.assertIn(part, text)
        self.assertRegex(story, r"\A# CONFIRMED: Kafka 4.4.0 showed the failure in attempt 1\n")
        self.assertIsNone(found["versions"]["clients"])
        self.assertRegex(story, r"\| 1 \| \d\d:\d\d:\d\d,\d{3} \| The network will drop ")
        self.assertIn("| yes | step 1 |", story)
        self.assertNotIn("Reproduce", story)
        self.assertIn(r"Scenario: \<b>One\</b> \| two", story)
        self.assertIn("**This is not a Kafka bug", story)
        self.assertNotIn("<b>One", page)
        links = re.findall(r"\]\(<?(.*?)>?\)", story)
        self.assertIn("model/small-7/report.html", links)
        self.assertEqual(set(links), set(re.findall(r'<a href="(.*?)"', page)))
        self.assertEqual([link for link in links if not self.written(link).exists()], [])

    def test_a_cause_in_the_client_is_a_warning(self):
        self.environment["STAND_IN_FAILURE"] = "the warning needs no run"
        answer = self.confirm("split-batch-overtaken", code=UNDECIDED)
        warning = (r"The nodes were real, .* is in the client\. "
                   r".* not that the Java client sends the parts of a")
        self.assertRegex(" ".join(answer.stdout.split()), warning)
        self.assertRegex(self.written("README.md").read_text("utf-8"), r"\*\*" + warning)
        found = json.loads(self.written("confirm.json").read_bytes())
        self.assertEqual(found["cause_in"], "client")

    def test_a_caveat_uses_the_plan_that_was_kept_for_real_nodes(self):
        plans = sorted(TESTS.parent.glob("docs/findings/reproductions/*.toml"))
        self.assertTrue(plans)
        for plan in plans:
            with self.subTest(plan.stem):
                caveat = plan.stem.replace("_", "-")
                self.assertIn(caveat, self.call(PROGRAM, "run", plan, code=0).stdout)
                # The missing Kafka ends the command after it has accepted the plan.
                answer = self.call(PROGRAM, "confirm", caveat, "--on=kafka:./missing", code=USAGE)
                self.assertIn(f"reproductions/{plan.name}", answer.stderr)

    def test_an_attempt_with_another_anomaly_is_a_miss(self):
        answer = self.confirm(self.plan(DUPLICATE + CRASH), code=NOT_SHOWN)
        self.assertRegex(answer.stdout, r"attempt-1 +1 +Failure not shown: other violations: ")
        self.assertRegex(" ".join(answer.stdout.split()),
                         r"(leaders of orders-0|errors of \S+): |those of the model")
        self.assertRegex(answer.stdout, r"^NOT CONFIRMED: Kafka 4.4.0 did not .* in 1 attempt\n")
        self.assertFalse(self.written("control").exists())

    def test_an_attempt_whose_fault_hit_nothing_is_counted_apart(self):
        answer = self.confirm(self.plan(AT_HEARTBEAT), code=NOT_SHOWN)
        self.assertRegex(" ".join(answer.stdout.split()),
                         r"attempt-1 1 A fault had no effect: .* fault 1 \(message\) never fired")
        self.assertIn("; in 1 a fault had no effect", answer.stdout)

    def test_a_note_that_both_runs_have_is_no_difference(self):
        never = AT_HEARTBEAT.replace("BrokerHeartbeat", "DeleteTopics") + "optional = true\n"
        answer = self.confirm(self.plan(DUPLICATE + never), "--json", code=SHOWN)
        (attempt,) = json.loads(answer.stdout)["attempts"]
        verdict = self.written(attempt["run"] + "/verdict.json").read_text("utf-8")
        self.assertIn("never began", verdict)
        self.assertNotIn("never began", " ".join(attempt["hints"]))

    def test_a_control_run_with_the_anomaly_is_a_warning(self):
        answer = self.confirm(self.plan(CRASH + WIPE), code=SHOWN)
        self.assertIn("The control run shows the failure too.", " ".join(answer.stdout.split()))
        self.assertRegex(self.written("README.md").read_text("utf-8"),
                         r"\*\*A control run .* shows the failure too")

    def test_a_node_that_does_not_start_decides_nothing_and_no_earlier_attempt_stays(self):
        self.environment["STAND_IN_FAILURE"] = "the last words of the node"
        answer = self.confirm(self.plan(DUPLICATE), code=UNDECIDED, attempts=2)
        self.assertIn("2 had no verdict", answer.stdout)
        self.assertIn("the last words of the node", answer.stderr)
        found = json.loads(self.written("confirm.json").read_bytes())
        self.assertEqual([each["seed"] for each in found["attempts"]], [1, 2])
        self.assertIsNone(found["seed"])
        self.written("notes.txt").touch()
        self.confirm("small.toml", code=UNDECIDED)
        self.assertFalse(self.written("attempt-2").exists())
        self.assertTrue(self.written("notes.txt").exists())

    def test_the_kafka_that_a_plan_names_is_the_default_and_the_model_ignores_it(self):
        self.call(PROGRAM, "run", self.plan(DUPLICATE), code=0)
        plan = (self.folder / "out/latest/plan.toml").read_text("utf-8")
        (self.folder / "real.toml").write_text(f'on = "{self.on}"\n{plan}', "utf-8")
        self.environment["STAND_IN_FAILURE"] = "the plan has chosen the stand-in"
        answer = self.call(PROGRAM, "confirm", "real.toml", "--runs=1", "--real-time",
                           "--allow-jars", self.folder / "kafka",
                           code=UNDECIDED)
        self.assertIn("the plan has chosen the stand-in", answer.stderr)
        self.assertNotIn("target",
                         json.loads(self.written("model/latest/verdict.json").read_bytes()))

    def test_an_interrupt_keeps_the_attempts_that_have_ended(self):
        command = [PROGRAM, "confirm", self.plan(DUPLICATE), "--on", self.on, "--real-time"]
        with subprocess.Popen(command, cwd=self.folder, env=self.environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            next(line for line in process.stderr if line.startswith("attempt-1"))
            process.send_signal(signal.SIGINT)
            self.assertIn("was interrupted", " ".join(process.communicate()[0].split()))
        self.assertEqual(process.returncode, 130)
        self.assertGreater(json.loads(self.written("confirm.json").read_bytes())["shown"], 0)

    def test_a_folder_that_is_in_use_is_not_replaced(self):
        for command, name in ("confirm", "confirm-small-1"), ("run", "small-1-kafka"):
            folder = self.folder / "out" / name
            folder.mkdir(parents=True)
            lock = os.open(folder, os.O_RDONLY)
            self.addCleanup(os.close, lock)
            fcntl.flock(lock, fcntl.LOCK_EX)
            answer = self.call(PROGRAM, command, self.plan(DUPLICATE), "--on", self.on, "--seed=1",
                               "--real-time", code=0)
            self.assertIn(f"is in use by another command, so the results are in out/{name}.2",
                          answer.stderr)
            self.assertEqual(list(folder.iterdir()), [])

    def test_a_broker_that_the_plan_does_not_heal_is_no_finding(self):
        (self.folder / "down.toml").write_text(NEVER_HEALED + WIPE, "utf-8")
        self.assertIn("the plan itself causes", self.confirm("down.toml", code=NOTHING).stderr)

    def test_the_folder_of_a_hunt_is_answered_with_its_plans(self):
        (self.folder / "hunt/corpus").mkdir(parents=True)
        for name in "hunt.json", "corpus/one.toml":
            (self.folder / "hunt" / name).touch()
        self.assertIn("assize confirm hunt/corpus/one.toml",
                      self.confirm("hunt", code=REFUSED).stderr)

    def test_a_release_that_is_too_old_is_an_error_of_the_command_line(self):
        libs = self.folder / "kafka/libs"
        (libs / "kafka_2.13-4.4.0.jar").rename(libs / "kafka_2.13-3.4.1.jar")
        for on in "kafka:3.4.0", self.on:
            self.assertIn("does not have the versions of requests",
                          self.call(PROGRAM, "run", self.plan(""), "--on", on, code=USAGE).stderr)

    def test_nothing_starts_for_what_cannot_be_confirmed(self):
        power_loss = CRASH.replace("crash", "power_loss")
        self.assertRegex(self.confirm(self.plan(power_loss), code=REFUSED).stderr,
                         r"small.toml:\d+:1: fault 1 \(power_loss\) cannot be given")
        self.assertIn("nothing to confirm", self.confirm(self.plan(""), code=NOTHING).stderr)
        self.assertIn("cannot be given", self.confirm("ignored-sync", code=REFUSED).stderr)
        self.assertIn("mean stale-min-isr", self.confirm("stale-min-isq", code=REFUSED).stderr)
        self.assertIn("no simulated run to confirm. Run: assize run share_leader_crash --on ",
                      self.confirm("share_leader_crash", code=REFUSED).stderr)
        self.call(PROGRAM, "confirm", self.plan(DUPLICATE), "--on", "redpanda", code=USAGE)
        self.confirm("small.toml", "--clients=python", code=USAGE)
        self.assertIn("only in virtual time",
                      self.confirm("small.toml", "--clients=java:4.4.0", code=REFUSED).stderr)
        self.environment.update(JAVA_HOME="", PATH="")
        self.assertIn("Java", self.confirm("small.toml", code=NO_JAVA).stderr)
        self.assertFalse((self.folder / "out").exists())


class Fidelity(WithStandIn):
    def fidelity(self, *arguments: str, explanations: str = "") -> str:
        (self.folder / "why").write_text(explanations, "utf-8")
        return self.call(sys.executable, "-B", TESTS / "peers/fidelity.py", *arguments, "--on",
                         self.on, "--program", PROGRAM, "--out=results", "--explanations=why",
                         "--confirmed=confirmed.toml", "--real-time", code=0).stdout

    def test_a_rejection_is_listed_with_its_reason_and_not_measured_again(self):
        first, second = (self.fidelity("scenarios", "ignored_sync") for _ in range(2))
        self.assertIn("exit code 65", first)
        self.assertNotIn("exit code 65", second)
        for report in first, second:
            self.assertRegex(report, "ignored_sync was rejected: in real time, the nodes .* of "
                                     "this machine")

    def test_a_confirmed_run_is_stored_only_while_its_control_holds(self):
        name = "producer-snapshot-keeps-one-batch"  # A plan for the stand-in takes its place.
        results = self.folder / "results/findings" / name
        found = json.loads(self.confirm(self.plan(DUPLICATE), "--json", "--out", results / "kafka",
                                        code=SHOWN).stdout)
        file, others = self.folder / "confirmed.toml", confirmed_runs.read()
        del others[name]
        confirmed_runs.write(others, file)

        def report_of(output: dict | None) -> str:
            result = {"status": 2, "output": output, "errors": []}
            (results / "kafka.json").write_text(json.dumps(result), "utf-8")
            return self.fidelity("findings", name)

        self.assertIn(f"{name}: shown in 1 of 1 attempts; the control run held", report_of(found))
        self.assertEqual(confirmed_runs.read(file)[name].command(name),
                         f"assize confirm {name} --on kafka:4.4.0 --clients model --runs 1 "
                         "--real-time")

        with_java = {"versions": found["versions"] | {"clients": "3.9.2"}, "clock": "virtual",
                     "replayable": True, "seed": 2}
        report_of(found | with_java)
        self.assertIn(f"{name} has no verdict: exit code 2", report_of(None))
        self.assertEqual(confirmed_runs.read(file)[name].command(name),
                         f"assize confirm {name} --on kafka:4.4.0 --clients java:3.9.2 --seed 2")

        found["control"]["outcome"] = "shown"
        self.assertIn("NOT CONFIRMED: the control run shows it too", report_of(found))
        self.assertEqual(confirmed_runs.read(file), others)

    def test_a_difference_is_unexplained_until_it_has_a_sentence(self):
        # The library has no scenario that the stand-in can run, so this one takes a place there.
        results = self.folder / "results/scenarios/leader_crash"
        results.mkdir(parents=True)
        for name, options, code in (("model", ["--clients-only"], 0),
                                    ("kafka", ["--on", self.on, "--real-time"], 1)):
            answer = self.call(PROGRAM, "run", self.plan(CRASH), "--json", *options, code=code)
            result = {"status": code, "output": json.loads(answer.stdout), "errors": [], "cpu_s": 1}
            (results / f"{name}.json").write_text(json.dumps(result), "utf-8")
        report = self.fidelity("report", explanations="\n- `controller_crash`: It is another one.")
        self.assertIn("scenarios: 0 of 1 violate the same", report)
        self.assertRegex(report, r"leader_crash differs \(UNEXPLAINED\): the model violates none; "
                                 r"Kafka violates .*durability.acked-survives")
        self.assertIn("leader_crash differs (explained)",
                      self.fidelity("report", explanations="\n- `leader_crash`: It has no disk."))


if __name__ == "__main__":
    unittest.main()
