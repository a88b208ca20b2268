"""Billing: processes orders, and then commits their offsets."""

import asyncio
import os
import sys

from aiokafka import AIOKafkaConsumer, ConsumerRebalanceListener
from aiokafka.errors import CommitFailedError, IllegalStateError

report = open(os.environ["ASSIZE_REPORT"], "a", buffering=1)
committing = asyncio.Lock()


class WaitForCommit(ConsumerRebalanceListener):
    """Delays a rebalance until the current commit has ended.

    aiokafka rebalances in the background. It would otherwise retry the commit in the group's next
    generation, and could overwrite the offset of the partition's new owner.
    """

    async def on_partitions_revoked(self, revoked):
        async with committing:
            pass

    async def on_partitions_assigned(self, assigned):
        pass


async def main():
    async with AIOKafkaConsumer(
            bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
            client_id="billing", group_id="billing", enable_auto_commit=False,
            auto_offset_reset="earliest", session_timeout_ms=3000, heartbeat_interval_ms=300,
            rebalance_timeout_ms=6000, request_timeout_ms=8000) as consumer:
        consumer.subscribe(["orders"], listener=WaitForCommit())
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
                async with committing:
                    await consumer.commit(offsets)
            except (CommitFailedError, IllegalStateError) as error:
                print("The next owner repeats these orders:", error, file=sys.stderr)


asyncio.run(main())
