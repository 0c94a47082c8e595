// The jobs of a share group: their counts, rates and history, and those that have failed.
import { useEffect, useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { count, duration, exactTime, orUnknown, perSecond, plural, time } from '../lib/format.js';
import { Chart } from '../components/Chart.js';
import { Warnings } from '../components/Consequences.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, Figure, Panel } from '../components/parts.js';
import { Problem } from '../components/states.js';
import { Link } from '../lib/router.js';

const EVERY_MS = 2_000;
const KEPT_SAMPLES = 900;
const RATE_SAMPLES = 5;
const SHOWN_FAILURES = 10;
const PREVIEW_CHARS = 300;
const STATES = ['waiting', 'locked', 'delayed', 'done', 'failed'];

const queuePath = (topic, name) => path`/api/v1/topics/${topic}/queues/${name}`;
const unfinished = ({ waiting, locked, delayed }) => waiting + locked + delayed;

async function loadCounts(topic, name, signal) {
  return { ...(await get(queuePath(topic, name), {}, signal)), time_ms: Date.now() };
}

/** The samples that were taken since the page was opened. */
function useSamples(counts) {
  const [samples, setSamples] = useState([]);
  useEffect(() => {
    if (counts) setSamples((before) => [...before.slice(1 - KEPT_SAMPLES), Object.fromEntries(['time_ms', ...STATES].map((field) => [field, counts[field]]))]);
  }, [counts]);
  return samples;
}

/** Jobs per second at each sample, over the last few. A redrive or a reset lowers a total, which is no rate. */
const ratesOf = (samples, total) => samples.map((sample, index) => {
  const before = samples[Math.max(0, index - RATE_SAMPLES)];
  return index === 0 ? null : Math.max(0, total(sample) - total(before)) * 1000 / (sample.time_ms - before.time_ms);
});

/** The jobs of one topic. `points` is the group's lag history, which reaches back to before the page was opened. */
export function GroupJobs({ name, topic, points }) {
  const load = useLoad((signal) => loadCounts(topic, name, signal), [topic, name], { everyMs: EVERY_MS });
  const samples = useSamples(load.value);
  const rates = useMemo(() => ({
    added: ratesOf(samples, (sample) => unfinished(sample) + sample.done + sample.failed),
    done: ratesOf(samples, ({ done }) => done),
    failed: ratesOf(samples, ({ failed }) => failed),
  }), [samples]);
  const jobs = load.value;
  return html`<${Problem} error=${load.error} />
    ${jobs && html`${jobs.limits.map((limit) => html`<div key=${limit} class="ribbon bad" role="status"><span>${limit}</span></div>`)}
      <dl class="figures">
        <${Figure} name="Waiting" note=${`${perSecond(rates.added.at(-1))} added`}>${count(jobs.waiting)}<//>
        <${Figure} name="Locked" note="held by workers">${count(jobs.locked)}<//>
        <${Figure} name="Delayed" note="not due yet">${count(jobs.delayed)}<//>
        <${Figure} name="Done" note=${perSecond(rates.done.at(-1))}>${count(jobs.done)}<//>
        <${Figure} name="Failed" tone=${jobs.failed ? 'warn' : ''} note=${perSecond(rates.failed.at(-1))}>${count(jobs.failed)}<//>
        <${Figure} name="Oldest job" note="not yet done or failed">${unfinished(jobs) ? orUnknown(duration, jobs.oldest_job_age_ms) : '–'}<//>
      </dl>
      <${Charts} topic=${topic} points=${points} samples=${samples} rates=${rates} />
      ${jobs.failed > 0 && html`<${FailedJobs} name=${name} topic=${topic} onChange=${load.reload} />`}`}`;
}

function Charts({ topic, points, samples, rates }) {
  const ofTopic = (lags) => [...lags].filter(([key]) => key.slice(0, key.lastIndexOf('-')) === topic).map(([, lag]) => lag);
  const total = (lags) => (lags.length === 0 || lags.includes(null) ? null : lags.reduce((sum, lag) => sum + lag, 0));
  const earlier = points.filter(({ time_ms: ms }) => ms < (samples[0]?.time_ms ?? Infinity));
  const sampled = (field) => [...earlier.map(() => null), ...samples.map((sample) => sample[field])];
  const backlog = [
    { label: 'total', values: [...earlier.map(({ lags }) => total(ofTopic(lags))), ...samples.map(unfinished)], color: '--series-1', fill: '--series-fill' },
    { label: 'locked', values: sampled('locked'), color: '--series-2' },
    { label: 'delayed', values: sampled('delayed'), color: '--series-3' },
  ];
  const flow = [
    { label: 'added', values: rates.added, color: '--series-2' },
    { label: 'done', values: rates.done, color: '--series-1' },
    { label: 'failed', values: rates.failed, color: '--series-3' },
  ];
  const timesOf = (all) => all.map(({ time_ms: ms }) => ms);
  return html`<div class="columns">
    <${Panel} title="Unfinished jobs"><div class="inside"><${Chart} steps="whole" label="Unfinished jobs" height=${150} times=${timesOf([...earlier, ...samples])} series=${backlog} format=${count} /></div><//>
    <${Panel} title="Jobs per second"><div class="inside"><${Chart} label="Jobs per second" height=${150} times=${timesOf(samples)} series=${flow} format=${perSecond} /></div><//>
  </div>`;
}

/** The oldest failed jobs. The DLQ's own page has all of them. */
function FailedJobs({ name, topic, onChange }) {
  const queue = queuePath(topic, name);
  const load = useLoad((signal) => get(`${queue}/failed`, { limit: SHOWN_FAILURES, encoding: 'text' }, signal), [queue], { everyMs: 5_000 });
  const [redriving, setRedriving] = useState(null);
  const columns = [
    { key: 'job', title: 'Job', cell: ({ value, value_base64: binary, partition, offset }) => html`<div class="letter">
        <code class="payload-text">${value?.slice(0, PREVIEW_CHARS) ?? html`<span class="quiet">${binary ? 'binary' : 'no value'}</span>`}</code><small>${topic}-${partition}, offset ${offset}</small></div>` },
    { key: 'error', title: 'Error', cell: ({ reason, error, delivery_count: deliveries }) => html`<div class="letter">
        <span><${Badge} tone="warn">${reason}<//> ${error}</span><small>after ${plural(deliveries, 'delivery', 'deliveries')}</small></div>` },
    { key: 'when', title: 'Failed at', spare: true, width: '110px', cell: ({ failed_at: ms }) => html`<span class="nowrap" title=${exactTime(ms)}>${time(ms)}</span>` },
    { key: 'redrive', title: 'Redrive', hidden: true, width: '110px', cell: (job) => html`<${ChangeButton} needs=${{ group: 'READ', of: name }} onClick=${() => setRedriving(job)}>Redrive<//>` },
  ];
  const page = load.value;
  return html`<${Panel} title=${page?.next ? 'Oldest failed jobs' : 'Failed jobs'} actions=${html`<${Link} href="/console/dead-letters">Dead-letter queues<//>`}>
    ${load.error && html`<p class="inside quiet">${load.error.message}</p>`}
    ${page && (page.records.length > 0
      ? html`<${Table} bare airy label="Failed jobs" columns=${columns} rows=${page.records} rowKey=${({ id }) => id} />`
      : !page.warnings?.length && html`<p class="inside quiet">${page.next ? 'The DLQ is too large to search here.' : 'The DLQ has no unresolved job of this queue.'}</p>`)}
    ${page?.warnings?.map((warning) => html`<p class="inside quiet" key=${warning}>${warning}</p>`)}
    ${redriving && html`<${RedriveJobDialog} name=${name} topic=${topic} job=${redriving} onDone=${() => { load.reload(); onChange(); }} onClose=${() => setRedriving(null)} />`}
  <//>`;
}

/** A job that retention has deleted returns as a copy, which every group receives. That happens only if the plan has shown it. */
function RedriveJobDialog({ name, topic, job, onDone, onClose }) {
  const run = async (dryRun, shown) => {
    const result = await post(`${queuePath(topic, name)}/redrive`, { ids: [job.id], in_place_only: shown?.plan.copies.length === 0 }, planned(dryRun, shown?.plan));
    if (result.redriven === 0) throw new Error(result.failures[0] ?? 'The job was not found in time. Try again.');
    return result;
  };
  const copied = (readers) => `Retention has deleted the job, so a copy will be appended to ${topic}. Every group that reads the topic gets the copy${readers.length ? `, including ${readers.join(', ')}` : ''}.`;
  return html`<${PlanDialog} title="Redrive the job at offset ${job.offset} of ${topic}-${job.partition}" action="Redrive" run=${run} done="1 job redriven." onDone=${onDone} onClose=${onClose}
    plan=${({ plan }) => (plan.copies.length
      ? html`<${Warnings} warnings=${[copied(plan.read_by)]} />`
      : html`<p>The job will be redelivered in place to queue ${name}. Nothing is copied, and other groups are not affected.</p>`)} />`;
}
