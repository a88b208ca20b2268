"""This program prices the usage, and commits each charge with its offset in one transaction.

After an error, both versions start a new producer, which aborts the open transaction. The buggy
version keeps its consumer, whose position is already past the record of that transaction. The twin
also starts a new consumer, which resumes at the committed offset.
"""

import json
import os
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

BUG = os.environ.get("SYSTEM_BUG") == "1"
CLIENT = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "rater"}


def subscribe(consumer: Consumer) -> None:
    def on_assign(_: Consumer, partitions: list[object]) -> None:
        if not partitions:  # librdkafka does not try again after an error in the metadata.
            consumer.unsubscribe()
            subscribe(consumer)

    consumer.subscribe(["usage"], on_assign=on_assign)


def rate(consumer: Consumer, producer: Producer) -> None:
    if (record := consumer.poll(1)) is None or record.error():
        return
    usage = json.loads(record.value())
    group = consumer.consumer_group_metadata()
    producer.begin_transaction()
    producer.produce("charges", json.dumps({"id": usage["id"], "cents": usage["minutes"] * 9}))
    producer.send_offsets_to_transaction(
        [TopicPartition(record.topic(), record.partition(), record.offset() + 1)], group, 30)
    producer.commit_transaction(30)


consumer = None
while True:
    try:
        producer = Producer(CLIENT | {"transactional.id": "rater", "transaction.timeout.ms": 20000})
        producer.init_transactions(30)
        if consumer is None:
            consumer = Consumer(CLIENT | {"group.id": "rater", "auto.offset.reset": "earliest",
                                          "enable.auto.commit": False})
            subscribe(consumer)
        while True:
            rate(consumer, producer)
    except KafkaException as error:
        print(error, flush=True)
        if consumer is not None and not BUG:
            consumer.close()
            consumer = None
        time.sleep(1)
