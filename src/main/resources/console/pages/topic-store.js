import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, duration, plural } from '../lib/format.js';
import { Figure } from '../components/parts.js';
import { Problem } from '../components/states.js';

function NextCopy({ stored: { away, waiting_bytes: waiting, next_copy_in_ms: dueInMs } }) {
  if (away.length) {
    const longest = away.reduce((one, other) => (other.seconds > one.seconds ? other : one));
    return html`<${Figure} name="The store is away" tone="bad" note="for broker ${longest.broker}; ${bytes(waiting)} wait">for ${duration(longest.seconds * 1000)}<//>`;
  }
  if (waiting) return html`<${Figure} name="Next copy" note="full segments">${bytes(waiting)} wait<//>`;
  if (dueInMs === 0) return html`<${Figure} name="Next copy" note="which ends a segment">after a write<//>`;
  return dueInMs === null
    ? html`<${Figure} name="Next copy" note="nothing is to be copied">–<//>`
    : html`<${Figure} name="Next copy" note="or when a segment is full">in ${duration(dueInMs)}<//>`;
}

/** What of a topic is in the object store, and what on disks. */
export function TopicStore({ topic }) {
  const { value: stored, error } = useLoad((signal) => get(path`/admin/topics/${topic}/store`, {}, signal), [topic], { everyMs: 5_000 });
  if (!stored?.enabled) return html`<${Problem} error=${error} />`;
  return html`<dl class="figures" aria-label="Object store">
    <${Figure} name="In the object store" note=${plural(stored.store_objects, 'object')}>${bytes(stored.store_bytes)}<//>
    <${Figure} name="Cost of a month" note="at the price that is set">${stored.cost_per_month.toFixed(2)}<//>
    ${stored.cluster_requests && html`<${Figure} name="Request cost of a month"
      note=${stored.cluster_requests.unanswered.length ? 'without brokers that did not respond' : 'whole cluster, at the recent rate'}>${stored.cluster_requests.cost_per_month.toFixed(2)}<//>`}
    <${Figure} name="On disks" note="of the leaders">${bytes(stored.disk_bytes)}<//>
    <${NextCopy} stored=${stored} />
  </dl>`;
}
