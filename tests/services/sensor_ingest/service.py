"""This service stores sensor readings in PostgreSQL, and sends malformed ones to a dead-letter
topic. The buggy version treats every reading that fails three times as malformed, so a database
outage discards valid readings. The twin rejects a reading only for an error in its data, and
otherwise keeps trying.
"""

import json
import os
import sys
import time

import psycopg2
from kafka import KafkaConsumer, KafkaProducer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
database = None


def insert(reading):
    global database
    if database is None or database.closed:
        database = psycopg2.connect(os.environ["DATABASE_URL"])
        database.autocommit = True
    with database.cursor() as cursor:
        cursor.execute("INSERT INTO readings VALUES (%(id)s, %(celsius)s) ON CONFLICT DO NOTHING",
                       reading)


def handle(record):
    attempts = 0
    while not BUGGY or attempts < 3:
        try:
            return insert(json.loads(record.value))
        except (ValueError, psycopg2.DataError):
            break
        except psycopg2.Error:
            attempts += 1
            time.sleep(2)
    producer.send("rejected", key=record.key, value=record.value).get(60)


producer = KafkaProducer(bootstrap_servers=SERVERS.split(","), acks="all")
consumer = KafkaConsumer("readings", bootstrap_servers=SERVERS.split(","),
                         group_id="sensor_ingest", auto_offset_reset="earliest",
                         enable_auto_commit=False, max_poll_records=10)
while True:
    if batches := consumer.poll(1000):
        for records in batches.values():
            for record in records:
                handle(record)
        consumer.commit()
