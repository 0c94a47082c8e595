// Dialogs that redrive and discard DLQ records. Each shows a plan first.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { path, post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';

const PLACES = [['auto', 'Automatic (by group type)'], ['source', 'Source topics'], ['topic', 'Another topic']];

/** The number of DLQ records in a plan or a result. */
const total = (result) => result.records;
const hasRecords = (plan) => total(plan) > 0;

/** Keeps a redrive from records that fail after its plan, and from copies that the plan does not show. */
const limits = (plan) => ({ end_offsets: plan.end_offsets, in_place_only: plan.counted_all && plan.copies.length === 0 });

export function RedriveDialog({ topic, choice, onDone, onClose }) {
  const [form, setForm] = useState({ to: 'auto', topic: '', rate: '' });
  const [again, setAgain] = useState(false);
  const set = (name) => (text) => setForm((before) => ({ ...before, [name]: text }));
  const selected = Boolean(choice.records);
  const body = { ...choice, to: form.to, ...(form.to === 'topic' && { topic: form.topic.trim() }), ...(form.rate && !selected && { rate: Number(form.rate) }), ...(again && { again }) };
  return html`<${PlanDialog} title="Redrive records from ${topic}" action="Redrive" inputs=${[body]} ready=${form.to !== 'topic' || Boolean(form.topic.trim())} worth=${hasRecords}
      run=${(dryRun, shown) => post(path`/admin/dead-letters/${topic}/redrive`, { ...body, ...(shown && limits(shown)) }, planned(dryRun, shown))} onDone=${onDone} onClose=${onClose}
      done=${({ redriven, failures }) => (failures ? `${plural(redriven, 'record')} redriven${failures.length ? `, ${plural(failures.length, 'record')} failed: ${failures[0]}` : '.'}` : 'Redrive started. It continues if you close this page.')}
      plan=${(plan) => html`<${RedrivePlan} plan=${plan} />`}>
    <div class="fields">
      <${Field} label="Destination" kind="select" options=${PLACES} value=${form.to} onInput=${set('to')} name="to" />
      ${form.to === 'topic' && html`<${Field} label="Topic" value=${form.topic} onInput=${set('topic')} required name="topic" />`}
      ${!selected && html`<${Field} label="Records per second" kind="number" min="1" placeholder="100" value=${form.rate} onInput=${set('rate')} name="rate" />`}
    </div>
    ${!selected && html`<label class="check"><input type="checkbox" checked=${again} onChange=${(event) => setAgain(event.currentTarget.checked)} />Include records that have already been redriven three times</label>`}
  <//>`;
}

function RedrivePlan({ plan }) {
  const { counted_all: all, in_place: inPlace, copies } = plan;
  return html`
    <p><strong>${all ? '' : 'More than '}${plural(total(plan), 'record')}</strong> will be redriven.</p>
    ${inPlace.map((to) => html`<p key=${to.group}>${plural(total(to), 'record')} will be redelivered in place to group ${to.group}. Nothing is copied, and other groups are not affected.</p>`)}
    ${copies.map((to) => html`<p key=${to.topic}>${plural(total(to), 'record')} will be copied to ${to.topic}${to.read_by.length ? `, which is consumed by ${to.read_by.join(', ')}` : ''}. Every group that reads it gets the copies.</p>`)}
    ${(plan.failures ?? []).map((failure) => html`<p key=${failure}>${failure}</p>`)}`;
}

/** Each request is limited to the records that the broker can process in a few seconds, so it is repeated until it is complete. */
async function discard(topic, choice, dryRun, shown) {
  let discarded = 0;
  for (;;) {
    const answer = await post(path`/admin/dead-letters/${topic}/discard`, { ...choice, end_offsets: shown?.end_offsets }, planned(dryRun, shown));
    discarded += total(answer);
    if (dryRun || answer.complete) return { ...answer, discarded };
  }
}

export function DiscardDialog({ topic, choice, onDone, onClose }) {
  return html`<${PlanDialog} title="Discard records in ${topic}" action="Discard" confirm=${topic} worth=${({ discarded }) => discarded > 0} onDone=${onDone} onClose=${onClose}
    run=${(dryRun, shown) => discard(topic, choice, dryRun, shown)}
    done=${({ discarded }) => `${plural(discarded, 'record')} discarded.`}
    plan=${({ discarded, complete }) => html`<p><strong>${complete ? '' : 'More than '}${plural(discarded, 'record')}</strong> will be marked as resolved without being redriven. Discarded records remain readable until retention deletes them.</p>`} />`;
}
