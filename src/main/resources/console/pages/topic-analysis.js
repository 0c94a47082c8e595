import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { path } from '../lib/api.js';
import { readEvents } from '../lib/events.js';
import { bytes, compact, count, duration, exactTime, plural } from '../lib/format.js';
import { Table } from '../components/Table.js';
import { ChangeButton, Figure, Meter } from '../components/parts.js';
import { Empty, Problem } from '../components/states.js';

const share = (part, all) => (all ? `${Math.round((100 * part) / all)} %` : '–');

const COLUMNS = (all) => [
  { key: 'partition', title: 'Partition', number: true, width: '110px', cell: ({ partition }) => partition },
  { key: 'records', title: 'Records', number: true, width: '140px', cell: ({ records }) => count(records) },
  { key: 'share', title: 'Share', cell: ({ records, partition }) => html`<${Meter} plain share=${records / all} label="Share of partition ${partition}" />` },
];

/** Statistics of a topic's records. Loaded on demand, because the broker has to read the whole topic. */
export function TopicAnalysis({ topic, records }) {
  const [state, setState] = useState({ status: 'idle', told: null, error: null });
  const abort = useRef(null);
  useEffect(() => () => abort.current?.abort(), []);
  const run = async () => {
    const own = new AbortController();
    abort.current = own;
    setState({ status: 'running', told: null, error: null });
    try {
      await readEvents(path`/topics/${topic}/analysis`, { signal: own.signal, take: ({ event, data }) => {
        const told = JSON.parse(data);
        setState({ status: event === 'done' ? 'done' : 'running', told, error: told.reason === 'failed' ? new Error(told.message) : null });
      } });
    } catch (error) {
      setState((before) => ({ ...before, status: 'done', error: own.signal.aborted ? null : error }));
    }
  };
  const { status, told, error } = state;
  const running = status === 'running';
  if (status === 'idle') {
    return html`<${Empty} icon="search" title="Analyze this topic">The broker scans ${records === undefined ? 'all records' : `the whole topic (${plural(records, 'record')})`} once and reports sizes, keys and tombstones.
      <br /><br /><${ChangeButton} reading class="primary" needs=${{ topic: 'READ', of: topic }} onClick=${run}>Analyze<//><//>`;
  }
  return html`
    <div class="bar"><strong>${running ? 'Scanning' : error ? 'Failed' : 'Scan finished'}</strong>
      ${told && html`<span class="quiet">${plural(told.records, 'record')} and ${bytes(told.bytes)} in ${duration(told.elapsed_ms)}</span>`}
      <span class="push">${running ? html`<button type="button" onClick=${() => abort.current.abort()}>Stop</button>` : html`<button type="button" onClick=${run}>Analyze again</button>`}</span></div>
    ${running && records > 0 && html`<${Meter} plain share=${(told?.records ?? 0) / records} label="Scanned" />`}
    <${Problem} error=${error} />
    ${told?.analysis && html`<${Figures} of=${told.analysis} />`}`;
}

function Figures({ of: { records, without_key: noKey, without_value: tombstones, with_headers: headers, distinct_keys: distinct, keys, values, times_ms: [oldest, newest] = [], partitions } }) {
  return html`
    <dl class="figures">
      <${Figure} name="Records" note=${oldest === undefined ? ' ' : `spanning ${duration(newest - oldest)}`}>${compact(records)}<//>
      <${Figure} name="Distinct keys" note=${distinct ? `${compact(Math.max(1, (records - noKey) / distinct))} records per key` : 'no records with a key'}>${distinct ? `about ${compact(distinct)}` : '–'}<//>
      <${Figure} name="Null keys" note=${share(noKey, records)}>${compact(noKey)}<//>
      <${Figure} name="Tombstones" note="${share(tombstones, records)}, null values">${compact(tombstones)}<//>
      <${Figure} name="With headers" note=${share(headers, records)}>${compact(headers)}<//>
      <${Figure} name="Average value" note="p50 at most ${bytes(values.median_up_to_bytes)}">${bytes(values.average_bytes)}<//>
      <${Figure} name="Largest value" note="p99 at most ${bytes(values.p99_up_to_bytes)}">${bytes(values.largest_bytes)}<//>
      <${Figure} name="Average key" note="largest ${bytes(keys.largest_bytes)}">${bytes(keys.average_bytes)}<//>
    </dl>
    ${oldest !== undefined && html`<p class="quiet">Timestamps from ${exactTime(oldest)} to ${exactTime(newest)}.</p>`}
    ${partitions.length > 1 && html`<${Table} label="Records by partition" columns=${COLUMNS(records)} rows=${partitions} rowKey=${({ partition }) => partition} />`}`;
}
