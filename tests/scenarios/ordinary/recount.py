"""A second opinion on a verdict, from the events of the clients alone.

It shares no code with the checkers, and understands scenarios with one topic, one producer and one
reader. Where the clients' events allow several classes for a record, it accepts each of them.
"""

import math
from collections import Counter
from itertools import pairwise, takewhile

from opinions import CLASSES, FAILOVER, is_plain_pass, labels_of, longest_stall, outside

KINDS = ("send_invoked,send_ended,transaction_end_began,transaction_ended,consumer_position_set,"
         "record_delivered,record_processed,final_read_ended,phase_began,fault_began")
SECOND = 1
TOLERANCE = 1.6  # The verdict leaves out waits of up to a second, and one record can take 1.5 s.


def longest_stall_anywhere(waits: list[tuple], progress: list[tuple]) -> float:
    """Like longest_stall(), but progress in any partition ends a stall."""
    return longest_stall([("", *each[1:]) for each in waits], [("", time) for _, time in progress])


class Recount:
    def __init__(self, scenario: dict, events: list[dict], end: float):
        def facts(kind: str, process: str) -> list[dict]:
            return [each["fact"] | {"t": each["t"] / 1e9, "life": each.get("incarnation")}
                    for each in events
                    if each["kind"] == kind and (each.get("process") or "").startswith(process)]

        consumer = scenario["consumer"][0]
        self.reads_committed = consumer["config"].get("isolation.level") == "read_committed"
        self.is_latest = consumer["config"]["auto.offset.reset"] == "latest"
        self.faults = {key for fault in scenario["fault"] for key in fault}
        self.sent = {each["value"]: each for each in facts("send_invoked", "producer")}
        self.ended = {each["value"]: each for each in facts("send_ended", "producer")}
        self.acknowledged = {value: each for value, each in self.ended.items()
                             if each["outcome"] == "ok"}
        self.endings = facts("transaction_end_began", "producer")
        self.outcomes = facts("transaction_ended", "producer")
        self.phases = {each["phase"]: each["t"] for each in facts("phase_began", "")}
        self.first_fault = min((each["t"] for each in facts("fault_began", "")), default=end)
        self.end = end
        self.stops_producer = any("producer-1" in fault.values() for fault in scenario["fault"])
        self.is_slow = consumer.get("processing") == "500ms" or "slow_processing" in self.faults
        self.deliveries = facts("record_delivered", "consumer")
        self.reads = facts("record_processed" if "group" in consumer else "record_delivered",
                           "consumer")
        self.times_read = Counter(each["value"] for each in self.reads)
        self.start = min((each["t"] for each in facts("consumer_position_set", "consumer")),
                         default=None)
        self.log = {each["value"]: each for each in facts("record_delivered", "reader-1")}
        self.has_copies = len(facts("record_delivered", "reader-1")) > len(self.log)
        self.ends = {each["partition"]: each["end"]
                     for each in facts("final_read_ended", "reader-1")}
        self.last_read = {each["partition"]: each["offset"] for each in self.reads
                          if each["value"] in self.log}

    def outcome_of(self, call: dict) -> dict:
        """Returns the successful end of the transaction of a call, or an empty dictionary."""
        ends = takewhile(lambda each: (each["life"], each["transaction"]) == (
            call["life"], call["transaction"]), (each for each in self.outcomes
                                                 if each["t"] > call["t"]))
        return next((each for each in ends if each["outcome"] == "done"), {})

    def classes_of(self, value: str) -> set[str]:
        if self.times_read[value]:
            return {"processed"}
        send, place = self.sent[value], self.log.get(value, self.acknowledged[value])
        deletes = bool(self.faults & {"delete_topic", "delete_records", "replace_cluster"})
        if value not in self.log:
            if deletes or place["offset"] >= self.ends.get(place["partition"], 0):
                return set(CLASSES) - {"processed"}
            return {"lost"}
        found = {"skipped"}
        if place["offset"] > self.last_read.get(place["partition"], -1):
            found.add("pending")
        is_reset = "reset_offsets" in self.faults
        if self.start and send["t"] < self.start + SECOND and (self.is_latest or is_reset):
            found.add("before_start")
            was_readable = (send["acks"] == -1 and send["transaction"] is None
                            and self.acknowledged[value]["t"] < self.start - SECOND)
            if was_readable and not is_reset:
                return {"before_start"}
        if self.reads_committed and send["transaction"] is not None:
            outcome = self.outcome_of(send).get("commit")
            return {True: found, False: {"aborted"}, None: found | {"aborted"}}[outcome]
        return found

    def silences(self, seconds: float) -> list[tuple]:
        """Returns the periods longer than `seconds` in which the producer started no send."""
        times = [self.phases["warm_up"], *(each["t"] for each in self.sent.values())]
        return [(start, end) for start, end in pairwise([*times, self.phases["healing"]])
                if end - start > seconds]

    def write_outage(self) -> tuple[float, float]:
        """Returns the bounds. The upper bound includes the waits whose partition is unknown."""
        progress = [(each["partition"], each["t"]) for each in self.acknowledged.values()]
        waits = [(each["partition"], self.sent[value]["t"], each["t"])
                 for value, each in self.ended.items() if each["life"] == self.sent[value]["life"]]
        # The random interval between two sends practically never reaches four seconds.
        silences = [] if self.stops_producer else [("", *each) for each in self.silences(4)]
        least = max(longest_stall([each for each in waits if each[0]], progress),
                    longest_stall_anywhere(waits + silences, progress))
        unplaced = self.silences(2) + [(each["t"], self.outcome_of(each).get("t", self.end))
                                       for each in self.endings]
        for partition in {each for each, _, _ in waits if each} or {""}:
            waits += [(partition, *each) for each in unplaced]
            for value in self.sent.keys() - self.acknowledged:
                failed = self.ended.get(value, self.sent[value])["t"]
                later = (time for at, time in progress if at == partition and time > failed)
                waits.append((partition, self.sent[value]["t"], next(later, self.end)))
        return least, max(least, longest_stall(waits, progress))

    def waits_for(self, reads: list[dict], start: float, unread_until: float) -> list[tuple]:
        """Returns the period from the time at which each record was readable to its first read."""
        first, waits = {each["value"]: each["t"] for each in reversed(reads)}, []
        for value, each in self.acknowledged.items():
            if self.reads_committed and self.sent[value]["transaction"] is not None:
                each = each | {"commit": False} | self.outcome_of(self.sent[value])
            if each.get("commit", True):
                end = unread_until if self.classes_of(value) != {"before_start"} else 0
                waits.append((each["partition"], max(start, each["t"]), first.get(value, end)))
        return waits

    def read_outage(self) -> tuple[float, float]:
        """Returns the bounds. The lower bound has only the waits that a fault may have caused."""
        progress = [(each["partition"], each["t"]) for each in self.deliveries + self.reads]
        waits = self.waits_for(self.deliveries, max(self.start or math.inf, self.first_fault), 0)
        # A slow application does not poll while it processes the records of another partition.
        least = (longest_stall_anywhere if self.is_slow else longest_stall)(waits, progress)
        return least, longest_stall(self.waits_for(self.reads, 0, self.end), progress)

    def disagreements(self, verdict: dict, headline: str) -> list[str]:
        [account] = verdict["readers"]
        allowed = [self.classes_of(value) for value in self.acknowledged]
        repeated = sum(self.times_read[value] > 1 for value in self.acknowledged)
        bounds = {name: (allowed.count({name}), sum(name in each for each in allowed))
                  for name in CLASSES}
        bounds |= {"acknowledged": (len(allowed),) * 2, "repeated": (repeated,) * 2}

        delay = max([0, *(end - start for _, start, end
                          in self.waits_for(self.reads, self.start or math.inf, 0))])
        outages = {"write_outage": self.write_outage(), "read_outage": self.read_outage()}
        waits = {"delay": account["longest_delay_ms"] / 1000}
        for name in outages:
            start, end = verdict["account"].get(f"longest_{name}", {}).get("span_ms", (0, 0))
            waits[name] = (end - start) / 1000
        found = outside(account, bounds)
        found += outside(waits, outages | {"delay": (delay, delay)}, TOLERANCE)

        if any(each["status"] == "violated" and each["promised"] and not each["caveats"]
               for each in verdict["properties"]):
            found.append(f"a guarantee is violated without a known cause: {headline}")
        if (account["lost"] or account["skipped"]) and verdict["result"] != "violated":
            found.append(f"records are lost or skipped, but the run does not fail: {headline}")

        labels = labels_of(headline)
        least, most = map(max, zip(*outages.values()))
        effects = {"DATA LOST": self.acknowledged.keys() - self.log,
                   "SKIPPED": account["skipped"] + account["deleted"],
                   "DUPLICATED": self.has_copies or self.times_read.total() > len(self.times_read)}
        harms_records = account["lost"] or account["skipped"] or repeated
        harms_service = account["pending"] or account["unchecked"] or len(self.ended) > len(allowed)
        harms_service = harms_service or allowed and not self.reads and not account["aborted"]
        is_late = least > FAILOVER + TOLERANCE or delay > 2 * FAILOVER
        if (harms_records and not labels or is_plain_pass(headline) and (harms_service or is_late)
                or account["lost"] and verdict["result"] == "held" and "DATA LOST" not in labels):
            found.append(f"the headline is too good: {headline}")
        may_be_late = max(most, delay) > FAILOVER - TOLERANCE or len(self.sent) > len(allowed)
        if (not all(effects.get(label, True) for label in labels)
                or not (labels or is_plain_pass(headline) or harms_service or may_be_late)):
            found.append(f"the headline is too bad: {headline}")
        return found
