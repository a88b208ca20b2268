"""This service keeps the latest price of each product in PostgreSQL. The buggy version overwrites
the row unconditionally, so a copy that wakes up after losing its partition replaces a newer price
with an old one. The twin writes a price only if its version is higher than the stored one.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
UPSERT = ("INSERT INTO prices VALUES (%(product)s, %(cents)s, %(version)s) ON CONFLICT (product) "
          "DO UPDATE SET cents = excluded.cents, version = excluded.version")
if not BUGGY:
    UPSERT += " WHERE prices.version < excluded.version"
database = None


def execute(sql, values):
    """Runs one statement as its own transaction, and repeats it until it succeeds."""
    global database
    while True:
        try:
            database = database or psycopg2.connect(os.environ["DATABASE_URL"])
            database.autocommit = True
            cursor = database.cursor()
            cursor.execute(sql, values)
            return cursor
        except psycopg2.Error:
            database = None
            time.sleep(1)


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["prices"], on_assign=on_assign)


consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "price_catalog",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["prices"], on_assign=on_assign)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        execute(UPSERT, json.loads(record.value()))
        consumer.store_offsets(record)
