"""This program stores an account for each signup. A trigger notifies the relay of the new row."""

import json
import os
import time
from contextlib import closing, suppress

import psycopg2
from confluent_kafka import Consumer, KafkaException


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["signups"], on_assign=on_assign)


def store(signup: dict[str, int]) -> None:
    while True:
        try:
            with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as database, database:
                database.cursor().execute(
                    "INSERT INTO accounts (id) VALUES (%(id)s) ON CONFLICT DO NOTHING", signup)
            return
        except psycopg2.Error:
            time.sleep(1)


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "first", "group.id": "first",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        store(json.loads(record.value()))
        with suppress(KafkaException):  # If the partition was revoked, the record comes again.
            consumer.store_offsets(record)
