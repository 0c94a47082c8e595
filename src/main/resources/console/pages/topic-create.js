import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, post } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { plural } from '../lib/format.js';
import { Warnings } from '../components/Consequences.js';
import { Icon } from '../components/Icon.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Placement } from './placement.js';

const AS_THE_BROKER = ['', 'broker default'];
const RETENTION = [AS_THE_BROKER, ['3600000', '1 hour'], ['86400000', '1 day'], ['604800000', '7 days'], ['2592000000', '30 days'], ['-1', 'unlimited']];
const CLEANUP = [AS_THE_BROKER, ['delete', 'delete: by age and size'], ['compact', 'compact: keep the latest per key'], ['compact,delete', 'compact and delete']];

const OWN_FIELDS = ['retention.ms', 'cleanup.policy', 'min.insync.replicas'];

const EMPTY = { name: '', partitions: '', replicas: '', retention: '', cleanup: '', minInSync: '', more: [] };

/** The form values for a clone of a topic. Configs that have a dedicated field go into that field. */
export function likeTopic({ name, partitions, replication_factor: replicas, overrides }) {
  const form = { ...EMPTY, name: `${name}-copy`, partitions: String(partitions.length), replicas: String(replicas), more: [] };
  for (const [key, value] of Object.entries(overrides)) {
    if (key === 'min.insync.replicas') form.minInSync = value;
    else if (key === 'retention.ms' && RETENTION.some(([each]) => each === value)) form.retention = value;
    else if (key === 'cleanup.policy' && CLEANUP.some(([each]) => each === value)) form.cleanup = value;
    else form.more.push([key, value]);
  }
  return form;
}

/** Creates a topic and previews its replica placement while the user types. `from` holds the initial form values. */
export function CreateTopicDialog({ from = EMPTY, title = 'Create topic', children, onClose, onDone }) {
  const [form, setForm] = useState(from);
  const defaults = useLoad((signal) => get('/admin/topic-defaults', {}, signal), []);
  const set = (field) => (value) => setForm((before) => ({ ...before, [field]: value }));
  const body = request(form);
  return html`<${PlanDialog} title=${title} action="Create topic" inputs=${body} ready=${form.name !== ''}
      run=${(dryRun) => post('/admin/topics', body, { dry_run: dryRun })} done="Created topic ${form.name}."
      plan=${(plan) => html`<${Warnings} warnings=${plan.warnings} /><h3>Replica assignment for ${plural(plan.partitions_count, 'partition')}</h3><${Placement} partitions=${plan.partitions} />`}
      onClose=${onClose} onDone=${onDone}>
    <div class="fields">
      <${Field} class="wide" label="Name" value=${form.name} onInput=${set('name')}
        autofocus required maxlength="249" hint="Letters, digits, dots, dashes and underscores." name="name" />
      <${Field} label="Partitions" kind="number" min="1" value=${form.partitions} onInput=${set('partitions')} placeholder="default" name="partitions" />
      <${Field} label="Replication factor" kind="number" min="1" value=${form.replicas} onInput=${set('replicas')} placeholder="default" name="replicas" />
      <${Field} label="Min in-sync replicas" kind="number" min="1" value=${form.minInSync} onInput=${set('minInSync')}
        placeholder="default" hint="for acks=all" name="min-in-sync" />
      <${Field} label="Retention" kind="select" options=${RETENTION} value=${form.retention} onInput=${set('retention')} name="retention" />
      <${Field} label="Cleanup policy" kind="select" options=${CLEANUP} value=${form.cleanup} onInput=${set('cleanup')} name="cleanup" />
    </div>
    ${defaults.value && html`<${MoreSettings} known=${defaults.value.configs} rows=${form.more} onChange=${set('more')} />`}
    ${children}
  <//>`;
}

/** Any other config: rows of [key, value]. */
function MoreSettings({ known, rows, onChange }) {
  const free = known.filter(({ name }) => !OWN_FIELDS.includes(name) && !rows.some(([key]) => key === name));
  const about = (key) => known.find(({ name }) => name === key)?.documentation;
  const options = [['', 'Add config …'], ...free.map(({ name }) => [name, name])];
  const add = (key) => key && onChange([...rows, [key, known.find(({ name }) => name === key).value ?? '']]);
  const change = (index, value) => onChange(rows.map((row, at) => (at === index ? [row[0], value] : row)));
  return html`
    ${rows.map(([key, value], index) => html`<div class="setting-row" key=${key}>
      <${Field} label=${html`<code>${key}</code>`} value=${value} onInput=${(text) => change(index, text)}
        hint=${about(key)} name=${key} />
      <button type="button" class="plain square" aria-label="Remove ${key}"
        onClick=${() => onChange(rows.filter((row, at) => at !== index))}><${Icon} name="close" size="14" /></button>
    </div>`)}
    <div class="bar"><select aria-label="Add config" value="" onChange=${(event) => { add(event.currentTarget.value); event.currentTarget.value = ''; }}>
      ${options.map(([value, label]) => html`<option key=${value} value=${value}>${label}</option>`)}</select></div>`;
}

/** The request body. Empty fields use the broker defaults. */
function request({ name, partitions, replicas, retention, cleanup, minInSync, more }) {
  const configs = { 'retention.ms': retention, 'cleanup.policy': cleanup, 'min.insync.replicas': minInSync, ...Object.fromEntries(more) };
  return {
    topic_name: name.trim(),
    partitions_count: partitions === '' ? undefined : Number(partitions),
    replication_factor: replicas === '' ? undefined : Number(replicas),
    configs: Object.fromEntries(Object.entries(configs).filter(([, value]) => value !== '')),
  };
}
