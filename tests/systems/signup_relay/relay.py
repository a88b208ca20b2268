"""This program publishes a welcome for each account of which PostgreSQL notifies it.

The buggy version looks for unannounced accounts only when it starts, so it misses the accounts that
are stored while it reconnects. The twin looks for them after each LISTEN.
"""

import json
import os
import select
import time
from contextlib import closing

import psycopg2
from confluent_kafka import Producer

BUG = os.environ.get("SYSTEM_BUG") == "1"


def publish(event: dict[str, int]) -> None:
    errors: list[object] = []
    while not errors or errors[-1] is not None:
        producer.produce("welcomes", key=str(event["id"]), value=json.dumps(event),
                         on_delivery=lambda error, _: errors.append(error))
        producer.flush()


producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                     "client.id": "relay", "acks": "all", "message.timeout.ms": 30000})
pending: list[int] = []
caught_up = False
while True:
    try:
        with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as database:
            database.autocommit = True
            cursor = database.cursor()
            cursor.execute("LISTEN accounts")
            if not (BUG and caught_up):
                cursor.execute("SELECT id FROM accounts WHERE NOT announced ORDER BY id")
                pending = [row[0] for row in cursor]
                caught_up = True
            while True:
                while database.notifies:
                    pending.append(int(database.notifies.pop(0).payload))
                if pending:
                    publish({"id": pending[0]})
                    cursor.execute("UPDATE accounts SET announced = true WHERE id = %s",
                                   [pending[0]])
                    pending.pop(0)
                elif select.select([database], [], [], 30)[0]:
                    database.poll()
                else:
                    cursor.execute("SELECT 1")  # This detects a dead connection.
    except psycopg2.Error:
        time.sleep(5)
