"""This service forwards status updates of tickets to a public topic. The buggy version parks a
failed send in a retry queue and continues, so later updates of the same ticket overtake it. The
twin repeats the failed send before it handles any later update.
"""

import collections
import os
import sys
import time

from kafka import KafkaConsumer, KafkaProducer
from kafka.errors import KafkaError

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
parked = collections.deque()


def send(record):
    try:
        producer.send("public_updates", key=record.key, value=record.value).get(60)
        return True
    except KafkaError as error:
        print("A send has failed:", repr(error), file=sys.stderr)
        return False


def forward(record):
    while not send(record):
        if BUGGY:
            parked.append((time.monotonic() + 3, record))
            return
        time.sleep(3)


producer = KafkaProducer(bootstrap_servers=SERVERS.split(","), acks="all")
consumer = KafkaConsumer("updates", bootstrap_servers=SERVERS.split(","),
                         group_id="status_forwarder", auto_offset_reset="earliest",
                         enable_auto_commit=False, max_poll_records=10)
uncommitted = False
while True:
    for records in consumer.poll(1000).values():
        for record in records:
            forward(record)
            uncommitted = True
    if parked and parked[0][0] <= time.monotonic():
        forward(parked.popleft()[1])
    if uncommitted and not parked:  # A parked update must be read again after a crash.
        consumer.commit()
        uncommitted = False
