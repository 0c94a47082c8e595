import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { count, duration, plural } from '../lib/format.js';
import { Table } from '../components/Table.js';
import { Figure } from '../components/parts.js';
import { Empty, Loaded } from '../components/states.js';
import { partitionLink } from './links.js';

const sum = (partitions, field) => partitions.reduce((all, partition) => all + (partition[field] ?? 0), 0);
const least = (values) => (values.length ? Math.min(...values) : null);

/** "3 at the first delivery, 1 at the 4th" */
const attempts = (of = []) => of.map(({ deliveries, records }) => `${count(records)} × ${deliveries}`).join(', ');

const COLUMNS = [
  { key: 'partition', title: 'Partition', least: 130, cell: (of) => partitionLink(of) },
  { key: 'lag', title: 'Waiting', number: true, width: '96px', about: 'Records that nobody has taken yet', cell: ({ lag }) => count(lag) },
  { key: 'flight', title: 'In flight', number: true, width: '96px', about: 'With a consumer now', cell: ({ in_flight: flying }) => count(flying) },
  { key: 'resting', title: 'Resting', spare: true, number: true, width: '96px', about: 'Released, and back after their pause', cell: ({ resting, released }) => count(resting === undefined ? undefined : resting + released) },
  { key: 'attempts', title: 'Deliveries', spare: true, width: '170px', about: 'Records × how often they were delivered', cell: ({ attempts: of }) => attempts(of) || html`<span class="quiet">–</span>` },
  { key: 'lock', title: 'Oldest lock', spare: true, number: true, width: '120px', about: 'Until it is over, and the record goes to somebody else', cell: ({ oldest_lock_left_ms: left }) => (left === null || left === undefined ? '–' : `${duration(Math.max(0, left))} left`) },
  { key: 'consumers', title: 'Who has them', spare: true, cell: ({ consumers = [] }) => (consumers.length
    ? html`<span title=${consumers.map(({ member }) => member).join(', ')}>${consumers.map(({ client, records }) => `${client || 'no name'} ${count(records)}`).join(', ')}</span>` : html`<span class="quiet">nobody</span>`) },
];

/** What a share group is at: records that wait, are with somebody, rest, or are given up. */
export function GroupShares({ name }) {
  const load = useLoad((signal) => get(path`/admin/groups/${name}/shares`, {}, signal), [name], { everyMs: 2_000 });
  return html`<${Loaded} from=${load} what="Asking the leaders of its partitions">${({ partitions, unanswered }) => (partitions.length === 0
    ? html`<${Empty} title="This group has taken nothing yet">Partitions are shown here once a member has subscribed to their topic.<//>`
    : html`<${Now} partitions=${partitions} partial=${unanswered.length > 0 || partitions.some(({ lag, start_offset: start }) => lag === null && start !== null)} />
      <${Table} label="Partitions of the group" columns=${COLUMNS} rows=${partitions} rowKey=${({ topic, partition }) => `${topic}-${partition}`} />`)}<//>`;
}

function Now({ partitions, partial }) {
  const total = (value) => (partial ? 'unknown' : count(value));
  const dying = sum(partitions, 'awaiting_dead_letter');
  const lock = least(partitions.map(({ oldest_lock_left_ms: left }) => left).filter((left) => left !== null && left !== undefined));
  return html`<dl class="figures">
    <${Figure} name="Waiting" note="not taken yet">${total(sum(partitions, 'lag'))}<//>
    <${Figure} name="In flight" note=${partial ? 'a leader did not respond' : lock === null ? 'with nobody' : `oldest lock: ${duration(Math.max(0, lock))} left`}>${total(sum(partitions, 'in_flight'))}<//>
    <${Figure} name="Resting" note="released, and come back">${total(sum(partitions, 'released') + sum(partitions, 'resting'))}<//>
    <${Figure} name="Given up" tone=${dying ? 'warn' : ''} note=${dying ? `${plural(dying, 'record')} wait for their dead letter` : partial ? '' : 'none waits for its letter'}>${total(dying)}<//>
  </dl>`;
}
