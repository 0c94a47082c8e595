import { useLayoutEffect, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, postAs } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { BY_SCHEMA, KINDS, besideSchema, bodyBySchema, complaint, encoded, isBySchema, typed } from '../lib/typed.js';
import { layOut } from '../lib/json-text.js';
import { useReadOnly } from '../lib/live.js';
import { scheduleTarget } from '../lib/topics.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { Icon } from '../components/Icon.js';
import { Problem, Waiting } from '../components/states.js';
import { toast } from '../components/Toasts.js';
import { NO_TIMING, Timing, timingHeaders } from './message-timing.js';

// All formats are sent as base64, so the bytes arrive unchanged.
const MEDIA_TYPE = 'application/vnd.kafka.binary.v2+json';
// The broker uses the type of the topic's schema, whichever of the three schema media types is sent.
const SCHEMA_MEDIA_TYPE = 'application/vnd.kafka.avro.v2+json';

const KEY_KINDS = [['null', 'No key'], ...KINDS];
const VALUE_KINDS = [...KINDS, ['null', 'Null (tombstone)']];
const HEADER_KINDS = [...KINDS, ['null', 'null']];

const spread = (json) => layOut(json)?.map(([, piece]) => piece).join('') ?? json;
const typedHeader = ({ key, value }) => ({ name: key, ...typed(value, 'text', false) });

/**
 * {key, value}: an example for each part that has a schema. It is empty if the user may not read a referenced schema. A scheduled record has the
 * schemas of its target.
 */
async function loadExamples(topic, described, signal) {
  const target = scheduleTarget(described);
  const { overrides = {} } = (target ? await get(path`/admin/topics/${target}`, {}, signal) : described) ?? {};
  async function example(part) {
    const subject = overrides[`${part}.schema.subject`] || `${target || topic}-${part}`;
    if (!(await get('/subjects', { subjectPrefix: subject }, signal)).includes(subject)) return [];
    return get(path`/subjects/${subject}/versions/latest`, { format: 'example' }, signal).then(({ schema }) => [[part, spread(schema)]], () => [[part, '']]);
  }
  return Object.fromEntries((await Promise.all(['key', 'value'].map(example))).flat());
}

/** Produces one message, or schedules it if `described` is a schedule topic. `from` is a message to prefill the form with, or {}. */
export function ProduceDialog({ topic, described, from, onDone, onClose }) {
  const target = scheduleTarget(described);
  const [timing, setTiming] = useState(NO_TIMING);
  const [key, setKey] = useState(typed(from.key, 'null'));
  const [value, setValue] = useState(typed(from.value, 'text'));
  const [headers, setHeaders] = useState((from.headers ?? []).map(typedHeader));
  const [partition, setPartition] = useState(from.partition === undefined ? '' : String(from.partition));
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState(null);
  const readOnly = useReadOnly();
  const examples = useLoad((signal) => loadExamples(topic, described, signal), [topic]).value;
  const hasSchema = (part) => examples?.[part] !== undefined;
  const kinds = (part, others) => (hasSchema(part) ? [BY_SCHEMA, ...others] : others);
  useLayoutEffect(() => { // An empty form defaults to the topic's schema, which its consumers expect.
    if (hasSchema('value') && !from.value) setValue((now) => (now.text ? now : { kind: 'schema', text: examples.value }));
    if (hasSchema('key') && hasSchema('value') && !from.key) setKey((now) => (now.text ? now : { kind: 'schema', text: examples.key }));
  }, [examples]);
  const beside = besideSchema({ key, value }, hasSchema('key'));
  const wrong = { key: complaint(key) || beside.key, value: complaint(value) || beside.value };
  const wrongHeader = headers.map(complaint);
  const ready = !busy && !readOnly && !wrong.key && !wrong.value && wrongHeader.every((each) => !each);

  async function produce() {
    if (!ready) return;
    setBusy(true);
    setFailure(null);
    const rest = { headers: [...headers, ...timingHeaders(timing)].map((header) => ({ key: header.name, value: encoded(header) })), ...(partition !== '' && { partition: Number(partition) }) };
    try {
      const { offsets: [placed] } = await (isBySchema({ key, value })
        ? postAs(SCHEMA_MEDIA_TYPE, path`/topics/${topic}?topic_schemas=true`, bodyBySchema({ key, value, ...rest }))
        : postAs(MEDIA_TYPE, path`/topics/${topic}`, { records: [{ key: encoded(key), value: encoded(value), ...rest }] }));
      if (placed.error_code) throw new Error(placed.message);
      toast(`${target ? 'Scheduled in' : 'Produced to'} partition ${placed.partition} at offset ${placed.offset}.`);
      onDone();
      onClose();
    } catch (error) {
      setFailure(error);
      setBusy(false);
    }
  }

  const change = (index, changes) => setHeaders((all) => all.map((each, at) => (at === index ? { ...each, ...changes } : each)));
  const footer = html`${busy && html`<${Waiting} what="Waiting for the acknowledgment" />`}<button type="button" onClick=${onClose}>Cancel</button>
    <button type="submit" class="primary" aria-disabled=${ready ? undefined : 'true'} title=${readOnly || undefined}>${target ? 'Schedule' : 'Produce'}</button>`;
  return html`<${Dialog} wide title=${target ? `Schedule a record for ${target}` : `Produce to ${topic}`} onClose=${onClose} onSubmit=${produce} footer=${footer}>
    ${target && html`<${Timing} timing=${timing} byHeaders=${headers.some(({ name }) => /^(deliver|schedule)-/.test(name))} onInput=${setTiming} />`}
    <${Bytes} label="Key" kinds=${kinds('key', KEY_KINDS)} typed=${key} meant=${from.decoded?.key} onInput=${setKey} wrong=${wrong.key} rows="2" />
    <${Bytes} label="Value" kinds=${kinds('value', VALUE_KINDS)} typed=${value} meant=${from.decoded?.value} onInput=${setValue} wrong=${wrong.value} rows="8" first />
    <${Field} class="narrow" label="Partition" kind="number" min="0" max=${(described?.partitions.length ?? 1) - 1} value=${partition} onInput=${setPartition} placeholder="automatic" name="partition" hint="If empty, the key determines the partition. Without a key, any partition is used." />
    <section class="headers" aria-label="Headers">
      <div class="bar"><h3>Headers</h3><button type="button" onClick=${() => setHeaders((all) => [...all, { name: '', kind: 'text', text: '' }])}><${Icon} name="plus" />Add header</button></div>
      ${headers.map((header, index) => html`<div class="bar" key=${index}>
        <${Field} class="line" label="Name" value=${header.name} onInput=${(name) => change(index, { name })} wrong=${header.text && wrongHeader[index]} />
        <${Field} class="line" label="Format" kind="select" options=${HEADER_KINDS} value=${header.kind} onInput=${(kind) => change(index, { kind })} />
        ${header.kind !== 'null' && html`<${Field} class="line grow" label="Value" value=${header.text} onInput=${(text) => change(index, { text })} />`}
        <button type="button" class="plain square" aria-label="Remove header" onClick=${() => setHeaders((all) => all.filter((each, at) => at !== index))}><${Icon} name="close" /></button>
      </div>`)}
    </section>
    ${failure && html`<${Problem} error=${failure} />`}
  <//>`;
}

/** `meant` is the decoded form of the initial bytes. It becomes the text when the schema format is selected. */
function Bytes({ label, kinds, typed: { kind, text, crlf }, meant, onInput, wrong, rows, first = false }) {
  const as = (next) => onInput({ kind: next, text: next === 'schema' && meant?.schema?.type ? spread(meant.text) : text, crlf });
  return html`<div class="typed">
    <${Field} label="${label} format" kind="select" options=${kinds} value=${kind} onInput=${as} name=${`${label.toLowerCase()}-as`} />
    ${kind !== 'null' && html`<${Field} label=${label} kind="area" rows=${rows} autofocus=${first} value=${text} onInput=${(next) => onInput({ kind, text: next, crlf })} wrong=${text ? wrong : ''} name=${label.toLowerCase()} />`}
  </div>`;
}
