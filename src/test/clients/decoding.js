// Run by scripts/schemas-test: node decoding.js ADDRESS-OF-A-NODE
// What Confluent's and KafkaJS's serializers write is what people see: Avro, JSON Schema, and Protobuf with another file behind it.
const assert = require('assert');
const fs = require('fs');
const path = require('path');
const { createFileRegistry, createMutableRegistry, create, fromBinary } = require('@bufbuild/protobuf');
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt');
const confluent = require('@confluentinc/schemaregistry');
const { SchemaRegistry, SchemaType } = require('@kafkajs/confluent-schema-registry');

const url = process.argv[2];
const client = new confluent.SchemaRegistryClient({ baseURLs: [url], cacheCapacity: 100 });
const VALUE = confluent.SerdeType.VALUE;

async function post(to, type, body) {
  const answer = await fetch(url + to, { method: 'POST', headers: { 'Content-Type': type }, body: JSON.stringify(body) });
  assert(answer.ok, await answer.text());
}

async function shown(topic, bytes) {
  await post('/admin/topics', 'application/json', { topic_name: topic, partitions_count: 1 });
  const value = bytes.toString('base64');
  await post(`/topics/${topic}`, 'application/vnd.kafka.binary.v2+json', { records: [{ value }] });
  const record = await (await fetch(`${url}/topics/${topic}/partitions/0/records/0?decode=true`)).json();
  assert.strictEqual(record.value.schema.problem, undefined);
  return record.value.text;
}

function protocFile(name) {
  const file = path.join(__dirname, '../resources/io/millrace/feature/schemas/protoc', `${name}.desc`);
  return fromBinary(FileDescriptorSetSchema, fs.readFileSync(file)).file[0];
}

async function protobuf() {
  const files = createFileRegistry(protocFile('order'), (name) => (name === 'nested.proto' ? protocFile('nested') : undefined));
  const type = files.getMessage('test.order.Order');
  const inner = files.getMessage('test.nested.Outer');
  const order = create(type, { id: 9007199254740993n, outer: create(inner, { between: 5 }), counts: { a: 1 } });
  const writer = new confluent.ProtobufSerializer(client, VALUE, {
    registry: createMutableRegistry(type),
    autoRegisterSchemas: true,
  });
  const bytes = await writer.serialize('seen-protobuf', order);
  const back = await new confluent.ProtobufDeserializer(client, VALUE, {}).deserialize('seen-protobuf', bytes);
  assert.strictEqual(back.id, order.id, 'Confluent reads what it wrote');
  assert.match(await shown('seen-protobuf', bytes), /^{"id":9007199254740993,"outer":{.*"between":5},"counts":{"a":1}}$/);
}

async function kafkajs() {
  const registry = new SchemaRegistry({ host: url });
  const schema = 'syntax = "proto3"; message Sale { int32 id = 1; string who = 2; }';
  const { id } = await registry.register({ type: SchemaType.PROTOBUF, schema }, { subject: 'seen-kafkajs-value' });
  const bytes = await registry.encode(id, { id: 7, who: 'Ann' });
  assert.strictEqual(await shown('seen-kafkajs', bytes), '{"id":7,"who":"Ann"}');
}

async function others() {
  const avro = { type: 'record', name: 'A', fields: [{ name: 'id', type: 'long' }, { name: 'note', type: ['null', 'string'] }] };
  const json = { type: 'object', properties: { id: { type: 'integer' } } };
  await client.register('seen-avro-value', { schemaType: 'AVRO', schema: JSON.stringify(avro) });
  await client.register('seen-json-value', { schemaType: 'JSON', schema: JSON.stringify(json) });
  const latest = { useLatestVersion: true };
  const first = await new confluent.AvroSerializer(client, VALUE, latest).serialize('seen-avro', { id: 7, note: 'hi' });
  assert.strictEqual(await shown('seen-avro', first), '{"id":7,"note":"hi"}');
  const second = await new confluent.JsonSerializer(client, VALUE, latest).serialize('seen-json', { id: 7 });
  assert.strictEqual(await shown('seen-json', second), '{"id":7}');
}

(async () => {
  for (const part of [protobuf, kafkajs, others]) {
    await part();
    console.log(`ok      ${part.name} is seen as JSON`);
  }
  process.exit(0);
})().catch((error) => {
  console.error('FAILED ', error);
  process.exit(1);
});
