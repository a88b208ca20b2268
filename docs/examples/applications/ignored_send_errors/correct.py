"""A shop: writes each order to Kafka, and answers its customer within about a second."""

import contextlib
import os
import time
import uuid

from confluent_kafka import KafkaException, Producer

ledger = open(os.environ["ASSIZE_APP_DIR"] + "/accepted.txt", "a", buffering=1)
report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
producer = Producer({
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "shop",
    "enable.idempotence": True, "delivery.timeout.ms": 1000, "linger.ms": 0,
    "socket.timeout.ms": 2000, "socket.connection.setup.timeout.ms": 2000,
    "reconnect.backoff.max.ms": 500, "topic.metadata.refresh.interval.ms": 5000, "log_level": 2})


def confirm(order):
    """Tells the customer that the order is safe."""
    ledger.write(f"{order}\n")
    report.write(f"accepted {order}\n")


def take(order):
    errors = []
    producer.produce("orders", "1 book", key=order,
                     on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if errors == [None]:
        confirm(order)


with contextlib.suppress(KafkaException):
    producer.list_topics("orders", 2)  # Connects before the first customer comes.
for _ in range(50):
    time.sleep(0.03)  # The next customer.
    take(uuid.uuid4().hex[:12])
