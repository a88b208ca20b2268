"""Writes 20 orders and reads them, with the settings in the folder that is its argument."""

import logging
import sys
from pathlib import Path

from kafka import KafkaConsumer, KafkaProducer

logging.basicConfig(level=logging.ERROR)  # It only logs why a connection has failed.
NAMES = {"bootstrap.servers": "bootstrap_servers", "security.protocol": "security_protocol",
         "sasl.mechanism": "sasl_mechanism", "sasl.username": "sasl_plain_username",
         "sasl.password": "sasl_plain_password", "ssl.ca.location": "ssl_cafile",
         "ssl.certificate.location": "ssl_certfile", "ssl.key.location": "ssl_keyfile"}
lines = Path(sys.argv[1], "librdkafka.properties").read_text().splitlines()
settings = {NAMES[key]: value for key, value in (line.split("=", 1) for line in lines)}

producer = KafkaProducer(**settings, acks="all", retries=1000, max_block_ms=20_000)
for number in range(20):
    producer.send("orders", f"order {number}".encode()).get()
producer.close()

consumer = KafkaConsumer("orders", **settings, group_id="billing", auto_offset_reset="earliest")
seen = set()
while len(seen) < 20:
    seen.add(next(consumer).value)
consumer.close()
print("read 20 orders")
