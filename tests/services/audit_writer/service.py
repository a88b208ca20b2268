"""This service hands events to a thread that writes them to an audit table. In the buggy version, a
broken database connection kills only that thread, so the process stays alive and never writes
again. The twin ends the whole process when the thread fails, and is restarted.
"""

import json
import os
import queue
import sys
import threading
import time

import psycopg2
from confluent_kafka import Consumer, KafkaException

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
work = queue.Queue(maxsize=10)


def connect():
    while True:
        try:
            return psycopg2.connect(os.environ["DATABASE_URL"])
        except psycopg2.OperationalError:
            time.sleep(1)


def write():
    database = connect()
    database.autocommit = True
    while True:
        record = work.get()
        with database.cursor() as cursor:
            cursor.execute("INSERT INTO audit VALUES (%(id)s, %(action)s) ON CONFLICT DO NOTHING",
                           json.loads(record.value()))
        try:
            consumer.store_offsets(record)
        except KafkaException:
            pass  # The partition was revoked, so the event will be read again.


def die(failure):
    print("The writer has failed:", failure.exc_value, file=sys.stderr, flush=True)
    os._exit(1)


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["events"], on_assign=on_assign)


if not BUGGY:
    threading.excepthook = die
consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "audit_writer",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["events"], on_assign=on_assign)
threading.Thread(target=write, daemon=True).start()
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        work.put(record)
