import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { patch, path, post } from '../lib/api.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';

/**
 * Decodes keys or values with a Protobuf file, for producers that use no schema registry. The file is registered as a subject, and a topic
 * config refers to it.
 */
export function ProtobufDialog({ topic, part, onDone, onClose }) {
  const [schema, setSchema] = useState('');
  const subject = `${topic}-${part}`;
  const body = { schema, schemaType: 'PROTOBUF' };
  const configs = { [`${part}.schema.subject`]: subject };
  const take = (event) => event.currentTarget.files[0]?.text().then(setSchema);
  return html`<${PlanDialog} title="Decode ${part}s of ${topic} with Protobuf" action="Apply" inputs=${[schema]} ready=${schema.trim() !== ''}
      run=${async (dryRun) => {
        if (dryRun) return post(path`/compatibility/subjects/${subject}/versions`, body, { verbose: true });
        await post(path`/subjects/${subject}/versions`, body);
        return patch(path`/admin/topics/${topic}/configs`, { configs });
      }}
      worth=${({ is_compatible: fits }) => fits} done="${part === 'key' ? 'Keys' : 'Values'} of ${topic} are now decoded with this schema." onDone=${onDone} onClose=${onClose}
      plan=${({ is_compatible: fits, messages = [] }) => (fits
        ? html`<p>The ${part}s of this topic will be decoded as the first message type in this file, for all users. The stored records are not modified.</p>`
        : messages.map((message) => html`<p key=${message}>${message}</p>`))}>
    <label>File <input type="file" accept=".proto" aria-label="Protobuf file" onChange=${take} /></label>
    <${Field} label="Or paste the schema" kind="area" rows="12" class="code" name="schema" value=${schema} onInput=${setSchema} placeholder=${'syntax = "proto3";\nmessage Order { int32 id = 1; }'} />
  <//>`;
}
