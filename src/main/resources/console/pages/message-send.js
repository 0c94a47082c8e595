import { useEffect, useMemo, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { url } from '../lib/api.js';
import { Copy, unfinished } from '../lib/copies.js';
import { useReadOnly } from '../lib/live.js';
import { preview } from '../lib/payload.js';
import { Link } from '../lib/router.js';
import { useStore } from '../lib/store.js';
import { bytes, count, plural } from '../lib/format.js';
import { Warnings } from '../components/Consequences.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { SuggestField } from '../components/SuggestField.js';
import { Loading, Problem } from '../components/states.js';
import { toast } from '../components/Toasts.js';
import { messagesHref } from './links.js';

const SHOWN = 3;
const TYPING_MS = 250;
const TIMES = [['true', 'Keep original'], ['', 'Use current time']];
const PARTITIONS = [['', 'Partition by key'], ['true', 'Keep original']];

/** Sending takes the same parameters as searching, except those that shape the response. */
const filters = ({ from, to, partitions, text, key, value, header, filter, isolation, decode }) => ({ from, to, partitions, text, key, value, header, filter, isolation, decode });

const sentOf = ({ stored, exact, plan, status }) => `${exact || status === 'sending' ? '' : 'at least '}${count(stored)} of ${plural(plan.sent, 'message')} sent`;

/** Reports how a copy has ended, for a user who is no longer looking at its dialog. */
function report({ request: { topic, target }, state: { value: state } }) {
  if (state.status === 'done') toast(`Sent ${plural(state.stored, 'message')} from ${topic} to ${target}.`);
  else if (state.error) toast(`The copy from ${topic} to ${target} has stopped, with ${sentOf(state)}. ${state.error.message} Resume it from the messages of ${topic}.`, { bad: true });
}

/** The copies from a topic that are running or can be resumed. */
export function UnfinishedCopies({ topic }) {
  const copies = useStore(unfinished).filter(({ request }) => request.topic === topic);
  const [opened, setOpened] = useState(null);
  return html`${copies.map((copy) => html`<${Unfinished} key=${copy.key} copy=${copy} onOpen=${() => setOpened(copy.request)} />`)}
    ${opened && html`<${CopyDialog} ...${opened} onClose=${() => setOpened(null)} />`}`;
}

function Unfinished({ copy, onOpen }) {
  const state = useStore(copy.state);
  const sends = state.status === 'sending';
  return html`<div class="bar unfinished-copy" role="status"><span>The copy to <strong>${copy.request.target}</strong> ${sends ? 'is running' : 'is unfinished'}: ${sentOf(state)}.</span>
    <button type="button" onClick=${onOpen}>${sends ? 'Show copy' : 'Continue copy'}</button></div>`;
}

/** Copies the selected messages, or all matches of a search, unchanged to another topic. A clone gives the `target`, and keeps the partitions. */
export function SendDialog({ topic, query, records, target = '', onClose }) {
  const what = records.length ? { records: records.map(({ partition, offset }) => `${partition}:${offset}`).join(','), isolation: query.isolation } : filters(query);
  return html`<${CopyDialog} topic=${topic} what=${what} records=${records} target=${target} keep_time="true" keep_partition=${target && 'true'} onClose=${onClose} />`;
}

/** The copy that a form describes: the unfinished one of the same messages to the same target, or else a new one, which is planned. */
function useCopy(request) {
  const { topic, what, target } = request;
  const toTarget = useStore(unfinished).filter((each) => each.request.topic === topic && each.request.target === target);
  const begun = toTarget.find((each) => url('', each.request.what) === url('', what));
  const asked = JSON.stringify(request);
  const last = useRef(null);
  const done = last.current?.asked === asked && last.current.copy.state.value.status === 'done' ? last.current.copy : null;
  const copy = useMemo(() => begun ?? done ?? new Copy(request), [asked, begun]);
  last.current = { asked, copy };
  useEffect(() => {
    const { status, exact } = copy.state.value;
    if (status === 'stopped' && !exact) copy.stop();
    const timer = status === 'planning' && target ? setTimeout(() => copy.plan(), TYPING_MS) : 0;
    return () => {
      clearTimeout(timer);
      if (copy.state.value.status === 'planning') copy.discard();
    };
  }, [copy]);
  return { copy, others: toTarget.filter((each) => each !== copy) };
}

function CopyDialog({ topic, what, records = [], onClose, ...given }) {
  const [form, setForm] = useState(given);
  const set = (name) => (text) => setForm((before) => ({ ...before, [name]: text }));
  const target = form.target.trim();
  const { copy, others } = useCopy({ topic, what, target, keep_time: form.keep_time, keep_partition: form.keep_partition });
  const { status, plan, stored, exact, rate: lastRate, error } = useStore(copy.state);
  const rate = form.rate ?? lastRate;
  const readOnly = useReadOnly();
  const open = useRef(true);
  useEffect(() => () => { open.current = false; }, []);

  const sends = status === 'sending';
  const stopped = status === 'counting' || status === 'stopped';
  const begun = sends || stopped || status === 'done';
  const ready = (status === 'planned' || stopped) && plan.sent > 0 && !readOnly;
  async function send() {
    if (!ready) return;
    await copy.send(rate);
    if (!open.current) report(copy);
  }
  function close() {
    if (sends) toast(`The copy to ${target} continues while the console is open: ${sentOf(copy.state.value)}.`);
    onClose();
  }

  const earlier = others.map(({ state }) => `Another copy to ${target} is unfinished, with ${sentOf(state.value)}. Messages that are in both will be duplicated.`);
  const footer = html`${readOnly && html`<span class="push quiet">${readOnly}</span>`}
    ${stopped && html`<button type="button" title="The messages that were sent stay in ${target}" onClick=${() => { copy.discard(); onClose(); }}>Discard the rest</button>`}
    <button type="button" onClick=${sends ? () => copy.stop() : onClose}>${sends ? 'Stop' : begun ? 'Close' : 'Cancel'}</button>
    ${status !== 'done' && html`<button type="submit" class="primary" disabled=${!ready}>${sends ? 'Sending …' : stopped ? 'Resume' : `Send ${status === 'planned' ? count(plan.sent) : ''}`}</button>`}`;
  return html`<${Dialog} title="Send messages from ${topic}" onClose=${close} onSubmit=${send} footer=${footer}>
    <div class="fields">
      <div class="wide"><${SuggestField} label="Target topic" name="target" value=${form.target} onInput=${set('target')} list="targets" required autofocus disabled=${begun && !stopped}
        hint="Keys, values and headers are copied unchanged." wrong=${target === topic ? 'This is the source topic. The messages will be duplicated.' : ''} /></div>
      <${Field} label="Max messages/s" kind="number" min="1" name="rate" placeholder="unlimited" value=${rate} onInput=${set('rate')} disabled=${sends} />
      <${Field} label="Timestamps" kind="select" options=${TIMES} name="keep_time" value=${copy.request.keep_time} onInput=${set('keep_time')} disabled=${begun} />
      <${Field} label="Partitions" kind="select" options=${PARTITIONS} name="keep_partition" value=${copy.request.keep_partition} onInput=${set('keep_partition')} disabled=${begun} />
    </div>
    ${status === 'planning' && target && html`<${Loading} what=${plan ? `${plural(plan.sent, 'message')} so far` : 'Counting matching messages'} />`}
    ${(status === 'planned' || begun) && html`<div class="plan" aria-live="polite">
      <p>${!begun
        ? html`<strong>${plural(plan.sent, 'message')}</strong>, ${bytes(plan.sent_bytes)}, will be sent${records.length ? '' : ' (all current matches)'}.`
        : html`${stopped && `Stopped. ${exact ? '' : 'At least '}`}<strong>${count(stored)}</strong> of ${count(plan.sent)} sent${
          status === 'done' && html`. <${Link} href=${messagesHref(target)} onClick=${onClose}>View messages<//>`}.${stopped && ' Resume sends the rest, and no message twice.'}`}</p>
      <${Warnings} warnings=${[plan.message, ...plan.warnings, ...earlier].filter(Boolean)} />
      ${sends && html`<span class="meter" role="img" aria-label="Progress"><i style=${{ width: `${(100 * stored) / Math.max(1, plan.sent)}%` }} /></span>`}
      ${records.slice(0, SHOWN).map((each) => html`<code class="cut" key=${`${each.partition}:${each.offset}`}>${each.partition}:${each.offset} ${preview(each.key)} ${preview(each.value)}</code>`)}
    </div>`}
    ${error && html`<${Problem} error=${error} />`}
  <//>`;
}
