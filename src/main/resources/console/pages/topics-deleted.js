import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { navigate } from '../lib/router.js';
import { count, exactTime, plural } from '../lib/format.js';
import { recordCount } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { Page } from '../components/Page.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Loaded } from '../components/states.js';
import { topicHref } from './links.js';

const MAX_LISTED = 10;

function Contents({ topic }) {
  if (topic.missing) return html`<${Badge} tone="warn" title=${topic.missing[0]}>incomplete<//>`;
  return topic.remote_only ? html`<${Badge} tone="warn">remote records only<//>` : html`<span class="quiet">complete</span>`;
}

const columns = (open) => [
  { key: 'name', title: 'Name', least: 124, cell: ({ name, id }) => html`<span title="Topic ID ${id}">${name}</span>` },
  { key: 'contents', title: 'Contents', spare: true, width: '170px', cell: (topic) => html`<${Contents} topic=${topic} />` },
  { key: 'partitions', title: 'Partitions', spare: true, number: true, width: '102px', cell: ({ partitions }) => count(partitions) },
  { key: 'records', title: 'Records', spare: true, number: true, width: '120px', cell: ({ records, records_estimated: estimated }) => `${estimated ? 'about ' : ''}${count(records)}` },
  { key: 'until', title: 'Restorable until', spare: true, width: '230px', cell: ({ until }) => exactTime(Date.parse(until)) },
  { key: 'actions', title: 'Actions', hidden: true, width: '180px', cell: (topic) => html`<span class="bar">
    <${ChangeButton} needs=${{ cluster: 'ALTER' }} aria-label="Restore ${topic.name}" onClick=${() => open({ restore: topic })}>Restore<//>
    <${ChangeButton} needs=${{ topic: 'DELETE', of: topic.name }} class="danger" aria-label="Purge ${topic.name}" onClick=${() => open({ purge: topic })}>Purge<//></span>` },
];

/** The deleted topics that can be restored. */
export default function DeletedTopicsPage() {
  const [dialog, setDialog] = useState({});
  const load = useLoad((signal) => get('/admin/deleted-topics', {}, signal), [], { everyMs: 10_000 });
  const close = () => setDialog({});
  return html`<${Page}>
    <${PageHead} title="Deleted topics" about="They are purged earlier if a broker needs their disk space." />
    <${Loaded} from=${load}>${({ topics }) => (topics.length
      ? html`<${Table} label="Deleted topics" columns=${columns(setDialog)} rows=${topics} rowKey=${({ id }) => id} />`
      : html`<${Empty} title="No deleted topics">A deleted topic is listed here for as long as it can be restored.<//>`)}<//>
    ${dialog.restore && html`<${RestoreDialog} topic=${dialog.restore} onClose=${close} onDone=${({ topic }) => navigate(topicHref(topic))} />`}
    ${dialog.purge && html`<${PurgeDialog} topic=${dialog.purge} onClose=${close} onDone=${load.reload} />`}
  <//>`;
}

const Lines = ({ lines = [] }) => lines.length > 0 && html`<ul>${lines.slice(0, MAX_LISTED).map((line) => html`<li>${line}</li>`)}
  ${lines.length > MAX_LISTED && html`<li>and ${count(lines.length - MAX_LISTED)} more</li>`}</ul>`;

function RestoreDialog({ topic, onDone, onClose }) {
  const [name, setName] = useState(topic.name);
  // Missing records are accepted only after a plan has shown them.
  const [incomplete, setIncomplete] = useState(false);
  const run = async (dryRun) => {
    const plan = await post(path`/admin/deleted-topics/${topic.name}/restore`, {}, { id: topic.id, as: name, dry_run: dryRun, allow_missing: !dryRun && incomplete });
    if (dryRun) setIncomplete(plan.missing.length > 0);
    return plan;
  };
  return html`<${PlanDialog} title="Restore ${topic.name}" action="Restore topic" inputs=${[name]} ready=${name !== ''} run=${run}
      confirm=${(plan) => (plan.missing.length ? name : '')} onDone=${onDone} onClose=${onClose}
      done=${(result) => [`Restored topic ${result.topic}${result.missing.length ? ', but records may be missing' : ''}.`, ...(result.warnings ?? []).slice(0, 1)].join(' ')}
      plan=${(plan) => html`<p>${plural(plan.partitions, 'partition')} and <strong>${recordCount(plan.records, plan.records_estimated)}</strong> will be restored, with the topic's configs and committed offsets.
        ${plan.views && ` These views come back with it: ${plan.views.join(', ')}.`}</p>
        ${plan.missing.length > 0 && html`<p><strong>These records may be lost:</strong></p>`}<${Lines} lines=${plan.missing} /><${Lines} lines=${plan.warnings} />`}>
    <${Field} label="Name" name="name" value=${name} onInput=${setName} autofocus hint="Choose another name if the original one is in use." />
  <//>`;
}

function PurgeDialog({ topic, onDone, onClose }) {
  return html`<${PlanDialog} title="Purge ${topic.name}" action="Purge topic" confirm=${topic.name} done="Purged topic ${topic.name}." onDone=${onDone} onClose=${onClose}
    run=${(dryRun, shown) => remove(path`/admin/deleted-topics/${topic.name}`, { id: topic.id, ...planned(dryRun, shown) })}
    plan=${({ topics: [plan] }) => html`<p>This erases ${recordCount(plan.records, plan.records_estimated)} from all brokers. The topic can no longer be restored.</p>`} />`;
}
