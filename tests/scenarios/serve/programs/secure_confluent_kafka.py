"""Writes 20 orders and reads them, with the settings in the folder that is its argument."""

import sys
from pathlib import Path

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer


def on_error(error):
    if error.code() in (KafkaError._AUTHENTICATION, KafkaError._SSL) or "alert" in error.str():
        raise KafkaException(error)


def on_delivery(error, _):
    if error:
        raise KafkaException(error)


lines = Path(sys.argv[1], "librdkafka.properties").read_text().splitlines()
settings = dict(line.split("=", 1) for line in lines)
settings |= {"error_cb": on_error, "topic.metadata.refresh.interval.ms": 200}

producer = Producer(settings | {"enable.idempotence": True})
for number in range(20):
    producer.produce("orders", f"order {number}", on_delivery=on_delivery)
    while producer.flush(0.1):
        pass

consumer = Consumer(settings | {"group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
seen = set()
while len(seen) < 20:
    if (message := consumer.poll(0.1)) and not message.error():
        seen.add(message.value())
consumer.close()
print("read 20 orders")
