import { useMemo } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { merge, recall, remember } from '../lib/history.js';
import { useQuery } from '../lib/router.js';
import { brokerNames, bytesPerSecond, millis } from '../lib/format.js';
import { Chart } from '../components/Chart.js';
import { Choice, Panel } from '../components/parts.js';
import { Problem } from '../components/states.js';

const RANGES = [['hour', 'Last hour'], ['day', 'Last 24 hours']];
const NOTHING = { time_ms: [], records_in: [], bytes_in: [], bytes_out: [], produce_p99_ms: [], fetch_p99_ms: [], flush_p99_ms: [] };

/**
 * The traffic history of all brokers combined, or of the broker selected in the URL.
 *
 * @param away the brokers that are down; other brokers keep their history, up to the last minute
 */
export function useTraffic(brokers, away = []) {
  const [query, setQuery] = useQuery();
  const range = query.range === 'day' ? 'day' : 'hour';
  const chosen = brokers.find((id) => String(id) === query.broker);
  const asked = chosen === undefined ? brokers : [chosen];
  const load = useLoad(
    async (signal) => {
      const answers = await Promise.allSettled(asked.map((id) => get(path`/admin/brokers/${id}/history`, { range }, signal).then((now) => remember(id, range, now))));
      const speaking = answers.filter(({ status }, index) => status === 'fulfilled' && !away.includes(asked[index])).length;
      const known = asked.flatMap((id) => recall(id, range) ?? []);
      if (!known.length) throw answers[0].reason;
      // A fenced broker has no traffic, so the sum of the others is complete. An active one that fails to respond may have some.
      const silent = asked.filter((id, index) => (away.includes(id) ? asked.length === 1 : answers[index].status === 'rejected'));
      return { series: merge(known, speaking), silent, missing: asked.filter((id) => away.includes(id) && !recall(id, range)?.series.time_ms.length) };
    },
    [range, asked, away],
    { everyMs: range === 'hour' ? 5_000 : 60_000 },
  );
  const of = chosen === undefined ? (brokers.length > 1 ? 'all brokers' : `broker ${brokers[0]}`) : `broker ${chosen}`;
  return { brokers, chosen, range, setQuery, of, error: load.error, series: load.value?.series ?? NOTHING, silent: load.value?.silent ?? [], missing: load.value?.missing ?? [] };
}

/** Throughput and latency of one broker. */
export const BrokerTraffic = ({ broker }) => html`<${Traffic} traffic=${useTraffic([broker])} />`;

/** Throughput and latency charts, with selectors for the broker and the time range. */
export function Traffic({ traffic: { brokers, chosen, range, setQuery, of, error, series, missing } }) {
  const throughput = useMemo(() => [
    { label: 'in', values: series.bytes_in, color: '--series-1', fill: '--series-fill' },
    { label: 'out', values: series.bytes_out, color: '--series-2' },
  ], [series]);
  const latency = useMemo(() => [
    { label: 'produce', values: series.produce_p99_ms, color: '--series-1' },
    { label: 'flush', values: series.flush_p99_ms, color: '--series-3' },
  ], [series]);
  return html`
    <div class="bar">
      <${Choice} label="Time range" options=${RANGES} value=${range} onChange=${(value) => setQuery({ range: value === 'hour' ? '' : value })} />
      ${brokers.length > 1 && html`<${Choice} label="Brokers" value=${String(chosen ?? '')}
        options=${[['', 'All brokers'], ...brokers.map((id) => [String(id), `Broker ${id}`])]} onChange=${(broker) => setQuery({ broker })} />`}
    </div>
    <${Problem} error=${error} />
    ${missing.length > 0 && html`<p class="quiet">${brokerNames(missing)} ${missing.length > 1 ? 'are' : 'is'} down and not included. No other broker has ${missing.length > 1 ? 'their' : 'its'} traffic history.</p>`}
    <div class="columns">
      <${Panel} title="Throughput (${of})"><div class="inside">
        <${Chart} steps="bytes" label="Throughput" times=${series.time_ms} format=${bytesPerSecond} series=${throughput} /></div><//>
      <${Panel} title="p99 latency (${of})"><div class="inside">
        <${Chart} label="Latency" times=${series.time_ms} format=${millis} series=${latency} /></div><//>
    </div>`;
}
