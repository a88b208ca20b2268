"""This program copies batches of changes to the CRM, and retries failures at the end of a batch.

The buggy version uses the time of the request as the version, so the retry of an old change
overwrites a newer one. The twin uses the revision of the change.
"""

import json
import os
import time
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException

from confluent_kafka import Consumer, KafkaException

BUG = os.environ.get("SYSTEM_BUG") == "1"


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["changes"], on_assign=on_assign)


def send(change: dict[str, int]) -> bool:
    version = time.time_ns() if BUG else change["revision"]
    api = HTTPConnection(os.environ["API_HOST"], int(os.environ["API_PORT"]), timeout=10)
    with suppress(OSError, HTTPException), closing(api):
        api.request("PUT", "/contacts", json.dumps(change | {"version": version}).encode())
        if api.getresponse().status == 200:
            return True
    time.sleep(1)
    return False


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "sync", "group.id": "sync",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    records = [record for record in consumer.consume(10, 2) if not record.error()]
    pending = [json.loads(record.value()) for record in records]
    while pending:
        pending = [change for change in pending if not send(change)]
    with suppress(KafkaException):  # If the partition was revoked, the records come again.
        for record in records:
            consumer.store_offsets(record)
