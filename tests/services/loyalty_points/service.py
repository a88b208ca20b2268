"""This service adds up loyalty points, with a write-through cache of the totals in PostgreSQL. The
buggy version keeps the cache across rebalances, so a copy that gets a partition back continues from
a stale total and erases the points that the other copy has added. The twin clears the cache at each
assignment.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
database, cache = None, {}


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


def add(purchase, offset):
    member = purchase["member"]
    if member not in cache:
        found = execute("SELECT points, last_offset FROM totals WHERE member = %s", [member])
        cache[member] = found.fetchone() or (0, -1)
    points, last_offset = cache[member]
    if offset > last_offset:
        cache[member] = (points + purchase["points"], offset)
        execute("INSERT INTO totals VALUES (%s, %s, %s) ON CONFLICT (member) DO UPDATE "
                "SET points = excluded.points, last_offset = excluded.last_offset "
                "WHERE totals.last_offset < excluded.last_offset", [member, *cache[member]])


def on_assign(consumer, partitions):
    if not BUGGY:
        cache.clear()
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["purchases"], on_assign=on_assign)


consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "loyalty_points",
                     "client.id": "loyalty-" + os.environ.get("ASSIZE_COPY", "1"),
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["purchases"], on_assign=on_assign)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        add(json.loads(record.value()), record.offset())
        consumer.store_offsets(record)
