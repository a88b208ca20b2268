"""A second opinion on a verdict, from the events of the clients alone.

It shares no code with the checkers, and understands scenarios with one topic, one producer and one
reader. Where the clients' events allow several classes for a record, it accepts each of them.
"""

from collections import Counter, defaultdict

KINDS = ("send_invoked,send_ended,transaction_ended,consumer_position_set,record_delivered,"
         "record_processed,final_read_ended")
CLASSES = "processed before_start skipped lost deleted aborted pending unchecked".split()
SECOND = 10**9
FAILOVER = 12 * SECOND  # A longer wait must be in the headline.


class Recount:
    def __init__(self, scenario: dict, events: list[dict]):
        def facts(kind: str, process: str) -> list[dict]:
            return [each["fact"] | {"t": each["t"], "life": each["incarnation"]} for each in events
                    if each["kind"] == kind and each["process"].startswith(process)]

        consumer = scenario["consumer"][0]
        self.reads_committed = consumer["config"].get("isolation.level") == "read_committed"
        self.is_latest = consumer["config"]["auto.offset.reset"] == "latest"
        self.faults = {key for fault in scenario["fault"] for key in fault}
        self.sent = {each["value"]: each for each in facts("send_invoked", "producer")}
        self.acknowledged = {each["value"]: each for each in facts("send_ended", "producer")
                             if each["outcome"] == "ok"}
        self.committed = {(each["life"], each["transaction"]): each["commit"]
                          for each in facts("transaction_ended", "producer")
                          if each["outcome"] == "ok"}
        self.reads = facts("record_processed" if "group" in consumer else "record_delivered",
                           "consumer")
        self.times_read = Counter(each["value"] for each in self.reads)
        self.start = min((each["t"] for each in facts("consumer_position_set", "consumer")),
                         default=None)
        self.log = {each["value"]: each for each in facts("record_delivered", "reader-1")}
        self.ends = {each["partition"]: each["end"]
                     for each in facts("final_read_ended", "reader-1")}
        self.last_read = {each["partition"]: each["offset"] for each in self.reads
                          if each["value"] in self.log}

    def classes_of(self, value: str) -> set[str]:
        if self.times_read[value]:
            return {"processed"}
        send, place = self.sent[value], self.log.get(value, self.acknowledged[value])
        deletes = bool(self.faults & {"delete_topic", "delete_records"})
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
            outcome = self.committed.get((send["life"], send["transaction"]))
            return {True: found, False: {"aborted"}, None: found | {"aborted"}}[outcome]
        return found

    def longest_write_wait(self) -> int:
        """Returns the longest time in which a send waited, and its partition acknowledged none."""
        longest, last = 0, defaultdict(int)
        for value, each in self.acknowledged.items():
            longest = max(longest, each["t"] - max(self.sent[value]["t"], last[each["partition"]]))
            last[each["partition"]] = each["t"]
        return longest

    def longest_delay(self) -> int:
        """Returns the longest time from the acknowledgement of a plain record to its first read."""
        first = {each["value"]: each["t"] for each in reversed(self.reads)}
        return max((first[value] - max(each["t"], self.start)
                    for value, each in self.acknowledged.items()
                    if value in first and self.sent[value]["transaction"] is None), default=0)

    def disagreements(self, verdict: dict, headline: str) -> list[str]:
        [account] = verdict["readers"]
        allowed = [self.classes_of(value) for value in self.acknowledged]
        repeated = sum(self.times_read[value] > 1 for value in self.acknowledged)
        bounds = {name: (allowed.count({name}), sum(name in each for each in allowed))
                  for name in CLASSES}
        bounds |= {"acknowledged": (len(allowed),) * 2, "repeated": (repeated,) * 2}
        found = [f"{name} is {account[name]} instead of {least} to {most}"
                 for name, (least, most) in bounds.items() if not least <= account[name] <= most]
        if sum(account[name] for name in CLASSES) != len(allowed):
            found.append("the classes do not add up")

        write_wait, delay = self.longest_write_wait(), self.longest_delay()
        start, end = verdict["account"].get("longest_write_outage", {}).get("span_ms", (0, 0))
        if write_wait > (end - start) * 1e6 + 2 * SECOND:
            found.append(f"a send waited for {write_wait / SECOND:.1f} s")
        if delay > account["longest_delay_ms"] * 1e6 + SECOND:
            found.append(f"a record waited for {delay / SECOND:.1f} s")

        harms_records = account["lost"] or account["skipped"] or repeated
        harms_service = (account["pending"] or account["unchecked"] or len(self.sent) > len(allowed)
                         or write_wait > FAILOVER or delay > 2 * FAILOVER)
        if (harms_records and headline.startswith(("PASSED", "NO DATA LOST"))
                or harms_service and headline.startswith("PASSED")):
            found.append(f"the headline is too good: {headline}")
        return found
