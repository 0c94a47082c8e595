import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, plural } from '../lib/format.js';
import { groupLink } from './links.js';
import { Table } from '../components/Table.js';
import { Badge } from '../components/parts.js';
import { Incomplete, Loaded } from '../components/states.js';

const withoutOffset = (partitions) => partitions > 0 && html`<${Badge} tone="warn">no offset in ${plural(partitions, 'partition')}<//>`;

const COLUMNS = [
  { key: 'group', title: 'Group', cell: ({ group_id: id, partitions_without_offset: partitions }) => html`${groupLink(id)} ${withoutOffset(partitions)}` },
  { key: 'held', title: 'Held', number: true, width: '130px', about: 'Expired segments that the group has not finished', cell: ({ held_bytes: held }) => bytes(held) },
  { key: 'largest', title: 'Largest partition', number: true, width: '170px', cell: ({ largest_partition_bytes: held }) => bytes(held) },
];

/** The groups for which a topic's retention waits, with the expired data that each one holds. */
export function TopicHolds({ topic }) {
  const load = useLoad((signal) => get(path`/admin/topics/${topic}/holds`, {}, signal), [topic], { everyMs: 5_000 });
  return html`<h2>Retention holds</h2>
    <${Loaded} from=${load} what="Loading retention holds">${({ groups, max_bytes: limit, unresponsive_brokers: unresponsive }) => html`
      <p class="quiet">Each partition keeps ${limit > Number.MAX_SAFE_INTEGER ? 'its' : `up to ${bytes(limit)} of`} expired records until these groups have finished them.</p>
      <${Incomplete} unresponsive=${unresponsive} what="Holds" />
      <${Table} label="Groups that hold records of ${topic}" columns=${COLUMNS} rows=${groups} rowKey=${({ group_id: id }) => id} />`}<//>`;
}
