"""Draws well-formed requests with extreme values, from the tables of the protocol."""

import csv
import random
from pathlib import Path

from own_client import batch, request, uvarint

SCHEMA = Path(__file__).resolve().parents[3] / "model/wire/schema"
TEXTS = [b"orders"] * 8 + [b"", b"g", b"g", b"1", b"consumer", b"retention.ms", b"\xff\0\"<",
                           b"x" * 32767]
# Brokers send these to each other. Without ACLs they can damage a real Kafka, too.
OF_BROKERS = {"WriteTxnMarkers", "UnregisterBroker"}


def table(name: str) -> list[dict]:
    return list(csv.DictReader((SCHEMA / name).read_text().splitlines(), delimiter="\t"))


def versions(text: str) -> range:
    if not text[:1].isdigit():
        return range(0)
    ends = text.rstrip("u").replace("+", "-99").split("-")
    return range(int(ends[0]), int(ends[-1]) + 1)


APIS = [api for api in table("apis.tsv") if versions(api["offered"])
        and "broker" in api["listeners"] and api["name"] not in OF_BROKERS]
FIELDS = {}  # By message and path of the struct.
for row in table("fields.tsv"):
    FIELDS.setdefault((row["message"], row["path"].rpartition(".")[0]), []).append(row)


class OddRequest:
    def __init__(self, draw: random.Random):
        self.draw = draw
        api = draw.choice(APIS)
        self.name = api["name"] + "Request"
        self.version = draw.choice(versions(api["offered"]))
        self.flexible = self.version in versions(api["flexible"])
        self.frame = request(int(api["key"]), self.version, bytes(self.flexible) + self.struct(""),
                             draw.choice(TEXTS))

    def struct(self, path: str) -> bytes:
        fields = [each for each in FIELDS.get((self.name, path), [])
                  if self.version in versions(each["versions"]) and not each["tag"]]
        return b"".join(self.value(each["type"], each) for each in fields) + bytes(self.flexible)

    def length(self, count: int, width: int) -> bytes:
        if self.flexible:
            return uvarint(count + 1)
        return count.to_bytes(width, signed=True)

    def value(self, kind: str, field: dict) -> bytes:
        nullable = kind == field["type"] and self.version in versions(field["nullable"])
        width = 2 if kind == "string" else 4
        if kind == "struct":
            return b"\1" * nullable + self.struct(field["path"])
        if nullable and self.draw.random() < 0.4:
            return self.length(-1, width)
        if kind.startswith("[]"):
            count = self.draw.choice([0, 1, 1, 2])
            items = [self.value(kind[2:], field) for _ in range(count)]
            return self.length(count, width) + b"".join(items)
        if kind in ("string", "bytes", "records"):
            data = batch(b"x") if kind == "records" else self.draw.choice(TEXTS)
            return self.length(len(data), width) + data
        if kind == "bool":
            return self.draw.choice([b"\0", b"\1"])
        size = 16 if kind == "uuid" else int(kind.lstrip("uintfloa")) // 8
        top = 1 << size * 8 - 1
        number = self.draw.choice([0, 0, 0, 1, 1, 2, 4, -1, -1, -2, 20001 % top, top - 1, -top])
        if field["path"] == "ReplicaId":
            number = -1
        return number.to_bytes(size, signed=True)
