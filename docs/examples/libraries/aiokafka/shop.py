"""A shop: sends orders without waiting, and confirms each order that Kafka has acknowledged."""

import asyncio
import os
import sys
import uuid

from aiokafka import AIOKafkaProducer
from aiokafka.errors import KafkaError

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)


async def confirm(order, sent):
    try:
        await sent
        report.write(f"accepted {order}\n")
    except KafkaError as error:
        # The producer has retried already. Another send could write a duplicate.
        print(order, "is not confirmed:", error, file=sys.stderr)


async def main():
    run = uuid.uuid4().hex[:8]
    confirmations = []
    async with AIOKafkaProducer(
            bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"], client_id="shop",
            enable_idempotence=True, request_timeout_ms=2000) as producer:
        for n in range(120):
            await asyncio.sleep(0.02)  # The next customer.
            order = f"{run}-{n}"
            report.write(f"sending {order}\n")
            sent = await producer.send("orders", b"1 book", key=order.encode())
            confirmations.append(asyncio.create_task(confirm(order, sent)))
        await asyncio.gather(*confirmations)


asyncio.run(main())
