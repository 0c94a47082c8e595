// The KafkaJS client of RestoreRounds, which describes its arguments and its output.
const { setTimeout: sleep } = require('node:timers/promises');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

const [bootstrap, name] = process.argv.slice(2);

async function repeat(clientId, config, step, onError) {
  let count = 0;
  for (;;) {
    const producer = new Kafka({ clientId, brokers: [bootstrap], logLevel: logLevel.NOTHING }).producer({
      idempotent: true, maxInFlightRequests: 1, allowAutoTopicCreation: false, retry: { retries: 5, maxRetryTime: 1000 },
      createPartitioner: Partitioners.DefaultPartitioner, ...config,
    });
    try {
      await producer.connect();
      for (;;) await step(producer, ++count, `${clientId}:${count}`);
    } catch (error) {
      console.log(onError, `${clientId}:${count}`, error.message);
      await producer.disconnect();
      await sleep(200);
    }
  }
}

repeat(name, {}, async (producer, count, value) => {
  await producer.send({ topic: 'orders', messages: [{ partition: count % 2, value }] });
  console.log('acknowledged', value);
  await sleep(20);
}, 'failed');

repeat(`${name}-txn`, { transactionalId: `${name}-txn` }, async (producer, count, value) => {
  const transaction = await producer.transaction();
  await transaction.send({ topic: 'ledger', messages: [{ partition: 0, value }] });
  for (const partition of [0, 1]) await transaction.send({ topic: 'orders', messages: [{ partition, value }] });
  await sleep(50);
  if (count % 4 === 0) {
    console.log('aborted', value);
    await transaction.abort();
  } else {
    await transaction.commit();
    console.log('committed', value);
  }
}, 'unknown');
