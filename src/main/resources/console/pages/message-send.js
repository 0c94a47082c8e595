import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, url } from '../lib/api.js';
import { readEvents } from '../lib/events.js';
import { useLoad } from '../lib/load.js';
import { useReadOnly } from '../lib/live.js';
import { preview } from '../lib/payload.js';
import { Link } from '../lib/router.js';
import { bytes, count, plural } from '../lib/format.js';
import { Warnings } from '../components/Consequences.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { Loading, Problem } from '../components/states.js';
import { messagesHref } from './links.js';

const SHOWN = 3;
const TYPING_MS = 250;
const TIMES = [['true', 'Keep original'], ['', 'Use current time']];
const PARTITIONS = [['', 'Partition by key'], ['true', 'Keep original']];

/** Sending takes the same parameters as searching, except those that shape the response. */
const filters = ({ from, to, partitions, text, key, value, header, filter, isolation, decode }) => ({ from, to, partitions, text, key, value, header, filter, isolation, decode });

/**
 * Copies the selected messages, or all matches of a search, unchanged to another topic. A dry run plans the copy, and its event ID runs it. After an
 * interruption, another dry run counts what the target has. A clone gives the `target`, and keeps the partitions.
 */
export function SendDialog({ topic, query, records, target: clone = '', onClose }) {
  const [form, setForm] = useState({ target: clone, rate: '', keep_time: 'true', keep_partition: clone && 'true' });
  /** status: planning | planned | rejected | sending | counting | stopped | done */
  const [{ status, plan, progress, error }, setState] = useState({ status: 'planning', plan: null, progress: null, error: null });
  const abort = useRef(null);
  const lastId = useRef('');
  const readOnly = useReadOnly();
  const topics = useLoad((signal) => get('/admin/topics', { search: form.target, page_size: 20 }, signal), [form.target]);
  const what = records.length ? { records: records.map(({ partition, offset }) => `${partition}:${offset}`).join(','), isolation: query.isolation } : filters(query);
  const set = (name) => (text) => setForm((before) => ({ ...before, [name]: text }));
  const update = (changes) => setState((before) => ({ ...before, ...changes }));
  const target = form.target.trim();

  /** Returns {last} or {failure}, or null if another request or closing the dialog has ended this one, which also stops the broker's work. */
  async function run(more, onEvent) {
    abort.current?.abort();
    const own = new AbortController();
    abort.current = own;
    let last = null;
    try {
      await readEvents(url(path`/topics/${topic}/send`, { ...what, target, keep_time: form.keep_time, keep_partition: form.keep_partition, ...more }), {
        method: 'POST',
        signal: own.signal,
        lastId: lastId.current,
        take: ({ id, data }) => {
          if (own.signal.aborted) return;
          lastId.current = id || lastId.current;
          onEvent((last = JSON.parse(data)));
        },
      });
      if (last?.reason !== 'end') throw new Error(last?.message ?? 'The connection to the broker was lost.');
      return own.signal.aborted ? null : { last };
    } catch (failure) {
      return own.signal.aborted ? null : { failure };
    }
  }

  useEffect(() => {
    lastId.current = '';
    setState({ status: 'planning', plan: null, progress: null, error: null });
    const timer = setTimeout(async () => {
      const result = target && (await run({ dry_run: true }, (event) => update({ plan: event })));
      if (result) update({ status: result.failure ? 'rejected' : 'planned', error: result.failure });
    }, TYPING_MS);
    return () => {
      clearTimeout(timer);
      abort.current?.abort();
    };
  }, [target, form.keep_time, form.keep_partition]);

  const onProgress = ({ stored }) => setState((before) => ({ ...before, progress: { stored: Math.max(stored, before.progress?.stored ?? 0), exact: false } }));
  async function stop(cause) {
    update({ status: 'counting', error: cause });
    const result = await run({ dry_run: true }, onProgress);
    if (result) update({ status: 'stopped', ...(result.last && { progress: { stored: result.last.stored, exact: true } }) });
  }

  const ready = ['planned', 'counting', 'stopped'].includes(status) && plan.sent > 0 && !readOnly;
  async function send() {
    if (!ready) return;
    update({ status: 'sending', error: null, progress: progress ?? { stored: 0 } });
    const result = await run({ rate: form.rate }, onProgress);
    if (result?.failure) stop(result.failure);
    else if (result) update({ status: 'done', progress: { stored: result.last.stored, exact: true } });
  }

  const sends = status === 'sending';
  const stopped = status === 'counting' || status === 'stopped';
  const fixed = Boolean(progress) && !(stopped && progress.exact && progress.stored === 0);
  const footer = html`${readOnly && html`<span class="push quiet">${readOnly}</span>`}
    <button type="button" onClick=${sends ? () => stop(null) : onClose}>${sends ? 'Stop' : progress ? 'Close' : 'Cancel'}</button>
    ${status !== 'done' && html`<button type="submit" class="primary" disabled=${!ready}>${sends ? 'Sending …' : stopped ? 'Resume' : `Send ${status === 'planned' ? count(plan.sent) : ''}`}</button>`}`;
  return html`<${Dialog} title="Send messages from ${topic}" onClose=${onClose} onSubmit=${send} footer=${footer}>
    <div class="fields">
      <div class="wide"><${Field} label="Target topic" name="target" value=${form.target} onInput=${set('target')} list="send-topics" required autofocus disabled=${fixed}
        hint="Keys, values and headers are copied unchanged." wrong=${target === topic ? 'This is the source topic. The messages will be duplicated.' : ''} />
        <datalist id="send-topics">${topics.value?.topics.map(({ name }) => html`<option key=${name} value=${name} />`)}</datalist></div>
      <${Field} label="Max messages/s" kind="number" min="1" name="rate" placeholder="unlimited" value=${form.rate} onInput=${set('rate')} disabled=${sends} />
      <${Field} label="Timestamps" kind="select" options=${TIMES} name="keep_time" value=${form.keep_time} onInput=${set('keep_time')} disabled=${fixed} />
      <${Field} label="Partitions" kind="select" options=${PARTITIONS} name="keep_partition" value=${form.keep_partition} onInput=${set('keep_partition')} disabled=${fixed} />
    </div>
    ${status === 'planning' && target && html`<${Loading} what=${plan ? `${plural(plan.sent, 'message')} so far` : 'Counting matching messages'} />`}
    ${(status === 'planned' || progress) && html`<div class="plan" aria-live="polite">
      <p>${!progress
        ? html`<strong>${plural(plan.sent, 'message')}</strong>, ${bytes(plan.sent_bytes)}, will be sent${records.length ? '' : ' (all current matches)'}.`
        : html`${stopped && `Stopped. ${progress.exact ? '' : 'At least '}`}<strong>${count(progress.stored)}</strong> of ${count(plan.sent)} sent${
          status === 'done' && html`. <${Link} href=${messagesHref(target)} onClick=${onClose}>View messages<//>`}.${stopped && ' Resume sends the rest, and no message twice.'}`}</p>
      <${Warnings} warnings=${[plan.message, ...plan.warnings].filter(Boolean)} />
      ${sends && html`<span class="meter" role="img" aria-label="Progress"><i style=${{ width: `${(100 * progress.stored) / Math.max(1, plan.sent)}%` }} /></span>`}
      ${records.slice(0, SHOWN).map((each) => html`<code class="cut" key=${`${each.partition}:${each.offset}`}>${each.partition}:${each.offset} ${preview(each.key)} ${preview(each.value)}</code>`)}
    </div>`}
    ${error && html`<${Problem} error=${error} />`}
  <//>`;
}
