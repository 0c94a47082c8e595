import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, remove } from '../lib/api.js';
import { typedDuration } from '../lib/amounts.js';
import { useLoad } from '../lib/load.js';
import { Link, setQuery, useQuery } from '../lib/router.js';
import { duration, plural, time } from '../lib/format.js';
import { preview } from '../lib/payload.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { SearchBox } from '../components/SearchBox.js';
import { Table } from '../components/Table.js';
import { ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Loaded, Problem } from '../components/states.js';
import { messagesButton, messagesHref, topicLink } from './links.js';
import { ProduceDialog } from './message-produce.js';
import { state, useSchedules } from './schedules.js';

const untilDue = (ms) => (ms > Date.now() ? `in ${duration(ms - Date.now())}` : `${duration(Date.now() - ms)} ago`);

const repetition = (repeats) => repeats?.replace(/(?<=^every )PT.*/, typedDuration);

const recordLink = (topic, { partition, offset }) => html`<${Link}
  href=${messagesHref(topic, { at: `${partition}:${offset}`, partitions: partition, mode: 'oldest', from: `offset:${offset}` })}>${partition}:${offset}<//>`;

function content(payload) {
  if (!payload) return '';
  const text = preview({ size: 0, ...payload }) + (payload.truncated ? '…' : '');
  return payload.format === 'null' ? html`<span class="quiet">null</span>` : html`<span class="mono" title=${text}>${text}</span>`;
}

/** A search that has not reached the end can return an empty page with a cursor. */
function NoRecords({ search, more }) {
  if (more) return html`<${Empty} icon="search" title="No matches so far">Choose Next page to search the records that are due later.<//>`;
  if (search) return html`<${Empty} icon="search" title="No matching records">The search covers the keys, values and headers of pending records.<//>`;
  return html`<${Empty} icon="clock" title="No pending records">Schedule a record here, or produce one with a <code>deliver-at</code> or <code>deliver-after</code> header.<//>`;
}

const columns = (topic, records, cancel) => [
  { key: 'due', title: 'Due', width: '270px', cell: ({ due_ms: ms }) => html`${time(ms)} <span class="quiet">${untilDue(ms)}</span>` },
  { key: 'record', title: 'Record', width: '100px', about: 'Partition and offset', cell: (record) => recordLink(topic, record) },
  { key: 'key', title: 'Key', width: '110px', cell: ({ key }) => content(key) },
  { key: 'value', title: 'Value', cell: ({ value }) => content(value) },
  { key: 'id', title: 'ID', width: '110px', cell: ({ id }) => id },
  { key: 'repeats', title: 'Repeats', width: '110px', cell: ({ repeats }) => html`<span title=${repetition(repeats)}>${repetition(repeats)}</span>` },
  { key: 'cancel', title: 'Actions', hidden: true, stays: true, width: '110px', cell: (record) => html`<${ChangeButton} needs=${{ topic: 'WRITE', of: topic }}
    onClick=${() => cancel(record)} aria-label="Cancel ${record.partition}:${record.offset}">Cancel<//>` },
].filter(({ key }) => !['id', 'repeats'].includes(key) || records.some((record) => record[key]));

function CancelDialog({ topic, record, onDone, onClose }) {
  const run = (dryRun, shown) => remove(path`/admin/schedules/${topic}/${record.partition}/${record.offset}`, planned(dryRun, shown));
  const plan = () => html`The record at offset ${record.offset} of ${topic}-${record.partition}, which is due at ${time(record.due_ms)}, will not be delivered${record.repeats && ' again'}.`;
  return html`<${PlanDialog} danger title="Cancel delivery" action="Cancel delivery" run=${run} plan=${plan} done="Delivery canceled" onDone=${onDone} onClose=${onClose} />`;
}

/** The pending records of one schedule topic, in the order of their due times. */
export default function SchedulePage({ params: { topic } }) {
  const [{ cursor = '', search = '' }] = useQuery();
  const [canceling, setCanceling] = useState(null);
  const [adding, setAdding] = useState(false);
  const described = useLoad((signal) => get(path`/admin/topics/${topic}`, {}, signal), [topic]);
  const schedules = useSchedules();
  const load = useLoad((signal) => get(path`/admin/schedules/${topic}`, { cursor, search, content: true }, signal), [topic, cursor, search], { everyMs: search ? 60_000 : 5_000 });
  const schedule = schedules.value?.schedules.find((each) => each.topic === topic);
  const changed = () => [load, schedules].forEach(({ reload }) => reload());
  const about = schedule ? html`${plural(schedule.pending, 'pending record')}${schedule.target && html` for ${topicLink(schedule.target)}`} ${state(schedule)}` : ' ';
  return html`<${Page}>
    <${PageHead} title=${topic} about=${about}>
      ${cursor && html`<button type="button" onClick=${() => setQuery({ cursor: '' })}>First page</button>`}
      ${load.value?.cursor && html`<button type="button" onClick=${() => setQuery({ cursor: load.value.cursor }, { replace: false })}>Next page</button>`}
      ${messagesButton(topic)}
      ${schedule && described.value && html`<${ChangeButton} needs=${{ topic: 'WRITE', of: topic }} class="primary" onClick=${() => setAdding(true)}><${Icon} name="plus" />Schedule a record<//>`}
    <//>
    ${schedule?.error && html`<${Problem} error=${{ message: schedule.error }} />`}
    <div class="bar"><${SearchBox} label="Search pending records" value=${search} onSearch=${(text) => setQuery({ search: text, cursor: '' })} /></div>
    <${Loaded} from=${load} what="Loading pending records">${() => (load.value.records.length === 0
      ? html`<${NoRecords} search=${search} more=${load.value.cursor} />`
      : html`<${Table} label="Pending records" columns=${columns(topic, load.value.records, setCanceling)} rows=${load.value.records} rowKey=${({ partition, offset }) => `${partition}:${offset}`} />`)}<//>
    ${adding && html`<${ProduceDialog} topic=${topic} described=${described.value} from=${{}} onDone=${changed} onClose=${() => setAdding(false)} />`}
    ${canceling && html`<${CancelDialog} topic=${topic} record=${canceling} onDone=${changed} onClose=${() => setCanceling(null)} />`}
  <//>`;
}
