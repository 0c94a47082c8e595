import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useLoad, usePages } from '../lib/load.js';
import { useCluster } from '../lib/live.js';
import { useQuery } from '../lib/router.js';
import { bytesPerSecond, count, perSecond, plural } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { SearchBox } from '../components/SearchBox.js';
import { Table, VirtualTable } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { ChangeButton, Choice, Nodes, PageHead } from '../components/parts.js';
import { Empty, Failed, Incomplete, Loaded, Loading, Problem } from '../components/states.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { partitionLink } from './links.js';
import { ElectDialog } from './partition-changes.js';
import { ReassignDialog } from './reassign.js';
import { PartitionState } from './topic-partitions.js';

const PAGE_SIZE = 100;
const MAX_PAGE_SIZE = 10_000;
const HOTTEST = 50;

const STATES = [
  ['all', 'All'],
  ['under_replicated', 'Under-replicated'],
  ['under_min_isr', 'Below min ISR'],
  ['leaderless', 'Offline'],
  ['reassigning', 'Reassigning'],
  ['not_preferred', 'Non-preferred leader'],
  ['hot', 'Busiest'],
];

const id = ({ topic, partition }) => `${topic}-${partition}`;

const NOTHING = {
  all: ['No partitions', 'Create a topic to add partitions.'],
  under_replicated: ['All replicas are in sync', 'No partitions are under-replicated.'],
  under_min_isr: ['No partition is below its min ISR', 'Every partition that has a leader has enough in-sync replicas for acks=all writes.'],
  leaderless: ['Every partition has a leader', 'No partitions are offline.'],
  reassigning: ['No reassignments in progress', 'Partitions appear here while they are being reassigned.'],
  not_preferred: ['Every partition has its preferred leader', 'No leader election is needed.'],
};

/** All partitions of the cluster. The broker filters, searches and pages the list. */
export default function PartitionsPage() {
  const [query, setQuery] = useQuery();
  const state = STATES.some(([name]) => name === query.state) ? query.state : 'all';
  const total = useCluster((cluster) => cluster.counts.partitions);
  return html`<${Page} fills>
    <${PageHead} title="Partitions" about=${total === undefined ? ' ' : plural(total, 'partition')} />
    <div class="bar">
      ${state !== 'hot' && html`<${SearchBox} label="Search by topic" value=${query.search} onSearch=${(search) => setQuery({ search })} />`}
      <${Choice} label="Partition filter" options=${STATES} value=${state} onChange=${(next) => setQuery({ state: next === 'all' ? '' : next })} />
    </div>
    ${state === 'hot' ? html`<${Hottest} />` : html`<${PartitionList} key=${state} state=${state} search=${query.search ?? ''} />`}
  <//>`;
}

function PartitionList({ state, search }) {
  const [chosen, setChosen] = useState(new Map());
  const [dialog, setDialog] = useState('');
  const pages = usePages(
    async (page, signal) => {
      const found = await get('/admin/partitions', { state, search, page, page_size: PAGE_SIZE }, signal);
      return { total: found.total, rows: found.partitions };
    },
    [state, search],
    { pageSize: PAGE_SIZE, everyMs: 5_000 },
  );
  const choose = (partition, yes) => setChosen((before) => {
    const next = new Map(before);
    if (yes) next.set(id(partition), partition);
    else next.delete(id(partition));
    return next;
  });
  const chooseAll = async () => {
    try {
      const all = [];
      for (let page = 1; all.length === (page - 1) * MAX_PAGE_SIZE; page++) all.push(...(await get('/admin/partitions', { state, search, page, page_size: MAX_PAGE_SIZE })).partitions);
      setChosen((before) => new Map([...before, ...all.map((partition) => [id(partition), partition])]));
    } catch (error) {
      toast(error.message, { bad: true });
    }
  };
  const columns = [
    { key: 'choose', title: 'Select', hidden: true, width: '40px', cell: (row) => html`<input type="checkbox" aria-label="Select ${id(row)}" checked=${chosen.has(id(row))}
      onChange=${(event) => choose(row, event.currentTarget.checked)} />` },
    { key: 'topic', title: 'Partition', text: id, cell: (row) => partitionLink(row) },
    { key: 'replicas', title: 'Replicas', width: '190px', about: 'Filled: leader. Dashed: not in the ISR.', cell: (row) => html`<${Nodes} partition=${row} />` },
    { key: 'state', title: 'State', width: '150px', cell: (row) => html`<${PartitionState} partition=${row} />` },
    { key: 'leader', title: 'Leader', number: true, width: '90px', cell: ({ leader }) => (leader < 0 ? 'none' : leader) },
    { key: 'epoch', title: 'Leader epoch', number: true, width: '120px', cell: ({ leader_epoch: epoch }) => count(epoch) },
  ];
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} />`;
  const partitions = [...chosen.values()];
  const done = () => {
    setChosen(new Map());
    pages.reload();
  };
  const none = chosen.size ? '' : 'Select at least one partition.';
  return html`
    ${pages.error && html`<${Problem} error=${pages.error} />`}
    <div class="bar">
      <span class="quiet">${plural(pages.total, 'partition')} listed${chosen.size > 0 && `, ${count(chosen.size)} selected`}</span>
      ${pages.total > 0 && html`<button type="button" class="link" onClick=${chooseAll}>Select all</button>`}
      ${chosen.size > 0 && html`<button type="button" class="link" onClick=${() => setChosen(new Map())}>Clear selection</button>`}
      <span class="push bar">
        <${ChangeButton} needs=${{ cluster: 'ALTER' }} reason=${none} onClick=${() => setDialog('elect')}>Elect preferred leaders<//>
        <${ChangeButton} needs=${{ cluster: 'ALTER' }} reason=${none} onClick=${() => setDialog('reassign')}>Reassign<//>
      </span>
    </div>
    ${pages.total === 0
      ? !pages.error && html`<${Empty} icon="check" title=${search ? `No partitions match “${search}”` : NOTHING[state][0]}>${search ? '' : NOTHING[state][1]}<//>`
      : html`<${VirtualTable} label="Partitions" columns=${columns} pages=${pages} rowKey=${id} />`}
    ${dialog === 'elect' && html`<${ElectDialog} partitions=${partitions} onClose=${() => setDialog('')} onDone=${done} />`}
    ${dialog === 'reassign' && html`<${ReassignDialog} partitions=${partitions} onClose=${() => setDialog('')} onDone=${done} />`}`;
}

const HOT_COLUMNS = [
  { key: 'partition', title: 'Partition', cell: (row) => partitionLink(row) },
  { key: 'broker', title: 'Broker', number: true, width: '90px', cell: ({ broker }) => broker },
  { key: 'records', title: 'Records in', number: true, width: '130px', cell: (row) => perSecond(row.records_in_per_s) },
  { key: 'in', title: 'Bytes in', number: true, width: '130px', cell: (row) => bytesPerSecond(row.bytes_in_per_s) },
  { key: 'out', title: 'Bytes out', number: true, width: '130px', cell: (row) => bytesPerSecond(row.bytes_out_per_s) },
];

function Hottest() {
  const load = useLoad((signal) => get('/admin/hot-partitions', { limit: HOTTEST, ...REPORTED }, signal), [], { everyMs: 5_000 });
  return html`<${Loaded} from=${load} what="Loading partition traffic">${({ partitions, unresponsive_brokers: unresponsive }) => html`<${Incomplete} unresponsive=${unresponsive} what="Partitions" />${
    partitions.length === 0
      ? !unresponsive.length && html`<${Empty} icon="check" title="No traffic">No records were produced or consumed in the last few seconds.<//>`
      : html`<${ReportAge} of=${partitions} /><${Table} low=${false} label="Busiest partitions" columns=${HOT_COLUMNS} rows=${partitions} rowKey=${id} />`}`}<//>`;
}
