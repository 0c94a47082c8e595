import { useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { localPages, useLoad } from '../lib/load.js';
import { bytes, count, orUnknown } from '../lib/format.js';
import { sorted, VirtualTable } from '../components/Table.js';
import { Badge, Nodes } from '../components/parts.js';
import { Problem } from '../components/states.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { partitionLink } from './links.js';
import { TopicStore } from './topic-store.js';

const COLUMNS = [
  { key: 'partition', title: 'Partition', sortable: true, width: '108px', cell: (row) => partitionLink(row, row.partition) },
  { key: 'replicas', title: 'Replicas', least: 100, about: 'Filled: leader. Dashed: not in the ISR.', cell: (row) => html`<${Nodes} partition=${row} />` },
  { key: 'state', title: 'State', width: '150px', cell: (row) => html`<${PartitionState} partition=${row} />` },
  { key: 'start', title: 'Start offset', number: true, sortable: true, width: '128px', cell: ({ start }) => orUnknown(count, start) },
  { key: 'end', title: 'End offset', number: true, sortable: true, width: '128px', cell: ({ end }) => orUnknown(count, end) },
  { key: 'size', title: 'Size', number: true, sortable: true, width: '100px', cell: ({ size }) => orUnknown(bytes, size) },
  { key: 'lag', title: 'Replica lag', number: true, sortable: true, width: '116px', about: 'Lag of the slowest replica, in records', cell: ({ lag }) => orUnknown(count, lag) },
];

const REMOTE = { key: 'stored', title: 'Remote size', number: true, sortable: true, width: '124px', about: 'Bytes in remote storage', cell: ({ stored }) => bytes(stored) };

export function PartitionState({ partition }) {
  if (partition.leader < 0) return html`<${Badge} tone="bad">offline<//>`;
  if (partition.stale) return html`<${Badge} tone="warn">unknown<//>`;
  if (partition.adding.length || partition.removing.length) return html`<${Badge} tone="accent">reassigning<//>`;
  if (partition.under_replicated) return html`<${Badge} tone="warn">under-replicated<//>`;
  return html`<span class="quiet">healthy</span>`;
}

/** Combines a partition's metadata with the state that its replicas report. */
function row(registered, described) {
  const leader = described?.replicas.find(({ broker }) => broker === registered.leader);
  const lags = described?.replicas.filter(({ broker }) => broker !== registered.leader).map(({ lag }) => lag).filter((lag) => lag !== null) ?? [];
  const ofLeader = (field) => described && (leader?.[field] ?? null);
  const complete = leader && lags.length === registered.replicas.length - 1;
  return {
    ...registered,
    start: ofLeader('log_start_offset'),
    end: ofLeader('high_watermark'),
    size: ofLeader('size_bytes'),
    stored: registered.remote?.size_bytes ?? 0,
    lag: described && (complete ? Math.max(0, ...lags) : null),
  };
}

/** The partitions of one topic. */
export function TopicPartitions({ topic, registered, tiered }) {
  const [sort, setSort] = useState({ by: 'partition', down: false });
  const load = useLoad((signal) => get(path`/admin/topics/${topic}/replicas`, REPORTED, signal), [topic], { everyMs: 5_000 });
  const rows = useMemo(() => {
    const described = new Map(load.value?.partitions.map((each) => [each.partition, each]) ?? []);
    return sorted(registered.map((partition) => row(partition, described.get(partition.partition))), sort, COLUMNS);
  }, [registered, load.value, sort]);
  const columns = registered.some(({ remote }) => remote) ? [...COLUMNS, REMOTE] : COLUMNS;
  return html`<${Problem} error=${load.error} />
    ${tiered && html`<${TopicStore} topic=${topic} />`}
    <${ReportAge} of=${load.value?.partitions.flatMap(({ replicas }) => replicas)} />
    <${VirtualTable} label="Partitions of ${topic}" columns=${columns} pages=${localPages(rows)} rowKey=${({ partition }) => partition} sort=${sort} onSort=${setSort} />`;
}
