// Run by scripts/views-test: node consumer.js BROKER GROUP VIEW. Prints "partition offset" for each record until it is stopped.
const { Kafka, logLevel } = require('kafkajs');

const [broker, groupId, topic] = process.argv.slice(2);

(async () => {
  const consumer = new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING }).consumer({ groupId, maxWaitTimeInMs: 500 });
  consumer.on(consumer.events.CRASH, (event) => console.error(event.payload.error));
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ partition, message }) => console.log(`${partition} ${message.offset}`) });
})();
