// Dialogs that change schema registry subjects.
import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post, put, remove } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';

const TYPES = [['AVRO', 'Avro'], ['PROTOBUF', 'Protobuf'], ['JSON', 'JSON Schema']];

export const LEVELS = [
  ['BACKWARD', 'BACKWARD: new schema can read data of the latest version'],
  ['BACKWARD_TRANSITIVE', 'BACKWARD_TRANSITIVE: new schema can read data of all versions'],
  ['FORWARD', 'FORWARD: latest version can read data of the new schema'],
  ['FORWARD_TRANSITIVE', 'FORWARD_TRANSITIVE: all versions can read data of the new schema'],
  ['FULL', 'FULL: both directions, with the latest version'],
  ['FULL_TRANSITIVE', 'FULL_TRANSITIVE: both directions, with all versions'],
  ['NONE', 'NONE: no compatibility checks'],
];

/** Registers a version. Compatibility is checked while the user types. */
export function RegisterDialog({ subject: given = '', type: was = 'AVRO', text = '', references = [], onDone, onClose }) {
  const [subject, setSubject] = useState(given);
  const [type, setType] = useState(was);
  const [schema, setSchema] = useState(text);
  const body = { schema, schemaType: type, references };
  const run = (dryRun) =>
    dryRun
      ? post(path`/compatibility/subjects/${subject}/versions`, body, { verbose: true })
      : post(path`/subjects/${subject}/versions`, body);
  return html`<${PlanDialog} title=${given ? `Register a new version of ${given}` : 'Register a schema'} action="Register" run=${run}
      inputs=${[subject, type, schema]} ready=${Boolean(subject.trim() && schema.trim())} worth=${(checked) => checked.is_compatible}
      plan=${(checked) => html`<${Verdict} checked=${checked} />`}
      done=${({ id, version }) => `Version ${version} of ${subject} is registered with schema ID ${id}.`} onDone=${() => onDone(subject)} onClose=${onClose}>
    ${!given && html`<${Field} label="Subject" value=${subject} onInput=${setSubject} autofocus name="subject" hint="For the values of a topic, use the topic name followed by -value." />`}
    <${Field} label="Type" kind="select" options=${TYPES} value=${type} onInput=${setType} name="type" />
    <${Field} label="Schema" kind="area" rows="14" class="code" value=${schema} onInput=${setSchema} name="schema" />
  <//>`;
}

function Verdict({ checked: { is_compatible: fits, messages = [] } }) {
  return fits
    ? html`<p>The subject's compatibility level allows this schema.</p>`
    : html`<p>The schema is not compatible with the existing versions:</p><ul>${messages.map((message) => html`<li key=${message}>${message}</li>`)}</ul>`;
}

export function CompatibilityDialog({ subject, level: was, onDone, onClose }) {
  const [level, setLevel] = useState(was);
  const run = (dryRun) => (dryRun ? Promise.resolve({ level }) : put(path`/config/${subject}`, { compatibility: level }));
  return html`<${PlanDialog} title="Compatibility of ${subject}" action="Save" run=${run} inputs=${[level]} worth=${() => level !== was}
      plan=${() => html`<p>The compatibility level applies to new versions. Existing versions are not checked again.</p>`}
      done="Set the compatibility level of ${subject} to ${level}." onDone=${onDone} onClose=${onClose}>
    <${Field} label="Compatibility level" kind="select" options=${LEVELS} value=${level} onInput=${setLevel} name="level" />
  <//>`;
}

/** Soft-deletes a subject, or permanently deletes one that is already soft-deleted. */
export function DeleteSubjectDialog({ subject, hidden, onDone, onClose }) {
  const send = (dryRun) => remove(path`/subjects/${subject}`, { permanent: hidden, dry_run: dryRun });
  // The registry API deletes a subject by name, and a subject that is created again repeats its version numbers.
  const schemaIds = (versions) => Promise.all(versions.map(async (version) => (await get(path`/subjects/${subject}/versions/${version}`, { deleted: true })).id));
  const run = async (dryRun, shown) => {
    const ids = await schemaIds(await send(true));
    if (dryRun) return ids;
    if (String(ids) !== String(shown)) throw new Error(`Nothing was deleted, because subject ${subject} changed after the plan was shown. Review the current plan.`);
    return send(false);
  };
  return html`<${PlanDialog} title="Delete ${subject}" action=${hidden ? 'Delete permanently' : 'Delete'} confirm=${hidden ? subject : ''} danger run=${run}
      plan=${(versions) => html`<p>${plural(versions.length, 'version')} will ${hidden
        ? 'be permanently deleted. Records that use a deleted version can no longer be deserialized.'
        : 'be soft-deleted, and the compatibility level and mode of the subject will be removed. Records with a schema ID can still be deserialized. A topic that names the subject in key.schema.subject or value.schema.subject loses its schema.'}</p>`}
      done="Deleted subject ${subject}." onDone=${onDone} onClose=${onClose} />`;
}
