"""Lists the brokers, keeps an offset, and waits for the next controller, with kazoo.

    ./assize serve zk_controller_crash -- python3 tests/scenarios/serve/programs/with_kazoo.py
"""

import json
import os
import queue

from kazoo.client import KazooClient

OFFSET = "/consumers/billing/offsets/orders/0"

zookeeper = KazooClient(hosts=os.environ["ZOOKEEPER_CONNECT"], timeout=30)
zookeeper.start(timeout=60)
print("brokers:", *sorted(zookeeper.get_children("/brokers/ids")))
zookeeper.create(OFFSET, b"42", makepath=True)

# A watch fires once. DataWatch sets it again, and passes None while there is no controller.
controllers = queue.Queue()
zookeeper.DataWatch("/controller",
                    lambda data, _: controllers.put(json.loads(data)["brokerid"] if data else None))
first = controllers.get()
print("controller:", first, flush=True)
while (controller := controllers.get(timeout=300)) in (first, None):
    pass
print("controller:", controller)

print("brokers:", *sorted(zookeeper.get_children("/brokers/ids")))
print("offset:", zookeeper.get(OFFSET)[0].decode())
zookeeper.stop()
