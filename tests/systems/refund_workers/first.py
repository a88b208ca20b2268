"""This program stores a refund job for each returned parcel."""

import json
import os
import time
from contextlib import suppress

import pymysql
from confluent_kafka import Consumer, KafkaException


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["returns"], on_assign=on_assign)


def connect() -> pymysql.Connection:
    return pymysql.connect(host=os.environ["DB_HOST"], port=int(os.environ["DB_PORT"]),
                           user="root", database="app", read_timeout=20)


def enqueue(parcel: dict[str, int]) -> None:
    while True:
        try:
            with connect() as database:
                database.cursor().execute("INSERT IGNORE INTO jobs (id) VALUES (%(id)s)", parcel)
                database.commit()
                return
        except (pymysql.Error, OSError):
            time.sleep(1)


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "first", "group.id": "first",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        enqueue(json.loads(record.value()))
        with suppress(KafkaException):  # If the partition was revoked, the record comes again.
            consumer.store_offsets(record)
