"""reports_its_work.py STEP...: an application that does what its arguments say, in their order.

    send TOPIC KEY VALUE [HEADER]   with the header "order"; a key "-" is null, and "big" is binary
    report TEXT                     appends it to ASSIZE_REPORT; "|" ends a line
    truncate                        waits until Assize has read the report, and empties it
    consume COUNT                   fetches so many records of "orders" in group billing, commits
    fetch COUNT                     the same without a commit
    resume COUNT                    like consume, but starts at the committed offset
    sleep SECONDS
    abort TOPIC KEY                 writes a record in a transaction, and aborts it
"""

import os
import sys
import time
from pathlib import Path

from confluent_kafka import OFFSET_STORED, Consumer, Producer, TopicPartition

COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "shop"}
REPORT = Path(os.environ["ASSIZE_REPORT"])
producer = Producer({**COMMON, "enable.idempotence": True, "linger.ms": 0})


def send(topic, key, value, header=None):
    key = {"-": None, "big": b"\xff\x1b" * 5000}.get(key, key)
    producer.produce(topic, value, key=key, headers={"order": header} if header else {})
    producer.flush()


def report(*words):
    with REPORT.open("a") as file:
        file.write(" ".join(words).replace("|", "\n"))


def truncate():
    while REPORT.read_bytes() not in REPORT.with_name("session.bin").read_bytes():
        time.sleep(0.01)
    REPORT.write_text("")


def consume(count, commits=True, start=0):
    consumer = Consumer({**COMMON, "group.id": "billing", "enable.auto.commit": False})
    consumer.assign([TopicPartition("orders", 0, start)])
    consumer.consume(int(count))
    if commits:
        consumer.commit(asynchronous=False)
    consumer.close()


def fetch(count):
    consume(count, commits=False)


def resume(count):
    consume(count, start=OFFSET_STORED)


def sleep(seconds):
    time.sleep(float(seconds))


def abort(topic, key):
    transactional = Producer({**COMMON, "transactional.id": "shop"})
    transactional.init_transactions()
    transactional.begin_transaction()
    transactional.produce(topic, "aborted", key=key)
    transactional.flush()
    transactional.abort_transaction()


for step in sys.argv[1:]:
    name, *arguments = step.split(" ")
    globals()[name](*arguments)
