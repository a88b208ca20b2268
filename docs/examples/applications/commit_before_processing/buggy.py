"""Billing: reads orders, and writes a line for each into its ledger."""

import json
import os
import sys
import time

from confluent_kafka import Consumer, KafkaException, TopicPartition

ledger = open(os.environ["ASSIZE_APP_DIR"] + "/billed.txt", "a", buffering=1)
report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
consumer = Consumer({
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "billing",
    "group.id": "billing", "group.instance.id": "billing-" + os.environ["ASSIZE_COPY"],
    "enable.auto.commit": False, "auto.offset.reset": "earliest",
    "session.timeout.ms": 3000, "heartbeat.interval.ms": 300, "max.poll.interval.ms": 6000,
    "socket.timeout.ms": 2000, "socket.connection.setup.timeout.ms": 2000,
    "reconnect.backoff.max.ms": 500, "topic.metadata.refresh.interval.ms": 5000,
    "fetch.wait.max.ms": 100, "log_level": 2})
orders = []


def subscribe():
    consumer.subscribe(["orders"], on_assign=assigned, on_revoke=lambda *_: orders.clear())


def assigned(_, partitions):
    # librdkafka assigns nothing if the topic's metadata had an error, and does not try again.
    if not partitions:
        consumer.unsubscribe()
        subscribe()


def poll_orders():
    orders.clear()
    while len(orders) < 10 and (record := consumer.poll(0.1)) is not None:
        if record.error():
            raise KafkaException(record.error())
        orders.append(record)


def bill():
    for order in orders:
        time.sleep(0.002)  # The work.
        ledger.write(f"{json.loads(order.value())['id']}\n")
        report.write(f"processed billing orders {order.partition()} {order.offset()}\n")


def commit():
    ends = {order.partition(): order.offset() + 1 for order in orders}
    consumer.commit(offsets=[TopicPartition("orders", *end) for end in ends.items()],
                    asynchronous=False)


try:
    subscribe()
    while True:
        poll_orders()
        if orders:
            commit()  # The bug: after a crash here, the orders are never read again.
            bill()
except KafkaException as error:
    print("billing starts again from its committed offsets:", error, file=sys.stderr)
    os.execv(sys.executable, [sys.executable, *sys.argv])
