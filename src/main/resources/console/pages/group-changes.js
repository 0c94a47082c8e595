// Dialogs that change a group. Each shows a plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { count, plural } from '../lib/format.js';
import { fromField, zoneName } from '../lib/zone.js';
import { recordCount } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';

const PLACES = [
  ['', 'Select …'],
  ['earliest', 'Earliest offset'],
  ['latest', 'Latest offset (new records only)'],
  ['offset', 'Specific offset'],
  ['timestamp', 'Timestamp'],
  ['shift', 'Shift by a number of records'],
];
const FIRST = { offset: '0', timestamp: '', shift: '-100' };

/** The reset target for the request; null while the number or timestamp is incomplete. */
function target(to, text) {
  if (!to) return null;
  if (!(to in FIRST)) return { to };
  const number = to === 'timestamp' ? fromField(text) : Number(text || NaN);
  if (!Number.isInteger(number) || (to === 'shift' ? number === 0 : number < 0)) return null;
  return { to, [to === 'shift' ? 'by' : to]: number };
}

export function ResetGroupDialog({ name, partitions, onDone, onClose }) {
  const topics = [...new Set(partitions.map(({ topic }) => topic))].sort();
  const [topic, setTopic] = useState(topics[0] ?? '');
  const described = useLoad((signal) => (topic ? get(path`/admin/topics/${topic}`, {}, signal) : Promise.resolve(null)), [topic]);
  const [partition, setPartition] = useState('');
  const [to, setTo] = useState('');
  const [text, setText] = useState('');
  const numbers = (described.value?.partitions ?? []).map((each) => String(each.partition));
  const wanted = target(to, text);
  const body = topic && wanted && { topic, ...(partition !== '' && { partitions: [Number(partition)] }), ...wanted };
  const change = (set) => (value) => {
    set(value);
    if (set === setTo) setText(FIRST[value] ?? '');
    if (set === setTopic) setPartition('');
  };
  const run = (dryRun, shown) => post(path`/admin/groups/${name}/reset`, dryRun ? body : { topic, to: 'plan', offsets: shown.offsets.map((each) => ({ partition: each.partition, offset: each.offset })) }, planned(dryRun, shown));
  return html`<${PlanDialog} title="Reset offsets of ${name}" action="Reset offsets" danger confirm=${(plan) => (moved(plan).length ? name : '')} worth=${(plan) => moved(plan).length} ready=${Boolean(body)} inputs=${[body]}
      run=${run}
      done=${({ offsets }) => `Reset ${plural(offsets.length, 'offset')} of ${name} in ${topic}.`} onDone=${onDone} onClose=${onClose}
      plan=${(plan) => html`<${ResetPlan} plan=${plan} />`}>
    <div class="fields">
      <${Field} label="Topic" name="topic" value=${topic} onInput=${change(setTopic)} ...${topics.length ? { kind: 'select', options: topics.map((each) => [each, each]) } : {}} />
      <${Field} label="Partition" kind="select" name="partition" value=${partition} options=${[['', `All (${numbers.length})`], ...numbers.map((each) => [each, each])]} onInput=${setPartition} />
      <${Field} label="Reset to" kind="select" name="to" value=${to} options=${PLACES} onInput=${change(setTo)} />
      ${to === 'offset' && html`<${Field} label="Offset" kind="number" name="offset" min="0" value=${text} onInput=${setText} hint="If the offset is out of range, the nearest valid offset is used." />`}
      ${to === 'shift' && html`<${Field} label="Shift by" kind="number" name="by" value=${text} onInput=${setText}
        wrong=${text !== '' && Number(text) === 0 && 'A shift of 0 does not change any offset.'} hint="A negative number rewinds, so records are consumed again." />`}
      ${to === 'timestamp' && html`<${Field} class="wide" label="First record at or after" name="timestamp" type="datetime-local" step="1" value=${text} onInput=${setText} hint="Time zone: ${zoneName()}." />`}
    </div>
  <//>`;
}

const MOVE_COLUMNS = [
  { key: 'partition', title: 'Partition', number: true, width: '96px', cell: ({ partition }) => partition },
  { key: 'from', title: 'Current offset', number: true, cell: ({ before }) => count(before) },
  { key: 'to', title: 'New offset', number: true, cell: ({ offset }) => html`<strong>${count(offset)}</strong>` },
  { key: 'again', title: 'Change', number: true, cell: change },
];

const moved = ({ offsets }) => offsets.filter(({ before, offset }) => before !== offset);

/** A Kafka Streams application applies reprocessed records on top of its existing state. */
const StaysAsItIs = ({ group_id: name, states }) => html`<p class="note">${name} is a Kafka Streams application that keeps its state in ${states.join(', ')}. Reprocessed records are <strong>applied on top of the existing state</strong>.
  To start with empty state, use <code>millrace group reset-offsets --state delete</code>.</p>`;

function ResetPlan({ plan }) {
  const { offsets, states = [] } = plan;
  const moving = moved(plan).length;
  return html`<h3>${moving ? `${plural(moving, 'offset')} will change` : 'All offsets are already at the target'}</h3>
    ${[[plan.repeated_records, 'will be consumed again'], [plan.skipped_records, 'will be skipped']].filter(([records]) => records)
      .map(([records, words]) => html`<p key=${words}><strong>${recordCount(records, plan.records_estimated)}</strong> ${words} by the group.</p>`)}
    ${states.length > 0 && offsets.some(({ before, offset }) => before !== null && offset < before) && html`<${StaysAsItIs} ...${plan} />`}
    <${Table} label="Committed offsets" columns=${MOVE_COLUMNS} rows=${offsets} rowKey=${({ partition }) => partition} />`;
}

function change({ before, offset, skipped_records: skipped, repeated_records: repeated }) {
  if (skipped) return `${count(skipped)} skipped`;
  if (repeated) return `${count(repeated)} consumed again`;
  if (before === null) return 'new';
  return before === offset ? 'unchanged' : 'no records';
}

export function DeleteGroupDialog({ name, shares, partitions, onDone, onClose }) {
  const topics = [...new Set(partitions.map(({ topic }) => topic))];
  return html`<${PlanDialog} title="Delete group ${name}" action="Delete group" confirm=${name}
      run=${(dryRun, shown) => remove(path`/admin/groups/${name}`, planned(dryRun, shown))}
      done="Group ${name} deleted." onDone=${onDone} onClose=${onClose}
      plan=${() => shares ? html`<p>The record of which jobs are done or failed will be permanently deleted with the group. Its configs and topics remain.
        With share.auto.offset.reset=earliest, as in a queue, <strong>the next worker gets all jobs in the topic again</strong>. To delete a queue with its jobs, use the Queues page.</p>` : html`<p>The group and ${partitions.length ? html`its <strong>${plural(partitions.length, 'committed offset')}</strong> in ${topics.join(', ')}` : 'all of its metadata'} will be permanently deleted. Consumers that later join with this group ID start according to their auto.offset.reset.</p>`} />`;
}
