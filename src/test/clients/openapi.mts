// Run by scripts/openapi-test. Every path, parameter and field below is checked against the generated types.
import assert from 'node:assert/strict';
import createClient from 'openapi-fetch';
import type { paths } from './millrace.mjs';

const api = createClient<paths>({ baseUrl: process.argv[2] });
api.use({
  async onResponse({ request, response }) {
    if (!response.ok) throw new Error(`${request.method} ${request.url}: ${await response.text()}`);
  },
});
const topic = 'orders';
const group = 'billing';
const values = [{ id: 1 }, { id: 2 }, { id: 3 }];

async function consume(name: string, count: number): Promise<unknown[]> {
  const params = { path: { group, name } };
  const consumer = await api.POST('/consumers/{group}', { params, body: { name, format: 'json', 'auto.offset.reset': 'earliest' } });
  assert.equal(consumer.data?.instance_id, name);
  await api.POST('/consumers/{group}/instances/{name}/subscription', { params, body: { topics: [topic] } });
  const received: unknown[] = [];
  const deadline = Date.now() + 60_000;
  while (received.length < count && Date.now() < deadline) {
    const poll = await api.GET('/consumers/{group}/instances/{name}/records', { params: { ...params, query: { timeout: 1000 } } });
    poll.data?.forEach((record) => received.push(record.value));
  }
  await api.POST('/consumers/{group}/instances/{name}/offsets', { params, body: {} });
  await api.DELETE('/consumers/{group}/instances/{name}', { params });
  return received;
}

const created = await api.POST('/admin/topics', { body: { topic_name: topic, partitions_count: 1 } });
assert.equal(created.data?.partitions_count, 1);
// @ts-expect-error The response has a schema, so a misspelled field does not compile.
assert.equal(created.data?.partition_count, undefined);

const produced = await api.POST('/topics/{topic}', { params: { path: { topic } }, body: { records: values.map((value) => ({ value })) } });
assert.ok(produced.data && 'offsets' in produced.data);
assert.deepEqual(produced.data.offsets.map((result) => 'offset' in result && result.offset), [0, 1, 2]);

assert.deepEqual(await consume('first', 3), values);

for (const dry_run of [true, false]) {
  const reset = await api.POST('/admin/groups/{group}/reset', {
    params: { path: { group }, query: { dry_run } },
    body: { topic, to: 'offset', offset: 1 },
  });
  assert.deepEqual(reset.data?.offsets.map(({ before, offset }) => [before, offset]), [[3, 1]]);
}
assert.deepEqual(await consume('second', 2), values.slice(1));

console.log('The generated client created a topic, produced, consumed and reset a group.');
