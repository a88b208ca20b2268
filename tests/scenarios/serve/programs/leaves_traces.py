"""leaves_traces.py CASE...: calls those functions, prints "done", and waits to be stopped."""

import itertools
import os
import signal
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

COMMON = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 0}
alive = []  # A client that is collected closes its connections.


def producer(name, **more):
    alive.append(Producer({**COMMON, "client.id": name, "linger.ms": 0, **more}))
    return alive[-1]


def consumer(group, **more):
    alive.append(Consumer({**COMMON, "client.id": group, "group.id": group, "fetch.wait.max.ms": 50,
                           "enable.auto.commit": False, "auto.offset.reset": "earliest",
                           "heartbeat.interval.ms": 200, **more}))
    return alive[-1]


def write(client, topic, records):
    for _ in range(records):
        client.produce(topic, b"x", partition=0)
    client.flush()


def read(client, records):
    while records:
        message = client.poll(0.1)
        records -= message is not None and not message.error()


def commit(client, topic, offset):
    client.commit(offsets=[TopicPartition(topic, 0, offset)], asynchronous=False)


def begun(name, topic, records, timeout_ms=900_000):
    client = producer(name, **{"transactional.id": name, "transaction.timeout.ms": timeout_ms})
    client.init_transactions()
    client.begin_transaction()
    write(client, topic, records)
    return client


def timed_out(name, topic):
    client = begun(name, topic, 5, timeout_ms=8000)
    watcher = consumer("watcher", **{"isolation.level": "read_uncommitted"})
    while watcher.get_watermark_offsets(TopicPartition(topic, 0))[1] < 6:  # With the marker.
        time.sleep(0.1)
    return client


def refused(client):
    try:
        client.commit_transaction()
    except KafkaException:
        return
    sys.exit("the commit was not refused")


def ends_transactions():
    client = begun("shop", "outcomes", 1)
    client.commit_transaction()
    client.begin_transaction()
    write(client, "outcomes", 2)
    client.abort_transaction()
    client.begin_transaction()
    write(client, "outcomes", 3)
    begun("shop", "outcomes", 4).commit_transaction()
    refused(timed_out("late", "late"))


def hangs_in_transaction():
    timed_out("shop", "late")


def stops_reading():
    writer, reader = producer("writer"), consumer("billing")
    write(writer, "input", 1)
    reader.subscribe(["input"])
    read(reader, 1)
    reader.pause(reader.assignment())
    for _ in range(10):  # A fetch that is on its way gets some of them.
        write(writer, "input", 1)
        time.sleep(0.1)


def waits_at_open_transaction():
    begun("done", "stable", 2).commit_transaction()
    begun("gone", "stable", 1)
    alive.pop()
    reader = consumer("patient")
    reader.subscribe(["stable"])
    read(reader, 2)


def seeks_and_commits():
    write(producer("writer"), "input", 3)
    reader = consumer("billing")
    reader.assign([TopicPartition("input", 0, 0)])
    read(reader, 3)
    commit(reader, "input", 3)
    reader.close()
    write(producer("writer"), "input", 4)
    reader = consumer("billing")
    reader.assign([TopicPartition("input", 0, 7)])
    commit(reader, "input", 7)


def neglects_a_partition():
    writer, reader = producer("writer"), consumer("billing")
    write(writer, "input", 1)
    write(writer, "busy", 1)
    reader.subscribe(["input", "busy"])
    read(reader, 2)
    reader.pause([TopicPartition("input", 0)])
    for turn in itertools.count():
        write(writer, "input", 1)
        write(writer, "busy", 1)
        read(reader, 1)
        time.sleep(0.03)
        if turn == 20:
            print("done", flush=True)


def shares_client_id(jump):
    writer = producer("writer")
    write(writer, "input", 3)
    readers = [consumer(group, **{"client.id": "shared"}) for group in ("audit", "billing")]
    for reader in readers:
        reader.subscribe(["input"])
    for reader in readers:
        read(reader, 3)
    readers[1].pause(readers[1].assignment())
    time.sleep(0.5)  # The fetch that is on its way ends.
    write(writer, "input", 5)
    read(readers[0], 5)
    readers[1].seek(TopicPartition("input", 0, 3 + jump))
    readers[1].resume(readers[1].assignment())
    read(readers[1], 5 - jump)
    late = consumer("late", **{"client.id": "shared"})
    late.subscribe(["input"], on_assign=lambda _, all: late.assign([TopicPartition("input", 0, 7)]))
    read(late, 1)
    for reader in *readers, late:
        commit(reader, "input", 8)
    idle = consumer("absent", **{"client.id": "shared"})  # It starts at the end.
    idle.subscribe(["input"], on_assign=lambda _, all: idle.assign([TopicPartition("input", 0, 8)]))
    while not idle.assignment():
        idle.poll(0.1)
    commit(idle, "input", 8)


def shares_client_id_and_reads_all():
    shares_client_id(0)


def shares_client_id_and_jumps():
    shares_client_id(4)


def begins_late():
    write(producer("writer"), "history", 4)
    for number in range(8):
        reader = consumer(f"late-{number}")
        reader.assign([TopicPartition("history", 0, 3)])
        read(reader, 1)
        commit(reader, "history", 4)


def copies(group, commit_offsets):
    write(producer("writer"), group, 2)
    reader = consumer(group)
    reader.subscribe([group])
    read(reader, 2)
    commit_offsets(reader, begun(group + "-writer", "output", 2))


def commits_beside():
    copies("beside", lambda reader, writer: (writer.commit_transaction(),
                                             commit(reader, "beside", 2)))


def commits_within():
    copies("within", lambda reader, writer: (
        writer.send_offsets_to_transaction([TopicPartition("within", 0, 2)],
                                           reader.consumer_group_metadata()),
        writer.commit_transaction()))


for case in sys.argv[1:]:
    globals()[case]()
print("done", flush=True)
signal.pause()
