// Run by scripts/kafkajs-test: node kafkajs.js BROKER CA-FILE
const { readFileSync } = require('fs');
const { Kafka, logLevel } = require('kafkajs');

const [broker, ca] = process.argv.slice(2);

const client = (mechanism, password) =>
  new Kafka({
    brokers: [broker],
    ssl: { ca: [readFileSync(ca)] },
    sasl: { mechanism, username: 'ann', password },
    retry: { retries: 2 },
    logLevel: logLevel.NOTHING,
  });

async function roundTrip(mechanism) {
  const kafka = client(mechanism, 'secret');
  const topic = `kafkajs-${mechanism}`;
  const admin = kafka.admin();
  const producer = kafka.producer();
  const consumer = kafka.consumer({ groupId: topic });
  await Promise.all([admin.connect(), producer.connect(), consumer.connect()]);
  await admin.createTopics({ topics: [{ topic }] });
  await producer.send({ topic, messages: [{ value: mechanism }] });
  await consumer.subscribe({ topic, fromBeginning: true });
  const value = await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, (event) => reject(event.payload.error));
    consumer.run({ eachMessage: async ({ message }) => resolve(message.value.toString()) });
  });
  await Promise.all([admin.disconnect(), producer.disconnect(), consumer.disconnect()]);
  if (value !== mechanism) throw new Error(`consumed ${value}`);
}

async function refused() {
  const error = await client('scram-sha-512', 'wrong').admin().connect().then(() => null, (thrown) => thrown);
  if (!/invalid credentials/.test(String(error))) throw new Error(`expected a refusal and got ${error}`);
}

(async () => {
  const tests = {
    'logs in with plain': () => roundTrip('plain'),
    'logs in with scram-sha-256': () => roundTrip('scram-sha-256'),
    'logs in with scram-sha-512': () => roundTrip('scram-sha-512'),
    'hears why a wrong password is refused': refused,
  };
  let failed = 0;
  for (const [name, test] of Object.entries(tests)) {
    try {
      await test();
      console.log(`${name}: passed`);
    } catch (error) {
      failed++;
      console.log(`${name}: FAILED: ${error.stack}`);
    }
  }
  console.log(`${Object.keys(tests).length - failed} passed, ${failed} failed`);
  process.exit(failed ? 1 : 0);
})();
