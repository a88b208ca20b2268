"""This program charges each payment at the provider, with an idempotency key.

Both versions keep the key after a timeout or a broken connection. The buggy version takes a 5xx
status as proof that nothing was charged, and makes its next attempt with a new key. A gateway can
send that status after the provider has made the charge.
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

    consumer.subscribe(["payments"], on_assign=on_assign)


def charge(payment: dict[str, int]) -> None:
    attempt = 1
    while True:
        api = HTTPConnection(os.environ["API_HOST"], int(os.environ["API_PORT"]), timeout=10)
        with suppress(OSError, HTTPException), closing(api):
            api.request("POST", "/charges", json.dumps(payment).encode(),
                        {"Idempotency-Key": f"payment-{payment['id']}-{attempt}"})
            status = api.getresponse().status
            if status == 200:
                return
            if BUG and status >= 500:
                attempt += 1
        time.sleep(1)


consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "charger", "group.id": "charger",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        charge(json.loads(record.value()))
        with suppress(KafkaException):  # If the partition was revoked, the record comes again.
            consumer.store_offsets(record)
