import { useEffect, useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { inWords } from '../lib/amounts.js';
import { KINDS, by, eventOf } from '../lib/audit.js';
import { exactTime, plural, shortTime, time } from '../lib/format.js';
import { layOut } from '../lib/json-text.js';
import { useLoad } from '../lib/load.js';
import { useCluster } from '../lib/live.js';
import { MessageSearch } from '../lib/message-search.js';
import { usePhone } from '../lib/phone.js';
import { QUOTAS, quotaLabel, quotaValue } from '../lib/quotas.js';
import { useQuery } from '../lib/router.js';
import { useStore } from '../lib/store.js';
import { Dialog } from '../components/Dialog.js';
import { Icon } from '../components/Icon.js';
import { Page } from '../components/Page.js';
import { SearchBox } from '../components/SearchBox.js';
import { Table } from '../components/Table.js';
import { Badge, Choice, PageHead } from '../components/parts.js';
import { Empty, Failed, Loading } from '../components/states.js';
import { groupLink, topicLink } from './links.js';

const TOPIC = '__millrace_audit';
const FIRST = 100;
const WHOLE = 65_536;
const TIMES = [['', 'Any time'], ['1', 'Last hour'], ['24', 'Last 24 hours'], ['168', 'Last 7 days']];
const HOUR_MS = 3_600_000;

/** The audit log, newest first. It is stored in a topic, and this page searches that topic. */
export default function AuditPage() {
  const [{ kind = '', who = '', search = '', hours = '' }, setQuery] = useQuery();
  const [open, setOpen] = useState(null);
  const phone = usePhone();
  const run = useMemo(() => new MessageSearch(), []);
  const state = useStore(run.state);
  useEffect(() => {
    const filter = [(KINDS.find(([name]) => name === kind) ?? KINDS[0])[2], who && by(who)];
    run.start(TOPIC, { order: 'newest', text: search, filter, from: hours ? `timestamp:${Date.now() - hours * HOUR_MS}` : '', limit: FIRST, max_bytes: WHOLE });
    return () => run.stop();
  }, [kind, who, search, hours]);
  const events = useMemo(() => state.matches.map(({ value, partition, offset }) => ({ ...eventOf(JSON.parse(value.text)), id: `${partition}:${offset}` })), [state.matches]);
  const filtered = kind || who || search || hours;
  return html`<${Page}>
    <${PageHead} title="Audit log" about="Newest events first" />
    ${state.error?.status === 404 ? html`<${Off} />` : html`
      <div class="bar">
        <${SearchBox} label="Search events" value=${search} onSearch=${(text) => setQuery({ search: text })} />
        <${Choice} label="Event type" options=${KINDS} value=${KINDS.some(([name]) => name === kind) ? kind : ''} onChange=${(next) => setQuery({ kind: next })} />
        <select aria-label="Time range" value=${hours} onChange=${(event) => setQuery({ hours: event.currentTarget.value })}>${TIMES.map(([each, label]) => html`<option key=${each} value=${each}>${label}</option>`)}</select>
        ${who && html`<button type="button" class="chip" onClick=${() => setQuery({ who: '' })}><span class="cut">Principal: ${who}</span><${Icon} name="close" size="12" /><span class="only-for-readers"> Remove filter</span></button>`}
      </div>
      ${state.error ? html`<${Failed} error=${state.error} />`
        : events.length ? html`<${Table} airy label="Events" columns=${columns(setQuery, setOpen, phone)} rows=${events} rowKey=${({ id }) => id} />`
          : state.status === 'searching' ? html`<${Loading} what="Loading the audit log" />`
            : html`<${Empty} title="No events">${filtered ? 'No events match the filters.' : 'No changes have been recorded yet.'}<//>`}
      ${state.status === 'limit' && html`<div class="bar"><button type="button" onClick=${() => run.more(FIRST)}>Load older events</button></div>`}`}
    ${open && html`<${Event} event=${open} onClose=${() => setOpen(null)} />`}
  <//>`;
}

/** Shown if the audit topic does not exist. The broker configs indicate whether the audit log goes to a file instead. */
function Off() {
  const id = useCluster((cluster) => cluster.node.id);
  const configs = useLoad((signal) => (id === undefined ? Promise.resolve(null) : get(path`/admin/brokers/${id}/configs`, {}, signal)), [id]);
  const value = (key) => configs.value?.configs.find(({ name }) => name === key)?.value;
  return value('audit.to')?.includes('file') || value('audit.file')
    ? html`<${Empty} title="The audit log is written to a file">The file is ${value('audit.file') || 'audit/events.json in the data directory'} on each broker. Set <code>audit.to=topic,file</code> to also view it here.<//>`
    : html`<${Empty} title="The audit log is disabled">Start all brokers with <code>audit.to=topic</code> to record authentication attempts, changes and denied requests.<//>`;
}

const When = ({ event: { at, times } }) => html`<span class="nowrap" title=${exactTime(at)}>${shortTime(at).replace(/\.\d+$/, '')}</span>${times > 1 && html` <small>${plural(times, 'time')}</small>`}`;

const columns = (setQuery, onOpen, phone) => [
  { key: 'when', title: 'Time', width: '132px', spare: true, cell: (event) => html`<${When} event=${event} />` },
  { key: 'who', title: 'Principal', spare: true, width: '160px', cell: ({ who, from }) => html`<button type="button" class="link anywhere" title="Show only events of ${who}" onClick=${() => setQuery({ who: who.replace(/^\w+ /, '') })}>${who}</button>${from && html`<br /><small>${from}</small>`}` },
  { key: 'what', title: 'Action', cell: (event) => html`${phone && html`<small><${When} event=${event} />, <strong>${event.who}</strong></small>`}<${What} event=${event} />` },
  { key: 'open', title: 'Event details', hidden: true, spare: true, width: '90px', cell: (event) => html`<button type="button" class="plain" onClick=${() => onOpen(event)}>Details</button>` },
];

const LINKS = { topic: topicLink, group: groupLink, queue: groupLink };

function What({ event: { did, on, type, detail, changes, failed, refused, reason } }) {
  return html`<div class="deed">
    <span>${did.charAt(0).toUpperCase()}${did.slice(1)} ${on ? html`${['user', 'quota'].includes(type) ? '' : `${type} `}${LINKS[type]?.(on) ?? html`<strong>${on}</strong>`}` : did.endsWith(' of') && 'all brokers'}
      ${failed && html` <${Badge} tone=${refused ? 'bad' : 'warn'} title=${reason}>${refused ? 'denied' : 'failed'}<//>`}</span>
    ${detail && html`<small class="anywhere">${detail}</small>`}
    ${changes.map((change) => html`<span class="change" key=${change.name}><code>${quotaLabel(change.name)}</code>
      ${change.before !== undefined && html`<span class="quiet">${change.before === '' ? 'not set' : said(change.name, change.before)}</span> →`} <strong>${said(change.name, change.after)}</strong></span>`)}
  </div>`;
}

/** Null means that a secret was set. An empty value means that the config was removed. */
const said = (name, value) => {
  if (!value) return value === null ? 'set' : 'reset to default';
  return QUOTAS[name] ? quotaValue(name, Number(value)) : inWords(name, value) || value;
};

function Event({ event, onClose }) {
  return html`<${Dialog} wide title="${event.who} ${event.did} ${event.on}, ${time(event.at)}" onClose=${onClose}>
    <pre class="settings">${layOut(JSON.stringify(event.raw)).map(([, text]) => text).join('')}</pre><//>`;
}
