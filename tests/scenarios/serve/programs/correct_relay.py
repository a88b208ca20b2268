"""correct_relay.py [KEY=VALUE...]: copies the topic b to c, with these settings of its consumer.

If TRANSACTION_MS is set, it uses transactions with that timeout, and a new id at each start.
"""

import os
import signal
import sys
import time

from confluent_kafka import Consumer, Producer

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
consumer = Consumer({**servers, "group.id": "relay", "auto.offset.reset": "earliest",
                     "enable.auto.commit": False, "session.timeout.ms": 6000,
                     **dict(each.split("=") for each in sys.argv[1:])})
timeout = os.environ.get("TRANSACTION_MS")
own = {"transactional.id": f"relay-{time.time()}", "transaction.timeout.ms": timeout}
producer = Producer({**servers, "enable.idempotence": True, **(own if timeout else {})})
if timeout:
    producer.init_transactions()
consumer.subscribe(["b"])
while True:
    if (record := consumer.poll(1)) is None or record.error():
        continue
    if timeout:
        producer.begin_transaction()
    producer.produce("c", record.value())
    producer.flush()
    if timeout:
        producer.send_offsets_to_transaction(consumer.position(consumer.assignment()),
                                             consumer.consumer_group_metadata())
        producer.commit_transaction()
    else:
        consumer.commit(record, asynchronous=False)
