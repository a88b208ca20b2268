// Invoicing: writes an invoice for each order, in the transaction that commits the order's offset.
//
// Run only one copy. KafkaJS does not send the group's generation with the offsets of a transaction
// (KIP-447), so only the transactional ID can fence an earlier owner of a partition.
//
// The program exits after any error of a transaction. At the next start, the producer completes or
// aborts the last transaction, and only then does the consumer read the committed offsets.
const { Kafka, Partitioners } = require('kafkajs')

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  clientId: 'invoicing',
  requestTimeout: 2000,
})
const producer = kafka.producer({
  transactionalId: 'invoicing',
  transactionTimeout: 6000,
  idempotent: true,
  maxInFlightRequests: 1,
  createPartitioner: Partitioners.DefaultPartitioner,
})
const consumer = kafka.consumer({
  groupId: 'invoicing',
  readUncommitted: false,
  sessionTimeout: 3000,
  heartbeatInterval: 300,
  rebalanceTimeout: 6000,
  maxWaitTimeInMs: 300,
})

// The offset that this process has committed for each partition. KafkaJS does not ask for stable
// offsets, so after a rebalance it can continue at an offset from before the last transaction.
const committed = new Map()

async function invoice({ topic, partition, messages }) {
  const orders = messages.filter(order => BigInt(order.offset) >= (committed.get(partition) ?? 0n))
  if (orders.length === 0) return
  const next = BigInt(orders.at(-1).offset) + 1n
  const transaction = await producer.transaction()
  const invoices = orders.map(({ key, value }) => ({ key, value }))
  await transaction.send({ topic: 'invoices', messages: invoices, acks: -1, timeout: 1500 })
  await transaction.sendOffsets({
    consumerGroupId: 'invoicing',
    topics: [{ topic, partitions: [{ partition, offset: String(next) }] }],
  })
  await transaction.commit()
  committed.set(partition, next)
}

function exit(error) {
  console.error(error)
  process.exit(1)
}

async function main() {
  await producer.connect()
  // The first call of transaction() fences the previous process, and ends its transaction.
  await (await producer.transaction()).abort()

  // The consumer restarts by itself only after a retriable error.
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) exit(payload.error)
  })
  await consumer.connect()
  await consumer.subscribe({ topics: ['orders'], fromBeginning: true })
  await consumer.run({ autoCommit: false, eachBatch: ({ batch }) => invoice(batch).catch(exit) })
}

main().catch(exit)
