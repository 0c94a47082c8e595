import { useEffect, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { useLack } from '../lib/rights.js';
import { Link, useQuery } from '../lib/router.js';
import { preview } from '../lib/payload.js';
import { ago, count, exactTime, plural, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { Badge, ChangeButton, Choice, PageHead, Panel } from '../components/parts.js';
import { Empty, Failed, Loaded, Loading, Problem } from '../components/states.js';
import { DiscardDialog, RedriveDialog } from './dead-letter-changes.js';
import { groupLink, messagesHref } from './links.js';

const LIMIT = 50;
const STATES = [['open', 'Unresolved'], ['all', 'All']];
const TONES = { open: 'warn', redriven: 'good', discarded: '', settled: '' };
const lettersHref = (topic) => path`/console/dead-letters/${topic}`;
const place = ({ partition, offset }) => `${partition}:${offset}`;

/** One DLQ topic: the failure reasons, each record with its error, and the redrive and discard actions. */
export default function DeadLetterPage({ params: { topic } }) {
  const [{ state = 'open', filter = '' }, setQuery] = useQuery();
  const [dialog, setDialog] = useState(null);
  const mayChange = { topic: 'ALTER', of: topic };
  const noChange = useLack(mayChange);
  const [chosen, setChosen] = useState(new Map());
  const [pages, setPages] = useState(1);
  const about = useLoad((signal) => get(path`/admin/dead-letters/${topic}`, {}, signal), [topic], { everyMs: 10_000 });
  const task = useLoad((signal) => get(path`/admin/dead-letters/${topic}/redrive`, {}, signal), [topic], { everyMs: 2_000 });
  const records = useLoad((signal) => pagesOf(topic, { state, filter }, pages, signal), [topic, state, filter, pages]);
  const refresh = () => [about, records].forEach(({ reload }) => reload());
  useEffect(() => { if (task.value?.began_ms) refresh(); }, [task.value?.began_ms, task.value?.state, task.value?.redriven]);
  useEffect(() => { if (records.value) records.reload(); }, [about.value?.open]);
  if (!about.value) return html`<${Page}><${PageHead} title=${topic} />${about.error ? html`<${Failed} error=${about.error} retry=${about.reload} about=${{ list: 'topics', name: topic, href: lettersHref }} />` : html`<${Loading} what="Counting DLQ records" />`}<//>`;
  const { open, approximate, oldest_ms: oldest, reasons, counted, counted_all: countedAll } = about.value;
  const choice = chosen.size ? { records: [...chosen.values()].map(({ partition, offset }) => ({ partition, offset })) } : filter ? { filter } : { all: true };
  const whose = chosen.size ? `${count(chosen.size)} selected` : filter ? 'matching' : 'all';
  const none = open === 0 ? 'There are no unresolved records.' : '';
  const done = () => {
    setChosen(new Map());
    task.reload();
    refresh();
  };
  const shown = new Set(records.value?.found.filter((letter) => letter.state === 'open').map(place));
  const unseen = [...chosen.keys()].filter((id) => !shown.has(id)).length;
  const choose = (letter, yes) => {
    const next = new Map(chosen);
    if (yes) next.set(place(letter), letter);
    else next.delete(place(letter));
    setChosen(next);
  };
  return html`<${Page}>
    <${PageHead} title=${topic} about=${`${approximate ? 'At most ' : ''}${plural(open, 'unresolved record')}${oldest ? `, oldest written ${ago(oldest)}` : ''}`}>
      <${Link} class="button" href=${messagesHref(topic)}><${Icon} name="messages" />Messages<//>
      <${ChangeButton} needs=${mayChange} class="danger" reason=${none} onClick=${() => setDialog({ kind: DiscardDialog, choice })}>Discard ${whose}<//>
      <${ChangeButton} needs=${{ cluster: 'ALTER' }} class="primary" reason=${noChange || none} onClick=${() => setDialog({ kind: RedriveDialog, choice })}>Redrive ${whose}<//>
    <//>
    <${Problem} error=${about.error} />
    <${Task} topic=${topic} task=${task.value} onChange=${task.reload} />
    ${reasons.length > 0 && html`<${Panel} title=${countedAll || counted >= open ? 'Failure reasons' : `Failure reasons of the first ${plural(counted, 'record')}`}><${Table} bare label="Reasons" columns=${reasonColumns(filter, (next) => setQuery({ filter: next }))} rows=${reasons}
      rowKey=${(reason) => reason.filter} /><//>`}
    <div class="bar"><${Choice} label="Record state" options=${STATES} value=${state} onChange=${(next) => setQuery({ state: next === 'open' ? '' : next })} />
      ${filter && html`<code class="cut">${filter}</code><button type="button" class="link" onClick=${() => setQuery({ filter: '' })}>Clear filter</button>`}
      ${chosen.size > 0 && html`<span role="status">${count(chosen.size)} selected${unseen > 0 && `, of which ${count(unseen)} not in this list`}</span>
        <button type="button" class="link" onClick=${() => setChosen(new Map())}>Clear selection</button>`}</div>
    <${Loaded} from=${records} what="Loading DLQ records">${({ found, next }) => (found.length === 0
      ? html`<${Empty} icon="check" title="No DLQ records to show">${state === 'open' ? 'No unresolved records were found.' : 'No records were found in this DLQ.'}<//>`
      : html`<${Table} airy label="DLQ records" columns=${letterColumns(chosen, choose)} rows=${found} rowKey=${place} />
        ${next && html`<div class="bar"><button type="button" onClick=${() => setPages(pages + 1)}>Load more</button></div>`}`)}<//>
    ${dialog && html`<${dialog.kind} topic=${topic} choice=${dialog.choice} onDone=${done} onClose=${() => setDialog(null)} />`}
  <//>`;
}

async function pagesOf(topic, query, pages, signal) {
  const found = [];
  let next = {};
  while (found.length < pages * LIMIT && next) { // A request returns after a time limit, even if the page is not full.
    const answer = await get(path`/admin/dead-letters/${topic}/records`, { ...query, ...next, limit: LIMIT }, signal);
    found.push(...answer.records);
    next = answer.next;
  }
  return { found, next };
}

const reasonColumns = (filter, onFilter) => [
  { key: 'reason', title: 'Reason', width: '150px', cell: ({ reason }) => html`<${Badge} tone="warn">${reason}<//>` },
  { key: 'error', title: 'Consumer error', cell: ({ error }) => error || html`<span class="quiet">none</span>` },
  { key: 'group', title: 'Group', spare: true, width: '190px', cell: ({ group }) => groupLink(group) },
  { key: 'records', title: 'Records', number: true, width: '100px', cell: (reason) => count(reason.records) },
  { key: 'show', title: 'Show', hidden: true, width: '80px', cell: (reason) => (filter === reason.filter
    ? html`<span class="quiet">shown</span>` : html`<button type="button" class="link" onClick=${() => onFilter(reason.filter)}>Show</button>`) },
];

const letterColumns = (chosen, choose) => [
  { key: 'choose', title: 'Select', hidden: true, width: '38px', cell: (letter) => letter.state === 'open' && html`<input type="checkbox" aria-label="Select ${place(letter)}"
    checked=${chosen.has(place(letter))} onChange=${(event) => choose(letter, event.currentTarget.checked)} />` },
  { key: 'record', title: 'Record', cell: ({ key, value, source }) => html`<div class="letter">
      <code>${key ? preview(key) : html`<span class="quiet">no key</span>`}</code><code class="payload-text">${value ? preview(value) : html`<span class="quiet">no value</span>`}</code>
      <small><${Link} href=${messagesHref(source.topic, { at: `${source.partition}:${source.offset}`, partitions: source.partition, mode: 'oldest', from: `offset:${source.offset}` })}>${source.topic}-${source.partition}, offset ${source.offset}<//></small></div>` },
  { key: 'error', title: 'Error', cell: ({ reason, error, message, member, deliveries, redrives }) => html`<div class="letter">
      <span><${Badge} tone="warn">${reason}<//> ${error || message}</span>
      <small>after ${plural(deliveries, 'delivery', 'deliveries')}${member && ` by ${member}`}${redrives > 0 && `, redriven ${plural(redrives, 'time')}`}</small></div>` },
  { key: 'when', title: 'Failed at', spare: true, width: '110px', cell: ({ written_ms: written, state }) => html`<span class="nowrap" title=${exactTime(written)}>${time(written)}</span>
      ${state !== 'open' && html`<br /><${Badge} tone=${TONES[state]}>${state === 'settled' ? 'resolved' : state}<//>`}` },
];

/** The latest redrive task. It runs in the cluster and survives a broker failure, so the page can be closed. */
function Task({ topic, task, onChange }) {
  if (!task || task.state === 'none' || (task.state !== 'running' && Date.now() - task.ended_ms > 600_000)) return null;
  const cancel = async () => {
    try {
      await remove(path`/admin/dead-letters/${topic}/redrive`);
      onChange();
    } catch (error) {
      toast(error.message, { bad: true });
    }
  };
  return html`<div class="ribbon ${task.state === 'failed' ? 'bad' : 'calm'}" role="status">${task.state === 'running' && html`<span class="spin" />`}
    <span>${{ running: 'Redrive in progress', done: 'Redrive complete', cancelled: 'Redrive canceled', failed: 'Redrive failed' }[task.state]}:
      ${' '}${count(task.redriven)} redriven${task.failed > 0 && `, ${count(task.failed)} failed`}.${task.message && ` ${task.message}`}</span>
    ${task.state === 'running' && html`<${ChangeButton} needs=${{ topic: 'ALTER', of: topic }} onClick=${cancel}>Cancel<//>`}</div>`;
}
