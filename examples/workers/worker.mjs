// A queue worker that needs only Node.js 26 or later. Replace handle(), and start as many as you need:
//   node worker.mjs emails http://broker-1:8080 http://broker-2:8080 http://broker-3:8080
// With http.login=true, put an API token into MILLRACE_TOKEN.
import { setTimeout as sleep } from 'node:timers/promises';

/** Does the work. An exception releases the job for a retry. A job can arrive twice. */
async function handle({ value }) {
  if (!value.to.includes('@')) throw new Error(`invalid address: ${value.to}`);
  console.log('sent to', value.to);
}

const [queue, ...brokers] = process.argv.slice(2);
if (brokers.length === 0) {
  console.error('usage: node worker.mjs QUEUE BROKER_URL...');
  process.exit(2);
}
const token = process.env.MILLRACE_TOKEN;
const headers = { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) };
let current = 0;
let stopping = false;
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => { stopping = true; }); // The current job is finished first.

/** Repeats a request on one broker after the other, which is safe for every action. Returns null once it gives up. */
async function call(action, body, givesUp = () => stopping) {
  for (;; await sleep(500)) {
    const index = current;
    const url = `${brokers[index]}/api/v1/topics/${queue}/queues/${queue}/${action}`;
    const request = new AbortController();
    const timer = setTimeout(() => request.abort(), 8_000); // Unlike AbortSignal.timeout, it keeps the process alive.
    const { status, result } = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body), signal: request.signal })
      .then(async (response) => ({ status: response.status, result: await response.json() }))
      .catch((error) => ({ status: 503, result: { detail: error.cause?.message ?? error.message } }));
    clearTimeout(timer);
    if (status === 200 || result.expired_receipts) return result; // With an expired receipt, the job is delivered again.
    if (status < 500 && status !== 429) throw new Error(`${action} failed: ${result.detail}`);
    console.error(`${action} failed on ${brokers[index]}: ${result.detail}`);
    current = (index + 1) % brokers.length;
    if (givesUp()) return null;
  }
}

while (!stopping) {
  const received = await call('receive?wait_ms=2000', {});
  for (const job of received?.records ?? []) {
    const receipts = [job.receipt];
    let finished = false;
    const extension = setInterval(() => call('extend', { receipts }, () => finished).catch(console.error), received.lock_ms / 3);
    const [action, reason] = await handle(job).then(() => ['accept'], (error) => ['release', String(error?.message ?? error)]);
    finished = true;
    clearInterval(extension);
    await call(action, { receipts, reason });
  }
}
