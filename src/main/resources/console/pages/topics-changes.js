// What can be done to several topics at once. The plan is that of each, put together.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, patch, path, post, remove } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, count, orUnknown, plural } from '../lib/format.js';
import { Losses } from '../components/Consequences.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';

const AT_ONCE = 8;

/** Asks for each topic, some at a time; what is refused is told beside the others. */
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

const done = (answers) => answers.filter(({ refused }) => !refused).length;

const COLUMNS = [
  { key: 'topic', title: 'Topic', cell: ({ topic }) => topic },
  { key: 'records', title: 'Records', number: true, width: '120px', cell: ({ plan, refused }) => (refused ? '–' : orUnknown(count, plan.use?.records)) },
  { key: 'size', title: 'Size', number: true, width: '100px', cell: ({ plan, refused }) => (refused ? '–' : orUnknown(bytes, plan.use?.bytes)) },
  { key: 'use', title: 'Read by', cell: ({ plan, refused }) => (refused ? html`<span class="quiet">${refused.message}</span>` : plan.use?.groups.map(({ group_id: id }) => id).join(', ') || html`<span class="quiet">${plan.use?.unanswered.length ? 'unknown' : 'no group'}</span>`) },
];

const sum = (answers, field) => answers.reduce((all, { plan }) => all + (plan?.use?.[field] ?? 0), 0);

function Gone({ answers, children }) {
  const unknown = answers.some(({ plan }) => plan?.use?.records === null);
  return html`<p><strong>${unknown ? 'An unknown number of records' : plural(sum(answers, 'records'), 'record')}</strong> (${unknown ? 'size unknown' : bytes(sum(answers, 'bytes'))}) in ${plural(done(answers), 'topic')} would be deleted for good. ${children}</p>
    <${Table} label="Topics" columns=${COLUMNS} rows=${answers} rowKey=${({ topic }) => topic} />`;
}

export function DeleteTopicsDialog({ topics, onDone, onClose }) {
  return html`<${PlanDialog} wide title="Delete ${plural(topics.length, 'topic')}" action="Delete topics" confirm=${plural(topics.length, 'topic')} onDone=${onDone} onClose=${onClose}
    run=${(dryRun) => each(topics, (topic) => remove(path`/admin/topics/${topic}`, { dry_run: dryRun }))}
    done=${(answers) => `${plural(done(answers), 'topic')} deleted.`} plan=${(answers) => html`<${Gone} answers=${answers}>The topics go with them.<//>`} />`;
}

export function EmptyTopicsDialog({ topics, onDone, onClose }) {
  return html`<${PlanDialog} wide title="Empty ${plural(topics.length, 'topic')}" action="Delete all records" confirm=${plural(topics.length, 'topic')} onDone=${onDone} onClose=${onClose}
    run=${(dryRun) => each(topics, (topic) => post(path`/admin/topics/${topic}/empty`, undefined, { dry_run: dryRun }))}
    done=${(answers) => `${plural(done(answers), 'topic')} emptied.`} plan=${(answers) => html`<${Gone} answers=${answers}>The topics and their settings stay.<//>`} />`;
}

/** One setting for all of them. */
export function ConfigureTopicsDialog({ topics, onDone, onClose }) {
  const known = useLoad((signal) => get('/admin/topic-defaults', {}, signal), []);
  const [name, setName] = useState('retention.ms');
  const [value, setValue] = useState('');
  const of = known.value?.configs.find((config) => config.name === name);
  const change = { [name]: value.trim() === '' ? null : value.trim() };
  const lost = (answers) => answers.flatMap(({ plan }) => plan?.losses ?? []);
  return html`<${PlanDialog} title=${topics.length === 1 ? `A setting of ${topics[0]}` : `A setting of ${plural(topics.length, 'topic')}`} action="Save" inputs=${[change]} onDone=${onDone} onClose=${onClose}
      run=${(dryRun) => each(topics, (topic) => patch(path`/admin/topics/${topic}/configs`, { configs: change }, { dry_run: dryRun }))}
      confirm=${(answers) => (lost(answers).length ? plural(topics.length, 'topic') : '')}
      done=${(answers) => `${name} of ${plural(done(answers), 'topic')} is changed.`}
      plan=${(answers) => html`<p><code>${name}</code> of ${plural(done(answers), 'topic')} would be ${value.trim() === '' ? 'as the brokers have it' : html`<code>${value.trim()}</code>`}.</p>
        ${answers.filter(({ refused }) => refused).map(({ topic, refused }) => html`<p key=${topic}>${topic}: ${refused.message}</p>`)}
        <${Losses} losses=${lost(answers)} />`}>
    <div class="fields">
      <${Field} label="Setting" kind="select" name="setting" value=${name} onInput=${(next) => { setName(next); setValue(''); }}
        options=${(known.value?.configs ?? [{ name }]).map((config) => [config.name, config.name])} />
      <${Field} label="Value" name="value" value=${value} onInput=${setValue} placeholder=${of?.value ?? 'as the brokers have it'} hint="Leave it empty to use the default of the brokers." />
    </div>
    ${of && html`<p class="quiet">${of.documentation}</p>`}
  <//>`;
}
