"""This program books each transfer as a debit and a credit in one transaction.

The buggy version reconnects before each statement if the connection is gone. The server has then
rolled back the earlier statements, and only the rest of the transaction is committed. The twin
repeats the whole transaction.
"""

import json
import os
import time
from contextlib import suppress

import pymysql
from confluent_kafka import Consumer, KafkaException

BUG = os.environ.get("SYSTEM_BUG") == "1"


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["transfers"], on_assign=on_assign)


def connect() -> pymysql.Connection:
    return pymysql.connect(host=os.environ["DB_HOST"], port=int(os.environ["DB_PORT"]),
                           user="root", database="app", read_timeout=20)


def book(transfer: dict[str, int]) -> None:
    while True:
        try:
            with connect() as database:
                for table in ("debits", "credits"):
                    if BUG:
                        database.ping(reconnect=True)
                    database.cursor().execute(
                        f"INSERT IGNORE INTO {table} VALUES (%(id)s, %(amount)s)", transfer)
                database.commit()
                return
        except (pymysql.Error, OSError):
            time.sleep(1)


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "ledger", "group.id": "ledger",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        book(json.loads(record.value()))
        with suppress(KafkaException):  # If the partition was revoked, the record comes again.
            consumer.store_offsets(record)
