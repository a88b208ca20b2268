#!/usr/bin/python3
"""Repeats the runs of a sweep of docs/examples/saturated.toml on a real Kafka of three nodes.

    real_sweep.py HOSTS out/sweep-saturated/sweep.json

Prints the figures of both as a table for docs/findings/measurements.md.
Follows the settings of each run's
command that are keys of the producer, its rate, or the number of partitions. It is a measurement,
not a test: a run sends for a second, and then waits until up to 8 000 records are acknowledged.
"""

import json
import re
import statistics
import sys
import time
import uuid
from pathlib import Path

from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic

SECONDS, VALUE = 1, b"." * 1000  # As in the scenario.
# The scenario's keys. Without the first four, librdkafka has other defaults than Kafka's producer.
DEFAULTS = {"batch.size": 16384, "max.in.flight.requests.per.connection": 5,
            "queue.buffering.max.kbytes": 8192, "socket.nagle.disable": True,
            "enable.idempotence": False}


def measure(hosts: str, settings: dict) -> tuple:
    """Returns the records in a second, and the median latency of sends in ms."""
    admin, topic = AdminClient({"bootstrap.servers": hosts}), f"sweep-{uuid.uuid4()}"
    partitions = int(settings.pop("topic.0.partitions", 1))
    rate = int(settings.pop("producer.0.rate", 10**9))
    admin.create_topics([NewTopic(topic, partitions, 3)])[topic].result(60)
    config = {key.removeprefix("producer.0.config."): value for key, value in settings.items()}
    reports = []
    producer = Producer({**DEFAULTS, **config, "bootstrap.servers": hosts, "on_delivery":
                         lambda error, record: reports.append(error or record.latency())})
    for partition in range(partitions):  # Waits for leaders and connections.
        producer.produce(topic, VALUE, partition=partition)
    producer.flush(60)
    reports.clear()

    begin, sent = time.perf_counter(), 0
    while (elapsed := time.perf_counter() - begin) < SECONDS:
        if sent <= elapsed * rate and len(producer) < 8000:
            producer.produce(topic, VALUE, partition=sent % partitions)
            sent += 1
        else:
            producer.poll(0.001)
    if producer.flush(120) > 0 or not all(isinstance(each, float) for each in reports):
        sys.exit(f"sends failed with {config}")
    records_per_s = sent / (time.perf_counter() - begin)
    admin.delete_topics([topic])[topic].result(60)
    return records_per_s, statistics.median(reports) * 1e3


def main(hosts: str, path: str):
    sweep = json.loads(Path(path).read_text(encoding="utf-8"))
    headings = [*sweep["keys"], "acked/s", "real", "ack 50%, ms", "real"]
    print("|", " | ".join(headings), "|\n|" + "---:|" * len(headings))
    measure(hosts, {})  # The JVMs compile their code.
    for run in sweep["runs"]:
        rate, latency = measure(hosts, dict(re.findall(r"--set (\S+)=(\S+)", run["reproduce"])))
        print("|", " | ".join(run["values"]), f"| {run['acknowledged_per_s']:.0f} | {rate:.0f} | "
              f"{run['send_median_ms']:.1f} | {latency:.1f} |", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) == 3 else sys.exit(__doc__)
