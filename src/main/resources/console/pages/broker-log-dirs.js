import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { localPages, useLoad } from '../lib/load.js';
import { bytes, count, plural } from '../lib/format.js';
import { Link } from '../lib/router.js';
import { Table, VirtualTable, sorted } from '../components/Table.js';
import { Icon } from '../components/Icon.js';
import { Badge, Choice, Meter, Panel } from '../components/parts.js';
import { Loaded } from '../components/states.js';
import { DiskTopics } from './disk-topics.js';
import { brokerHref, partitionLink } from './links.js';

const COLUMNS = [
  { key: 'topic', title: 'Partition', sortable: true, cell: (row) => partitionLink(row) },
  { key: 'size_bytes', title: 'Size', number: true, sortable: true, width: '120px', cell: ({ size_bytes: size }) => bytes(size) },
  { key: 'log_end_offset', title: 'Log end offset', number: true, sortable: true, width: '140px', cell: ({ log_end_offset: end }) => count(end) },
];

const MOVE = { key: 'future', title: 'Status', width: '130px', cell: ({ future, offset_lag: lag }) => future && html`<${Badge} tone="accent" title=${`${count(lag)} records left to replicate`}>future replica<//>` };

/** The contents of a broker's log directories, largest first. */
export function LogDirs({ id }) {
  const load = useLoad((signal) => get(path`/admin/brokers/${id}/log-dirs`, {}, signal), [id], { everyMs: 10_000 });
  const room = useLoad((signal) => get('/admin/disks', {}, signal), [], { everyMs: 10_000 });
  return html`<${Loaded} from=${load} what="Loading log directories">${({ log_dirs: directories }) =>
    directories.map((directory) => html`<${Directory} key=${directory.path} broker=${id} directory=${directory} advice=${room.value?.disks.find((disk) => String(disk.broker) === id && disk.path === directory.path)?.advice}
      onDone=${load.reload} />`)}<//>`;
}

const VIEWS = [['topics', 'By topic'], ['logs', 'By partition']];

function Directory({ broker, directory, advice, onDone }) {
  const [view, setView] = useState('topics');
  const [sort, setSort] = useState({ by: 'size_bytes', down: true });
  const { path: place, total_bytes: total, usable_bytes: usable, offline_reason: reason, replicas } = directory;
  const rows = sorted(replicas, sort, COLUMNS);
  const columns = replicas.some(({ future }) => future) ? [...COLUMNS, MOVE] : COLUMNS;
  const table = { label: `Logs in ${place}`, columns, sort, onSort: setSort, rowKey: ({ topic, partition, future }) => `${topic}-${partition}-${future}` };
  return html`<${Panel} title=${place} actions=${reason ? html`<${Badge} tone="bad">offline<//>` : html`<span class="quiet">${bytes(usable)} free of ${bytes(total)}, ${plural(replicas.length, 'log')}</span>`}>
    ${reason ? html`<p class="inside">${reason}</p>` : html`<div class="inside"><${Meter} share=${1 - usable / total} label="Disk usage of ${place}" /></div>`}
    ${advice && html`<p class="inside loss"><${Icon} name="warning" /><span>${advice}</span></p>`}
    ${!advice && !reason && html`<p class="inside quiet">The free space at which producers are throttled and then rejected
      depends on <${Link} href="${brokerHref(broker)}?tab=settings&setting=disk.min.free.bytes">disk.min.free.bytes<//>.</p>`}
    <div class="inside"><${Choice} label="Group disk usage" options=${VIEWS} value=${view} onChange=${setView} /></div>
    ${view === 'topics' ? html`<${DiskTopics} broker=${broker} place=${place} replicas=${replicas} onDone=${onDone} />` : replicas.length > 200
      ? html`<div class="log-dir"><${VirtualTable} ...${table} pages=${localPages(rows)} /></div>`
      : html`<${Table} bare ...${table} rows=${rows} />`}
  <//>`;
}
