import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { path, post } from '../lib/api.js';
import { count, plural } from '../lib/format.js';
import { Link } from '../lib/router.js';
import { Field } from '../components/Field.js';
import { PlanDialog, planned } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Badge, ChangeButton, Panel } from '../components/parts.js';
import { Empty } from '../components/states.js';
import { keyLink, messagesHref } from './links.js';

const MAX_ROWS = 50;
const STATES = { available: 'Awaiting a consumer', acquired: 'In flight', backoff: 'In backoff', awaiting_dlq: 'Awaiting DLQ', completed: 'Completed' };

function keyCell(row) {
  if (row.key_access === 'none') return html`<span class="quiet">Hidden: requires READ on the topic</span>`;
  if (row.key_access === 'masked') return html`<code title="The key is masked">${row.key}</code>`;
  if (row.key === '') return html`<span class="quiet">Empty key</span>`;
  return keyLink(row, (search) => messagesHref(row.topic, { ...search, partitions: row.partition }));
}

function recordCell({ topic, partition, offset, key_access: access }) {
  const text = `${topic}-${partition}, offset ${offset}`;
  const href = messagesHref(topic, { at: `${partition}:${offset}`, partitions: partition, mode: 'oldest', from: `offset:${offset}` });
  return access === 'none' ? text : html`<${Link} href=${href} title=${text}>${text}<//>`;
}

const COLUMNS = [
  { key: 'key', title: 'Key', least: 130, cell: keyCell },
  { key: 'waiting', title: 'Waiting', number: true, width: '96px', about: 'Later records with this key in the look-ahead', cell: ({ waiting }) => count(waiting) },
  { key: 'record', title: 'Blocked by', least: 130, about: 'The first uncompleted record with this key', cell: recordCell },
  { key: 'state', title: 'State', spare: true, width: '170px', cell: ({ state }) => STATES[state] },
  { key: 'deliveries', title: 'Deliveries', spare: true, number: true, width: '104px', cell: ({ deliveries }) => count(deliveries) },
  { key: 'member', title: 'Acquired by', spare: true, cell: ({ member, client }) => (member ? html`<span title=${member}>${client || member}</span>` : html`<span class="quiet">none</span>`) },
];

const isMovable = ({ state, deliveries }) => deliveries > 0 && !['awaiting_dlq', 'completed'].includes(state);

function MoveDialog({ name, record: { topic, partition, offset, state, waiting }, onDone, onClose }) {
  const [error, setError] = useState('');
  const run = (dryRun, shown) => post(path`/admin/groups/${name}/dead-letters`, { topic, partition, offsets: [offset], error, advance: true }, planned(dryRun, shown));
  return html`<${PlanDialog} title="Move a record to the DLQ" action="Move record" run=${run} worth=${({ records }) => records > 0}
      done="Moved offset ${offset} of ${topic}-${partition} to the DLQ." onDone=${onDone} onClose=${onClose}
      plan=${({ records, dead_letter_topic: target }) => (records === 0 ? html`<p>The record is no longer in the log.</p>` : html`<p>
        Offset ${offset} of ${topic}-${partition} will be written to <strong>${target}</strong>. This unblocks ${plural(waiting, 'later record')} with its key.
        ${state === 'acquired' && ' Its consumer may still be processing it.'}</p>`)}>
    <${Field} label="Error" name="error" value=${error} onInput=${setError} hint="Optional. Stored with the DLQ record." />
  <//>`;
}

/** The keys with the most waiting records in a group with share.ordering=key. Renders nothing for other groups. */
export function BlockingKeys({ name, partitions, onChange }) {
  const [moving, setMoving] = useState(null);
  const ordered = partitions.filter(({ look_ahead: lookAhead }) => lookAhead);
  if (ordered.length === 0) return null;
  const full = ordered.filter(({ look_ahead: lookAhead }) => lookAhead.full).length;
  const rows = ordered.flatMap(({ topic, partition, look_ahead: lookAhead }) => lookAhead.blocking_keys.map((key) => ({ topic, partition, ...key })))
    .sort((one, other) => other.waiting - one.waiting).slice(0, MAX_ROWS);
  const warning = full > 0 && html`<${Badge} tone="warn" title="Later records are not delivered until these keys make progress">Look-ahead full in ${plural(full, 'partition')}<//>`;
  const move = { key: 'move', title: 'Actions', hidden: true, stays: true, width: '136px',
    cell: (row) => isMovable(row) && html`<${ChangeButton} needs=${{ group: 'READ', of: name }} onClick=${() => setMoving(row)}>Move to DLQ<//>` };
  return html`<${Panel} title="Blocking keys" actions=${warning}>${rows.length === 0
    ? html`<${Empty} title="No blocking keys">The group is ordered by key, and no record is waiting for an earlier one.<//>`
    : html`<${Table} label="Blocking keys" columns=${[...COLUMNS, move]} rows=${rows} rowKey=${({ topic, partition, offset }) => `${topic}-${partition}@${offset}`} />`}<//>
    ${moving && html`<${MoveDialog} name=${name} record=${moving} onDone=${onChange} onClose=${() => setMoving(null)} />`}`;
}
