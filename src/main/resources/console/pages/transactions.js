import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post } from '../lib/api.js';
import { useLoad, usePages } from '../lib/load.js';
import { useQuery } from '../lib/router.js';
import { count, duration, exactTime, listed } from '../lib/format.js';
import { Dialog } from '../components/Dialog.js';
import { Page } from '../components/Page.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { SearchBox } from '../components/SearchBox.js';
import { Table, VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton, Choice, PageHead } from '../components/parts.js';
import { Empty, Failed, Incomplete, Loaded, Loading, Problem } from '../components/states.js';

const PAGE_SIZE = 100;
const STATES = [['', 'Open'], ['all', 'All']];

/** Whether a transaction is close to its timeout. */
const isOld = ({ age_ms: age, timeout_ms: timeout }) => age !== null && age > timeout * 0.8;

export const TransactionState = ({ transaction }) =>
  html`<${Badge} tone=${isOld(transaction) ? 'warn' : transaction.open ? 'accent' : ''}>${transaction.state}<//>`;

/** The last client known to the coordinator that initialized this ID, or began or ended a transaction with it. */
const Owner = ({ of: { client_id: client, client_host: host } }) =>
  host === null ? html`<span class="quiet" title="The transaction log does not store the client, and no recent coordinator of this ID has received a request from it.">unknown</span>` : html`<span title="${client} from ${host}">${client || 'no client ID'} from ${host}</span>`;

/** Transactional IDs and their open transactions, oldest first. */
export default function TransactionsPage() {
  const [{ search = '', state = '', id = '' }, setQuery] = useQuery();
  const [aborting, setAborting] = useState('');
  const ask = async (page, signal) => {
    const found = await get('/admin/transactions', { search, state: state || 'open', page, page_size: PAGE_SIZE }, signal);
    return { total: found.total, rows: found.transactions, unresponsive: found.unresponsive_brokers };
  };
  const pages = usePages(ask, [search, state], { pageSize: PAGE_SIZE, everyMs: 3_000 });
  const columns = [
    { key: 'id', title: 'Transactional ID', least: 180, cell: ({ transactional_id: each }) => html`<button type="button" class="link" onClick=${() => setQuery({ id: each })}>${each}</button>` },
    { key: 'state', title: 'State', width: '130px', cell: (transaction) => html`<${TransactionState} transaction=${transaction} />` },
    { key: 'age', title: 'Duration', number: true, width: '105px', cell: ({ age_ms: age }) => (age === null ? '–' : duration(age)) },
    { key: 'timeout', title: 'Timeout', number: true, width: '105px', cell: ({ timeout_ms: timeout }) => duration(timeout) },
    { key: 'partitions', title: 'Partitions', number: true, width: '100px', cell: ({ open, partition_count: partitions }) => (open ? count(partitions) : '–') },
    { key: 'owner', title: 'Client', width: '190px', cell: (transaction) => html`<${Owner} of=${transaction} />` },
    { key: 'coordinator', title: 'Coordinator', number: true, width: '110px', cell: ({ coordinator }) => coordinator },
    { key: 'abort', title: 'Actions', stays: true, width: '100px', cell: (transaction) => transaction.state === 'Ongoing' && html`<${ChangeButton} needs=${{ transaction: 'WRITE', of: transaction.transactional_id }} class="danger" onClick=${() => setAborting(transaction.transactional_id)}>Abort<//>` },
  ];
  const about = pages.total === undefined ? ' ' : listed(pages, state ? 'transactional ID' : 'open transaction');
  return html`<${Page} fills>
    <${PageHead} title="Transactions" about=${about} />
    <div class="bar">
      <${SearchBox} label="Search transactional IDs" value=${search} onSearch=${(text) => setQuery({ search: text })} />
      <${Choice} label="State" options=${STATES} value=${state} onChange=${(value) => setQuery({ state: value })} />
    </div>
    ${pages.error && pages.total !== undefined && html`<${Problem} error=${pages.error} />`}
    <${Incomplete} unresponsive=${pages.unresponsive} what="Transactions" />
    <${List} pages=${pages} columns=${columns} open=${!state} />
    ${id && html`<${TransactionDialog} id=${id} onClose=${() => setQuery({ id: '' })} />`}
    ${aborting && html`<${AbortDialog} id=${aborting} onClose=${() => setAborting('')} onDone=${pages.reload} />`}
  <//>`;
}

function List({ pages, columns, open }) {
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} />`;
  if (pages.total === 0) {
    if (pages.unresponsive.length) return null;
    return open
      ? html`<${Empty} title="No open transactions" icon="check">A transaction that stays open blocks read_committed consumers.<//>`
      : html`<${Empty} title="No transactional IDs">A producer with a transactional.id appears here once it has initialized.<//>`;
  }
  return html`<${VirtualTable} label="Transactions" columns=${columns} pages=${pages} rowKey=${({ transactional_id: id }) => id} />`;
}

const PARTITION_COLUMNS = [
  { key: 'topic', title: 'Topic', cell: ({ topic }) => topic },
  { key: 'partition', title: 'Partition', number: true, width: '110px', cell: ({ partition }) => partition },
];

function TransactionDialog({ id, onClose }) {
  const load = useLoad((signal) => get(path`/admin/transactions/${id}`, {}, signal), [id], { everyMs: 3_000 });
  const footer = html`<button type="button" onClick=${onClose}>Close</button>`;
  return html`<${Dialog} title=${id} onClose=${onClose} footer=${footer}>
    <${Loaded} from=${load} what="Loading the transaction">${(transaction) => html`
      <dl class="facts">
        <dt>State</dt><dd><${TransactionState} transaction=${transaction} /></dd>
        <dt>Started</dt><dd>${transaction.started_ms === null ? '–' : exactTime(transaction.started_ms)}</dd>
        <dt>Last updated</dt><dd>${exactTime(transaction.updated_ms)}</dd>
        <dt>Timeout</dt><dd>${duration(transaction.timeout_ms)}</dd>
        <dt>Client</dt><dd><${Owner} of=${transaction} /></dd>
        <dt>Producer</dt><dd>ID ${transaction.producer_id}, epoch ${transaction.producer_epoch}</dd>
        <dt>Coordinator</dt><dd>broker ${transaction.coordinator}</dd>
      </dl>
      ${transaction.partitions.length > 0 && html`<${Table} label="Partitions in the transaction" columns=${PARTITION_COLUMNS} rows=${transaction.partitions}
        rowKey=${({ topic, partition }) => `${topic}-${partition}`} />`}`}<//>
  <//>`;
}

function AbortDialog({ id, onDone, onClose }) {
  return html`<${PlanDialog} title="Abort the transaction of ${id}" action="Abort" danger
      run=${(dryRun, shown) => post(path`/admin/transactions/${id}/abort`, undefined, planned(dryRun, shown))}
      done="The transaction of ${id} was aborted." onDone=${onDone} onClose=${onClose}
      plan=${({ effect, transaction }) => html`<p>${effect} The transaction has been open for ${duration(transaction.age_ms)}. After the abort, read_committed consumers can advance past it.</p>
        <${Table} label="Partitions" columns=${PARTITION_COLUMNS} rows=${transaction.partitions} rowKey=${({ topic, partition }) => `${topic}-${partition}`} />`} />`;
}
