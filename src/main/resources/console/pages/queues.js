import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, put, remove } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { useQuery } from '../lib/router.js';
import { count, duration, listed, orUnknown } from '../lib/format.js';
import { Warnings } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { Page } from '../components/Page.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { SearchBox } from '../components/SearchBox.js';
import { VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Failed, Incomplete, Loading, Problem } from '../components/states.js';
import { groupLink, topicLink } from './links.js';

const PAGE_SIZE = 50;

const queuePath = (name) => path`/admin/queues/${name}`;
const jobs = (state, title, spare = true) => ({ key: state, title, number: true, spare, width: '96px', cell: (queue) => (queue.jobs ? count(queue.jobs[state]) : 'unknown') });

const COLUMNS = [
  { key: 'queue', title: 'Queue', least: 120, cell: ({ name }) => groupLink(name) },
  { key: 'topic', title: 'Topic', spare: true, cell: ({ topic }) => topicLink(topic) },
  jobs('waiting', 'Waiting', false),
  jobs('locked', 'Locked'),
  jobs('delayed', 'Delayed'),
  jobs('done', 'Done'),
  { ...jobs('failed', 'Failed', false), cell: (queue) => (queue.jobs?.failed ? html`<${Badge} tone="warn">${count(queue.jobs.failed)}<//>` : orUnknown(count, queue.jobs?.failed ?? null)) },
  { key: 'age', title: 'Oldest job', number: true, spare: true, width: '112px', cell: ({ oldest_job_age_ms: ms }) => (ms === 0 ? '–' : orUnknown(duration, ms)) },
];

/** All share groups with their jobs. The page of a queue's group shows and redrives its failed jobs. */
export default function QueuesPage() {
  const [{ search = '' }, setQuery] = useQuery();
  const [creating, setCreating] = useState(false);
  const [deleting, setDeleting] = useState('');
  const ask = async (page, signal) => {
    const found = await get('/admin/queues', { search, page, page_size: PAGE_SIZE }, signal);
    return { total: found.total, rows: found.queues, unresponsive: found.unresponsive_brokers };
  };
  const pages = usePages(ask, [search], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  return html`<${Page} fills>
    <${PageHead} title="Queues" about=${pages.total === undefined ? ' ' : listed(pages, 'queue')}>
      <${ChangeButton} class="primary" onClick=${() => setCreating(true)}>Create queue<//>
    <//>
    <div class="bar"><${SearchBox} label="Search queues" value=${search} onSearch=${(text) => setQuery({ search: text })} /></div>
    ${pages.error && pages.total !== undefined && html`<${Problem} error=${pages.error} />`}
    <${Incomplete} unresponsive=${pages.unresponsive} what="Queues" />
    <${List} pages=${pages} search=${search} onDelete=${setDeleting} />
    ${creating && html`<${CreateQueueDialog} onClose=${() => setCreating(false)} onDone=${pages.reload} />`}
    ${deleting && html`<${PlanDialog} title="Delete queue ${deleting}" action="Delete queue" confirm=${deleting} done="Deleted queue ${deleting}."
      run=${(dryRun, shown) => remove(queuePath(deleting), planned(dryRun, shown))} plan=${showPlan}
      grew=${(shown, now) => shown.deleted_topics.includes(deleting) && String(now.notes) !== String(shown.notes)} onClose=${() => setDeleting('')} onDone=${pages.reload} />`}
  <//>`;
}

function List({ pages, search, onDelete }) {
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} />`;
  if (pages.total === 0) {
    if (pages.unresponsive.length) return null;
    return search
      ? html`<${Empty} title="No queues match “${search}”">The search matches any part of a name and ignores case.<//>`
      : html`<${Empty} icon="queues" title="No queues">A queue gives each job to one worker, retries it, and keeps it if it fails.<//>`;
  }
  const deletion = { key: 'delete', title: 'Delete', hidden: true, spare: true, width: '96px',
    cell: ({ name }) => html`<${ChangeButton} class="plain" needs=${{ group: 'DELETE', of: name }} onClick=${() => onDelete(name)}>Delete<//>` };
  return html`<${VirtualTable} label="Queues" columns=${[...COLUMNS, deletion]} pages=${pages} rowKey=${({ name, topic }) => `${name}/${topic}`} />`;
}

const showPlan = ({ changes, notes }) => html`${changes.length === 0 && html`<p>The queue already exists with these settings.</p>`}
  ${changes.map((change) => html`<p key=${change}>${change}</p>`)}<${Warnings} warnings=${notes} />`;

function CreateQueueDialog({ onClose, onDone }) {
  const [form, setForm] = useState({ name: '', attempts: '', backoff: '', partitions: '' });
  const set = (field) => (value) => setForm((before) => ({ ...before, [field]: value }));
  const number = (text, factor = 1) => (text === '' ? undefined : Math.round(Number(text) * factor));
  const name = form.name.trim();
  const body = { attempts: number(form.attempts), backoff_ms: number(form.backoff, 1_000), partitions: number(form.partitions) };
  return html`<${PlanDialog} title="Create queue" action="Create queue" inputs=${[name, body]} ready=${name !== ''}
      run=${(dryRun) => put(queuePath(name), body, { dry_run: dryRun })} plan=${showPlan} worth=${({ changes }) => changes.length > 0}
      confirm=${(plan) => (plan.needs_confirmation ? plan.name : '')} done=${(plan) => `${plan.needs_confirmation ? 'Updated' : 'Created'} queue ${name}.`}
      onClose=${onClose} onDone=${onDone}>
    <div class="fields">
      <${Field} class="wide" label="Name" value=${form.name} onInput=${set('name')} autofocus required maxlength="249" hint="Also the name of its topic and its share group." name="name" />
      <${Field} label="Attempts" kind="number" min="2" value=${form.attempts} onInput=${set('attempts')} placeholder="default" name="attempts" />
      <${Field} label="Backoff in seconds" kind="number" min="0" value=${form.backoff} onInput=${set('backoff')} placeholder="default" hint="doubles with each attempt" name="backoff" />
      <${Field} label="Partitions" kind="number" min="1" value=${form.partitions} onInput=${set('partitions')} placeholder="default" name="partitions" />
    </div>
  <//>`;
}
