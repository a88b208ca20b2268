"""An introduction to Kafka with kafka-python, which has no transactions in version 2.0."""

import os
import threading

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.admin import NewTopic

SERVERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
PARTITIONS = [TopicPartition("orders", number) for number in range(3)]


def new_consumer(**config):
    return KafkaConsumer(bootstrap_servers=SERVERS, auto_offset_reset="earliest", **config)


def poll(consumer, count):
    records = []
    while len(records) < count:
        for some in consumer.poll(timeout_ms=100).values():
            records += some
    return records


def create_topic():
    admin = KafkaAdminClient(bootstrap_servers=SERVERS)
    admin.create_topics([NewTopic("orders", num_partitions=3, replication_factor=3)])
    admin.close()


def produce_synchronously():
    producer = KafkaProducer(bootstrap_servers=SERVERS, acks="all", retries=100)
    for number in range(30):
        written = producer.send("orders", b"order %d" % number, partition=number % 3).get()
        assert written.offset == number // 3
    producer.close()


def produce_asynchronously():
    producer = KafkaProducer(bootstrap_servers=SERVERS, compression_type="gzip")
    written = []
    for number in range(30):
        producer.send("orders", b"the same", partition=number % 3).add_callback(written.append)
    producer.flush()
    producer.close()
    assert len(written) == 30


def poll_and_seek():
    consumer = new_consumer()
    consumer.assign(PARTITIONS)
    assert len(poll(consumer, 60)) == 60
    consumer.seek(PARTITIONS[1], 2)
    assert poll(consumer, 1)[0].value == b"order 7"
    consumer.close()


def share_in_a_group():
    shares = [[], [], []]
    shared = threading.Event()

    def member(number):
        consumer = new_consumer(group_id="three", heartbeat_interval_ms=200)
        consumer.subscribe(["orders"])
        while not shared.is_set():
            consumer.poll(timeout_ms=100)
            shares[number] = [each.partition for each in consumer.assignment()]
            if sorted(shares) == [[0], [1], [2]]:
                shared.set()
        consumer.close()

    members = [threading.Thread(target=member, args=[number]) for number in range(3)]
    for each in members:
        each.start()
    for each in members:
        each.join()
    assert shared.is_set()


def commit_offsets():
    for group, automatic in ("by-hand", False), ("automatic", True):
        consumer = new_consumer(group_id=group, enable_auto_commit=automatic)
        consumer.subscribe(["orders"])
        poll(consumer, 60)
        if not automatic:
            consumer.commit()
        consumer.close()
        successor = new_consumer(group_id=group)
        assert [successor.committed(each) for each in PARTITIONS] == [20, 20, 20]
        successor.close()


for step in (create_topic, produce_synchronously, produce_asynchronously, poll_and_seek,
             share_in_a_group, commit_offsets):
    step()
    print("ok", step.__name__, flush=True)
