#!/usr/bin/python3
"""Counts the missing and the repeated orders of a session of these examples, without its verdict.

    count.py RUN       RUN is the folder of a session, also one that a hunt has kept

It compares the ledgers of the program with the keys that a consumer got from the output topic.
Needs python3-zstandard.
"""

import collections
import io
import json
import sys
import tomllib
from pathlib import Path

import zstandard


def keys_read(run: Path, reader: str, topic: str) -> list[str]:
    keys = {}
    with open(run / "trace.jsonl.zst", "rb") as packed:
        trace = zstandard.ZstdDecompressor().stream_reader(packed, read_across_frames=True)
        for event in (json.loads(line) for line in io.TextIOWrapper(trace, "utf-8")
                      if '"kind":"record_delivered"' in line):
            record = event["fact"]
            if event["process"] == reader and record["partition"].rpartition("-")[0] == topic:
                keys[record["partition"], record["offset"]] = record["key"]
    return list(keys.values())


def count(run: Path) -> dict[str, int]:
    plan = tomllib.loads((run / "plan.toml").read_text())
    delivery = plan["app"]["delivery"][0]
    if "from" in delivery:
        orders = [str(number) for number in range(len(plan["producer"][0]["sends"]))]
    else:
        orders = (run / "app/accepted.txt").read_text().split()
    if "group" in delivery:
        results = (run / "app/billed.txt").read_text().split()
    else:
        # reader-1 reads all partitions at the end of a session, but also aborted transactions.
        reader = "consumer-1" if "consumer" in plan else "reader-1"
        results = keys_read(run, reader, delivery["to"])
    times = collections.Counter(results)
    return {"orders": len(orders),
            "missing": sum(times[order] == 0 for order in orders),
            "repeated": sum(times[order] > 1 for order in orders)}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print("{missing} missing, {repeated} repeated of {orders}".format(**count(Path(sys.argv[1]))))
