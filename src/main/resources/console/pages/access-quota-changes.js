import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { patch } from '../lib/api.js';
import { typedSize } from '../lib/amounts.js';
import { QUOTAS, entityName, quotaLabel, quotaOf, quotaValue } from '../lib/quotas.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { SuggestField } from '../components/SuggestField.js';

const WHOSE = [
  ['user', 'User'],
  ['client-id', 'Client ID'],
  ['user client-id', 'User and client ID'],
  ['ip', 'IP address'],
];
const LABELS = { user: 'User', 'client-id': 'Client ID', ip: 'IP address' };

/** Sets or edits the quotas of an entity. An empty field removes that quota. */
export function QuotaDialog({ of: { entity: known, quotas: before = {} }, onDone, onClose }) {
  const [whose, setWhose] = useState('user');
  const [names, setNames] = useState({});
  const [rates, setRates] = useState(Object.fromEntries(Object.entries(before).map(([name, rate]) => [name, QUOTAS[name]?.isSize ? typedSize(rate) : String(rate)])));
  const subjects = known ? Object.keys(known) : whose.split(' ');
  const entity = known ?? Object.fromEntries(subjects.map((subject) => [subject, names[subject]?.trim() === '*' ? null : names[subject]?.trim()]));
  const kinds = Object.entries(QUOTAS).filter(([, { of }]) => (of === 'addresses') === subjects.includes('ip'));
  const wrong = (name) => (rates[name]?.trim() && !(quotaOf(name, rates[name]) > 0) ? `Enter a ${QUOTAS[name].isSize ? 'size, such as 5 MB' : 'number greater than 0'}.` : '');
  const quotas = Object.fromEntries(kinds.map(([name]) => [name, rates[name]?.trim() ? quotaOf(name, rates[name]) : null])
    .filter(([name, rate]) => rate !== (before[name] ?? null)));
  const named = known || subjects.every((subject) => names[subject]?.trim());
  const set = (change, field) => (text) => change((all) => ({ ...all, [field]: text }));
  return html`<${PlanDialog} title=${known ? html`Quota for ${entityName(known)}` : 'Set quota'} action="Save" inputs=${{ entity, quotas }}
      ready=${Boolean(named) && Object.keys(quotas).length > 0 && !kinds.some(([name]) => wrong(name))} run=${(dryRun) => patch('/admin/quotas', { entity, quotas }, { dry_run: dryRun })}
      done=${(result) => `Quota for ${entityName(result.entity)} saved. It takes effect immediately.`} onDone=${onDone} onClose=${onClose}
      plan=${(plan) => (Object.keys(plan.quotas).length
        ? html`<p>Limits for ${entityName(plan.entity)}:</p><ul class="sentences">${Object.entries(plan.quotas).map(([name, rate]) => html`<li key=${name}>${quotaLabel(name)} ${quotaValue(name, rate)}</li>`)}</ul>`
        : html`<p>The quota for ${entityName(plan.entity)} will be removed. A default user or client ID quota may apply instead.</p>`)}>
    ${!known && html`<div class="fields">
      <${Field} label="Entity type" kind="select" name="whose" options=${WHOSE} value=${whose} onInput=${setWhose} autofocus />
      ${subjects.map((subject) => html`<${SuggestField} key=${subject} list=${subject === 'user' ? 'users' : undefined} label=${LABELS[subject]} name=${subject}
        value=${names[subject] ?? ''} onInput=${set(setNames, subject)} required hint="Enter * for the default, which applies when there is no specific quota." />`)}
    </div>`}
    <div class="fields">
      ${kinds.map(([name, { label, hint }]) => html`<${Field} key=${name} label=${label} name=${name} value=${rates[name] ?? ''} wrong=${wrong(name)}
        onInput=${set(setRates, name)} placeholder="No quota" hint=${rates[name]?.trim() ? quotaValue(name, quotaOf(name, rates[name])) : hint} />`)}
    </div>
  <//>`;
}
