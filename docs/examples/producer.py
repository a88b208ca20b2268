#!/usr/bin/env python3
"""Sends 100 orders a second for ten seconds. The argument is acks: 0, 1 or all (the default).

    ./assize serve leader_crash -- python3 docs/examples/producer.py
"""

import os
import sys
import time

try:
    from confluent_kafka import Producer
except ImportError:  # Debian's package is installed only for Debian's Python.
    if sys.executable == "/usr/bin/python3":
        sys.exit("this example needs python3-confluent-kafka, or: pip install confluent-kafka")
    os.execv("/usr/bin/python3", ["/usr/bin/python3", *sys.argv])

acks = sys.argv[1] if len(sys.argv) > 1 else "all"
# Without idempotence, a retry after the leader's crash could write an order twice.
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "shop", "acks": acks, "enable.idempotence": acks == "all",
                     "log_level": 2})
errors = []
for number in range(1000):
    producer.produce("orders", key=b"customer %d" % (number % 20), value=b"one coffee",
                     on_delivery=lambda error, _: errors.append(error))
    time.sleep(0.01)
producer.flush()
print(f"{errors.count(None)} of 1000 orders were acknowledged")
