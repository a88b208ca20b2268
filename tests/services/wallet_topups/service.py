"""This service credits top-ups to wallets, and stores its position in the same transaction. The
buggy version checks the position only once, outside of the retried transaction, so it credits a
top-up again if the response to COMMIT is lost. The twin checks the position in each attempt.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer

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


def is_new(cursor, record):
    cursor.execute("SELECT next FROM positions WHERE part = %s FOR UPDATE", [record.partition()])
    return record.offset() >= cursor.fetchone()[0]


def credit(cursor, record):
    if not BUGGY and not is_new(cursor, record):
        return
    cursor.execute("INSERT INTO wallets VALUES (%(owner)s, %(cents)s) ON CONFLICT (owner) "
                   "DO UPDATE SET cents = wallets.cents + excluded.cents",
                   json.loads(record.value()))
    cursor.execute("UPDATE positions SET next = %s WHERE part = %s",
                   [record.offset() + 1, record.partition()])


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["topups"], on_assign=on_assign)


consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "wallet_topups",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["topups"], on_assign=on_assign)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        if transact(is_new, record):
            transact(credit, record)
        consumer.store_offsets(record)
