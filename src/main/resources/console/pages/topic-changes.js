// Dialogs that change one topic. Each shows the broker's plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { patch, path, post, remove } from '../lib/api.js';
import { bytes, count, duration, plural } from '../lib/format.js';
import { Dependents, Use, Warnings, recordCount } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Placement } from './placement.js';

export function AddPartitionsDialog({ topic, now, onDone, onClose }) {
  const [total, setTotal] = useState(String(now + 1));
  const number = Number(total);
  return html`<${PlanDialog} title="Add partitions to ${topic}" action="Add partitions" inputs=${[total]} ready=${Number.isInteger(number) && number > now}
      run=${(dryRun, shown) => post(path`/admin/topics/${topic}/partitions`, { count: number }, planned(dryRun, shown))}
      done="${topic} now has ${plural(number, 'partition')}." onDone=${onDone} onClose=${onClose}
      confirm=${(plan) => (plan.warnings ? topic : '')}
      plan=${(plan) => html`<${Warnings} warnings=${plan.warnings} /><h3>${plural(plan.added.length, 'new partition')}</h3><${Placement} partitions=${plan.added} />`}>
    <${Field} label="Total partitions" kind="number" min=${now + 1} value=${total} onInput=${setTotal}
      autofocus name="count" hint="Currently ${count(now)}. The partition count cannot be reduced." />
    <p class="note">Adding partitions changes how keys map to partitions. New records may go to a different partition than earlier records with the same key.</p>
  <//>`;
}

/** Edits the description and the owner, which are topic configs. */
export function DescribeTopicDialog({ topic: { name, description, owner }, onDone, onClose }) {
  const [form, setForm] = useState({ description, owner });
  const set = (field) => (text) => setForm((before) => ({ ...before, [field]: text }));
  const now = { description, owner };
  const configs = Object.fromEntries(Object.entries(form).map(([key, text]) => [key, text.trim()]).filter(([key, text]) => text !== now[key]).map(([key, text]) => [key, text || null]));
  return html`<${PlanDialog} title="Edit details of ${name}" action="Save" inputs=${configs} ready=${Object.keys(configs).length > 0}
      run=${(dryRun, shown) => patch(path`/admin/topics/${name}/configs`, { configs }, planned(dryRun, shown))} done="Updated the details of ${name}." onDone=${onDone} onClose=${onClose}
      plan=${() => html`<p>All users who can view the topic can read and search these details.</p>`}>
    <${Field} label="Description" name="description" value=${form.description} onInput=${set('description')} autofocus placeholder="Shop orders, one record per change" />
    <${Field} label="Owner" name="owner" value=${form.owner} onInput=${set('owner')} placeholder="Team Checkout, #checkout" hint="The contact for this topic." />
  <//>`;
}

export const PROTECTION = 'deletion.protection.enable';

/** Enables or disables the topic's deletion protection. */
export function ProtectionDialog({ topic, enable, onDone, onClose }) {
  return html`<${PlanDialog} title="Deletion protection of ${topic}" action=${enable ? 'Enable protection' : 'Disable protection'} danger=${!enable}
      run=${(dryRun, shown) => patch(path`/admin/topics/${topic}/configs`, { configs: { [PROTECTION]: String(enable) } }, planned(dryRun, shown))}
      done="${enable ? 'Enabled' : 'Disabled'} the deletion protection of ${topic}." onDone=${onDone} onClose=${onClose}
      plan=${() => html`<p>Requests to delete the topic, to empty it or to reduce its retention will be ${enable ? 'rejected' : 'accepted again'} on every API.</p>`} />`;
}

const EMPTY_COLUMNS = [
  { key: 'partition', title: 'Partition', number: true, width: '96px', cell: ({ partition }) => partition },
  { key: 'from', title: 'Start offset', number: true, cell: (plan) => count(plan.log_start_offset) },
  { key: 'to', title: 'End offset', number: true, cell: (plan) => count(plan.end_offset) },
  { key: 'records', title: 'Records to delete', number: true, cell: (plan) => count(plan.records) },
];

/** The sentences about the partitions whose records a plan or a result does not count. */
export function notEmptied({ dry_run: dryRun, partitions, missing_partitions: missing }) {
  const open = partitions.filter(({ message }) => message);
  return [
    open.length > 0 && `${plural(open.length, 'partition')} ${dryRun ? 'cannot be emptied' : 'did not confirm the deletion'}: ${open[0].message.replace(/\.?$/, '.')}`,
    missing > 0 && (dryRun
      ? `${plural(missing, 'partition')} cannot be reached. The records there are not counted, and are kept.`
      : `${plural(missing, 'partition')} could not be reached and may still contain records.`)].filter(Boolean);
}

export function EmptyTopicDialog({ topic, onDone, onClose }) {
  return html`<${PlanDialog} title="Empty ${topic}" action="Delete all records" confirm=${topic}
      run=${(dryRun, shown) => post(path`/admin/topics/${topic}/empty`, shown && { end_offsets: shown.end_offsets }, planned(dryRun, shown))}
      done=${(result) => [`Deleted ${recordCount(result.records, result.records_estimated)} from ${topic}.`, ...notEmptied(result)].join(' ')} worth=${(plan) => plan.partitions.some(({ message }) => !message)}
      onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<p>This permanently deletes <strong>${recordCount(plan.records, plan.records_estimated)}</strong> in ${plural(plan.partitions.filter(({ message }) => !message).length, 'partition')}.
        The topic and its configuration are kept, and offsets are not reset. Disk space is freed immediately on a nearly full disk, and otherwise after a few minutes.</p>
        <${Warnings} warnings=${notEmptied(plan)} /><${Dependents} plans=${[plan]} /><${Use} use=${plan.use} />
        ${plan.partitions.some(({ records }) => records > 0) && html`<${Table} label="Records to delete" columns=${EMPTY_COLUMNS}
          rows=${plan.partitions.filter(({ records }) => records > 0)} rowKey=${({ partition }) => partition} />`}`} />`;
}

/** States what remains after a deletion. */
export const restorableText = ({ duration_ms: ms, remote_only: remoteOnly }) => (remoteOnly
  ? `Only the records in remote storage can be restored, for ${duration(ms)}.`
  : `This can be undone under Deleted topics for ${duration(ms)}, unless a broker needs the disk space.`);

export const PurgeChoice = ({ purge, onChange }) => html`<label class="check"><input type="checkbox" name="purge" checked=${purge}
  onChange=${(event) => onChange(event.currentTarget.checked)} />Purge: erase the records at once</label>`;

/** Whether records have arrived between two plans of a topic's deletion. */
export const hasGrown = (shown, now) => now.use.end_offset_sum !== shown.use.end_offset_sum;

export function DeleteTopicDialog({ topic, viewOf, onDone, onClose }) {
  const [purge, setPurge] = useState(false);
  return html`<${PlanDialog} title="Delete ${topic}" action="Delete topic" confirm=${topic} inputs=${[purge]} grew=${hasGrown}
      run=${(dryRun, shown) => remove(path`/admin/topics/${topic}`, { ...planned(dryRun, shown), purge })}
      done="Deleted topic ${topic}." onDone=${onDone} onClose=${onClose}
      plan=${(plan) => viewOf ? html`<p>The view and its committed offsets will be permanently deleted. The records stay in ${viewOf}.</p><${Use} use=${plan.use} />` : html`<p>The topic, ${plural(plan.partitions, 'partition')} and <strong>${plan.use.records === null ? 'an unknown number of records' : recordCount(plan.use.records, plan.use.records_estimated)}</strong> (${plan.use.bytes === null ? 'size unknown' : bytes(plan.use.bytes)}) will be ${plan.restorable ? '' : 'permanently '}deleted
        from all brokers. ${plan.restorable ? restorableText(plan.restorable) : 'Committed offsets for the topic will no longer be valid.'}</p>
        <${Warnings} warnings=${plan.warnings} /><${Dependents} plans=${[plan]} deleted /><${Use} use=${plan.use} />`}>
    ${!viewOf && html`<${PurgeChoice} purge=${purge} onChange=${setPurge} />`}
  <//>`;
}
