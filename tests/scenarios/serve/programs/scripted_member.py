"""scripted_member.py STEP...: a member of the group "g" that does what its arguments say, and then
waits to be stopped. The cluster must have one broker.

    join [PARTITION...]   joins with a subscription to "orders", and assigns itself these partitions
    read                  fetches orders-0 until it has two records with the value "last"
    skip                  fetches orders-0 at offset 2
    report [OFFSET...]    reports these records as processed, or the first two
    commit [OFFSET]       commits that offset, or 2
    expire                sends no heartbeat until the group has removed the member
    leave                 sends LeaveGroup
"""

import os
import struct
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent.parent))
from own_client import ORDERS_0, Client, fetch, request, sized, text

client = Client(int(os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(":")[1]))
GROUP, TOPICS = text(b"g"), struct.pack(">hi", 0, 1) + text(b"orders")
member = generation = None


def texts(data, count):
    for _ in range(count):
        size = int.from_bytes(data[:2]) + 2
        first, data = data[:size], data[size:]
        yield first


def join(*partitions):
    global member, generation
    protocols = text(b"consumer") + struct.pack(">i", 1) + text(b"own") + sized(TOPICS + bytes(4))
    while True:
        client.ask(request(10, 0, GROUP))
        joined = client.ask(request(11, 0, GROUP + struct.pack(">i", 20_000) +
                                    (member or text(b"")) + protocols))
        if joined[:2] == bytes(2):
            break
        time.sleep(0.02)
    generation, member = joined[2:6], list(texts(joined[6:], 3))[2]
    owned = struct.pack(f">{len(partitions) + 1}i", len(partitions), *map(int, partitions))
    client.ask(request(14, 0, GROUP + generation + member + struct.pack(">i", 1) + member +
                       sized(TOPICS + owned + bytes(4))))
    for _ in range(10):  # Assize must see the stable group at least once.
        heartbeat()


def heartbeat():
    if member:
        client.ask(request(12, 0, GROUP + generation + member))
    time.sleep(0.05)


def read():
    while client.ask(fetch(0)).count(b"last") < 2:
        heartbeat()


def skip():
    client.ask(fetch(2))


def report(*offsets):
    with open(os.environ["ASSIZE_REPORT"], "a") as file:
        file.writelines(f"processed g orders 0 {each}\n" for each in offsets or "01")


def commit(offset=2):
    client.ask(request(8, 2, GROUP + generation + member + struct.pack(">q", -1) + ORDERS_0 +
                       struct.pack(">q", int(offset)) + text(b"")))


def expire():
    global member
    while member in client.ask(request(15, 0, struct.pack(">i", 1) + GROUP)):
        time.sleep(0.05)
    member = None


def leave():
    global member
    client.ask(request(13, 0, GROUP + member))
    member = None


for step in sys.argv[1:]:
    name, *arguments = step.split(" ")
    globals()[name](*arguments)
while True:
    heartbeat()
