import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { get, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link, navigate } from '../lib/router.js';
import { SESSION } from '../lib/session.js';
import { ago, bytes, count, exactTime, plural, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { ChangeButton, Choice, CopyButton, PageHead, Panel } from '../components/parts.js';
import { Failed, Loading, Problem } from '../components/states.js';
import { standing } from './tables.js';
import { ENGINES, linesFor } from './table-engines.js';

const COLUMNS = [
  { key: 'name', title: 'Column', cell: ({ name }) => html`<code>${name}</code>` },
  { key: 'type', title: 'Type', cell: ({ type }) => html`<code>${type}</code>` },
  { key: 'from', title: 'Source', spare: true, cell: ({ from }) => from.join(', ') },
];
const REASONS = [
  { key: 'reason', title: 'Reason', cell: ({ reason }) => reason },
  { key: 'records', title: 'Records', number: true, width: '110px', cell: ({ records }) => count(records) },
];
const SNAPSHOTS = [
  { key: 'id', title: 'Snapshot', width: '180px', cell: ({ id }) => id },
  { key: 'time', title: 'Created', width: '140px', cell: ({ time_ms: ms }) => html`<span title=${exactTime(ms)}>${time(ms)}</span>` },
  { key: 'what', title: 'Operation', cell: ({ operation, summary }) => ({ append: `${plural(Number(summary['added-records'] ?? 0), 'row')} appended`, replace: 'small files merged', delete: 'old rows deleted' })[operation] ?? operation },
  { key: 'rows', title: 'Total rows', number: true, width: '120px', cell: ({ summary }) => count(Number(summary['total-records'])) },
];

const remark = (text) => html`<div class="inside"><p class="quiet">${text}</p></div>`;

/** The table of one topic: connection snippets, columns, rejected records and snapshots. */
export default function TablePage({ params: { table: name } }) {
  const [engine, setEngine] = useState('spark');
  const [drops, setDrops] = useState(false);
  const load = useLoad((signal) => get(path`/admin/tables/${name}`, {}, signal), [name], { everyMs: 5_000 });
  const session = useLoad((signal) => get(SESSION, {}, signal), []);
  if (!load.value) return html`<${Page}><${PageHead} title=${name} />${load.error ? html`<${Failed} error=${load.error} retry=${load.reload} />` : html`<${Loading} what="Loading the table" />`}<//>`;
  const table = load.value;
  const lines = linesFor(engine, name, location.origin + prefixed('/').slice(0, -1), session.value?.user);
  return html`<${Page}>
    <${PageHead} title=${name} about=${`${plural(table.rows, 'row')}, ${bytes(table.bytes)} in ${plural(table.files, 'file')}, last commit ${ago(table.committed_ms)}`}>
      <${Link} class="button" href=${path`/console/topics/${name}`}><${Icon} name="topics" />Topic<//>
      <${ChangeButton} needs=${{ topic: 'DELETE', of: name }} class="danger" onClick=${() => setDrops(true)}>Drop table<//>
    <//>
    <${Problem} error=${load.error} />
    ${table.error && html`<div class="ribbon bad" role="status"><${Icon} name="warning" /><span>The table is stalled: ${table.error}</span></div>`}
    ${table.lost_records > 0 && html`<div class="ribbon bad" role="status"><${Icon} name="warning" /><span>The table is permanently missing ${plural(table.lost_records, 'record')}, deleted from the topic before being written to the table${table.lost_ms > 0 ? html`, most recently <span title=${exactTime(table.lost_ms)}>${ago(table.lost_ms)}</span>` : ''}.</span></div>`}
    <${Panel} title="Query this table" actions=${html`<${CopyButton} text=${lines} what="The snippet" />`}>
      <div class="inside"><div class="bar"><${Choice} label="Engine" options=${ENGINES} value=${engine} onChange=${setEngine} /></div>
      <pre class="settings" tabindex="0" aria-label="Connection snippet">${lines}</pre>
      <p class="quiet">Lag: ${standing(table)}. A query sees every record that was acknowledged before the engine loaded the table.</p></div>
    <//>
    ${table.rejected > 0 && html`<${Rejected} name=${name} table=${table} onDone=${load.reload} />`}
    <${Panel} title="Columns">${table.columns_hidden
      ? remark('The columns are hidden because you do not have DESCRIBE permission on the subject of their schema.')
      : html`${table.note && remark(table.note)}<${Table} bare label="Columns" columns=${COLUMNS} rows=${table.columns} rowKey=${({ id }) => id} />`}<//>
    ${table.snapshots.length > 0 && html`<${Panel} title="Snapshots"><${Table} bare label="Snapshots" columns=${SNAPSHOTS} rows=${table.snapshots} rowKey=${({ id }) => id} /><//>`}
    ${drops && html`<${PlanDialog} title="Drop table ${name}" action="Drop" confirm=${name} onClose=${() => setDrops(false)} onDone=${() => navigate('/console/tables')} done="Dropped the table."
      run=${(dryRun, shown) => remove(path`/admin/tables/${name}`, planned(dryRun, shown))}
      plan=${({ rows, recreated: again }) => html`<p><strong>${plural(rows, 'row')}</strong> will be deleted. The topic is not modified${again ? ', and a new table is built from its current records' : ''}.</p>`} />`}
  <//>`;
}

/** Records that do not match the table schema are in a separate table. */
function Rejected({ name, table: { rejected, reasons, reasons_hidden: hidden }, onDone }) {
  const retry = async () => {
    try {
      const { state, rejected: left } = await post(path`/admin/tables/${name}/retry`, {});
      toast(state === 'running' ? 'The retry continues in the background. You can close this page.' : `Retry finished with ${plural(left, 'record')} still rejected.`);
      onDone();
    } catch (error) {
      toast(error.message, { bad: true });
    }
  };
  return html`<${Panel} title="${plural(rejected, 'record')} in rejected.${name}" actions=${html`<${ChangeButton} needs=${{ topic: 'ALTER', of: name }} onClick=${retry}>Retry rejected records<//>`}>
    ${hidden ? remark('Rejection reasons contain parts of records and schemas. Viewing them requires READ on the topic and DESCRIBE on its subjects.')
      : html`<${Table} bare label="Rejection reasons" columns=${REASONS} rows=${reasons} rowKey=${({ reason }) => reason} />`}<//>`;
}
