import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { count, duration, plural } from '../lib/format.js';
import { Table } from '../components/Table.js';
import { Field } from '../components/Field.js';
import { Empty, Loaded } from '../components/states.js';
import { PARTITION_HEALTH } from './group-trouble.js';
import { BlockingKeys } from './group-blocking-keys.js';
import { GroupJobs } from './group-jobs.js';
import { partitionLink } from './links.js';

/** "3 × 1, 1 × 4": three records on their first delivery and one on its fourth. */
const attempts = (of = []) => of.map(({ deliveries, records }) => `${count(records)} × ${deliveries}`).join(', ');

const COLUMNS = [
  { key: 'partition', title: 'Partition', least: 130, cell: (of) => partitionLink(of) },
  { ...PARTITION_HEALTH, cell: ({ status }) => status && PARTITION_HEALTH.cell(status) },
  { key: 'lag', title: 'Lag', number: true, width: '96px', about: 'Records that have not been processed yet, including those in flight', cell: ({ lag }) => count(lag) },
  { key: 'flight', title: 'In flight', number: true, width: '96px', about: 'Records currently acquired by a consumer', cell: ({ in_flight: flying }) => count(flying) },
  { key: 'in_backoff', title: 'Released', spare: true, number: true, width: '96px', about: 'Released records that will be redelivered after their backoff', cell: ({ in_backoff: inBackoff, released }) => count(inBackoff === undefined ? undefined : inBackoff + released) },
  { key: 'dlq', title: 'Awaiting DLQ', spare: true, number: true, width: '116px', about: 'Failed records that are not yet written to the DLQ', cell: ({ awaiting_dead_letter: awaiting }) => count(awaiting) },
  { key: 'attempts', title: 'Deliveries', spare: true, width: '170px', about: 'Records × delivery count', cell: ({ attempts: of }) => attempts(of) || html`<span class="quiet">–</span>` },
  { key: 'lock', title: 'Oldest lock', spare: true, number: true, width: '120px', about: 'Time until the oldest acquisition lock expires and its record is redelivered', cell: ({ oldest_lock_left_ms: left }) => (left === null || left === undefined ? '–' : `${duration(Math.max(0, left))} left`) },
  { key: 'consumers', title: 'Acquired by', spare: true, cell: ({ consumers = [] }) => (consumers.length
    ? html`<span title=${consumers.map(({ member }) => member).join(', ')}>${consumers.map(({ client, records }) => `${client || 'no client ID'} (${plural(records, 'record')})`).join(', ')}</span>` : html`<span class="quiet">none</span>`) },
];

/** The jobs of a share group, for one topic at a time, and the state of all its partitions. */
export function GroupShares({ name, group, points }) {
  const [chosen, setChosen] = useState('');
  const statuses = new Map(group.partitions.map((of) => [`${of.topic}-${of.partition}`, of]));
  const load = useLoad((signal) => get(path`/admin/groups/${name}/shares`, {}, signal), [name], { everyMs: 2_000 });
  const topics = [...new Set(load.value?.partitions.map(({ topic }) => topic))];
  const topic = topics.includes(chosen) ? chosen : topics[0];
  return html`<${Loaded} from=${load} what="Loading share partitions">${({ partitions }) => (partitions.length === 0
    ? html`<${Empty} title="No share partitions">Partitions appear here when a member subscribes to their topic.<//>`
    : html`${!group.internal && topics.length > 1 && html`<div class="fields"><${Field} label="Topic" kind="select" name="topic" options=${topics.map((each) => [each, each])} value=${topic} onInput=${setChosen} /></div>`}
      ${!group.internal && html`<${GroupJobs} key=${`${name}/${topic}`} name=${name} topic=${topic} points=${points} />`}
      <${Table} label="Partitions of the group" columns=${COLUMNS} rows=${partitions.map((of) => ({ ...of, status: statuses.get(`${of.topic}-${of.partition}`) }))} rowKey=${({ topic: of, partition }) => `${of}-${partition}`} />
      <${BlockingKeys} name=${name} partitions=${partitions} onChange=${load.reload} />`)}<//>`;
}
