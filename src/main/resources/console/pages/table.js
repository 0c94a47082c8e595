import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link } from '../lib/router.js';
import { SESSION } from '../lib/session.js';
import { ago, bytes, count, exactTime, plural, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { ChangeButton, Choice, CopyButton, PageHead, Panel } from '../components/parts.js';
import { Failed, Loading, Problem } from '../components/states.js';
import { standing } from './tables.js';
import { ENGINES, linesFor } from './table-engines.js';

const COLUMNS = [
  { key: 'name', title: 'Column', cell: ({ name }) => html`<code>${name}</code>` },
  { key: 'type', title: 'Type', cell: ({ type }) => html`<code>${type}</code>` },
  { key: 'from', title: 'From', spare: true, cell: ({ from }) => from.join(', ') },
];
const REASONS = [
  { key: 'reason', title: 'Reason', cell: ({ reason }) => reason },
  { key: 'records', title: 'Records', number: true, width: '110px', cell: ({ records }) => count(records) },
];
const SNAPSHOTS = [
  { key: 'id', title: 'Snapshot', width: '180px', cell: ({ id }) => id },
  { key: 'time', title: 'Made', width: '140px', cell: ({ time_ms: ms }) => html`<span title=${exactTime(ms)}>${time(ms)}</span>` },
  { key: 'what', title: 'What', cell: ({ operation, summary }) => ({ append: `${plural(Number(summary['added-records'] ?? 0), 'row')} came`, replace: 'small files were merged', delete: 'old rows went' })[operation] ?? operation },
  { key: 'rows', title: 'Rows then', number: true, width: '120px', cell: ({ summary }) => count(Number(summary['total-records'])) },
];

const remark = (text) => html`<div class="inside"><p class="quiet">${text}</p></div>`;

/** The table of one topic: how to ask it, its columns and where they come from, what did not fit, and what it was like before. */
export default function TablePage({ params: { table: name } }) {
  const [engine, setEngine] = useState('spark');
  const [drops, setDrops] = useState(false);
  const load = useLoad((signal) => get(path`/admin/tables/${name}`, {}, signal), [name], { everyMs: 5_000 });
  const session = useLoad((signal) => get(SESSION, {}, signal), []);
  if (!load.value) return html`<${Page}><${PageHead} title=${name} />${load.error ? html`<${Failed} error=${load.error} retry=${load.reload} />` : html`<${Loading} what="Asking for the table" />`}<//>`;
  const table = load.value;
  const lines = linesFor(engine, name, window.location.origin, session.value?.user);
  return html`<${Page}>
    <${PageHead} title=${name} about=${`${plural(table.rows, 'row')}, ${bytes(table.bytes)} in ${plural(table.files, 'file')}, the last from ${ago(table.committed_ms)}`}>
      <${Link} class="button" href=${path`/console/topics/${name}`}><${Icon} name="topics" />Topic<//>
      <${ChangeButton} needs=${{ topic: 'DELETE', of: name }} class="danger" onClick=${() => setDrops(true)}>Drop the table<//>
    <//>
    <${Problem} error=${load.error} />
    ${table.trouble && html`<div class="ribbon bad" role="status"><${Icon} name="warning" /><span>The table does not go on: ${table.trouble}</span></div>`}
    ${table.lost_records > 0 && html`<div class="ribbon bad" role="status"><${Icon} name="warning" /><span>${plural(table.lost_records, 'record')} will never be here: the topic lost them before they had come into the table${table.lost_ms > 0 ? html`, the last <span title=${exactTime(table.lost_ms)}>${ago(table.lost_ms)}</span>` : ''}.</span></div>`}
    <${Panel} title="Ask it" actions=${html`<${CopyButton} text=${lines} what="The lines" />`}>
      <div class="inside"><div class="bar"><${Choice} label="Engine" options=${ENGINES} value=${engine} onChange=${setEngine} /></div>
      <pre class="settings" tabindex="0" aria-label="Lines to paste">${lines}</pre>
      <p class="quiet">Behind the topic: ${standing(table)}. Who loads the table gets every record that was acknowledged before.</p></div>
    <//>
    ${table.rejected > 0 && html`<${Rejected} name=${name} table=${table} onDone=${load.reload} />`}
    <${Panel} title="Columns">${table.columns_hidden
      ? remark('The columns are hidden: they come from a schema whose subject you may not DESCRIBE.')
      : html`${table.note && remark(table.note)}<${Table} bare label="Columns" columns=${COLUMNS} rows=${table.columns} rowKey=${({ id }) => id} />`}<//>
    ${table.snapshots.length > 0 && html`<${Panel} title="Snapshots"><${Table} bare label="Snapshots" columns=${SNAPSHOTS} rows=${table.snapshots} rowKey=${({ id }) => id} /><//>`}
    ${drops && html`<${PlanDialog} title="Drop the table ${name}" action="Drop" confirm=${name} onClose=${() => setDrops(false)} onDone=${load.reload} done="The table is gone."
      run=${(dryRun) => remove(path`/admin/tables/${name}`, { dry_run: dryRun })}
      plan=${({ rows, begins_again: again }) => html`<p><strong>${plural(rows, 'row')}</strong> would go. The topic stays as it is${again ? ', and another table begins with the records that it has' : ''}.</p>`} />`}
  <//>`;
}

/** Records that fit no column are in a table of their own. */
function Rejected({ name, table: { rejected, reasons, reasons_hidden: hidden }, onDone }) {
  const retry = async () => {
    try {
      const { state, rejected: left } = await post(path`/admin/tables/${name}/retry`, {});
      toast(state === 'running' ? 'It goes on by itself. You may close the page.' : `${plural(left, 'record')} still fit no column.`);
      onDone();
    } catch (error) {
      toast(error.message, { bad: true });
    }
  };
  return html`<${Panel} title="${plural(rejected, 'record')} in rejected.${name}" actions=${html`<${ChangeButton} needs=${{ topic: 'ALTER', of: name }} onClick=${retry}>Translate them again<//>`}>
    ${hidden ? remark('The reasons quote records and schemas. To see them you need READ on the topic and DESCRIBE on its subjects.')
      : html`<${Table} bare label="Why records were rejected" columns=${REASONS} rows=${reasons} rowKey=${({ reason }) => reason} />`}<//>`;
}
