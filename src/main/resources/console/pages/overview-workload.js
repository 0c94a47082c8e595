// The Overview's panels of unhealthy groups and of the busiest topics.
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link } from '../lib/router.js';
import { bytesPerSecond, count, orUnknown } from '../lib/format.js';
import { HEALTH_COLUMN } from '../components/Health.js';
import { REPORTED } from '../components/ReportAge.js';
import { Table } from '../components/Table.js';
import { Panel } from '../components/parts.js';
import { Incomplete, Loaded } from '../components/states.js';
import { groupLink, topicLink } from './links.js';

const ROWS = 6;
const EVERY_MS = 5_000;

const GROUP_COLUMNS = [
  { key: 'group', title: 'Group', cell: ({ group_id: id }) => html`<span class="anywhere">${groupLink(id)}</span>` },
  { ...HEALTH_COLUMN, width: undefined },
  { key: 'lag', title: 'Lag', number: true, width: '96px', cell: ({ lag }) => orUnknown(count, lag) },
];

const TOPIC_COLUMNS = [
  { key: 'topic', title: 'Topic', cell: ({ name }) => html`<span class="anywhere">${topicLink(name)}</span>` },
  { key: 'in', title: 'Bytes in', number: true, width: '96px', cell: (topic) => orUnknown(bytesPerSecond, topic.bytes_in_per_s) },
  { key: 'out', title: 'Bytes out', number: true, width: '96px', cell: (topic) => orUnknown(bytesPerSecond, topic.bytes_out_per_s) },
];

/** Loads the worst groups. */
export const useUnhealthyGroups = () => useLoad((signal) => get('/admin/groups', { unhealthy: true, page_size: ROWS }, signal), [], { everyMs: EVERY_MS });

export function UnhealthyGroups({ groups }) {
  const total = groups.value?.total;
  return html`<${Panel} title="Unhealthy groups" actions=${total > 0 && html`<${Link} href="/console/groups?unhealthy=true">View all ${count(total)}<//>`}>
    <${Loaded} from=${groups} what="Loading groups">${({ groups: rows, unresponsive_brokers: unresponsive }) => html`<${Incomplete} unresponsive=${unresponsive} what="Groups" />${rows.length
      ? html`<${Table} bare label="Unhealthy groups" columns=${GROUP_COLUMNS} rows=${rows} rowKey=${({ group_id: id }) => id} />`
      : !unresponsive.length && html`<p class="inside quiet">No group is known to be falling behind, stalled, stopped or losing records.</p>`}`}<//>
  <//>`;
}

export function BusiestTopics() {
  const load = useLoad((signal) => get('/admin/topics', { ...REPORTED, sort: 'rate', order: 'desc', page_size: ROWS }, signal), [], { everyMs: EVERY_MS });
  const rows = (load.value?.topics ?? []).filter((topic) => topic.bytes_in_per_s > 0);
  return html`<${Panel} title="Busiest topics" actions=${html`<${Link} href="/console/topics?sort=rate&order=desc">View all<//>`}>
    <${Loaded} from=${load} what="Loading topics">${() => (rows.length
      ? html`<${Table} bare label="Busiest topics" columns=${TOPIC_COLUMNS} rows=${rows} rowKey=${({ id }) => id} />`
      : html`<p class="inside quiet">No produce traffic is reported.</p>`)}<//>
  <//>`;
}
