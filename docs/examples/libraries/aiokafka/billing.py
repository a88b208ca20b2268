"""Billing: processes orders, and then commits their offsets."""

import asyncio
import os
import sys

from aiokafka import AIOKafkaConsumer
from aiokafka.errors import CommitFailedError, IllegalStateError

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)


async def main():
    async with AIOKafkaConsumer(
            "orders", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
            client_id="billing", group_id="billing", enable_auto_commit=False,
            auto_offset_reset="earliest", session_timeout_ms=3000, heartbeat_interval_ms=300,
            rebalance_timeout_ms=6000, request_timeout_ms=8000) as consumer:
        while True:
            batches = await consumer.getmany(timeout_ms=1000, max_records=10)
            if not batches:
                continue
            offsets = {}
            for partition, orders in batches.items():
                for order in orders:
                    report.write(f"processed billing orders {order.partition} {order.offset}\n")
                    offsets[partition] = order.offset + 1
            try:
                await consumer.commit(offsets)
            except (CommitFailedError, IllegalStateError) as error:
                print("The next owner repeats these orders:", error, file=sys.stderr)


asyncio.run(main())
