"""Invoicing: writes an invoice for each order, in the transaction that commits the order's offset.

Run only one copy. aiokafka does not send the group's generation with the offsets of a transaction
(KIP-447), so only the transactional ID can fence an earlier owner of a partition. The program
therefore has one fixed ID, and assigns all partitions to itself.

The program exits after any error. At the next start, the producer completes or aborts the last
transaction, and only then does the consumer read the committed offsets.
"""

import asyncio
import os

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition


async def main():
    common = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"],
              "client_id": "invoicing", "request_timeout_ms": 2000}
    producer = AIOKafkaProducer(**common, transactional_id="invoicing", transaction_timeout_ms=6000)
    consumer = AIOKafkaConsumer(**common, group_id="invoicing", isolation_level="read_committed",
                                enable_auto_commit=False, auto_offset_reset="earliest")
    async with producer, consumer:
        partitions = await producer.partitions_for("orders")
        consumer.assign([TopicPartition("orders", each) for each in partitions])
        while True:
            batches = await consumer.getmany(timeout_ms=1000, max_records=10)
            if not batches:
                continue
            async with producer.transaction():
                sends, offsets = [], {}
                for partition, orders in batches.items():
                    for order in orders:
                        sends.append(await producer.send("invoices", order.value, key=order.key))
                        offsets[partition] = order.offset + 1
                await asyncio.gather(*sends)  # A failed send aborts the transaction.
                await producer.send_offsets_to_transaction(offsets, "invoicing")


asyncio.run(main())
