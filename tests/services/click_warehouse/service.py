"""This service buffers clicks and loads them into PostgreSQL in batches. The buggy version lets the
client commit the offsets of clicks that are still only in the buffer, so a crash loses them. The
twin stores the offsets only after the batch has been written.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer, KafkaException

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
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
        consumer.subscribe(["clicks"], on_assign=on_assign)


def load(batch):
    ids = [json.loads(record.value())["id"] for record in batch]
    execute("INSERT INTO clicks SELECT unnest(%s) ON CONFLICT DO NOTHING", [ids])
    if not BUGGY:
        for record in batch:
            try:
                consumer.store_offsets(record)
            except KafkaException:
                pass  # The partition was revoked, so the click will be read again.


consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "click_warehouse",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": BUGGY})
consumer.subscribe(["clicks"], on_assign=on_assign)
batch, deadline = [], 0
while True:
    if (record := consumer.poll(0.5)) is not None and not record.error():
        if not batch:
            deadline = time.monotonic() + 3
        batch.append(record)
    if batch and (len(batch) >= 100 or time.monotonic() >= deadline):
        load(batch)
        batch = []
