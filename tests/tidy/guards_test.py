#!/usr/bin/env python3
"""Checks docs/internals/guards.tsv against the protocols and the list of invariants.

Each field that carries an epoch, a generation or a position needs a row. Kafka's fields come from
the tables in model/wire/schema, and ZooKeeper's from the structs of its messages.
"""

import csv
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GUARD = re.compile(r"epoch|generation|offset|position|version|sequence|watermark|zxid", re.I)
# Data that travels inside requests, in fields that the tables describe as bytes.
EMBEDDED = {"ConsumerProtocolSubscription", "ConsumerProtocolAssignment", "EndTxnMarker"}
STRUCTS = ["model/zookeeper/protocol.h", "model/zookeeper/jute.h", "model/zookeeper/zab/packet.h"]
# The header of a record batch has no table.
RECORD_BATCH = {("RecordBatch", field) for field in
                ("BaseOffset", "PartitionLeaderEpoch", "ProducerEpoch", "BaseSequence")}


def text_of(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def rows_of(path: str) -> list[dict[str, str]]:
    lines = [line for line in text_of(path).splitlines() if line and not line.startswith("#")]
    return list(csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE))


def guard_fields() -> set[tuple[str, str]]:
    unused = re.search(r"list_generated\(\s+unused([^)]*)\)", text_of("model/wire/Messages.cmake"))
    used = {row["message"] for row in rows_of("model/wire/schema/messages.tsv")
            if row["kind"] in ("request", "response") and row["unit"] not in unused[1].split()}
    fields = {(row["message"], row["path"]) for row in rows_of("model/wire/schema/fields.tsv")
              if row["message"] in used | EMBEDDED and "int" in row["type"]
              and GUARD.search(row["path"].rpartition(".")[2])}
    for path in STRUCTS:
        for name, body in re.findall(r"^struct (\w+) \{(.*?)^\};", text_of(path), re.M | re.S):
            members = re.findall(r"^    (std::int\d+_t|Zxid|Epoch) (\w+)\b(?!\()", body, re.M)
            fields |= {(f"zookeeper.{name}", member) for kind, member in members
                       if GUARD.search(kind + member)}
    return fields | RECORD_BATCH


def problems(rows: list[dict[str, str]], fields: set[tuple[str, str]]) -> list[str]:
    page = text_of("docs/internals/invariants.md")
    known = set(re.findall(r"^\| `(\w+)` \| [A-Z]\d+ \|", page, re.M))
    listed = [(row["message"], row["field"]) for row in rows]
    found = [f"{' '.join(field)} has no row" for field in sorted(fields - set(listed))]
    for row, field in zip(rows, listed):
        name = " ".join(field)
        if field not in fields or listed.count(field) > 1:
            found.append(f"{name} is no such field, or has two rows")
        if not (row["explanation"] or "").endswith("."):
            found.append(f"{name} needs a sentence")
        found += [f"{name} names {invariant}, which does not exist"
                  for invariant in row["invariants"].split(" ") if invariant not in known | {"-"}]
    return found


class Guards(unittest.TestCase):
    def setUp(self):
        self.maxDiff = None
        self.rows = rows_of("docs/internals/guards.tsv")
        self.fields = guard_fields()

    def test_each_field_has_an_invariant_or_a_reason(self):
        self.assertEqual(problems(self.rows, self.fields), [])

    def test_a_new_field_is_found(self):
        self.assertEqual(problems(self.rows, self.fields | {("PingRequest", "Epoch")}),
                         ["PingRequest Epoch has no row"])

    def test_an_unknown_invariant_is_found(self):
        self.rows[0]["invariants"] = "all_is_well"
        self.assertIn("names all_is_well, which does not exist", *problems(self.rows, self.fields))

    def test_the_list_of_invariants_has_those_of_the_white_box(self):
        table = text_of("checkers/invariants/invariant_table.cpp")
        page = text_of("docs/internals/invariants.md")
        for name, short in re.findall(r'\{k(\w+), "([A-Z]\d+)"', table):
            row = "| `" + re.sub(r"\B(?=[A-Z])", "_", name).lower() + f"` | {short} |"
            self.assertTrue(row in page, row)


if __name__ == "__main__":
    unittest.main()
