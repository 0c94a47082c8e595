// Posts each job of a queue to a webhook. Needs Node.js 26 or later, and no packages. Start as many as you need:
//   node worker.mjs http://127.0.0.1:8080/api/v1/topics/events/queues/webhooks https://example.org/hook
// With http.login=true, put an API token into MILLRACE_TOKEN.
import { setTimeout as sleep } from 'node:timers/promises';

const [queue, webhook] = process.argv.slice(2);
if (!webhook) {
  console.error('usage: node worker.mjs QUEUE_URL WEBHOOK_URL');
  process.exit(2);
}
const WEBHOOK_TIMEOUT_MS = 20_000; // Less than the lock of 30 seconds. A slower job would call `extend`.
const FIRST_BACKOFF_MS = Number(process.env.BACKOFF_MS ?? 10_000);
const token = process.env.MILLRACE_TOKEN;

/** Repeats a request until the broker handles it. That is safe for every action of a queue. */
async function broker(action, body) {
  const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
  for (;; await sleep(1_000)) {
    let response, result;
    try {
      response = await fetch(`${queue}/${action}`, { method: 'POST', headers, body: JSON.stringify(body), signal: AbortSignal.timeout(60_000) });
      result = await response.json();
    } catch (error) {
      console.error(`${action} failed: ${error.cause?.message ?? error.message}`);
      continue;
    }
    // With an expired receipt, the job is delivered again.
    if (response.ok || result.expired_receipts) return result;
    if (response.status < 500 && response.status !== 429) throw new Error(`${action} failed: ${result.detail}`);
    console.error(`${action} failed: ${result.detail}`);
  }
}

/** Returns the webhook's status, or 0 if it did not respond. A job can arrive twice, so the request has a key. */
async function deliver(job) {
  try {
    const response = await fetch(webhook, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', 'Idempotency-Key': `${job.topic}-${job.partition}-${job.offset}` },
      body: Buffer.from(job.value_base64 ?? '', 'base64'),
      redirect: 'manual',
      signal: AbortSignal.timeout(WEBHOOK_TIMEOUT_MS),
    });
    await response.body?.cancel();
    return response.status;
  } catch (error) {
    console.error(`The webhook did not respond: ${error.cause?.message ?? error.message}`);
    return 0;
  }
}

for (let accept = []; ;) {
  const { records: [job] } = await broker('receive?encoding=base64', { accept });
  accept = [];
  if (!job) continue;
  const status = await deliver(job);
  const receipts = [job.receipt];
  if (status >= 200 && status < 300) {
    accept = receipts;
  } else if (status === 0 || status === 408 || status === 429 || status >= 500) {
    await broker('release', { receipts, delay_ms: Math.min(3_600_000, FIRST_BACKOFF_MS * 4 ** (job.delivery_count - 1)) });
  } else {
    await broker('reject', { receipts, reason: `The webhook responded with ${status}` });
  }
}
