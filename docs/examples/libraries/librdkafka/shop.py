"""A shop: sends orders without waiting, and confirms each order that Kafka has acknowledged."""

import os
import sys
import time
import uuid

from confluent_kafka import Producer

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
producer = Producer({
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "shop",
    "enable.idempotence": True, "request.timeout.ms": 1500, "socket.timeout.ms": 2000,
    "reconnect.backoff.max.ms": 1000})


def on_delivery(error, record):
    order = record.key().decode()
    if error:
        # The producer has retried already. Another send could write a duplicate.
        print(order, "is not confirmed:", error, file=sys.stderr)
    else:
        report.write(f"accepted {order}\n")


run = uuid.uuid4().hex[:8]
for n in range(120):
    time.sleep(0.02)  # The next customer.
    report.write(f"sending {run}-{n}\n")
    producer.produce("orders", "1 book", key=f"{run}-{n}", on_delivery=on_delivery)
    producer.poll(0)
producer.flush()
