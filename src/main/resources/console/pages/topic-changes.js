// What can be done to a topic as a whole. Each shows the node's plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { patch, path, post, remove } from '../lib/api.js';
import { bytes, count, plural } from '../lib/format.js';
import { Use } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Placement } from './placement.js';

export function AddPartitionsDialog({ topic, now, onDone, onClose }) {
  const [total, setTotal] = useState(String(now + 1));
  const number = Number(total);
  return html`<${PlanDialog} title="Add partitions to ${topic}" action="Add partitions" inputs=${[total]} ready=${Number.isInteger(number) && number > now}
      run=${(dryRun) => post(path`/admin/topics/${topic}/partitions`, { count: number }, { dry_run: dryRun })}
      done="${topic} has ${plural(number, 'partition')} now." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<h3>${plural(plan.added.length, 'new partition')}</h3><${Placement} partitions=${plan.added} />`}>
    <${Field} label="Partitions in all" kind="number" min=${now + 1} value=${total} onInput=${setTotal}
      autofocus name="count" hint="There are ${count(now)} now; partitions cannot be taken away again." />
    <p class="note">Keys are spread over all partitions: from now on records of a key may go to another partition than those before them.</p>
  <//>`;
}

/** What it is for and whom to ask, as settings of the topic. */
export function DescribeTopicDialog({ topic: { name, description, owner }, onDone, onClose }) {
  const [form, setForm] = useState({ description, owner });
  const set = (field) => (text) => setForm((before) => ({ ...before, [field]: text }));
  const now = { description, owner };
  const configs = Object.fromEntries(Object.entries(form).map(([key, text]) => [key, text.trim()]).filter(([key, text]) => text !== now[key]).map(([key, text]) => [key, text || null]));
  return html`<${PlanDialog} title="Describe ${name}" action="Save" inputs=${configs} ready=${Object.keys(configs).length > 0}
      run=${(dryRun) => patch(path`/admin/topics/${name}/configs`, { configs }, { dry_run: dryRun })} done="${name} is described." onDone=${onDone} onClose=${onClose}
      plan=${() => html`<p>Everybody who may see the topic can read this, and search for it.</p>`}>
    <${Field} label="What it is for" name="description" value=${form.description} onInput=${set('description')} autofocus placeholder="Orders of the shop, one record for each change" />
    <${Field} label="Owner" name="owner" value=${form.owner} onInput=${set('owner')} placeholder="Team Checkout, #checkout" hint="Whom to ask about it." />
  <//>`;
}

const EMPTY_COLUMNS = [
  { key: 'partition', title: 'Partition', number: true, width: '96px', cell: ({ partition }) => partition },
  { key: 'from', title: 'From offset', number: true, cell: (plan) => count(plan.log_start_offset) },
  { key: 'to', title: 'Up to', number: true, cell: (plan) => count(plan.end_offset) },
  { key: 'records', title: 'Records to go', number: true, cell: (plan) => plan.message ?? count(plan.records) },
];

/** What is gone, and where that is not certain yet. */
function emptied(topic, { records, partitions, missing_partitions: missing }) {
  const open = partitions.filter(({ message }) => message);
  const gone = `${plural(records, 'record')} of ${topic} ${records === 1 ? 'is' : 'are'} gone.`;
  return [gone,
    open.length > 0 && `${plural(open.length, 'partition')} did not confirm it: ${open[0].message.replace(/\.?$/, '.')}`,
    missing > 0 && `${plural(missing, 'partition')} could not be asked and may have records still.`].filter(Boolean).join(' ');
}

export function EmptyTopicDialog({ topic, onDone, onClose }) {
  return html`<${PlanDialog} title="Empty ${topic}" action="Delete all records" confirm=${topic}
      run=${(dryRun) => post(path`/admin/topics/${topic}/empty`, undefined, { dry_run: dryRun })}
      done=${(result) => emptied(topic, result)} onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>All ${plural(plan.records, 'record')} in ${plural(plan.partitions.length, 'partition')} would be deleted for good.
        The topic and its settings stay; offsets go on where they are. A disk that is nearly full has the room back at once, any other one some minutes later.</p>
        <${Use} use=${plan.use} />
        ${plan.records > 0 && html`<${Table} label="What would go" columns=${EMPTY_COLUMNS}
          rows=${plan.partitions.filter(({ records, message }) => records > 0 || message)} rowKey=${({ partition }) => partition} />`}`} />`;
}

export function DeleteTopicDialog({ topic, onDone, onClose }) {
  return html`<${PlanDialog} title="Delete ${topic}" action="Delete topic" confirm=${topic}
      run=${(dryRun) => remove(path`/admin/topics/${topic}`, { dry_run: dryRun })}
      done="${topic} is deleted." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>The topic, ${plural(plan.partitions, 'partition')} and <strong>${plan.use.records === null ? 'an unknown number of records' : plural(plan.use.records, 'record')}</strong> (${plan.use.bytes === null ? 'size unknown' : bytes(plan.use.bytes)}) would be deleted
        for good, on all brokers. Positions that groups have in it lose their meaning.</p><${Use} use=${plan.use} />`} />`;
}
