// The consumer of docs/examples/services/billing/correct.py, with KafkaJS.
const { Kafka, logLevel } = require("kafkajs");
const { Pool } = require("pg");

const pool = new Pool({ connectionString: process.env.DATABASE_URL }).on("error", () => {});
const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(",");
const consumer = new Kafka({ brokers, logLevel: logLevel.ERROR }).consumer({ groupId: "billing" });
const bill = `with first as (insert into billed values ($1) on conflict do nothing returning id)
              insert into bills select id, $2 from first`;

async function eachMessage({ message }) {
  const order = JSON.parse(message.value);
  await pool.query(bill, [order.id, order.amount]);
}

consumer.connect()
  .then(() => consumer.subscribe({ topic: "orders", fromBeginning: true }))
  .then(() => consumer.run({ eachMessage }));
