"""Does what test suites do and simulated clients do not. None of it is a fault."""

import os
import time

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CLUSTER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
admin = AdminClient(CLUSTER)

for config in ({}, {"compression.type": "gzip", "message.timestamp.type": "LogAppendTime"},
               {"cleanup.policy": "compact"}):
    if config:
        admin.delete_topics(["test"])["test"].result()
    admin.create_topics([NewTopic("test", 1, 3, config=config)])["test"].result()
    producer = Producer(CLUSTER)
    for value in None, b"", b"a b", b"a b":
        producer.produce("test", value, key=b"\xff" * 100, timestamp=int(time.time()) * 1000)
    producer.flush()
    del producer  # Its next Metadata request would create the topic again.

    consumer = Consumer(CLUSTER | {"group.id": "test", "auto.offset.reset": "earliest"})
    consumer.subscribe(["test"])
    assert not any(consumer.poll().error() for _ in range(4))
    for offset in 4, 0:
        consumer.commit(offsets=[TopicPartition("test", 0, offset)], asynchronous=False)
    consumer.close()
