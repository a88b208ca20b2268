// Billing: processes orders. KafkaJS commits an offset only after eachMessage has returned.
const { appendFileSync } = require('node:fs')
const { Kafka } = require('kafkajs')

const kafka = new Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  clientId: 'billing',
  requestTimeout: 2000,
})
const consumer = kafka.consumer({
  groupId: 'billing',
  sessionTimeout: 3000,
  heartbeatInterval: 300,
  rebalanceTimeout: 6000,
  maxWaitTimeInMs: 300,
})

async function main() {
  // The consumer restarts by itself only after a retriable error.
  consumer.on(consumer.events.CRASH, ({ payload }) => {
    if (!payload.restart) process.exit(1)
  })
  await consumer.connect()
  await consumer.subscribe({ topics: ['orders'], fromBeginning: true })
  await consumer.run({
    eachMessage: async ({ partition, message }) => {
      const line = `processed billing orders ${partition} ${message.offset}\n`
      appendFileSync(process.env.ASSIZE_REPORT, line)
    },
  })
}

main() // Node.js exits with an error if the promise is rejected.
