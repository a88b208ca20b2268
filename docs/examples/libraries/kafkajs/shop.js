// A shop: sends the orders of one customer at a time, and confirms them if Kafka has acknowledged
// them. KafkaJS requires maxInFlightRequests: 1 for its exactly-once guarantees.
const { randomUUID } = require('node:crypto')
const { appendFileSync } = require('node:fs')
const { setTimeout: sleep } = require('node:timers/promises')
const { Kafka, Partitioners } = require('kafkajs')

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  clientId: 'shop',
  requestTimeout: 2000,
})
const producer = kafka.producer({
  idempotent: true,
  maxInFlightRequests: 1,
  createPartitioner: Partitioners.DefaultPartitioner,
})

function report(state, orders) {
  for (const order of orders) appendFileSync(process.env.ASSIZE_REPORT, `${state} ${order}\n`)
}

async function sell(orders) {
  const messages = orders.map(key => ({ key, value: '1 book' }))
  report('sending', orders)
  try {
    await producer.send({ topic: 'orders', messages, acks: -1, timeout: 1500 })
  } catch (error) {
    // The producer has retried already. Another send could write a duplicate.
    return console.error(`${orders} are not confirmed: ${error}`)
  }
  report('accepted', orders)
}

async function main() {
  const run = randomUUID().slice(0, 8)
  await producer.connect()
  for (let n = 0; n < 120; n += 3) {
    await sleep(60) // The next customer.
    await sell([n, n + 1, n + 2].map(each => `${run}-${each}`))
  }
  await producer.disconnect()
}

main() // Node.js exits with an error if the promise is rejected.
