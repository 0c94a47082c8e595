import { useEffect, useMemo, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { get, path } from '../lib/api.js';
import { useKey } from '../lib/keys.js';
import { useLoad } from '../lib/load.js';
import { MessageSearch, searchUrl } from '../lib/message-search.js';
import { useLack, useNoCreation } from '../lib/rights.js';
import { Link, setQuery, useQuery } from '../lib/router.js';
import { useStore } from '../lib/store.js';
import { NO_PROGRESS_RECORDS, isOrdinary, scheduleTarget } from '../lib/topics.js';
import { count, plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Menu } from '../components/Menu.js';
import { Page } from '../components/Page.js';
import { Timeline } from '../components/Timeline.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Failed, Incomplete } from '../components/states.js';
import { messagesHref, topicTabHref } from './links.js';
import { MessageDetail } from './message-detail.js';
import { MessageList, placeOf } from './message-list.js';
import { MessageQuery, isPlace, searched } from './message-query.js';
import { ProduceDialog } from './message-produce.js';
import { ProtobufDialog } from './message-schema.js';
import { SendDialog, UnfinishedCopies } from './message-send.js';
import { Standing } from './message-standing.js';
import { SaveViewDialog } from './message-view.js';

const FIRST = 500;
const FILTERS = ['text', 'key', 'value', 'header', 'filter'];
const TIMELINE_MS = 15_000;

/** partition:offset */
const PLACE = /^\d+:\d+$/;

/** The URL parameters as request parameters. The default order is newest first. */
function request({ mode = 'newest', from = '', to = '', partitions, key, value, header, isolation, fields, ...line }) {
  const wanted = { partitions, key, value, header, isolation, fields, ...searched(line), decode: true };
  if (mode === 'live') return { ...wanted, follow: true, from: from || 'latest' };
  const filtered = FILTERS.some((name) => wanted[name]?.length);
  // Without a filter, every record matches, so results are paged. With a filter, the search finds all matches.
  return { ...wanted, order: mode, from: from || 'earliest', to, limit: filtered ? '' : FIRST };
}

const timeOf = (place = '') => (isPlace(place) && place.startsWith('timestamp:') ? Number(place.slice(10)) : null);

/** The messages of a topic on a page of their own. */
export default function MessagesPage({ params: { topic } }) {
  const described = useLoad((signal) => get(path`/admin/topics/${topic}`, {}, signal), [topic]);
  if (described.error?.status === 404) return html`<${Page}><${PageHead} title=${topic} /><${Failed} error=${described.error} about=${{ list: 'topics', name: topic, href: messagesHref }} /><//>`;
  const head = (note, actions) => html`<${PageHead} title=${topic} about=${html`<${Link} href=${topicTabHref(topic, 'partitions')}>Topic details<//> ${note}`}>${actions}<//>`;
  return html`<${Page} fills><${Messages} topic=${topic} described=${described} head=${head} /><//>`;
}

/** Searches, tails, shows, produces and forwards the messages of one topic. `head(note, actions)` renders the row above them. */
export function Messages({ topic, described, head }) {
  const [query] = useQuery();
  const search = useMemo(() => new MessageSearch(), []);
  const state = useStore(search.state);
  const [form, setForm] = useState(null);
  const [sending, setSending] = useState(null);
  const [schema, setSchema] = useState(null);
  const [saving, setSaving] = useState(false);
  const noCreation = useNoCreation();
  const [chosen, setChosen] = useState(new Map());
  const lack = useLack({ topic: 'READ', of: topic });
  const { at: opened = '', ...rest } = { ...query, filter: new URLSearchParams(location.search).getAll('filter').filter(Boolean) };
  const at = PLACE.test(opened) ? opened : '';
  const known = Boolean(described.value || described.error);
  const writable = known && !described.value?.view_of;
  const typed = request(rest);
  // A filter must not read a masked header.
  const hidesProgress = scheduleTarget(described.value) && !(lack && described.value.overrides['masked.fields']?.includes('headers'));
  const wanted = hidesProgress ? { ...typed, filter: [...typed.filter, NO_PROGRESS_RECORDS] } : typed;
  const asked = JSON.stringify([topic, wanted, known]);
  const begin = () => {
    setChosen(new Map());
    if (known) search.start(topic, wanted);
  };
  const written = () => (state.status === 'end' || state.status === 'limit') && begin();
  useEffect(begin, [asked]);
  useEffect(() => () => search.stop(), []);
  const ask = (changes) => {
    const before = location.search;
    setQuery(changes, { replace: false });
    if (location.search === before) begin(); // Otherwise the URL change starts the search.
  };
  const filterBy = (condition) => ask({ filter: [...new Set([...rest.filter, condition])] });
  const fields = splitFields(rest.fields);
  const setFields = (next) => setQuery({ fields: next.join(',') });

  const open = (message) => setQuery({ at: message ? placeOf(message) : '' });
  const latest = useRef(null);
  latest.current = { matches: state.matches, at };
  const step = (rows) => {
    const { matches, at: now } = latest.current;
    const next = matches[Math.min(matches.length - 1, Math.max(0, matches.findIndex((each) => placeOf(each) === now) + rows))];
    if (next) open(next);
  };
  useKey('r', 'Search again', begin);
  useKey('x', 'Stop the search', () => search.stop());
  useKey('n', 'Produce a message', () => writable && setForm({}));
  useKey('ArrowDown', 'Next message', () => step(at ? 1 : 0));
  useKey('ArrowUp', 'Previous message', () => at && step(-1));
  useKey('Escape', 'Close the message', () => open(null));

  const masked = lack && state.status !== 'failed';
  const partitions = described.value?.partitions.length;
  const noView = described.value?.internal ? 'An internal topic cannot have views.' : noCreation;
  const whole = { ...wanted, follow: '', limit: '', from: wanted.follow ? 'earliest' : wanted.from, export: true };
  const matches = chosen.size ? plural(chosen.size, 'selected message') : 'all matching messages';
  return html`
    ${head(masked && html`<${Badge} title="Masked fields are shown as ***. Viewing them requires READ on the topic.">Some fields are masked<//>`, html`
      <${Menu} label="Export" icon="download" title="Export all matching messages in full">${(close) => html`
        <a href=${prefixed(searchUrl(topic, { ...whole, fields: '' }))} download onClick=${close}>JSON Lines<small>.ndjson</small></a>
        <a href=${prefixed(searchUrl(topic, { ...whole, format: 'csv' }))} download onClick=${close}>CSV<small>.csv</small></a>`}<//>
      ${known && isOrdinary(described.value) && html`<${ChangeButton} needs=${{ topic: 'READ', of: topic }} reason=${noView} onClick=${() => setSaving(true)}>Save search as view<//>`}
      <${ChangeButton} needs=${{ topic: 'READ', of: topic }} onClick=${() => setSending({ records: [...chosen.values()] })} title="Send ${matches} to another topic"><${Icon} name="send" />Send${chosen.size > 0 && ` ${count(chosen.size)}`}<//>
      ${writable && html`<${ChangeButton} needs=${{ topic: 'WRITE', of: topic }} class="primary" onClick=${() => setForm({})}><${Icon} name="plus" />Produce<//>`}`)}
    <${UnfinishedCopies} topic=${topic} />
    <${MessageQuery} topic=${topic} query=${rest} partitions=${partitions} onSearch=${ask} />
    <${Volume} topic=${topic} query=${rest} onChoose=${(from, to) => ask({ from: `timestamp:${from}`, to: rest.mode === 'live' ? '' : `timestamp:${to}`, mode: rest.mode === 'live' ? '' : rest.mode })} />
    <${Standing} onUncommitted=${() => ask({ isolation: 'read_uncommitted' })} state=${state} order=${wanted.order} search=${search} fields=${fields} onFields=${setFields} chosen=${chosen} onChosen=${setChosen} />
    <div class="split ${at && 'open'}">
      <${MessageList} topic=${topic} ranged=${Boolean(rest.from || rest.to || rest.partitions)} state=${state} at=${at} fields=${fields} chosen=${chosen} onChosen=${setChosen} onOpen=${open} onStep=${step} onFilter=${filterBy}
        onProduce=${writable && (() => setForm({}))} onMore=${() => state.status === 'limit' && search.more(FIRST)} />
      ${at && html`<${MessageDetail} key=${at} topic=${topic} at=${at} onClose=${() => open(null)} onStep=${step} onCopy=${writable && setForm} onFilter=${filterBy}
        onSchema=${writable && setSchema} onSend=${(message) => setSending({ records: [message] })} onField=${(field) => !fields.includes(field) && setFields([...fields, field])} />`}
    </div>
    ${form && html`<${ProduceDialog} topic=${topic} from=${form} described=${described.value} onDone=${written} onClose=${() => setForm(null)} />`}
    ${schema && html`<${ProtobufDialog} topic=${topic} part=${schema} onDone=${() => { open(null); begin(); }} onClose=${() => setSchema(null)} />`}
    ${saving && html`<${SaveViewDialog} topic=${topic} query=${wanted} onClose=${() => setSaving(false)} />`}
    ${sending && html`<${SendDialog} topic=${topic} query=${whole} records=${sending.records} onClose=${() => setSending(null)} />`}`;
}

/** Fields are separated by commas, which can also occur in their names: value.a,value["b,c"]. */
function splitFields(text = '') {
  return text.match(/(?:[^,["]|\["(?:[^"\\]|\\.)*"\]|\[\d+\])+/g) ?? [];
}

function Volume({ topic, query, onChoose }) {
  const load = useLoad((signal) => get(path`/admin/topics/${topic}/timeline`, { buckets: 120 }, signal), [topic], { everyMs: TIMELINE_MS });
  const found = load.value;
  if (!found?.records.length || found.first_ms === found.last_ms) return null;
  return html`<${Incomplete} unresponsive=${found.unresponsive_brokers} what="Records" /><${Timeline} label="Records of ${topic}" fromMs=${found.from_ms} stepMs=${found.bucket_ms} counts=${found.records}
    chosen=${[timeOf(query.from), timeOf(query.to)]} onChoose=${onChoose} />`;
}
