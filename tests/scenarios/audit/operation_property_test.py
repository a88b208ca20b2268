#!/usr/bin/env python3
"""The exact answer for an operation agrees with a simulation of that operation.

    operation_property_test.py PROGRAM

Each seed draws a small cluster and an operation. The simulation runs first, and the audit gets only
its state before the operation. Before, during and after each step, a producer writes to each
partition, and the operator creates a topic, which needs the quorum.
"""

import json
import random
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from compression import zstd
from pathlib import Path

from operations import Partition, described, endpoints, ids, quorum, risks_in, run_audit

PROGRAM = Path(sys.argv.pop(1)).resolve()
# In seconds. Step N starts at N periods, and the first period sets up the cluster.
PERIOD, PROBE_DURING, END_OF_STEP, PROBE_AFTER = 60, 24, 30, 54


class Case:
    def __init__(self, seed: int):
        chance = random.Random(seed)
        self.mode = chance.choice(["separate", "separate", "no-elr", "combined", "zookeeper"])
        self.brokers = list(range(1, chance.randint(3, 5 if self.mode == "combined" else 6) + 1))
        names = chance.choice([[None], "ab", "abc"])
        self.racks = {each: names[(each - 1) % len(names)] for each in self.brokers}
        odd = chance.sample(self.brokers, 2)
        self.down = odd[:1] if chance.random() < 0.35 else []
        # A replica can lag only behind a leader, and its fetches of metadata must go on.
        self.lagging = odd[1:] if chance.random() < 0.4 and self.mode != "combined" else []
        sound = [each for each in self.brokers if each not in self.down + self.lagging]

        def replicas(allowed: list[int]) -> list[int]:
            return chance.sample(allowed, min(len(allowed), chance.choice([1, 2, 2, 3, 3, 3, 4])))

        self.topics = {}
        for name in "tuv":
            own = replicas(self.brokers)
            if set(own) & set(self.lagging) and not set(own) & set(sound):
                own.append(chance.choice(sound))
            self.topics[name] = (chance.choice([1, 2, 2, 3]), own)
        self.moves = {
            f"{name}-0": replicas([each for each in self.brokers
                                   if each in own or each not in self.lagging])
            for name, (_, own) in self.topics.items() if chance.random() < 0.45}
        self.steps = [("reassign", [])] if self.moves else []
        if chance.random() < 0.3:
            self.steps.append(("remove", [chance.choice(sound)]))
            sound.remove(self.steps[-1][1][0])
        for _ in range(chance.randint(0 if self.steps else 1, 2) if sound else 0):
            self.steps.append(("restart", sorted(chance.sample(
                sound, min(len(sound), chance.choice([1, 1, 2]))))))

    def faults(self):
        def hold(broker: int) -> str:
            return (f'optional = true, message = {{ api = "Fetch", from = ["broker-{broker}"], '
                    'to = ["brokers"], fate = "hold" }')

        for each in self.down:
            yield f'at = "0s", shut_down = "broker-{each}"'
        for each in self.lagging:
            yield f'at = "0s", shut_down = "broker-{each}", for = "2s"'
            yield f'at = "0s", {hold(each)}'
        for number, (kind, nodes) in enumerate(self.steps, 1):
            start = f'at = "{number * PERIOD}s"'
            for each in nodes:
                length = f', for = "{END_OF_STEP}s"' if kind == "restart" else ""
                yield f'{start}, shut_down = "broker-{each}"{length}'
            if kind == "reassign":
                moves = (f'{{ partition = "{name}", replicas = {own} }}'
                         for name, own in self.moves.items())
                yield f"{start}, reassign = {{ moves = [{', '.join(moves)}] }}"
            yield (f'at = "{number * PERIOD + PROBE_DURING}s", create_topic = '
                   f'{{ name = "probe{number}", partitions = 1, replication_factor = 1 }}')

    def scenario(self) -> str:
        sends = [[(number * PERIOD + at + 2) * 10**6, name, 0, f"{number}.{at}", 10]
                 for number in range(len(self.steps) + 1) for at in (PROBE_DURING, PROBE_AFTER)
                 for name in self.topics]
        mode = {"separate": "controllers = 1", "zookeeper": "zookeepers = 1",
                "no-elr": 'controllers = 1\nfeatures = { "eligible.leader.replicas.version" = 0 }',
                "combined": 'roles = "combined"'}[self.mode]
        topics = "".join(
            f'{{ name = "{name}", assignment = [{own}], config = '
            f'{{ "min.insync.replicas" = {least} }} }},\n'
            for name, (least, own) in self.topics.items())
        faults = "".join(f"{{ {each} }},\n" for each in self.faults())
        return f"""
            topic = [{topics}]
            fault = [{faults}]
            phases = {{ warm_up = "2s", faults = "{(len(self.steps) + 1) * PERIOD}s" }}
            [cluster]
            brokers = {len(self.brokers)}
            {mode}
            [cluster.config]
            "auto.leader.rebalance.enable" = false
            "replica.fetch.wait.max.ms" = 2000
            "replica.socket.timeout.ms" = 5000
            [[producer]]
            sends = {json.dumps(sends)}
            [producer.config]
            "enable.idempotence" = false
            "request.timeout.ms" = 1000
            "delivery.timeout.ms" = 3000
            "metadata.max.age.ms" = 5000
            """

    def files(self, state: dict[str, dict]) -> dict[str, str]:
        topics = {name: (least, [Partition(**{key: state[name][key] for key in (
            "replicas", "isr", "elr", "leader")})]) for name, (least, _) in self.topics.items()}
        voters = self.brokers if self.mode == "combined" else [101]
        server = ("broker.id=1\nzookeeper.connect=a:2181\n" if self.mode == "zookeeper" else
                  f"process.roles=broker{',controller' * (self.mode == 'combined')}\nnode.id=1\n"
                  f"controller.quorum.voters={','.join(f'{each}@h{each}:1' for each in voters)}\n")
        return {"topics.txt": described(topics), "brokers.txt": endpoints(self.racks, self.down),
                "server.properties": server} | (
            {"quorum.txt": quorum(sorted(voters, key=self.down.count), self.down)}
            if self.mode == "combined" else {})


class Simulation:
    def __init__(self, case: Case, folder: Path):
        (folder / "case.toml").write_text(case.scenario())
        done = subprocess.run([PROGRAM, "run", "case.toml", "--max-rerun-events=0", "--quiet"],
                              cwd=folder, capture_output=True, text=True, check=False)
        run = folder / "out/latest"
        assert run.exists(), done.stderr
        with zstd.open(run / "trace.jsonl.zst", "rt") as trace:
            self.events = [json.loads(line) for line in trace if any(
                f'"kind":"{kind}"' in line
                for kind in ("partition_changed", "topic_created", "phase_began"))]
        self.zero = self.of("phase_began")[1]["t"]
        with (run / "history.jsonl").open() as history:
            self.history = [json.loads(line) for line in history]

    def of(self, kind: str) -> list[dict]:
        return [each for each in self.events if each["kind"] == kind]

    def changes(self, begin: float, end: float) -> list[dict]:
        return [each["fact"] for each in self.of("partition_changed")
                if begin <= (each["t"] - self.zero) / 1e9 < end and len(each["fact"]["topic"]) == 1]

    def state(self, step: int, at: int) -> dict[str, dict]:
        return {each["topic"]: {"leader": None} | each
                for each in self.changes(-PERIOD, step * PERIOD + at)}

    def is_writable(self, topic: str, step: int, at: int) -> bool:
        return any(each["type"] == "ok" and each["f"] == "send" and
                   each["value"][0][1] == f"{topic}-0" and
                   0 <= (each["time"] - self.zero) / 1e9 - step * PERIOD - at < 5
                   for each in self.history)

    def has_quorum(self, step: int) -> bool:
        return any(each["fact"]["topic"] == f"probe{step}" and
                   (each["t"] - self.zero) / 1e9 < step * PERIOD + END_OF_STEP
                   for each in self.of("topic_created"))


def observed_in_move(case: Case, run: Simulation, topic: str) -> set[str]:
    before, after = run.state(0, PROBE_AFTER)[topic], run.state(1, PROBE_AFTER)[topic]
    target = case.moves[f"{topic}-0"]
    is_short = [len(each["isr"]) < min(case.topics[topic][0], len(each["replicas"]))
                for each in run.changes(PERIOD, 2 * PERIOD) if each["topic"] == topic]
    is_moved = set(target) != set(before["replicas"])
    racks = {case.racks[each] for each in target}
    least = min(case.topics[topic][0], len(target))
    could, can = (all(sum(case.racks[each] != rack for each in own) >= least
                      for rack in case.racks.values()) for own in (before["replicas"], target))
    facts = {"fewer-racks": could and not can and (len(racks) > 1 or len(target) == 1),
             "stuck": set(after["replicas"]) != set(target) or after["adding"],
             "fewer-replicas": len(target) < len(before["replicas"]),
             "one-rack": is_moved and len(target) > 1 and len(racks) == 1 and racks != {None},
             "below-min-isr": (any(is_short) or not run.is_writable(topic, 1, PROBE_AFTER)
                               if run.is_writable(topic, 0, PROBE_AFTER)
                               else before["leader"] is not None and is_short[-1:] == [True] and
                               len(after["isr"]) < len(before["isr"]))}
    return {kind for kind, is_true in facts.items() if is_true}


def observed_in_stop(run: Simulation, step: int, kind: str, nodes: list[int], topic: str) -> set:
    before, during = run.state(step - 1, PROBE_AFTER)[topic], run.state(step, PROBE_DURING)[topic]
    kinds = set()
    if before["leader"] is not None and set(nodes) & set(before["isr"]):
        # If all brokers are down, no ZooKeeper controller records that the leader has gone.
        if during["leader"] in (None, *nodes):
            kinds.add("offline")
        elif not run.is_writable(topic, step, PROBE_DURING):
            kinds.add("below-min-isr")
    if kind == "remove" and set(nodes) & set(during["replicas"]):
        kinds.add("left-on-removed-broker")
    return kinds


def compare(seed: int) -> tuple[set, set]:
    """Returns the predicted and the observed risks, up to the first step without a quorum."""
    case = Case(seed)
    with tempfile.TemporaryDirectory() as name:
        run = Simulation(case, Path(name))
        options = [f"--{kind}={ids(nodes)}" for kind, nodes in case.steps if nodes]
        done = run_audit(PROGRAM, Path(name), case.files(run.state(0, PROBE_AFTER)), "--json",
                         "--allow=one-more-fault", *options, moves=case.moves)
    # The files name no release, which matters if a move keeps a replica that is not in sync.
    is_decided = done.returncode in (0, 1) or "names your release" in done.stdout
    assert is_decided, (seed, done.stdout + done.stderr)
    steps = json.loads(done.stdout)["operation"]
    predicted = {(number, *risk[1:]) for number, step in enumerate(steps)
                 for risk in risks_in({"operation": [step]})}
    observed = {(0, "offline" if state["leader"] is None else "below-min-isr", f"{topic}-0")
                for topic, state in run.state(0, PROBE_AFTER).items()
                if not run.is_writable(topic, 0, PROBE_AFTER)}
    for number, (kind, nodes) in enumerate(case.steps, 1):
        if case.mode == "combined" and not run.has_quorum(number):
            lost = (number, "quorum", None)
            return ({each for each in predicted if each[0] < number or each == lost},
                    observed | {lost})
        for topic in case.topics:
            if kind != "reassign":
                kinds = observed_in_stop(run, number, kind, nodes, topic)
            else:
                kinds = observed_in_move(case, run, topic) if f"{topic}-0" in case.moves else ()
            observed |= {(number, each, f"{topic}-0") for each in kinds}
    return predicted, observed


class ExactAnswer(unittest.TestCase):
    def check(self, seeds: range, kinds: int):
        seen = Counter()
        with ThreadPoolExecutor(2) as pool:
            for seed, (predicted, observed) in zip(seeds, pool.map(compare, seeds)):
                with self.subTest(seed=seed):
                    self.assertEqual(predicted, observed)
                seen.update({each[1] for each in observed} or ["none"])
        print(dict(seen))
        self.assertGreaterEqual(len(seen), kinds)

    def test_a_few_clusters(self):
        self.check(range(20), kinds=6)

    def test_many_clusters(self):
        self.check(range(20, 520), kinds=9)


if __name__ == "__main__":
    unittest.main()
