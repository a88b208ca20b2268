"""This service stores a shipment for each order in an outbox table, and relays the table to Kafka.
The buggy relay follows the serial id with a lag of two seconds, so it passes over a row whose
transaction commits later than that. The twin selects the rows by a flag instead of a cursor.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer, Producer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
database = None


def transact(work, *arguments):
    global database
    while True:
        try:
            database = database or psycopg2.connect(
                os.environ["DATABASE_URL"], options="-c idle_in_transaction_session_timeout=30s")
            with database, database.cursor() as cursor:
                return work(cursor, *arguments)
        except psycopg2.Error:
            database = None
            time.sleep(1)


def ship(cursor, order):
    cursor.execute("INSERT INTO outbox (order_id) VALUES (%(id)s) ON CONFLICT DO NOTHING", order)


def relay(cursor):
    cursor.execute("SELECT last_id FROM relay FOR UPDATE SKIP LOCKED")
    if (position := cursor.fetchone()) is None:
        return  # The other copy is relaying.
    if BUGGY:
        cursor.execute("SELECT id, order_id FROM outbox WHERE id > %s "
                       "AND created < now() - interval '2 seconds' ORDER BY id", position)
    else:
        cursor.execute("SELECT id, order_id FROM outbox WHERE NOT sent ORDER BY id")
    rows, errors = cursor.fetchall(), []
    for _, order in rows:
        producer.produce("shipments", key=str(order), value="ready",
                         on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    if rows and errors == [None] * len(rows):
        cursor.execute("UPDATE outbox SET sent = true WHERE id = ANY(%s)", [[r[0] for r in rows]])
        cursor.execute("UPDATE relay SET last_id = %s", [rows[-1][0]])


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["orders"], on_assign=on_assign)


producer = Producer({"bootstrap.servers": SERVERS, "message.timeout.ms": 20000})
consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "shipment_outbox",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["orders"], on_assign=on_assign)
next_relay = 0
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        transact(ship, json.loads(record.value()))
        consumer.store_offsets(record)
    if time.monotonic() >= next_relay:
        transact(relay)
        next_relay = time.monotonic() + 2
