// Runs the worker against a broker that was started with --dev, and against a webhook on this machine.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const broker = process.env.BROKER_HTTP ?? 'http://127.0.0.1:8080';
const queue = `${broker}/api/v1/topics/events/queues/webhooks`;

async function request(url, body) {
  const response = await fetch(url, body && { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.clone().text());
  return response.json();
}

test('retries a job that the webhook cannot take yet, and keeps one that it refuses', { timeout: 120_000 }, async (t) => {
  const statuses = { good: [200], flaky: [503, 503, 200], bad: [400] };
  const webhook = createServer(async (call, response) => response.writeHead(statuses[(await json(call)).kind].shift()).end());
  await once(webhook.listen(0, '127.0.0.1'), 'listening');
  t.after(() => webhook.close());
  await request(`${broker}/testing/reset`, { topics: { events: 1 } });
  await request(`${broker}/api/v1/topics/events/batch`, { records: Object.keys(statuses).map((kind) => ({ value: { kind } })) });

  const worker = spawn(process.execPath, [fileURLToPath(new URL('worker.mjs', import.meta.url)), queue, `http://127.0.0.1:${webhook.address().port}`],
    { env: { ...process.env, BACKOFF_MS: '10' }, stdio: 'inherit' });
  t.after(() => worker.kill());

  while ((await request(queue)).done < 2) await sleep(100, null, { signal: t.signal });
  let failed;
  while ((failed = (await request(`${queue}/failed`)).records).length === 0) await sleep(100, null, { signal: t.signal });
  assert.deepEqual(failed.map(({ value, error }) => [value.kind, error]), [['bad', 'The webhook responded with 400']]);
  assert.deepEqual(statuses, { good: [], flaky: [], bad: [] });
});
