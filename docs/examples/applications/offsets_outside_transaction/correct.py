"""Invoicing: reads orders, and writes an invoice for each, in transactions."""

import json
import os
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

NAME = "invoicing-" + os.environ["ASSIZE_COPY"]
# Shorter than the producer's socket.timeout.ms, so that it never repeats an EndTxn that is still on
# its way. Without transaction.version=2 in the client, the first could end a later transaction.
TIMEOUT = 3

common = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "invoicing",
          "socket.connection.setup.timeout.ms": 2000, "reconnect.backoff.max.ms": 500,
          "topic.metadata.refresh.interval.ms": 5000, "log_level": 2}
producer = Producer({**common, "transactional.id": NAME, "transaction.timeout.ms": 6000,
                     "socket.timeout.ms": 6000})
consumer = Consumer({
    **common, "group.id": "invoicing", "group.instance.id": NAME,
    "enable.auto.commit": False, "auto.offset.reset": "earliest",
    "session.timeout.ms": 3000, "heartbeat.interval.ms": 300, "max.poll.interval.ms": 6000,
    "socket.timeout.ms": 2000, "fetch.wait.max.ms": 100})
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


def write_invoices():
    producer.begin_transaction()
    for record in orders:
        order = json.loads(record.value())
        invoice = {"order": order["id"], "amount": order["amount"]}
        producer.produce("invoices", json.dumps(invoice), key=str(order["id"]))
    ends = {order.partition(): order.offset() + 1 for order in orders}
    offsets = [TopicPartition("orders", *end) for end in ends.items()]
    producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), TIMEOUT)
    producer.commit_transaction(TIMEOUT)


try:
    producer.list_topics("invoices", TIMEOUT)
    producer.init_transactions(TIMEOUT)
    subscribe()
    while True:
        poll_orders()
        if orders:
            write_invoices()
except KafkaException as error:
    # One remedy for retriable, abortable and fatal errors: init_transactions() completes or aborts
    # the last transaction, and a new consumer begins at the committed offsets.
    print(NAME, "starts again:", error, file=sys.stderr)
    os.execv(sys.executable, [sys.executable, *sys.argv])
