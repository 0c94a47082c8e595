// Run by scripts/schemas-test: node schemas.js ADDRESS-OF-A-REGISTRY...
// Confluent's client and that of KafkaJS write and read records with schemas, each through another node.
const assert = require('assert');
const confluent = require('@confluentinc/schemaregistry');
const { SchemaRegistry, SchemaType } = require('@kafkajs/confluent-schema-registry');

const urls = process.argv.slice(2);
const url = (turn) => urls[turn % urls.length];

const types = {
  AVRO: {
    schema: {
      type: 'record',
      name: 'Order',
      namespace: 'shop',
      fields: [{ name: 'id', type: 'long' }, { name: 'customer', type: 'string' }],
    },
    write: confluent.AvroSerializer,
    read: confluent.AvroDeserializer,
  },
  JSON: {
    schema: {
      $schema: 'http://json-schema.org/draft-07/schema#',
      type: 'object',
      properties: { id: { type: 'integer' }, customer: { type: 'string' } },
      required: ['id'],
    },
    write: confluent.JsonSerializer,
    read: confluent.JsonDeserializer,
  },
};

async function roundTrip(type, turn) {
  const { schema, write, read } = types[type];
  const topic = `orders-${type.toLowerCase()}-${turn}`;
  const order = { id: 7, customer: 'Ann' };
  const text = JSON.stringify(schema);

  const first = new confluent.SchemaRegistryClient({ baseURLs: [url(turn)], cacheCapacity: 100 });
  const id = await first.register(`${topic}-value`, { schemaType: type, schema: text });
  const writer = new write(first, confluent.SerdeType.VALUE, { useLatestVersion: true });
  const bytes = await writer.serialize(topic, order);

  const kafkajs = new SchemaRegistry({ host: url(turn + 1) });
  const known = await kafkajs.register({ type: SchemaType[type], schema: text }, { subject: `${topic}-value` });
  assert.strictEqual(known.id, id, 'both have the same id');
  assert.deepStrictEqual({ ...(await kafkajs.decode(bytes)) }, order, 'KafkaJS reads what Confluent wrote');

  const second = new confluent.SchemaRegistryClient({ baseURLs: [url(turn + 2)], cacheCapacity: 100 });
  const reader = new read(second, confluent.SerdeType.VALUE, {});
  const back = await reader.deserialize(topic, await kafkajs.encode(id, order));
  assert.deepStrictEqual({ ...back }, order, 'Confluent reads what KafkaJS wrote');
}

async function protobuf() {
  const order = { id: 7, customer: 'Ann' };
  const schema = 'syntax = "proto3"; package shop; message Order { int32 id = 1; string customer = 2; }';
  const first = new SchemaRegistry({ host: url(0) });
  const { id } = await first.register({ type: SchemaType.PROTOBUF, schema }, { subject: 'orders-protobuf-value' });
  const back = await new SchemaRegistry({ host: url(1) }).decode(await first.encode(id, order));
  assert.deepStrictEqual({ ...back }, order);
}

async function refused() {
  const client = new confluent.SchemaRegistryClient({ baseURLs: [url(0)], cacheCapacity: 100 });
  await client.register('changed-value', { schemaType: 'AVRO', schema: '"int"' });
  const error = await client.register('changed-value', { schemaType: 'AVRO', schema: '"string"' }).then(
    () => null,
    (thrown) => thrown,
  );
  assert.strictEqual(error && error.errorCode, 40901, `an incompatible schema is refused: ${error}`);
  assert.strictEqual(await client.testSubjectCompatibility('changed-value', { schemaType: 'AVRO', schema: '"long"' }), true);
  const missing = await client.getBySubjectAndId('', 4711).then(() => null, (thrown) => thrown);
  assert.strictEqual(missing && missing.errorCode, 40403, `an unknown id is refused: ${missing}`);
}

(async () => {
  const tests = { refused, protobuf };
  for (const type of Object.keys(types)) {
    urls.forEach((_, turn) => (tests[`${type} from node ${turn + 1}`] = () => roundTrip(type, turn)));
  }
  let failed = 0;
  for (const [name, test] of Object.entries(tests)) {
    try {
      await test();
      console.log(`ok      ${name}`);
    } catch (error) {
      failed++;
      console.log(`FAILED  ${name}: ${error.stack}`);
    }
  }
  process.exit(failed);
})();
