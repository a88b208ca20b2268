"""leased_outbox.py SECONDS [early|forgets]: sends one row, for which it first takes a lease.

A crash after the send repeats the row when the lease ends. With "early", the program waits between
the lease and the send, so that a crash only delays the row. With "forgets", it never marks the row.
"""

import os
import signal
import sys
import time
from pathlib import Path

from confluent_kafka import Producer

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
lease, sent = (Path(os.environ["ASSIZE_APP_DIR"], name) for name in ("lease", "sent"))
producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]})
producer.list_topics("events")
time.sleep(3)
while True:
    if not sent.exists() and not (lease.exists() and time.time() < float(lease.read_text())):
        is_first = not lease.exists()
        lease.write_text(str(time.time() + int(sys.argv[1])))
        time.sleep(0.5 if "early" in sys.argv else 0)
        producer.produce("events", "row-1")
        producer.flush()
        time.sleep(0.5)
        if not (is_first and "forgets" in sys.argv):
            sent.touch()
    time.sleep(1)
