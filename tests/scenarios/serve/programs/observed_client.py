"""Leaves records, a group and an open transaction in a cluster, prints what librdkafka's admin API
says about it, and waits until its standard input ends."""

import json
import sys

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient

SERVERS = {"bootstrap.servers": sys.argv[1]}

producer = Producer(SERVERS | {"compression.type": "gzip", "batch.num.messages": 70,
                               "linger.ms": 1000})
producer.list_topics("orders")
for n in range(300):
    producer.produce("orders", f"{n:0100}")
producer.produce("orders", "€" * 1000, b"\xff\x00", headers=[(f"h{n}", "v") for n in range(20)])
producer.flush()

writer = Producer(SERVERS | {"transactional.id": "tx"})
writer.init_transactions()
writer.begin_transaction()
writer.produce("orders", "committed")
writer.commit_transaction()
writer.begin_transaction()
writer.produce("orders", None, "unfinished")
writer.flush()

consumer = Consumer(SERVERS | {"group.id": 'a"b\\c\nd', "client.id": "reader",
                               "auto.offset.reset": "earliest", "enable.auto.commit": False,
                               "isolation.level": "read_uncommitted"})
consumer.subscribe(["orders"])
read = 0
while read < 100:
    read += consumer.poll(1) is not None
consumer.commit(asynchronous=False)

admin = AdminClient(SERVERS)
metadata = admin.list_topics()
[group] = admin.list_groups()
print(json.dumps({
    "brokers": {each.id: f"{each.host}:{each.port}" for each in metadata.brokers.values()},
    "topics": {name: [[each.leader, each.replicas, each.isrs]
                      for _, each in sorted(topic.partitions.items())]
               for name, topic in metadata.topics.items()},
    "offsets": consumer.get_watermark_offsets(TopicPartition("orders", 0)),
    "group": [group.id, group.state, group.broker.id,
              [[each.id, each.client_id] for each in group.members]],
}), flush=True)
sys.stdin.read()
writer.abort_transaction()
consumer.close()
