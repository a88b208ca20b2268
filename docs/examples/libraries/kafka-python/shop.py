"""A shop: sends orders without waiting, and confirms each order that Kafka has acknowledged."""

import os
import sys
import time
import uuid

from kafka import KafkaProducer

report = open(os.environ["ASSIZE_REPORT"], "ab", buffering=0)  # Two threads write to this file.
producer = KafkaProducer(
    bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(","), client_id="shop",
    enable_idempotence=True, request_timeout_ms=2000, reconnect_backoff_max_ms=1000)


def confirm(order, _metadata):
    report.write(f"accepted {order}\n".encode())


def give_up(order, error):
    # The producer has retried already. Another send could write a duplicate.
    print(order, "is not confirmed:", error, file=sys.stderr)


run = uuid.uuid4().hex[:8]
for n in range(120):
    time.sleep(0.02)  # The next customer.
    order = f"{run}-{n}"
    report.write(f"sending {order}\n".encode())
    sent = producer.send("orders", b"1 book", key=order.encode())
    sent.add_callback(confirm, order).add_errback(give_up, order)
producer.flush()
producer.close()
