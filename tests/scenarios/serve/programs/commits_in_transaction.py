"""Commits two offsets in transactions, and asks for the last one after the coordinator's crash."""

import os
import time

from confluent_kafka import Consumer, Producer, TopicPartition

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
GROUP = {**SERVERS, "group.id": "billing", "auto.offset.reset": "earliest",
         "enable.auto.commit": False}
started = time.time()


def wait_until(seconds):
    time.sleep(max(0, started + seconds - time.time()))


writer = Producer({**SERVERS, "enable.idempotence": True})
for value in "ab":
    writer.produce("orders", value)
writer.flush()
producer = Producer({**SERVERS, "transactional.id": "billing"})
producer.init_transactions()
consumer = Consumer(GROUP)
consumer.subscribe(["orders"])
for moment in 0, 11.3:
    offsets = [TopicPartition("orders", 0, consumer.poll(10).offset() + 1)]
    wait_until(moment)
    producer.begin_transaction()
    producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
    producer.commit_transaction()
consumer.close()
wait_until(22)
Consumer(GROUP).committed([TopicPartition("orders", 0)], 20)
