"""Sessions in which a small consumer runs beside services and commands."""

import json

from serving import DEBIAN_PYTHON, ServeTest, assize

FEED = """
[[topic]]
name = "orders"
[[producer]]
topic = "orders"
rate = 20
records = 20
key = "{n}"
value = "{n}"
[cluster.config]
"group.initial.rebalance.delay.ms" = 0
"""
# It calls handle(), which a test defines, for each order, and tick() all the time.
CONSUMER = """
import os, socket, time
from confluent_kafka import Consumer, Producer
servers = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
source = os.environ.get("FROM", "orders")
consumer, producer = Consumer({**servers, "group.id": source, "auto.offset.reset": "earliest",
    "enable.auto.commit": False, "session.timeout.ms": 6000}), Producer(servers)
def send(topic, value, key=None):
    producer.produce(topic, value, key or value)
    producer.flush()
def tick(): pass
%s
consumer.subscribe([source])
while True:
    if (record := consumer.poll(0.5)) is not None and not record.error():
        handle(record.value())
        consumer.commit(record, asynchronous=False)
    tick()
"""


class Sessions(ServeTest):
    def session(self, exit_code: int, scenario: str, *arguments) -> dict:
        (self.folder / "app.toml").write_text(scenario)
        self.done = assize("serve", self.folder / "app.toml", "--allow-commands", "--json",
                           "--port", 0, "--out", self.folder / "out", *self.options, *arguments)
        self.assertEqual(self.done.returncode, exit_code,
                         self.done.stderr + self.done.stdout[:3000])
        return json.loads(self.done.stdout or "{}")

    def consume(self, exit_code: int, scenario: str, handler: str, *options) -> dict:
        return self.session(exit_code, scenario + FEED, "--virtual-time", *options, "--",
                            DEBIAN_PYTHON, "-c", CONSUMER % handler)

    def events(self, verdict: dict, kind: str) -> list:
        log = assize("log", verdict["folder"], "--kind", kind, "--json")
        return json.loads(log.stdout)["events"]

    def text_of(self, verdict: dict) -> str:
        """Returns the report of a replay, which must have the session's trace."""
        again = assize("replay", verdict["folder"], *self.options)
        self.assertNotEqual(again.returncode, 3, again.stdout)
        return " ".join(again.stdout.split())
