#!/usr/bin/env python3
"""Compares the verdicts of swarm runs with the anomalies that `assize check` finds in them.

    swarm_opinion_test.py PROGRAM

$ASSIZE_SEED is the first seed of the long check, and $ASSIZE_SEEDS is the number of its seeds.

Each history is checked twice. The whole history shows what the readers saw. The sends and the final
read alone show what is in the log. No rule asks whether Kafka allows an effect, because the verdict
must report the effect in either case.
"""

import json
import math
import re
import subprocess
import sys
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from opinions import outside, seeds_of_long_check

PROGRAM = Path(sys.argv.pop(1)).resolve()
# Unsafe settings make anomalies frequent. A history cannot tell a recreated topic from the old one.
SWARM = ("run swarm --set phases.faults=8s --set features.unsafe_clients=40% "
         "--set features.unsafe_cluster=40% --set features.excessive_faults=30% "
         "--set features.recreation=0% --max-rerun-events=0")

# A reader also leaves out the records that were lost or deleted, and those of aborted transactions.
# One replica may have compacted a record that the final read finds on another replica.
GAP = "skipped lost deleted aborted_reads aborted_deliveries order.offset-stable may_compact"
SETBACK = ("group.commit-monotonic group.offsets-survive lost reset_offsets offset_expired "
           "offset_went_back")
# After a loss of metadata, a new topic can have the name and the offsets of the old one.
CONFLICT = "order.offset-stable control.metadata-durable"
# If a run has the sign on the left, it must have one of the signs on the right. A sign is an
# anomaly of the history, an anomaly of the log ("log:"), a violated guarantee, a kind of fault,
# or a count from signs_of(). An anomaly without a rule is always a disagreement.
ANOMALY_REQUIRES = {
    "unseen": "lost deleted unchecked blocked",
    "lost-write": "lost deleted unchecked",
    "log:unseen": "lost deleted unchecked blocked",
    "duplicate": "delivery.at-most-once order.offset-stable lost",  # One copy may be gone.
    "log:duplicate": "delivery.at-most-once",
    "inconsistent-offsets": CONFLICT + " lost",
    "polled_conflicts": CONFLICT + " replace_cluster",
    "append-not-linearizable": CONFLICT + " lost acks_zero",
    "nonmonotonic-send": "order.producer order.offset-stable lost",
    "log:nonmonotonic-send": "order.producer duplicate",
    "G1a": "isolation.read-committed atomicity.transaction delivery.no-phantom",
    "log:G1a": "atomicity.transaction delivery.no-phantom",
    "garbage-read": "delivery.no-phantom",
    "poll-skip": GAP,
    "int-poll-skip": GAP,
    "group-loses-records": GAP,
    "nonmonotonic-poll": "order.partition order.offset-stable read_again lost",
    "int-nonmonotonic-poll": "order.partition",
    "committed-offset-regress": SETBACK,
    "group-delivers-twice": SETBACK + " former_member",
}
# A history does not show what a group has processed, or when a retried offset commit took effect.
# A record that is not at its acknowledged offset appears there as a duplicate.
VERDICT_REQUIRES = {
    "durability.acked-survives": "log:unseen unchecked lost_uncommitted duplicate",
    "order.offset-stable": "inconsistent-offsets duplicate",
    "order.producer": "log:nonmonotonic-send log:duplicate deleted blocked",
    "order.partition": "nonmonotonic-poll int-nonmonotonic-poll",
    "order.no-skip": "poll-skip int-poll-skip",
    "delivery.no-phantom": "G1a garbage-read",
    "aborted_reads": "G1a unfinished",
    "deleted": "may_delete",
}


def assize(*arguments) -> str:
    done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True)
    assert done.returncode in (0, 1, 2), done.stderr
    return done.stdout


def check(history: Path) -> tuple[Counter, dict]:
    """Returns the number of anomalies of each kind, and the first examples."""
    found = json.loads(assize("check", history, "--json"))
    counts = Counter({kind: found["counts"][kind] for kind in found["anomalies"]})
    for each in found["anomalies"].get("unseen", []):
        counts["unseen"] = each["count"]
    return counts, found["anomalies"]


def history_of_log(history: list[dict]) -> list[dict]:
    """Returns the sends without their offsets, and the polls of the final read.

    Each life of a producer becomes one process, so the order of concurrent sends is checked too.
    """
    sends, producers, restarts = {}, {}, Counter()
    reader, start = max(((each["process"], each["time"]) for each in history
                         if each["f"] == "assign" and "group" not in each), default=(None, 0))
    if any((each["f"], each["type"]) == ("send", "invoke") and each["time"] > start
           for each in history):
        start = 0  # The run has no final read, so this reader is a consumer of the plan.
    for each in history:
        if each["f"] in ("crash-end", "power_loss-end", "shut_down-end"):
            restarts.update(each["value"].split())
        elif each["f"] == "send":
            [[_, partition, value]] = each["value"]
            value = value[1] if isinstance(value, list) else value
            name = value.split("/")[0]
            process = producers.setdefault((name, restarts[name]), len(producers))
            # The final read need not find a record that is acknowledged after its start.
            is_open = each["type"] == "invoke" or each["type"] == "ok" and each["time"] > start > 0
            sends.setdefault(value, {"process": process, "f": "send"}).update(
                type="info" if is_open else each["type"], value=[["send", partition, value]])
    return [*sends.values(),
            *({"process": len(producers), "type": "ok", "f": "poll", "value": each["value"]}
              for each in history
              if (each["process"], each["f"], each["type"]) == (reader, "poll", "ok"))]


def signs_of(verdict: dict, history: list[dict], plan: str) -> Counter:
    account, readers = verdict["account"], verdict["readers"]
    exposure = {each["name"]: Counter(each["exposure"]) for each in verdict["properties"]}
    sends = Counter(each["type"] for each in history if each["f"] == "send")
    durability = exposure["durability.acked-survives"]
    cases = Counter({each["name"]: each["cases"] for each in verdict["properties"]})
    faults = Counter(each["f"] for each in history if each["process"] == "nemesis")
    # The history has no offset for these records, and its final read may leave them out.
    uncommitted = account["acknowledged"] - sends["ok"]
    causes = Counter(each["kind"] for group in verdict["groups"] for each in group["causes"])
    undecided = Counter({each["name"]: each["cases"] for each in verdict["properties"]
                         if each["status"] == "undecided"})
    generations = [each["generation"] for each in history
                   if each["f"] == "assign" and "generation" in each]
    return cases + faults + causes + Counter({
        # A member of an old generation can seek and poll, but its commit before processing fails.
        "former_member": generations != sorted(generations),
        "aborted_deliveries": exposure["isolation.read-committed"]["aborted"],
        "lost": account["lost"], "skipped": account["skipped"],
        "deleted": exposure["delivery.at-least-once"]["deleted_by_right"],
        "unchecked": max(undecided["delivery.at-least-once"], durability["acknowledged"] - sum(
            durability[each] for each in ("survived", "deleted", "lost"))),
        "read_again": sum(each["repeated"] for each in readers),
        "aborted_reads": sum(each["aborted_reads"] for each in readers),
        "lost_uncommitted": min(uncommitted, exposure["delivery.exactly-once"]["sends_lost"]),
        # A transaction that stays open stops the final read of the history.
        "blocked": (cases["liveness.transactions-close"]
                    or uncommitted and cases["liveness.cluster-recovers"]),
        "acks_zero": durability["without_offset"],
        "unfinished": sends["invoke"] - sends["ok"] - sends["fail"] - sends["info"],
        "may_compact": plan.count("compact"),
        "may_delete": len(re.findall(r"compact|retention\.(?:ms|bytes)|delete_records", plan))})


def disagreements(run: Path) -> list[str]:
    verdict = json.loads((run / "verdict.json").read_text())
    history = [json.loads(line) for line in (run / "history.jsonl").read_text().splitlines()]
    (run / "log.jsonl").write_text("\n".join(map(json.dumps, history_of_log(history))))
    anomalies, examples = check(run / "history.jsonl")
    anomalies.update({f"log:{kind}": count for kind, count in check(run / "log.jsonl")[0].items()})
    signs = anomalies + signs_of(verdict, history, (run / "plan.toml").read_text())
    conflicts = examples.get("inconsistent-offsets", [])
    polled = {(key, offset) for each in history if (each["f"], each["type"]) == ("poll", "ok")
              for key, records in each["value"][0][1].items() for offset, _ in records}
    signs["polled_conflicts"] = sum((each["key"], each["offset"]) in polled for each in conflicts)

    rules = dict.fromkeys(anomalies, "") | ANOMALY_REQUIRES | VERDICT_REQUIRES
    found = [f"the run has {sign}, but none of [{required}]" for sign, required in rules.items()
             if signs[sign] and not any(signs[each] for each in required.split())]
    # A deletion does not explain an unread record if another record has taken its offset.
    unread = {each["value"] for each in examples.get("lost-write", [])}
    overwritten = sum(not unread.isdisjoint(each["values"]) for each in conflicts)
    hidden = math.inf if signs["blocked"] else signs["deleted"] + signs["unchecked"]
    return found + outside(verdict["account"], {
        "lost": (max(overwritten - signs["unchecked"], signs["log:unseen"] - hidden),
                 signs["log:unseen"] + signs["lost_uncommitted"]),
        "repeated": (signs["log:duplicate"], signs["duplicate"] + hidden)})


class SwarmOpinion(unittest.TestCase):
    def compare(self, seeds):
        for seed in seeds:
            command = f"{SWARM} --seed {seed}"
            with self.subTest(f"assize {command}"), tempfile.TemporaryDirectory() as folder:
                assize(*command.split(), "--quiet", "--out", folder)
                self.assertFalse(disagreements(Path(folder, "latest")))

    def test_a_few_runs(self):
        self.compare([11, 76, 112])  # These runs are short, and have several anomalies.

    def test_many_runs_that_once_had_a_wrong_verdict(self):
        self.compare([179, 741, 874, 1132])

    def test_many_runs(self):
        self.compare(seeds_of_long_check(1, 40))

    def test_a_verdict_about_another_history_is_rejected_in_both_directions(self):
        with tempfile.TemporaryDirectory() as folder:
            lossy, safe = (Path(folder, each, "latest") for each in ("lossy", "safe"))
            assize("run", "acks_one_loses", "--quiet", "--out", lossy.parent)
            assize("run", "leader_crash", "--quiet", "--out", safe.parent)
            verdicts = [(each / "verdict.json").read_text() for each in (safe, lossy)]
            for run, verdict, sign in zip((lossy, safe), verdicts,
                                          ("inconsistent-offsets", "order.offset-stable")):
                self.assertFalse(disagreements(run))
                (run / "verdict.json").write_text(verdict)
                self.assertIn(f"the run has {sign},", " ".join(disagreements(run)))


if __name__ == "__main__":
    unittest.main()
