import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { layOut } from '../lib/json-text.js';
import { changedLines } from '../lib/line-changes.js';
import { useLoad } from '../lib/load.js';
import { Link, navigate, useQuery } from '../lib/router.js';
import { plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { Page } from '../components/Page.js';
import { Badge, ChangeButton, CopyButton, PageHead } from '../components/parts.js';
import { Loaded } from '../components/states.js';
import { CompatibilityDialog, DeleteSubjectDialog, RegisterDialog } from './subject-changes.js';

/** Splits a schema into lines for the diff. JSON is formatted first; Protobuf keeps its own line breaks. */
const lines = (text) => (layOut(text)?.map(([, piece]) => piece).join('') ?? text).split('\n');

/** The topic whose ACLs apply to a subject. */
const topicOf = (subject) => subject.replace(/^:[^:]*:/, '').replace(/(.)-(?:value|key)$/, '$1');

async function load(subject, signal) {
  const [numbers, config] = await Promise.all([
    get(path`/subjects/${subject}/versions`, { deleted: true }, signal),
    // A user may be authorized to read the schema but not its config.
    get(path`/config/${subject}`, { defaultToGlobal: true }, signal).catch((error) => (error.status === 403 ? {} : Promise.reject(error))),
  ]);
  const seen = await get(path`/subjects/${subject}/versions`, {}, signal).catch((error) => (error.status === 404 ? [] : Promise.reject(error)));
  return { numbers, seen, level: config.compatibilityLevel };
}

/** One subject: the differences between a version and the previous one, or any other. */
export default function SubjectPage({ params: { subject } }) {
  const [{ version = '', with: other = '' }, setQuery] = useQuery();
  const [dialog, setDialog] = useState('');
  const versions = useLoad((signal) => load(subject, signal), [subject], { everyMs: 10_000 });
  const { numbers = [], seen = [], level } = versions.value ?? {};
  const there = (number) => (numbers.includes(Number(number)) ? Number(number) : 0);
  const right = there(version) || seen.at(-1) || numbers.at(-1);
  const left = there(other) || numbers[numbers.indexOf(right) - 1] || right;
  const hidden = numbers.length > 0 && seen.length === 0;
  const topic = topicOf(subject);
  const close = () => setDialog('');
  const about = versions.value ? `${plural(numbers.length, 'version')}${level ? `, ${level}` : ''}` : ' ';
  const latest = useLoad((signal) => (right ? get(path`/subjects/${subject}/versions/${right}`, { deleted: true }, signal) : Promise.resolve(null)), [subject, right]);
  if (!versions.value) {
    const missing = { list: 'subjects', name: subject, href: (name) => path`/console/subjects/${name}` };
    return html`<${Page}><${PageHead} title=${subject} /><${Loaded} from=${versions} what="Loading versions" about=${missing} /><//>`;
  }
  return html`<${Page}>
    <${PageHead} title=${subject} about=${about}>
      ${hidden && html`<${Badge} tone="warn">deleted<//>`}
      <${ChangeButton} needs=${{ topic: 'ALTER_CONFIGS', of: topic }} onClick=${() => setDialog('level')}>Compatibility<//>
      <${ChangeButton} needs=${{ topic: 'DELETE', of: topic }} class="danger" onClick=${() => setDialog('delete')}>Delete<//>
      <${ChangeButton} needs=${{ topic: 'WRITE', of: topic }} class="primary" onClick=${() => setDialog('register')}>Register version<//>
    <//>
    <${Loaded} from=${versions} what="Loading versions">${() => html`
      <div class="versions">
        ${numbers.length > 1 && html`<${Version} subject=${subject} number=${left} numbers=${numbers} seen=${seen} beside=${right} onChoose=${(number) => setQuery({ with: number })} label="Compare with" gone />`}
        <${Version} subject=${subject} number=${right} numbers=${numbers} seen=${seen} beside=${left} onChoose=${(number) => setQuery({ version: number, with: '' })} label="Version" />
      </div>`}<//>
    ${dialog === 'register' && latest.value && html`<${RegisterDialog} subject=${subject} type=${latest.value.schemaType} text=${lines(latest.value.schema).join('\n')}
      references=${latest.value.references} onClose=${close} onDone=${() => { setQuery({ version: '', with: '' }); versions.reload(); }} />`}
    ${dialog === 'level' && html`<${CompatibilityDialog} subject=${subject} level=${level} onClose=${close} onDone=${versions.reload} />`}
    ${dialog === 'delete' && html`<${DeleteSubjectDialog} subject=${subject} hidden=${hidden} onClose=${close} onDone=${() => navigate('/console/subjects')} />`}
  <//>`;
}

/** One version, with the lines highlighted that the other version does not have. */
function Version({ subject, number, numbers, seen, beside, label, gone = false, onChoose }) {
  const version = (which) => (signal) => get(path`/subjects/${subject}/versions/${which}`, { deleted: true }, signal);
  const shown = useLoad(version(number), [subject, number]);
  const other = useLoad(version(beside), [subject, beside]);
  const options = numbers.map((each) => [String(each), `${each}${seen.includes(each) ? '' : ' (deleted)'}`]).reverse();
  return html`<section class="panel">
    <header><${Field} label=${label} kind="select" options=${options} value=${String(number)} onInput=${onChoose} name=${label} />
      ${shown.value && html`<span class="quiet push">ID ${shown.value.id}, ${shown.value.schemaType ?? 'AVRO'}</span><${CopyButton} text=${shown.value.schema} label="Copy the schema" />`}</header>
    <${Loaded} from=${shown} what="Loading the schema">${(schema) => html`
      ${schema.references?.length > 0 && html`<p class="note references">References: ${schema.references.map(({ name, subject: to, version: of }) => html`
        <${Link} key=${name} href="/console/subjects/${encodeURIComponent(to)}?version=${of}">${name} (${to}, version ${of})<//> `)}</p>`}
      <pre tabindex="0" aria-label="Schema of version ${number}">${changedLines(lines(schema.schema), lines(other.value?.schema ?? schema.schema)).map(([changed, line], index) =>
        changed ? html`<mark key=${index} class=${gone ? 'gone' : 'new'}>${line}${'\n'}</mark>` : `${line}\n`)}</pre>`}<//>
  </section>`;
}
