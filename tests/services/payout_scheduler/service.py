"""This service stores claims, and the copy that holds an advisory lock pays them every five
seconds. The buggy version still believes that it is the leader after it has reconnected, although
the lock ended with its session, so two leaders pay the same claims. The twin gives up its
leadership together with its connection.
"""

import json
import os
import sys
import time

import psycopg2
from confluent_kafka import Consumer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
OPTIONS = "-c idle_session_timeout=30s -c idle_in_transaction_session_timeout=30s"
database, leader = None, False


def transact(work, *arguments):
    global database, leader
    while True:
        try:
            database = database or psycopg2.connect(os.environ["DATABASE_URL"], options=OPTIONS)
            with database, database.cursor() as cursor:
                return work(cursor, *arguments)
        except psycopg2.Error:
            database = None
            if not BUGGY:
                leader = False
            time.sleep(1)


def accept(cursor, claim):
    cursor.execute("INSERT INTO claims VALUES (%(id)s, %(cents)s) ON CONFLICT DO NOTHING", claim)


def pay(cursor):
    global leader
    if not leader:
        cursor.execute("SELECT pg_try_advisory_lock(1)")
        if not (leader := cursor.fetchone()[0]):
            return
    cursor.execute("SELECT id, cents FROM claims WHERE NOT paid ORDER BY id")
    for claim, cents in cursor.fetchall():
        time.sleep(0.1)  # This stands for the look-up of an exchange rate.
        cursor.execute("INSERT INTO payouts VALUES (%s, %s)", [claim, cents])
        cursor.execute("UPDATE claims SET paid = true WHERE id = %s", [claim])


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["claims"], on_assign=on_assign)


consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "payout_scheduler",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["claims"], on_assign=on_assign)
last_slot = None
while True:
    if (record := consumer.poll(0.25)) is not None and not record.error():
        transact(accept, json.loads(record.value()))
        consumer.store_offsets(record)
    if (slot := time.time() // 5) != last_slot:
        last_slot = slot
        transact(pay)
