"""A correct client with librdkafka, which replaces the simulated clients of a scenario.

    client.py TOPIC
"""

import os
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition

TOPIC = sys.argv[1]
RECORDS = 30
BROKERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}


def producer(name: str, settings: dict) -> Producer:
    return Producer(BROKERS | {"client.id": name, "enable.idempotence": True} | settings)


def transactional_producer() -> Producer:
    payments = producer("payments", {"transactional.id": "payments",
                                     "transaction.timeout.ms": 5000})
    payments.init_transactions()
    return payments


def write(seconds_between: float = 0.1):
    shop = producer("shop", {})
    for number in range(RECORDS):
        shop.produce(TOPIC, f"order {number}")
        time.sleep(seconds_between)
    shop.flush()


def read(records: int, seconds_each: float = 0):
    """Commits after each record. Ends after so many records, or when none has come for 90 s."""
    consumer = Consumer(BROKERS | {"client.id": "reader", "group.id": TOPIC,
                                   "auto.offset.reset": "earliest", "enable.auto.commit": False,
                                   "session.timeout.ms": 6000,
                                   "isolation.level": "read_committed"})
    consumer.subscribe([TOPIC])
    while records > 0 and (record := consumer.poll(90)) is not None:
        if not record.error():
            records -= 1
            time.sleep(seconds_each)
            consumer.commit(offsets=[TopicPartition(TOPIC, 0, record.offset() + 1)],
                            asynchronous=False)
    consumer.close()


def write_and_read_in_two_parts():
    for _ in range(2):
        write(0)
        read(RECORDS)


def read_before_and_after_the_crash():
    write(0)
    read(12, seconds_each=0.15)
    time.sleep(5)
    read(RECORDS)


def write_to_both_partitions():
    payments = transactional_producer()
    payments.begin_transaction()
    for partition in 0, 1:
        payments.produce(TOPIC, f"payment {partition}", partition=partition)
    payments.commit_transaction()


def abort_and_read():
    payments = transactional_producer()
    for end in payments.abort_transaction, payments.commit_transaction:
        payments.begin_transaction()
        payments.produce(TOPIC, end.__name__)
        payments.flush()
        end()
    read(RECORDS)


def abandon_a_transaction():
    payments = transactional_producer()
    payments.begin_transaction()
    payments.produce(TOPIC, "payment")
    payments.flush()
    del payments
    write()
    read(RECORDS)


{"skip": write_and_read_in_two_parts,
 "reordering": lambda: write(0.3),
 "torn-transaction": write_to_both_partitions,
 "aborted-read": abort_and_read,
 "lost-commit": read_before_and_after_the_crash,
 "stall": abandon_a_transaction}.get(TOPIC, write)()
