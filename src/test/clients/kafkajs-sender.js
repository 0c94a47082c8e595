// Run by PasswordRotationIT: node kafkajs-sender.js BROKERS PASSWORD
// Sends each line of standard input, and exits with 1 at the first failure, because it never retries.
const { createInterface } = require('readline');
const { Kafka, Partitioners } = require('kafkajs');

const [brokers, password] = process.argv.slice(2);

const producer = new Kafka({
  clientId: `kafkajs-${password}`,
  brokers: brokers.split(','),
  sasl: { mechanism: 'scram-sha-512', username: 'billing', password },
  connectionTimeout: 60_000,
  authenticationTimeout: 60_000,
  retry: { retries: 0 },
}).producer({ createPartitioner: Partitioners.DefaultPartitioner, retry: { retries: 0 } });

async function main() {
  await producer.connect();
  for await (const value of createInterface({ input: process.stdin })) {
    await producer.send({ topic: 'invoices', messages: [0, 1, 2].map((partition) => ({ partition, value })) });
  }
  await producer.disconnect();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
