import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, url } from '../lib/api.js';
import { readEvents } from '../lib/events.js';
import { useLoad } from '../lib/load.js';
import { useReadOnly } from '../lib/live.js';
import { preview } from '../lib/payload.js';
import { Link } from '../lib/router.js';
import { bytes, count, plural } from '../lib/format.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { Loading, Problem } from '../components/states.js';
import { messagesHref } from './links.js';

const SHOWN = 3;
const TIMES = [['true', 'Keep original'], ['', 'Use current time']];
const PARTITIONS = [['', 'Partition by key'], ['true', 'Keep original']];

/** Sending takes the same parameters as searching, except those that shape the response. */
const filters = ({ from, to, partitions, text, key, value, header, filter, isolation, decode }) => ({ from, to, partitions, text, key, value, header, filter, isolation, decode });

/** Copies the selected messages, or all matches of a search, unchanged to another topic. A dry run counts them first. */
export function SendDialog({ topic, query, records, target: given = '', onClose }) {
  const [form, setForm] = useState({ target: given, rate: '', keep_time: 'true', keep_partition: '' });
  const [state, setState] = useState({ status: 'planning', told: null, error: null });
  const abort = useRef(null);
  const readOnly = useReadOnly();
  const topics = useLoad((signal) => get('/admin/topics', { search: form.target, page_size: 20 }, signal), [form.target]);
  const what = records.length ? { records: records.map(({ partition, offset }) => `${partition}:${offset}`).join(',') } : filters(query);
  const set = (name) => (text) => setForm((before) => ({ ...before, [name]: text }));

  /** Runs until the broker finishes or the dialog is closed, which also stops the broker's work. */
  async function run(target, more, status) {
    abort.current?.abort();
    const own = new AbortController();
    abort.current = own;
    setState({ status, told: null, error: null });
    try {
      await readEvents(url(path`/topics/${topic}/send`, { target, ...what, ...more }), {
        method: 'POST',
        signal: own.signal,
        take: ({ event, data }) => {
          const told = JSON.parse(data);
          const failed = event === 'done' && told.reason === 'failed';
          setState((before) => ({ ...before, told, status: event === 'done' ? (status === 'planning' ? 'planned' : 'done') : status, error: failed ? new Error(told.message) : null }));
        },
      });
    } catch (error) {
      if (!own.signal.aborted) setState((before) => ({ ...before, status: 'failed', error }));
    }
  }
  useEffect(() => {
    run(topic, { dry_run: true }, 'planning');
    return () => abort.current?.abort();
  }, []);

  const { status, told, error } = state;
  const sends = status === 'sending';
  const found = useRef(0);
  if (status === 'planned') found.current = told.sent;
  const ready = (status === 'planned' || status === 'failed') && found.current > 0 && form.target.trim() && !readOnly;
  const { target, ...more } = form;
  const send = () => ready && run(target.trim(), more, 'sending');
  const footer = html`${readOnly && html`<span class="push quiet">${readOnly}</span>`}
    <button type="button" onClick=${onClose}>${sends ? 'Stop' : status === 'done' ? 'Close' : 'Cancel'}</button>
    ${status !== 'done' && html`<button type="submit" class="primary" disabled=${!ready}>${sends ? 'Sending …' : `Send ${found.current ? count(found.current) : ''}`}</button>`}`;
  return html`<${Dialog} title="Send messages from ${topic}" onClose=${onClose} onSubmit=${send} footer=${footer}>
    <div class="fields">
      <div class="wide"><${Field} label="Target topic" name="target" value=${form.target} onInput=${set('target')} list="send-topics" required autofocus disabled=${sends}
        hint="Keys, values and headers are copied unchanged." wrong=${form.target.trim() === topic ? 'This is the source topic. The messages will be duplicated.' : ''} />
        <datalist id="send-topics">${topics.value?.topics.map(({ name }) => html`<option key=${name} value=${name} />`)}</datalist></div>
      <${Field} label="Max messages/s" kind="number" min="1" name="rate" placeholder="unlimited" value=${form.rate} onInput=${set('rate')} disabled=${sends} />
      <${Field} label="Timestamps" kind="select" options=${TIMES} name="keep_time" value=${form.keep_time} onInput=${set('keep_time')} disabled=${sends} />
      <${Field} label="Partitions" kind="select" options=${PARTITIONS} name="keep_partition" value=${form.keep_partition} onInput=${set('keep_partition')} disabled=${sends} />
    </div>
    ${status === 'planning' && html`<${Loading} what=${told ? `${plural(told.sent, 'message')} so far` : 'Counting matching messages'} />`}
    ${(status === 'planned' || sends || status === 'done') && told && html`<div class="plan" aria-live="polite">
      <p>${status === 'planned'
        ? html`<strong>${plural(told.sent, 'message')}</strong>, ${bytes(told.sent_bytes)}, will be sent${records.length ? '' : ' (all current matches)'}.`
        : html`<strong>${count(told.sent)}</strong> of ${count(found.current)} sent${status === 'done' ? html`. <${Link} href=${messagesHref(target.trim())} onClick=${onClose}>View messages<//>` : ''}.`}</p>
      ${sends && html`<span class="meter" role="img" aria-label="Progress"><i style=${{ width: `${(100 * told.sent) / Math.max(1, found.current)}%` }} /></span>`}
      ${records.slice(0, SHOWN).map((each) => html`<code class="cut" key=${`${each.partition}:${each.offset}`}>${each.partition}:${each.offset} ${preview(each.key)} ${preview(each.value)}</code>`)}
    </div>`}
    ${error && html`<${Problem} error=${error} />`}
  <//>`;
}
