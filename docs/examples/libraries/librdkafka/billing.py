"""Billing: processes an order, and then stores its offset for the next automatic commit."""

import contextlib
import os
import sys

from confluent_kafka import Consumer, KafkaError, KafkaException

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
consumer = Consumer({
    "bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "billing",
    "group.id": "billing", "auto.offset.reset": "earliest",
    "enable.auto.offset.store": False, "auto.commit.interval.ms": 300,
    "session.timeout.ms": 3000, "heartbeat.interval.ms": 300, "max.poll.interval.ms": 6000,
    "socket.timeout.ms": 2000, "reconnect.backoff.max.ms": 1000})

with contextlib.closing(consumer):
    consumer.subscribe(["orders"])
    while True:
        order = consumer.poll(1)
        if order is None:
            continue
        if error := order.error():
            # After an unknown error of OffsetFetch, the consumer would not read its partitions.
            if error.fatal() or error.code() == KafkaError.UNKNOWN:
                raise KafkaException(error)
            print("The consumer recovers from", error, file=sys.stderr)
            continue
        report.write(f"processed billing orders {order.partition()} {order.offset()}\n")
        try:
            consumer.store_offsets(order)
        except KafkaException as failure:
            if failure.args[0].code() != KafkaError._STATE:
                raise
            print("The next owner repeats this order:", failure, file=sys.stderr)
