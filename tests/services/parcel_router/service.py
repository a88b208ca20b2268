"""This service forwards parcels asynchronously to the partitions of their depots. The buggy version
stores the offset of each parcel as soon as its own send is acknowledged, so it commits past earlier
parcels that wait for a slow broker, and a crash then loses them. The twin stores an offset only
when all earlier sends have been acknowledged too.
"""

import collections
import json
import os
import sys

from confluent_kafka import Consumer, KafkaException, Producer

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
in_flight = collections.deque()


def store(record):
    try:
        consumer.store_offsets(record)
    except KafkaException:
        pass  # The partition was revoked, so the parcel will be read again.


def forward(record):
    entry = {"record": record, "done": False}

    def on_delivery(error, _):
        if error:
            print("A send has failed:", error, file=sys.stderr, flush=True)
            os._exit(1)
        entry["done"] = True
        if BUGGY:
            store(record)

    in_flight.append(entry)
    producer.produce("depots", key=record.key(), value=record.value(), on_delivery=on_delivery,
                     partition=json.loads(record.value())["depot"])


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["parcels"], on_assign=on_assign)


producer = Producer({"bootstrap.servers": SERVERS})
consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "parcel_router",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
consumer.subscribe(["parcels"], on_assign=on_assign)
while True:
    if (record := consumer.poll(0.2)) is not None and not record.error():
        forward(record)
    producer.poll(0)
    while in_flight and in_flight[0]["done"]:
        finished = in_flight.popleft()
        if not BUGGY:
            store(finished["record"])
