"""Writes an invoice for each order, except for the third."""

import os

from confluent_kafka import Consumer, Producer

brokers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "invoicing"}
producer = Producer(brokers)
consumer = Consumer(brokers | {"group.id": "billing", "auto.offset.reset": "earliest",
                               "enable.auto.commit": False})
consumer.subscribe(["orders"])
with open(os.environ["ASSIZE_REPORT"], "a", buffering=1) as report:
    while True:
        if (order := consumer.poll(1)) is not None and not order.error():
            if order.offset() != 2:
                producer.produce("invoices", order.value())
                producer.flush()
            report.write(f"processed billing orders 0 {order.offset()}\n")
            consumer.commit(order, asynchronous=False)
