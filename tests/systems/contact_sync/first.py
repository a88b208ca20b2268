"""This program publishes each edit as a change of a contact. Each contact is edited twice."""

import json
import os
from contextlib import suppress

from confluent_kafka import Consumer, KafkaException, Producer


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["edits"], on_assign=on_assign)


def publish(event: dict[str, int]) -> None:
    errors: list[object] = []
    while not errors or errors[-1] is not None:
        producer.produce("changes", key=str(event["id"]), value=json.dumps(event),
                         on_delivery=lambda error, _: errors.append(error))
        producer.flush()


producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "first", "acks": "all", "message.timeout.ms": 30000})
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "first", "group.id": "first",
                     "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
subscribe(consumer)
while True:
    if (record := consumer.poll(1)) is not None and not record.error():
        event = json.loads(record.value())
        publish({"id": event["n"] // 2, "revision": event["n"], "phone": 5550100 + event["n"]})
        with suppress(KafkaException):  # If the partition was revoked, the record comes again.
            consumer.store_offsets(record)
