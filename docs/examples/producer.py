#!/usr/bin/env python3
"""Sends 100 orders a second for ten seconds. The argument is acks: 0, 1 or all (the default).

    ./assize serve leader_crash -- python3 docs/examples/producer.py
"""

import os
import sys
import time

try:
    from kafka import KafkaProducer
except ImportError:  # Debian's python3-kafka is installed only for Debian's Python.
    if sys.executable == "/usr/bin/python3":
        sys.exit("this example needs python3-kafka, or: pip install kafka-python")
    os.execv("/usr/bin/python3", ["/usr/bin/python3", *sys.argv])

acks = sys.argv[1] if len(sys.argv) > 1 else "all"
producer = KafkaProducer(bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"], client_id="shop",
                         acks=acks if acks == "all" else int(acks), retries=1000)
sends = []
for number in range(1000):
    sends.append(producer.send("orders", key=b"customer %d" % (number % 20), value=b"one coffee"))
    time.sleep(0.01)
producer.flush()
producer.close()
print(f"{sum(send.succeeded() for send in sends)} of {len(sends)} orders were acknowledged")
