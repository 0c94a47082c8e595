import { useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { ago, count, duration, orUnknown, time } from '../lib/format.js';
import { Link } from '../lib/router.js';
import { Chart } from '../components/Chart.js';
import { Table, sorted } from '../components/Table.js';
import { Badge, Panel } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { PARTITION_HEALTH, Place } from './group-trouble.js';
import { memberHref, partitionLink, topicLink } from './links.js';

const DRAWN = 2;
const COLOURS = ['--series-2', '--series-3'];

const columns = (group, members) => [
  { key: 'topic', title: 'Topic', sortable: true, least: 180, cell: ({ topic }) => html`<span class="nowrap">${topicLink(topic)}</span>` },
  { key: 'partition', title: 'Partition', number: true, sortable: true, cell: (of) => partitionLink(of, of.partition) },
  { ...PARTITION_HEALTH, width: undefined },
  { key: 'committed', title: 'Committed', about: 'Committed offset', spare: true, number: true, sortable: true, cell: ({ committed }) => count(committed) },
  { key: 'end', title: 'End offset', spare: true, number: true, sortable: true, cell: ({ end }) => orUnknown(count, end) },
  { key: 'lag', title: 'Lag', number: true, sortable: true, cell: (partition) => html`<${Lag} partition=${partition} />` },
  { key: 'lag_ms', title: 'Time lag', number: true, sortable: true, cell: ({ lag, lag_ms: ms }) => (lag ? duration(ms) : '–') },
  { key: 'since_commit_ms', title: 'Last commit', spare: true, number: true, sortable: true, cell: ({ since_commit_ms: since }) => (since === null ? '–' : ago(Date.now() - since)) },
  { key: 'owner', title: 'Client', spare: true, cell: ({ owner }) => html`<${Member} group=${group} id=${owner} member=${members.get(owner)} />` },
];

/** The member that a partition is assigned to, by client ID and host. */
function Member({ group, id, member }) {
  if (!id) return html`<span class="quiet">${group.members.length ? 'unassigned' : 'no member'}</span>`;
  if (!member) return html`<span class="quiet" title=${id}>unassigned (member left)</span>`;
  return html`<span title=${id}><${Link} href=${memberHref(group.group, id)}>${member.client || 'no client ID'}<//> <span class="quiet"><${Place} group=${group} member=${member} /></span></span>`;
}

/** Records that read_committed consumers receive only when a transaction ends. They do not count as lag. */
export const heldBack = ({ unstable, committed, last_stable: stable }) => (committed !== null && committed <= stable ? unstable : 0);

function Lag({ partition }) {
  const { lag, lost, would_skip: wouldSkip } = partition;
  const held = heldBack(partition);
  return html`<span class="bar">
    ${lost > 0 && html`<${Badge} tone="bad" title="Retention deleted records before they were consumed">data loss<//>`}
    ${wouldSkip > 0 && html`<${Badge} tone="bad" title="The committed offset is out of range, so a consumer with auto.offset.reset=latest skips these retained records">would skip ${count(wouldSkip)}<//>`}
    ${held > 0 && html`<${Link} class="badge warn" href="/console/transactions"
      title="Blocked by an open transaction: read_committed consumers receive these records when it ends">${count(held)} blocked<//>`}
    ${partition.lag_is_upper_bound && lag > 0 && html`<span class="quiet" title="There is no committed offset, so the whole log counts">at most</span>`}
    ${orUnknown(count, lag)}</span>`;
}

/** A chart of the total lag and of the partitions with the most lag, and a table of the current lag by partition. */
export function GroupLag({ group, points }) {
  const [sort, setSort] = useState({ by: 'lag', down: true });
  const most = [...group.partitions].sort((one, other) => (other.lag ?? 0) - (one.lag ?? 0)).slice(0, DRAWN).map(({ topic, partition }) => `${topic}-${partition}`);
  const chosen = JSON.stringify(group.partitions.length > 1 ? most : []);
  const series = useMemo(
    () => [
      { label: 'total', values: points.map(({ total }) => total), color: '--series-1', fill: '--series-fill' },
      ...JSON.parse(chosen).map((name, index) => ({ label: name, values: points.map(({ lags }) => lags.get(name) ?? null), color: COLOURS[index] })),
    ],
    [points, chosen],
  );
  const table = useMemo(() => columns(group, new Map(group.members.map((member) => [member.member, member]))), [group.state, group.members]);
  const times = useMemo(() => points.map(({ time_ms: ms }) => ms), [points]);
  if (!group.partitions.length) return html`<${Empty} title="No committed offsets">A partition appears here when it is assigned to a member or has a committed offset.<//>`;
  return html`
    <${Panel} title=${html`Lag${times.length > 0 && html` since <time dateTime=${new Date(times[0]).toISOString()}>${time(times[0])}</time>`}`}><div class="inside"><${Chart} steps="whole" label="Lag" times=${times} series=${series} format=${count} /></div><//>
    <${Table} label="Partitions of the group" columns=${table} rows=${sorted(group.partitions, sort, table)} sort=${sort} onSort=${setSort}
      rowKey=${({ topic, partition }) => `${topic}-${partition}`} />`;
}
