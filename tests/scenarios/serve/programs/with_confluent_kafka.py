"""An introduction to Kafka with confluent-kafka, which is built on librdkafka."""

import os

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

CLUSTER = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
PARTITIONS = [TopicPartition("orders", number, OFFSET_BEGINNING) for number in range(3)]


def new_consumer(group, automatic=False):
    return Consumer(CLUSTER | {"group.id": group, "auto.offset.reset": "earliest",
                               "enable.auto.commit": automatic, "heartbeat.interval.ms": 200})


def values(consumer, count):
    messages = [consumer.poll() for _ in range(count)]
    assert not any(message.error() for message in messages)
    return [message.value() for message in messages]


def create_topic():
    admin = AdminClient(CLUSTER)
    admin.create_topics([NewTopic("orders", 3, 3)], operation_timeout=30)["orders"].result()


def produce_synchronously():
    producer = Producer(CLUSTER)
    offsets = []
    for number in range(30):
        producer.produce("orders", f"order {number}", partition=number % 3,
                         on_delivery=lambda error, message: offsets.append(message.offset()))
        producer.flush()
        assert offsets[number] == number // 3


def produce_asynchronously():
    producer = Producer(CLUSTER | {"enable.idempotence": True, "compression.type": "zstd"})
    errors = []
    for number in range(30):
        producer.produce("orders", "the same", partition=number % 3, headers={"from": "shop"},
                         on_delivery=lambda error, message: errors.append(error))
    producer.flush()
    assert errors == [None] * 30


def poll_and_seek():
    consumer = new_consumer("alone")
    consumer.assign(PARTITIONS)
    assert values(consumer, 60).count(b"the same") == 30
    consumer.seek(TopicPartition("orders", 1, 2))
    assert values(consumer, 1) == [b"order 7"]
    consumer.close()


def share_in_a_group():
    members = [new_consumer("three") for _ in range(3)]
    for member in members:
        member.subscribe(["orders"])
    while sorted([p.partition for p in each.assignment()] for each in members) != [[0], [1], [2]]:
        for member in members:
            member.poll(0.05)
    for member in members:
        member.close()


def commit_offsets():
    for group, automatic in ("by-hand", False), ("automatic", True):
        consumer = new_consumer(group, automatic)
        consumer.subscribe(["orders"])
        values(consumer, 60)
        if not automatic:
            consumer.commit(asynchronous=False)
        consumer.close()
        successor = new_consumer(group)
        assert [each.offset for each in successor.committed(PARTITIONS)] == [20, 20, 20]
        successor.close()


def write_in_transactions():
    producer = Producer(CLUSTER | {"transactional.id": "payments"})
    producer.init_transactions()
    for value, end in ("void", producer.abort_transaction), ("paid", producer.commit_transaction):
        producer.begin_transaction()
        producer.produce("orders", value, partition=0)
        producer.produce("orders", value, partition=1)
        producer.flush()
        end()
    consumer = new_consumer("by-hand")  # It continues after the first 60 records.
    consumer.subscribe(["orders"])
    assert values(consumer, 2) == [b"paid", b"paid"]
    consumer.close()


for step in (create_topic, produce_synchronously, produce_asynchronously, poll_and_seek,
             share_in_a_group, commit_offsets, write_in_transactions):
    step()
    print("ok", step.__name__, flush=True)
