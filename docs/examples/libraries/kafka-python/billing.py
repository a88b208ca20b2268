"""Billing: processes orders, and then commits their offsets."""

import contextlib
import os
import sys

from kafka import KafkaConsumer
from kafka.errors import CommitFailedError, RebalanceInProgressError

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
consumer = KafkaConsumer(
    "orders", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","),
    client_id="billing", group_id="billing", enable_auto_commit=False,
    auto_offset_reset="earliest", max_poll_records=10,
    session_timeout_ms=3000, heartbeat_interval_ms=300, max_poll_interval_ms=6000,
    request_timeout_ms=8000, reconnect_backoff_max_ms=1000)

with contextlib.closing(consumer):
    while True:
        batches = consumer.poll(timeout_ms=1000)
        if not batches:
            continue
        for orders in batches.values():
            for order in orders:
                report.write(f"processed billing orders {order.partition} {order.offset}\n")
        try:
            consumer.commit()
        except (CommitFailedError, RebalanceInProgressError) as error:
            print("The next owner repeats these orders:", error, file=sys.stderr)
