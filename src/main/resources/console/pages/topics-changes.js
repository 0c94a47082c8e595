// Dialogs that change several topics at once. The plan combines the plans of all topics.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, count, orUnknown, plural } from '../lib/format.js';
import { Dependents, Losses, Warnings, recordCount } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { PurgeChoice, hasGrown, notEmptied, restorableText } from './topic-changes.js';

const AT_ONCE = 8;

/** Sends one request per topic, in batches. Errors are returned next to the successful results. */
async function each(topics, ask) {
  const answers = [];
  for (let from = 0; from < topics.length; from += AT_ONCE) {
    const part = topics.slice(from, from + AT_ONCE);
    const settled = await Promise.allSettled(part.map(ask));
    settled.forEach((one, index) => answers.push({ topic: part[index], ...(one.status === 'fulfilled' ? { plan: one.value } : { refused: one.reason }) }));
  }
  if (answers.every(({ refused }) => refused)) throw answers[0].refused;
  return answers;
}

const accepted = (answers) => answers.filter(({ refused }) => !refused).map(({ topic }) => topic);
const done = (answers) => accepted(answers).length;

/** Returns the `run` of a dialog. The change leaves out the topics that the shown plan has refused. */
const runEach = (topics, ask) => (dryRun, shown) => each(shown ? accepted(shown) : topics, (topic) => ask(topic, dryRun, shown?.find((answer) => answer.topic === topic).plan));

const refusals = (answers) => answers.filter(({ refused }) => refused).map(({ topic, refused }) => `${topic}: ${refused.message}`);

/** The message after a change, with the first topics on which it failed. */
const report = (summary, problems) => [summary, ...problems.slice(0, 3), problems.length > 3 && `${plural(problems.length - 3, 'more topic')} had problems.`].filter(Boolean).join(' ');

/** The part of a plan that has its records. Emptying spares the partitions that refuse it. */
const counted = (plan) => ('records' in plan && plan.use?.records !== null ? plan : plan.use ?? {});

const COLUMNS = [
  { key: 'topic', title: 'Topic', cell: ({ topic }) => topic },
  { key: 'records', title: 'Records', number: true, width: '120px', cell: ({ plan, refused }) => (refused ? '–' : `${counted(plan).records_estimated ? 'about ' : ''}${orUnknown(count, counted(plan).records)}`) },
  { key: 'size', title: 'Size', number: true, width: '100px', cell: ({ plan, refused }) => (refused ? '–' : orUnknown(bytes, plan.use?.bytes)) },
  { key: 'use', title: 'Groups', cell: ({ plan, refused }) => (refused ? html`<span class="quiet">${refused.message}</span>` : plan.use?.groups.map(({ group_id: id }) => id).join(', ') || html`<span class="quiet">${plan.use?.unresponsive_brokers.length ? 'unknown' : 'none'}</span>`) },
];

const plans = (answers) => answers.flatMap(({ plan }) => plan ?? []);
const sum = (answers, of) => plans(answers).reduce((all, plan) => all + (of(plan) ?? 0), 0);
const warnings = (answers) => [...new Set(plans(answers).flatMap((plan) => plan.warnings ?? []))];

function Gone({ answers, children }) {
  const unknown = answers.some(({ plan }) => plan?.use?.records === null);
  const fates = [...new Set(answers.filter(({ plan }) => plan).map(({ plan }) => (plan.restorable ? restorableText(plan.restorable) : '')))];
  const permanent = fates.every((fate) => !fate);
  return html`<p><strong>${unknown ? 'An unknown number of records' : recordCount(sum(answers, (plan) => counted(plan).records), plans(answers).some((plan) => counted(plan).records_estimated))}</strong> (${unknown ? 'size unknown' : bytes(sum(answers, (plan) => plan.use?.bytes))}) in ${plural(done(answers), 'topic')} will be ${permanent ? 'permanently ' : ''}deleted. ${children}</p>
    ${!permanent && html`<p>${fates.length === 1 ? fates[0] : 'Not all of them can be restored in the same way. Delete them one by one to see the plan for each.'}</p>`}
    <${Table} label="Topics" columns=${COLUMNS} rows=${answers} rowKey=${({ topic }) => topic} />`;
}

/** A view of a deleted topic gets no request of its own. It is deleted with its topic, and only then can it be restored with it. */
function withoutViews(answers) {
  const views = new Set(plans(answers).flatMap((plan) => plan.views ?? []));
  return answers.filter(({ topic }) => !views.has(topic));
}

export function DeleteTopicsDialog({ topics, onDone, onClose }) {
  const [purge, setPurge] = useState(false);
  const run = runEach(topics, (topic, dryRun, shown) => remove(path`/admin/topics/${topic}`, { ...planned(dryRun, shown), purge }));
  const deleted = (answers) => done(answers) + plans(answers).flatMap((plan) => plan.views ?? []).filter((view) => topics.includes(view)).length;
  return html`<${PlanDialog} wide inputs=${[purge]} title="Delete ${plural(topics.length, 'topic')}" action="Delete topics" confirm=${plural(topics.length, 'topic')} onDone=${onDone} onClose=${onClose}
    run=${(dryRun, shown) => run(dryRun, shown).then(withoutViews)}
    grew=${(shown, now) => plans(now).some((plan) => hasGrown(plans(shown).find(({ topic }) => topic === plan.topic), plan))}
    done=${(answers) => report(`Deleted ${plural(deleted(answers), 'topic')}.`, refusals(answers))} plan=${(answers) => html`<${Gone} answers=${answers}>The topics will be deleted too.<//>
      <${Warnings} warnings=${warnings(answers)} /><${Dependents} deleted plans=${plans(answers)} />`}>
    <${PurgeChoice} purge=${purge} onChange=${setPurge} />
  <//>`;
}

/** Empties a topic. The broker refuses by partition, and the topic counts as refused if no partition is left. */
async function empty(topic, dryRun, shown) {
  const plan = await post(path`/admin/topics/${topic}/empty`, shown && { end_offsets: shown.end_offsets }, planned(dryRun, shown));
  if (plan.partitions.every(({ message }) => message)) throw new Error(plan.partitions[0]?.message ?? 'No partition can be reached.');
  return plan;
}

/** Names the topics that are emptied only in part. */
const spared = (answers) => plans(answers).filter((plan) => notEmptied(plan).length).map((plan) => `${plan.topic}: ${notEmptied(plan).join(' ')}`);

export function EmptyTopicsDialog({ topics, onDone, onClose }) {
  return html`<${PlanDialog} wide title="Empty ${plural(topics.length, 'topic')}" action="Delete all records" confirm=${plural(topics.length, 'topic')} onDone=${onDone} onClose=${onClose}
    run=${runEach(topics, empty)}
    done=${(answers) => report(`Deleted the records of ${plural(done(answers), 'topic')}.`, [...refusals(answers), ...spared(answers)])}
    plan=${(answers) => html`<${Gone} answers=${answers}>The topics and their configuration are kept.<//>
      <${Warnings} warnings=${spared(answers)} /><${Dependents} plans=${plans(answers)} />`} />`;
}

/** Sets one config on all selected topics. */
export function ConfigureTopicsDialog({ topics, onDone, onClose }) {
  const known = useLoad((signal) => get('/admin/topic-defaults', {}, signal), []);
  const [name, setName] = useState('retention.ms');
  const [value, setValue] = useState('');
  const of = known.value?.configs.find((config) => config.name === name);
  const change = { [name]: value.trim() === '' ? null : value.trim() };
  const lost = (answers) => answers.flatMap(({ plan }) => plan?.losses ?? []);
  return html`<${PlanDialog} title=${topics.length === 1 ? `Edit config of ${topics[0]}` : `Edit config of ${plural(topics.length, 'topic')}`} action="Save" inputs=${[change]} onDone=${onDone} onClose=${onClose}
      run=${runEach(topics, (topic, dryRun, shown) => patch(path`/admin/topics/${topic}/configs`, { configs: change }, planned(dryRun, shown)))}
      confirm=${(answers) => (lost(answers).length ? plural(topics.length, 'topic') : '')}
      done=${(answers) => report(`Updated ${name} for ${plural(done(answers), 'topic')}.`, refusals(answers))}
      plan=${(answers) => html`<p><code>${name}</code> of ${plural(done(answers), 'topic')} will be set to ${value.trim() === '' ? 'the broker default' : html`<code>${value.trim()}</code>`}.</p>
        ${refusals(answers).map((refusal) => html`<p key=${refusal}>${refusal}</p>`)}
        <${Warnings} warnings=${warnings(answers)} /><${Losses} losses=${lost(answers)} unresponsive=${[...new Set(plans(answers).flatMap((plan) => plan.unresponsive_brokers ?? []))]} />`}>
    <div class="fields">
      <${Field} label="Config" kind="select" name="setting" value=${name} onInput=${(next) => { setName(next); setValue(''); }}
        options=${(known.value?.configs ?? [{ name }]).map((config) => [config.name, config.name])} />
      <${Field} label="Value" name="value" value=${value} onInput=${setValue} placeholder=${of?.value ?? 'broker default'} hint="Leave empty to use the broker default." />
    </div>
    ${of && html`<p class="quiet">${of.documentation}</p>`}
  <//>`;
}
