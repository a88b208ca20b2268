"""Stores a bill for each order in PostgreSQL, and publishes an invoice for each bill.

    billing.py [BUG]        without a bug, the program is correct
"""

import os
import sys

import psycopg2
from confluent_kafka import Consumer, Producer

BUG = sys.argv[1] if sys.argv[1:] else None
BROKERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "billing"}


def connect():
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    return connection, connection.cursor()


def store(orders: list[int]):
    if BUG == "drops_an_order":
        orders = [each for each in orders if each % 10 != 5]
    if BUG == "waits_for_its_own_lock" and max(orders) > 10:
        cursor.execute("LOCK bills")
        connect()[1].execute("LOCK bills")
    unless_billed = " WHERE NOT EXISTS (SELECT FROM bills WHERE id = %(id)s)"
    for order in orders:
        cursor.execute("INSERT INTO bills SELECT %(id)s"
                       + ("" if BUG == "bills_again" else unless_billed), {"id": order})
    database.commit()


def publish():
    cursor.execute("UPDATE bills SET is_sent = true WHERE NOT is_sent RETURNING id")
    producer.begin_transaction()
    for (bill,) in sorted(cursor.fetchall(), reverse=BUG == "sorts_backwards"):
        if BUG != "drops_an_invoice" or bill % 10 != 5:
            producer.produce("invoices", str(bill), partition=bill % 2)
    producer.commit_transaction()
    database.commit()


database, cursor = connect()
producer = Producer(BROKERS | {"transactional.id": "invoicing"})
producer.init_transactions()
consumer = Consumer(BROKERS | {
    "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False,
    "session.timeout.ms": 3000, "heartbeat.interval.ms": 500,
    "queued.min.messages": 1,  # An application that has fetched all its input may just be idle.
    "isolation.level": "read_uncommitted" if BUG == "reads_uncommitted" else "read_committed"})
consumer.subscribe(["orders"])
while True:
    if records := [each for each in consumer.consume(4, 0.5) if not each.error()]:
        store([int(each.value()) for each in records])
        publish()
        consumer.commit(asynchronous=False)
