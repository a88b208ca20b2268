"""A session in which a real client deletes its records in each way that Kafka offers."""

import json
import struct
import subprocess
import time
import unittest
from pathlib import Path

from own_client import DELETE_TOPICS, PRODUCE, Client, batch, request, sized, text

LIST_OFFSETS, CREATE_TOPICS, DELETE_RECORDS, ALTER_CONFIGS = 2, 19, 21, 33
CLUSTER = """
cluster = { brokers = 1, roles = "combined", config = { "log.initial.task.delay.ms" = 0, \
"log.retention.check.interval.ms" = 200 } }
phases = { warm_up = "0s", faults = "1h" }
"""
ONE, TIMEOUT = struct.pack(">i", 1), struct.pack(">i", 30000)


def settings(values: dict[bytes, bytes]) -> bytes:
    return struct.pack(">i", len(values)) + b"".join(text(k) + text(v) for k, v in values.items())


def ask_partition(client: Client, topic: bytes, api: int, version: int, parts: list) -> bytes:
    """Returns the result for partition 0. `parts` come before, in and after the list of topics."""
    named = ONE + text(topic) + ONE + bytes(4)
    response = client.ask(request(api, version, parts[0] + named + parts[1] + parts[2]))
    return response[response.index(named) + len(named):]


def create_and_fill(client: Client, topic: bytes, values: dict[bytes, bytes]):
    shape = struct.pack(">ihi", 1, 1, 0)
    client.ask(request(CREATE_TOPICS, 2,
                       ONE + text(topic) + shape + settings(values) + TIMEOUT + b"\0"))
    parts = [struct.pack(">hh", -1, -1) + TIMEOUT, sized(batch(topic, b"b", b"c")), b""]
    while ask_partition(client, topic, PRODUCE, 3, parts)[:2] != bytes(2):
        time.sleep(0.05)


def wait_until_empty(client: Client, topic: bytes):
    parts = [struct.pack(">i", -1), struct.pack(">q", -2), b""]
    while struct.unpack(">hqq", ask_partition(client, topic, LIST_OFFSETS, 1, parts))[2] < 3:
        time.sleep(0.05)


def delete_in_each_way(test: unittest.TestCase, program: Path, scenario: Path, *options) -> dict:
    """Returns the verdict, which must be a pass. Three topics are emptied, and one is deleted."""
    server = test.enterContext(subprocess.Popen(
        [program, "serve", scenario, "--json", "--port=0", "--out", scenario.parent, *options],
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True))
    test.addCleanup(server.kill)
    address = next(line for line in server.stderr if "KAFKA_BOOTSTRAP_SERVERS=" in line)
    with Client(int(address.rsplit(":", 1)[1])) as client:
        create_and_fill(client, b"created", {b"retention.ms": b"100"})
        for topic in b"altered", b"trimmed", b"removed":
            create_and_fill(client, topic, {})
        client.ask(request(ALTER_CONFIGS, 0, ONE + b"\2" + text(b"altered") +
                           settings({b"retention.bytes": b"0"}) + b"\0"))
        ask_partition(client, b"trimmed", DELETE_RECORDS, 0, [b"", struct.pack(">q", -1), TIMEOUT])
        for topic in b"created", b"altered", b"trimmed":
            wait_until_empty(client, topic)
        client.ask(request(DELETE_TOPICS, 1, ONE + text(b"removed") + TIMEOUT))
    server.terminate()
    output, errors = server.communicate()
    test.assertEqual(server.returncode, 0, output + errors)
    return json.loads(output)
