import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { currentPath } from '../lib/prefix.js';
import { isExpression } from '../lib/conditions.js';
import { time } from '../lib/format.js';
import { useKey } from '../lib/keys.js';
import { navigate } from '../lib/router.js';
import { forgetSearch, saveSearch, savedSearches } from '../lib/saved.js';
import { useStore } from '../lib/store.js';
import { fromField, toField, zone } from '../lib/zone.js';
import { Icon } from '../components/Icon.js';
import { Menu } from '../components/Menu.js';
import { Choice } from '../components/parts.js';
import { Field } from '../components/Field.js';

const MODES = [['newest', 'Newest first'], ['oldest', 'Oldest first'], ['live', 'Live']];
const FROM = [['', 'Earliest'], ['offset', 'Offset'], ['timestamp', 'Timestamp']];
const FROM_LIVE = [['', 'Latest'], ['earliest', 'Earliest'], ['offset', 'Offset'], ['timestamp', 'Timestamp']];
const TO = [['', 'Latest'], ['offset', 'Offset'], ['timestamp', 'Timestamp']];

/** A bound in the URL can be anything. The broker reports an invalid one, and the form leaves it out. */
export const isPlace = (place) => /^(earliest|latest|offset:\d+|timestamp:\d{1,15})$/.test(place);

function split(place) {
  if (!isPlace(place)) return { kind: '', number: '' };
  const [kind, number = ''] = place.split(':');
  return { kind, number: kind === 'timestamp' ? toField(Number(number)) : number };
}

function join({ kind, number }) {
  if (kind === 'offset') return number === '' ? '' : `offset:${number}`;
  if (kind === 'timestamp') return number === '' ? '' : `timestamp:${fromField(number)}`;
  return kind;
}

/** Whether the search input is an expression. This is detected unless the user has set the mode. */
const isMeant = ({ q = '', as }) => (as ? as === 'expression' : isExpression(q));

/** The search input as request parameters: a full-text search, or an additional condition. */
export const searched = ({ q = '', as, filter = [] }) => (q && isMeant({ q, as }) ? { text: '', filter: [...filter, q] } : { text: q, filter });

/** The search form: an input for text or an expression, and active filters as chips. No request is sent until it is submitted. */
export function MessageQuery({ topic, query, partitions = 1, onSearch }) {
  const { mode = 'newest', from = '', to = '', partitions: chosen = '', key = '', value = '', header = '', isolation = '', q = '', as = '' } = query;
  useStore(zone);
  const given = { mode, from: split(from), to: split(to), partitions: chosen, key, value, header, isolation, q, as };
  const [form, draw] = useState(given);
  const [more, setMore] = useState(false);
  const line = useRef(null);
  const latest = useRef(form); // Enter may be pressed before the typed text is rendered.
  const setForm = (next) => draw((latest.current = next));
  const address = JSON.stringify(given);
  useEffect(() => setForm(given), [address]); // The user went back or followed a link.
  useKey('/', 'Search messages', () => line.current.select());
  const set = (name) => (text) => setForm({ ...latest.current, [name]: text });
  const go = (changes = {}) => {
    const next = { ...latest.current, ...changes };
    const live = next.mode === 'live';
    onSearch({ ...next, q: next.q.trim(), mode: next.mode === 'newest' ? '' : next.mode, from: join(next.from), to: live ? '' : join(next.to) });
  };
  const submit = (event) => {
    event.preventDefault();
    go();
  };
  const live = form.mode === 'live';
  const expression = isMeant(form);
  return html`<form class="message-query" onSubmit=${submit} aria-label="Search messages">
    <div class="line-of-search">
      <span class="search grow"><${Icon} name="search" size="14" />
        <input ref=${line} type="text" name="q" class=${expression ? 'mono' : ''} aria-label="Search text or expression" placeholder="Text, or an expression such as value.total > 100" value=${form.q}
          autocomplete="off" spellcheck=${false} onInput=${(event) => setForm({ ...latest.current, q: event.currentTarget.value, as: event.currentTarget.value ? latest.current.as : '' })} />
        ${form.q.trim() && html`<button type="button" class="meant" title="Interpreted as ${expression ? 'an expression' : 'text'}. Click to interpret it as ${expression ? 'text' : 'an expression'}"
          onClick=${() => go({ as: expression ? 'text' : 'expression' })}>${expression ? 'expression' : 'text'}</button>`}</span>
      <button type="submit" class="primary">Search</button>
      <button type="button" aria-expanded=${more ? 'true' : 'false'} onClick=${() => setMore(!more)}>More<${Icon} name=${more ? 'up' : 'down'} size="12" /></button>
    </div>
    ${more && html`<div class="bar more-filters">
      <${Place} label="From" name="from" options=${live ? FROM_LIVE : FROM} value=${form.from} onInput=${set('from')} />
      ${!live && html`<${Place} label="To" name="to" options=${TO} value=${form.to} onInput=${set('to')} />`}
      <${Field} class="line" label="Partitions" value=${form.partitions} onInput=${set('partitions')} placeholder=${partitions === 1 ? '0' : `all ${partitions}`} pattern="[0-9]+(,[0-9]+)*" title="Comma-separated partition numbers" name="partitions" />
      <${Field} class="line" label="Key" value=${form.key} onInput=${set('key')} placeholder="contains" name="key" />
      <${Field} class="line" label="Value" value=${form.value} onInput=${set('value')} placeholder="contains" name="value" />
      <${Field} class="line" label="Header" value=${form.header} onInput=${set('header')} placeholder="text or name=text" name="header" />
      <label class="check" title="Also list the records of open and aborted transactions (read_uncommitted)"><input type="checkbox" name="uncommitted" checked=${form.isolation === 'read_uncommitted'}
        onChange=${(event) => go({ isolation: event.currentTarget.checked ? 'read_uncommitted' : '' })} />Include uncommitted</label>
    </div>`}
    <div class="bar">
      <${Choice} label="Order" options=${MODES} value=${form.mode} onChange=${(next) => go({ mode: next, from: next === 'live' || form.from.kind !== 'earliest' ? form.from : { kind: '' } })} />
      <${Chips} query=${query} onSearch=${onSearch} />
      <span class="push"><${Saved} topic=${topic} /></span>
    </div>
  </form>`;
}

const placeWords = (place) => {
  if (!isPlace(place)) return place;
  const [kind, number] = place.split(':');
  return kind === 'timestamp' ? time(Number(number)) : kind === 'offset' ? `offset ${number}` : kind;
};

/** The active filters other than the search input: [name, label, the query change that removes it]. */
function chosenFilters({ from = '', to = '', partitions = '', key = '', value = '', header = '', isolation = '', filter: parts = [] }) {
  return [
    from && ['from', `From ${placeWords(from)}`, { from: '' }],
    to && ['to', `To ${placeWords(to)}`, { to: '' }],
    partitions && ['partitions', `Partition ${partitions.replaceAll(',', ', ')}`, { partitions: '' }],
    key && ['key', `Key contains “${key}”`, { key: '' }],
    value && ['value', `Value contains “${value}”`, { value: '' }],
    header && ['header', `Header ${header.includes('=') ? header : `contains “${header}”`}`, { header: '' }],
    isolation === 'read_uncommitted' && ['isolation', 'Including uncommitted', { isolation: '' }],
    ...parts.map((part, index) => [part, part.replace(/^value\./, ''), { filter: parts.filter((each, at) => at !== index) }]),
  ].filter(Boolean);
}

function Chips({ query, onSearch }) {
  const chosen = chosenFilters(query);
  return html`${chosen.map(([name, words, without]) => html`<button type="button" key=${name} class="chip" title="Remove filter: ${name}" onClick=${() => onSearch(without)}>
      <span class="cut">${words}</span><${Icon} name="close" size="12" /><span class="only-for-readers"> Remove filter</span></button>`)}
    ${chosen.length > 1 && html`<button type="button" class="link" onClick=${() => onSearch(Object.assign({}, ...chosen.map(([, , without]) => without), { filter: '' }))}>Clear filters</button>`}`;
}

/** A bound of the search: the start or end of the log, an offset, or a timestamp in the selected time zone. */
function Place({ label, name, options, value: { kind, number }, onInput }) {
  return html`<${Field} class="line" label=${label} kind="select" options=${options} value=${kind} onInput=${(next) => onInput({ kind: next, number: '' })} name=${name} />
    ${kind === 'offset' && html`<${Field} class="line bare" label="${label} offset" kind="number" min="0" required value=${number} onInput=${(next) => onInput({ kind, number: next })} name="${name}-offset" />`}
    ${kind === 'timestamp' && html`<${Field} class="line bare" label="${label} time" type="datetime-local" step="0.001" required value=${number} onInput=${(next) => onInput({ kind, number: next })} name="${name}-time" />`}`;
}

/** Saved searches. Each holds all URL parameters except the open message. */
function Saved({ topic }) {
  const searches = useStore(savedSearches(topic));
  const [name, setName] = useState('');
  const here = () => {
    const parameters = new URLSearchParams(location.search);
    parameters.delete('at');
    return parameters.toString();
  };
  return html`<${Menu} label="Saved" title="Searches saved in this browser">${(close) => {
    const save = () => {
      if (!name.trim()) return;
      saveSearch(topic, name.trim(), here());
      setName('');
      close();
    };
    return html`
      ${searches.length === 0 && html`<p class="quiet">No saved searches. Enter a name to save the current one.</p>`}
      ${searches.map(({ name: each, search }) => html`<div class="row" key=${each}>
        <button type="button" class="link cut" onClick=${() => { navigate(`${currentPath()}?${search}`); close(); }}>${each}</button>
        <button type="button" class="plain square" aria-label="Delete ${each}" onClick=${() => forgetSearch(topic, each)}><${Icon} name="close" size="14" /></button></div>`)}
      <div class="bar"><input type="text" aria-label="Search name" placeholder="Search name" value=${name} autocomplete="off"
        onInput=${(event) => setName(event.currentTarget.value)} onKeyDown=${(event) => { if (event.key === 'Enter') { event.preventDefault(); save(); } }} />
        <button type="button" onClick=${save}>Save</button></div>`;
  }}<//>`;
}
