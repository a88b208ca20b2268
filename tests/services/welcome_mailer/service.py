"""This service requests a welcome mail for each signup, and remembers the users in PostgreSQL to
suppress repeated mails. The buggy version writes that marker before it sends, so a crash between
the two steps suppresses the mail for good. The twin writes the marker after the acknowledgement.
"""

import json
import os
import sys
import time

import psycopg2
from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
MARK = "INSERT INTO welcomed VALUES (%(id)s) ON CONFLICT DO NOTHING"
database = None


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


def welcome(user):
    if execute("SELECT 1 FROM welcomed WHERE id = %(id)s", user).rowcount:
        return
    if BUGGY:
        execute(MARK, user)
    try:
        producer.send("mails", key=str(user["id"]).encode(), value=b"Welcome!").get(60)
    except KafkaError:
        if BUGGY:
            execute("DELETE FROM welcomed WHERE id = %(id)s", user)
        raise
    if not BUGGY:
        execute(MARK, user)


producer = KafkaProducer(bootstrap_servers=SERVERS.split(","), acks="all")
consumer = KafkaConsumer("signups", bootstrap_servers=SERVERS.split(","),
                         group_id="welcome_mailer", auto_offset_reset="earliest",
                         enable_auto_commit=False, max_poll_records=10)
while True:
    if batches := consumer.poll(1000):
        for records in batches.values():
            for record in records:
                welcome(json.loads(record.value))
        consumer.commit()
