// Topic, group and broker configs, with their value, default, source and documentation.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { inWords } from '../lib/amounts.js';
import { usePhone } from '../lib/phone.js';
import { useQuery } from '../lib/router.js';
import { Losses, Use, Warnings } from './Consequences.js';
import { Field } from './Field.js';
import { PlanDialog, planned } from './PlanDialog.js';
import { SearchBox } from './SearchBox.js';
import { Table } from './Table.js';
import { Badge, ChangeButton } from './parts.js';
import { Empty } from './states.js';

const SOURCES = {
  DYNAMIC_TOPIC: 'topic',
  DYNAMIC_GROUP: 'group',
  DYNAMIC_BROKER: 'broker',
  DYNAMIC_DEFAULT_BROKER: 'all brokers',
  STATIC_BROKER: 'static config',
  DEFAULT: 'default',
};
const sourceName = (source) => SOURCES[source] ?? source;

/**
 * All configs, searchable by name and documentation.
 *
 * @param own the source that `save` writes to; only values from this source can be reset
 * @param save `save({key: value or null}, query)` sends the request
 * @param needs the permission required to change them
 * @param editable whether a config, by its name, can be changed at all
 */
export function Settings({ configs, of, own, save, needs, editable = () => true, onDone }) {
  const [query, setQuery] = useQuery();
  const [editing, setEditing] = useState(null);
  const wanted = (query.setting ?? '').toLowerCase();
  const onlyChanged = query.changed === 'true';
  const rows = configs.filter((config) => (!onlyChanged || config.source !== 'DEFAULT')
    && (config.name.includes(wanted) || config.documentation.toLowerCase().includes(wanted)));
  const phone = usePhone();
  const columns = [
    { key: 'name', title: 'Name', width: phone ? undefined : '52%', cell: (config) => html`<code class="anywhere">${config.name}</code>
      ${phone && html`<div class="anywhere"><${Value} config=${config} /></div>`}<br /><small>${config.documentation}</small>` },
    { key: 'value', title: 'Value', spare: true, cell: (config) => html`<${Value} config=${config} />` },
    { key: 'source', title: 'Source', spare: true, width: '132px', cell: ({ source }) => html`<${Badge} tone=${source === 'DEFAULT' ? '' : 'accent'}>${sourceName(source)}<//>` },
    { key: 'edit', title: 'Actions', hidden: true, stays: true, width: '84px', cell: (config) => editable(config.name) && html`<${ChangeButton} needs=${needs} onClick=${() => setEditing(config)} aria-label="Edit ${config.name}"
      reason=${config.dynamic ? '' : 'This config is static. The broker reads it at startup.'}>Edit<//>` },
  ];
  return html`
    <div class="bar">
      <${SearchBox} label="Search configs" value=${query.setting} onSearch=${(setting) => setQuery({ setting })} />
      <label class="check"><input type="checkbox" checked=${onlyChanged} onChange=${(event) => setQuery({ changed: event.currentTarget.checked && 'true' })} />Overrides only</label>
    </div>
    ${rows.length === 0
      ? html`<${Empty} title="No matching configs">${onlyChanged ? 'Configs with default values are hidden.' : 'The search covers names and descriptions.'}<//>`
      : html`<${Table} airy low=${false} label="Configuration" columns=${columns} rows=${rows} rowKey=${({ name }) => name} />`}
    ${editing && html`<${EditDialog} config=${editing} of=${of} own=${own} save=${save} onDone=${onDone} onClose=${() => setEditing(null)} />`}`;
}

/** A value with its unit where it has one, followed by the raw value. */
function Amount({ name, value, none = 'none' }) {
  if (value === null || value === undefined || value === '') return html`<span class="quiet">${none}</span>`;
  const words = inWords(name, value);
  return words ? html`<span>${words}</span> <small><code>${value}</code></small>` : html`<code>${value}</code>`;
}

function Value({ config: { name, value, default: normal, sensitive } }) {
  if (sensitive) return html`<span class="quiet">hidden</span>`;
  return html`<${Amount} name=${name} value=${value} none="empty" />
    ${value !== normal && html`<br /><small>Default: ${inWords(name, normal) || (normal ?? 'none')}</small>`}`;
}

function EditDialog({ config, of, own, save, onDone, onClose }) {
  const { name, documentation, allowed, synonyms } = config;
  const [value, setValue] = useState(config.value ?? '');
  const [reset, setReset] = useState(false);
  const wanted = reset ? null : value;
  const unchanged = !reset && value === (config.value ?? '');
  const words = inWords(name, value);
  return html`<${PlanDialog} title=${name} action="Save" inputs=${[wanted]} ready=${!unchanged} run=${(dryRun, shown) => save({ [name]: wanted }, planned(dryRun, shown))}
      done="Updated ${name} for ${of}." onDone=${onDone} onClose=${onClose}
      confirm=${(plan) => (plan.losses?.length ? of.split(' ').at(-1) : '')}
      plan=${(plan) => html`${plan.changes.map((change) => html`<p key=${change.name}>
        <code>${change.name}</code> of ${of} will change from <strong><${Amount} name=${change.name} value=${change.before ?? config.value} none="unset" /></strong> to${' '}
        <strong><${Amount} name=${change.name} value=${change.after ?? change.value} none="no value of its own" /></strong>${change.value === null && change.after !== null && ', the inherited value'}. The change takes effect immediately.</p>`)}
        <${Warnings} warnings=${plan.warnings} />
        <${Losses} losses=${plan.losses} unresponsive=${plan.unresponsive_brokers} />
        ${plan.losses?.length > 0 && html`<${Use} use=${plan.use} />`}`}>
    <p>${documentation} ${allowed && html`<span class="quiet">Valid values: ${allowed}.</span>`}</p>
    ${!reset && html`<${ValueField} config=${config} value=${value} onInput=${setValue} hint=${words || undefined} />`}
    ${synonyms.some(({ source }) => source === own) && html`<label class="check"><input type="checkbox" checked=${reset} onChange=${(event) => setReset(event.currentTarget.checked)} />
      Remove the override and use the inherited value</label>`}
    <dl class="facts">
      <dt>Default</dt><dd><${Amount} name=${name} value=${config.default} /></dd>
      ${synonyms.filter(({ source }) => source !== 'DEFAULT').map((layer) => html`
        <dt key=${`${layer.source}-name`}>${sourceName(layer.source)}</dt>
        <dd key=${layer.source}><code>${layer.name} = ${layer.value}</code></dd>`)}
    </dl>
  <//>`;
}

/** An input for the config type: a select if there are few valid values. */
function ValueField({ config: { type, allowed }, value, onInput, hint }) {
  const named = /^one of (.+)$/.exec(allowed ?? '');
  const few = type === 'boolean' ? ['true', 'false'] : named ? named[1].split(', ') : null;
  if (few) return html`<${Field} label="Value" kind="select" options=${few.map((each) => [each, each])} value=${value} onInput=${onInput} autofocus name="value" />`;
  return html`<${Field} label="Value" value=${value} onInput=${onInput} autofocus hint=${hint ?? (type === 'list' ? 'A comma-separated list.' : undefined)} name="value" />`;
}
