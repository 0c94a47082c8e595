// Runs each worker against a broker that was started with --dev. The first address that the worker gets drops every connection.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

const broker = process.env.BROKER_HTTP ?? 'http://127.0.0.1:8080';
const queue = '/api/v1/topics/emails/queues/emails';

async function request(path, body, method = 'POST') {
  const response = await fetch(broker + path, body && { method, headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.clone().text());
  return response.json();
}

for (const [program, file] of [['python3', 'worker.py'], [process.execPath, 'worker.mjs']]) {
  test(`${file} finds a working broker, retries a job, and stops cleanly`, { timeout: 120_000 }, async (t) => {
    const broken = createServer((socket) => socket.destroy());
    await once(broken.listen(0, '127.0.0.1'), 'listening');
    t.after(() => broken.close());
    await request('/testing/reset', {});
    await request('/admin/queues/emails', { attempts: 3, backoff_ms: 10 }, 'PUT');
    await request('/api/v1/topics/emails/batch', { records: [{ value: { to: 'nobody' } }, { value: { to: 'ann@example.org' } }] });

    const worker = spawn(program, [fileURLToPath(new URL(file, import.meta.url)), 'emails', `http://127.0.0.1:${broken.address().port}`, broker],
      { stdio: ['ignore', 'pipe', 'inherit'] });
    t.after(() => worker.kill('SIGKILL'));
    const output = text(worker.stdout);
    let failed;
    while ((failed = (await request(`${queue}/failed`)).records).length === 0 || (await request(queue)).done === 0) await sleep(100, null, { signal: t.signal });
    worker.kill('SIGTERM');

    assert.deepEqual(await once(worker, 'exit'), [0, null]);
    assert.equal(await output, 'sent to ann@example.org\n');
    assert.deepEqual(failed.map((job) => [job.delivery_count, job.error]), [[3, 'invalid address: nobody']]);
  });
}
