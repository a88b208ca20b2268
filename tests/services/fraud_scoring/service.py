"""This service scores payments in Kafka transactions. After an abortable error, the buggy version
aborts the transaction and continues without rewinding its consumer, so the next commit passes over
the payment. The twin exits instead, and resumes from the committed offset.
"""

import json
import os
import sys

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

BUGGY = {"buggy": True, "correct": False}[sys.argv[1]]
SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]


def on_assign(consumer, partitions):
    if not partitions:  # librdkafka does not try again after an error in the topic's metadata.
        consumer.unsubscribe()
        consumer.subscribe(["payments"], on_assign=on_assign)


def score(record):
    payment = json.loads(record.value())
    verdict = {"id": payment["id"], "risky": payment["cents"] > 1000}
    position = TopicPartition(record.topic(), record.partition(), record.offset() + 1)
    producer.begin_transaction()
    producer.produce("scores", key=record.key(), value=json.dumps(verdict))
    producer.send_offsets_to_transaction([position], consumer.consumer_group_metadata(), 60)
    producer.commit_transaction(60)


producer = Producer({"bootstrap.servers": SERVERS, "transactional.id": "fraud_scoring",
                     "message.timeout.ms": 10000})
producer.init_transactions(60)
consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": "fraud_scoring",
                     "auto.offset.reset": "earliest", "enable.auto.commit": False})
consumer.subscribe(["payments"], on_assign=on_assign)
while True:
    if (record := consumer.poll(1)) is None or record.error():
        continue
    try:
        score(record)
    except KafkaException as failure:
        if not (BUGGY and failure.args[0].txn_requires_abort()):
            raise
        print("Aborting the transaction:", failure, file=sys.stderr)
        producer.abort_transaction(60)
