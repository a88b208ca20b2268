"""A shop: writes the orders of each basket to Kafka, and confirms them together."""

import os
import time
import uuid

from confluent_kafka import Producer

ledger = open(os.environ["ASSIZE_APP_DIR"] + "/accepted.txt", "a", buffering=1)
report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
producer = Producer({
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "shop",
    "enable.idempotence": True, "delivery.timeout.ms": 0, "linger.ms": 50,
    "socket.timeout.ms": 2000, "socket.connection.setup.timeout.ms": 2000,
    "reconnect.backoff.max.ms": 500, "topic.metadata.refresh.interval.ms": 5000, "log_level": 2})


def confirm(basket):
    """Tells the customer that the orders are safe."""
    ledger.write("".join(f"{order}\n" for order in basket))
    report.write("".join(f"accepted {order}\n" for order in basket))


def take(basket):
    errors = []
    for order in basket:
        producer.produce("orders", "1 book", key=order,
                         on_delivery=lambda error, _: errors.append(error))
    producer.poll(0)  # The bug: the orders are only in the memory of the producer.
    if not any(errors):
        confirm(basket)


for _ in range(15):
    time.sleep(0.1)  # The next customer.
    take([uuid.uuid4().hex[:12] for _ in range(5)])
time.sleep(1)  # The shop closes when no customer has come for a second.
