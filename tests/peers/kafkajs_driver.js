// Makes the calls of KafkaJS that kafkajs_test.py asks for. Each line of the input is a call in
// JSON, and each line of the output is "ok" or the error of the call.
const { createInterface } = require('node:readline')
const { Kafka, logLevel, Partitioners } = require('kafkajs')

const kafka = new Kafka({
  brokers: [process.argv[2]],
  requestTimeout: 5000,
  connectionTimeout: 10000,
  logLevel: logLevel.NOTHING,
})
const admin = kafka.admin({ retry: { retries: 10 } })
let producer

const calls = {
  async newProducer(options) {
    const createPartitioner = Partitioners.DefaultPartitioner
    await producer?.disconnect()
    producer = kafka.producer({
      idempotent: true, maxInFlightRequests: 1, createPartitioner, ...options,
    })
    await producer.connect()
  },
  send: options => producer.send(options),
  createTopics: options => admin.createTopics(options),
  reassign: options => admin.alterPartitionReassignments(options),
}

async function main() {
  await admin.connect()
  for await (const line of createInterface({ input: process.stdin })) {
    const [name, options] = JSON.parse(line)
    console.log(await calls[name](options).then(() => 'ok', error => String(error)))
  }
}

main()
