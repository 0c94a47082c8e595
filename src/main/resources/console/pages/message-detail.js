import { useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { prefixed } from '../lib/prefix.js';
import { get, path } from '../lib/api.js';
import { copy } from '../components/clipboard.js';
import { eachValue, literal, pathText } from '../lib/json-fields.js';
import { layOut } from '../lib/json-text.js';
import { useLoad } from '../lib/load.js';
import { FORMATS, FORMAT_NAMES, bytesOf, copied, described, preview, shown } from '../lib/payload.js';
import { useLack } from '../lib/rights.js';
import { bytes, exactTime, plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { ChangeButton } from '../components/parts.js';
import { Loaded } from '../components/states.js';
import { TransactionBadge } from './message-list.js';

const FIRST_BYTES = 64 << 10;
const MOST_COLOURED = 200_000;
const LONGEST_LITERAL = 200;

/** The details of one message, next to the list. `at` is partition:offset. A view has no `onCopy` and no `onSchema`. */
export function MessageDetail({ topic, at, onClose, onStep, onCopy, onSend, onFilter, onField, onSchema }) {
  const [partition, offset] = at.split(':');
  const [whole, setWhole] = useState(false);
  const place = path`/topics/${topic}/partitions/${partition}/records/${offset}`;
  const message = useLoad((signal) => get(place, { max_bytes: whole ? '' : FIRST_BYTES, decode: true }, signal), [topic, at, whole]);
  // Copying always uses the full record, even if it is shown truncated. Producing it again uses the raw bytes.
  const all = () => (isCut(message.value) ? get(place, { decode: true }) : Promise.resolve(message.value));
  const bare = () => get(place);
  const found = message.value;
  const masked = useLack({ topic: 'READ', of: topic }); // The form would produce *** in place of the masked fields.
  return html`<aside class="panel detail" aria-label="Message">
    <header><h2>Partition ${partition}, offset ${offset}</h2>
      <button type="button" class="plain square" title="Previous message (↑)" aria-label="Previous message" onClick=${() => onStep(-1)}><${Icon} name="up" /></button>
      <button type="button" class="plain square" title="Next message (↓)" aria-label="Next message" onClick=${() => onStep(1)}><${Icon} name="down" /></button>
      <button type="button" class="plain square" aria-label="Close" title="Close (Esc)" onClick=${onClose}><${Icon} name="close" /></button></header>
    <div class="actions bar">
      <button type="button" class="plain" onClick=${() => copy(linkTo(topic, at), 'The link')}><${Icon} name="link" />Copy link</button>
      ${onCopy && html`<${ChangeButton} needs=${{ topic: 'WRITE', of: topic }} class="plain" title="Produce a new message based on this one" reason=${masked || (found ? '' : 'The message has not been loaded.')} onClick=${() => Promise.all([bare(), all()]).then(([it, decoded]) => onCopy({ ...it, decoded }))}><${Icon} name="copy" />Copy to form<//>`}
      <${ChangeButton} needs=${{ topic: 'READ', of: topic }} class="plain" title="Copy this message unchanged to another topic" reason=${found ? '' : 'The message has not been loaded.'} onClick=${() => onSend(found)}><${Icon} name="send" />Send<//>
    </div>
    <div class="inside" tabindex="0" role="region" aria-label="Message details">
      <${Loaded} from=${message} what="Loading the message">${(it) => html`<${Content} message=${it} all=${all} bare=${bare} onWhole=${() => setWhole(true)} pick=${{ onFilter, onField, onSchema, topic }} />`}<//>
    </div>
  </aside>`;
}

/** Whether any part of the message is truncated. */
const isCut = (message) => Boolean(message && (message.key.cut || message.value.cut || hasCutHeaders(message)));
const hasCutHeaders = ({ headers, header_count: all }) => headers.length < all || headers.some(({ value }) => value.cut);

const linkTo = (topic, at) => location.origin + prefixed('/console/messages/') + path`${topic}?at=${at}&mode=oldest&from=${`offset:${at.split(':')[1]}`}&partitions=${at.split(':')[0]}`;

function Content({ message, all, bare, onWhole, pick }) {
  const { key, value, headers } = message;
  return html`
    ${message.meaning && html`<section><h3>Decoded internal record</h3><pre class="json">${layOut(message.meaning).map(([kind, text], index) => (kind ? html`<b key=${index} class=${kind}>${text}</b>` : text))}</pre></section>`}
    <${Payload} name="Key" root="key" payload=${key} none="The key is null." all=${() => all().then((it) => it.key)} bare=${() => bare().then((it) => it.key)} onWhole=${onWhole} pick=${pick} />
    <${Payload} name="Value" root="value" payload=${value} none="The value is null (tombstone)." all=${() => all().then((it) => it.value)} bare=${() => bare().then((it) => it.value)} onWhole=${onWhole} pick=${pick} />
    <section><h3>Headers</h3>
      ${headers.length === 0 ? html`<p class="quiet">No headers.</p>` : html`<dl class="facts">
        ${headers.map(({ key: name, value: each }, index) => html`<dt key=${`${index}n`}>${name || html`<em>empty key</em>`}</dt>
          <dd key=${`${index}v`}><${HeaderValue} name=${name} value=${each} onFilter=${pick.onFilter} /></dd>`)}
      </dl>`}
      ${hasCutHeaders(message) && html`<button type="button" onClick=${onWhole}>Show full headers</button>`}
    </section>
    <section><h3>Metadata</h3><${Facts} message=${message} /></section>`;
}

function HeaderValue({ name, value, onFilter }) {
  if (value.format === 'null') return html`<span class="quiet">null</span>`;
  if (value.cut || value.format === 'binary' || value.text.length > LONGEST_LITERAL) return html`<code>${preview(value)}</code>`;
  return html`<button type="button" class="pick" title="Filter by this header" onClick=${() => onFilter(`${pathText('headers', [name])} == ${JSON.stringify(value.text)}`)}><code>${preview(value)}</code></button>
    ${value.format.startsWith('int') && html` <small>${FORMAT_NAMES[value.format]}</small>`}`;
}

function Facts({ message }) {
  const { timestamp, timestamp_type: type, compression, transactional, producer_id: producer, producer_epoch: epoch, sequence } = message;
  return html`<dl class="facts">
    <dt>Timestamp</dt><dd>${exactTime(timestamp)} <span class="quiet">${type === 'append' ? 'LogAppendTime' : 'CreateTime'} (${timestamp})</span></dd>
    <dt>Batch</dt><dd>base offset ${message.batch_offset}, ${plural(message.batch_records, 'record')}, ${bytes(message.batch_bytes)}, compression ${compression}</dd>
    <dt>Leader epoch</dt><dd>${message.leader_epoch}</dd>
    <dt>Producer</dt><dd>${producer === undefined ? html`<span class="quiet">not idempotent</span>` : `ID ${producer}, epoch ${epoch}${sequence === undefined ? '' : `, sequence ${sequence}`}`}</dd>
    <dt>Transaction</dt><dd>${transactional ? html`<${TransactionBadge} state=${message.transaction_state} />` : html`<span class="quiet">none</span>`}</dd>
  </dl>`;
}

/** A key or value, in the format that the broker detected or the user selected. */
function Payload({ name, root, payload, none, all, bare, onWhole, pick }) {
  const [wanted, setWanted] = useState('auto');
  // A record that was decoded with a schema arrives as JSON. Its raw bytes are fetched on demand.
  const byBytes = Boolean(payload.schema) && (wanted === 'hex' || wanted === 'integer');
  const bytesOnly = useLoad(() => (byBytes ? bare() : Promise.resolve(null)), [byBytes]);
  const view = shown((byBytes && bytesOnly.value) || payload, wanted);
  return html`<section class="payload">
    <div class="bar"><h3>${name}</h3>
      ${payload.format !== 'null' && html`<span class="quiet" title=${described(payload)}>${described(payload)}, ${bytes(payload.size)}</span>
      <span class="push" />
      <select aria-label="${name} format" value=${wanted} onChange=${(event) => setWanted(event.currentTarget.value)}>
        ${FORMATS.map(([each, label]) => html`<option key=${each} value=${each}>${label}</option>`)}</select>
      <button type="button" class="plain square" title="Copy the ${name.toLowerCase()}" aria-label="Copy the ${name.toLowerCase()}"
        onClick=${() => copy((byBytes ? bare() : all()).then((it) => copied(it, wanted)), `The ${name.toLowerCase()}`)}><${Icon} name="copy" /></button>`}
    </div>
    ${payload.schema?.problem && html`<p class="loss"><${Icon} name="warning" /><span>${payload.schema.problem}</span></p>`}
    ${view.kind === 'null' ? html`<p class="quiet">${none}</p>` : html`<${Shown} view=${view} root=${root} pick=${pick} />`}
    ${payload.format === 'binary' && !payload.schema && pick.onSchema && html`<div class="bar"><${ChangeButton} needs=${{ topic: 'ALTER_CONFIGS', of: pick.topic }} onClick=${() => pick.onSchema(root)}>Decode with Protobuf<//></div>`}
    ${payload.cut && html`<div class="bar"><button type="button" onClick=${onWhole}>Show all ${bytes(payload.size)}</button><span class="quiet">Showing the first ${bytes(bytesOf(payload).length)}.</span></div>`}
  </section>`;
}

/** Highlights JSON. Clicking a value adds a filter, and clicking a field name adds a column. */
function Shown({ view, root, pick: { onFilter, onField } }) {
  const isJson = view.kind === 'json' && view.text.length <= MOST_COLOURED;
  const pieces = useMemo(() => (isJson ? layOut(view.text) : null), [isJson, view.text]);
  if (!pieces) return html`<pre class=${view.kind}>${view.text}</pre>`;
  const press = (event) => {
    const at = Number(event.target.dataset.piece ?? -1);
    if (at < 0 || getSelection().toString()) return;
    const isName = pieces[at][0] === 'key';
    const field = placeOf(view.text, pieces, at, root);
    if (!field) return;
    if (isName || event.target.dataset.long) onField(field.text);
    else onFilter(`${field.text} ${event.shiftKey ? '!=' : '=='} ${literal(field.raw)}`);
  };
  return html`<pre class="json" onClick=${press} title="Click a value to filter by it, or a field name to add it as a column">${pieces.map(([kind, text], index) =>
    (kind ? html`<i key=${index} class=${kind} data-piece=${index} data-long=${text.length > LONGEST_LITERAL || undefined}>${text}</i>` : text))}</pre>`;
}

/** The JSON field that a token of the layout belongs to: {text, raw}. */
function placeOf(text, pieces, at, root) {
  const isValue = ([kind]) => kind && kind !== 'key';
  // For a field name, find the first value inside it, then shorten the path to that name.
  const wanted = pieces.slice(0, at).filter(isValue).length;
  let found = null;
  let seen = 0;
  eachValue(text, (path, raw) => {
    if (seen++ === wanted) found = { path, raw };
  });
  if (!found) return null;
  let { path } = found;
  if (pieces[at][0] === 'key') {
    const name = JSON.parse(pieces[at][1]);
    path = path.slice(0, path.indexOf(name) + 1);
  }
  return path.length ? { text: pathText(root, path), raw: found.raw } : null;
}
