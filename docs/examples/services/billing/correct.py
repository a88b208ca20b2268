"""Billing: reads orders, and stores a bill for each of them in PostgreSQL."""

import json
import os
import time

import psycopg2
from confluent_kafka import Consumer

database = None


def bill(cursor, order):
    cursor.execute("INSERT INTO billed VALUES (%(id)s) ON CONFLICT DO NOTHING", order)
    if cursor.rowcount == 0:
        return  # An earlier attempt has billed this order.
    cursor.execute("INSERT INTO bills VALUES (%(id)s, %(amount)s)", order)


def store(order):
    global database
    while True:
        try:
            database = database or psycopg2.connect(os.environ["DATABASE_URL"])
            with database, database.cursor() as cursor:  # This is one transaction.
                return bill(cursor, order)
        except (psycopg2.OperationalError, psycopg2.InterfaceError):
            database = None
            time.sleep(1)


def on_assign(consumer, partitions):
    # librdkafka assigns nothing if the topic's metadata had an error, and does not try again.
    if not partitions:
        consumer.unsubscribe()
        consumer.subscribe(["orders"], on_assign=on_assign)


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "billing", "group.id": "billing",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["orders"], on_assign=on_assign)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        store(json.loads(record.value()))
        consumer.store_offsets(record)  # Only now may the offset be committed.
