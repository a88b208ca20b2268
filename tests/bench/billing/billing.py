"""Commits each order before it bills it. The argument is session.timeout.ms."""

import os
import sys
import time

from confluent_kafka import Consumer

consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "group.id": "billing", "enable.auto.commit": False,
                     "auto.offset.reset": "earliest", "session.timeout.ms": int(sys.argv[1])})
consumer.subscribe(["orders"])
with open(os.environ["ASSIZE_REPORT"], "a", buffering=1) as report:
    while True:
        order = consumer.poll(1)
        if order is None or order.error():
            continue
        consumer.commit(asynchronous=False)
        time.sleep(0.1)
        report.write(f"processed billing orders {order.partition()} {order.offset()}\n")
        print("billed", order.offset(), "at", time.time_ns())
