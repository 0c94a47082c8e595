import { html } from '../lib/html.js';
import { currentPath } from '../lib/prefix.js';
import { literal } from '../lib/json-fields.js';
import { localPages } from '../lib/load.js';
import { preview } from '../lib/payload.js';
import { usePhone } from '../lib/phone.js';
import { Link } from '../lib/router.js';
import { exactTime, shortTime, time } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton } from '../components/parts.js';
import { Empty } from '../components/states.js';

export const placeOf = ({ partition, offset }) => `${partition}:${offset}`;

const CUT = '…';
const LONGEST_LITERAL = 200;

/** The search results. More are requested when the last rows become visible. */
export function MessageList({ topic, ranged, state: { matches, status, progress, places }, at, fields, chosen, onChosen, onOpen, onStep, onFilter, onProduce, onMore }) {
  const phone = usePhone();
  if (!matches.length) return html`<${Nothing} topic=${topic} ranged=${ranged} status=${status} progress=${progress} places=${places} onProduce=${onProduce} />`;
  const choose = (row, yes) => {
    const next = new Map(chosen);
    if (yes) next.set(placeOf(row), row);
    else next.delete(placeOf(row));
    onChosen(next);
  };
  const current = at ? matches.findIndex((each) => placeOf(each) === at) : -1;
  return html`<${VirtualTable} label="Messages" widths="messages" columns=${columns({ at, phone, fields, chosen, choose, onFilter, matches })} pages=${localPages(matches)} rowKey=${placeOf}
    onOpen=${onOpen} current=${current} onStep=${onStep} onEnd=${onMore} />`;
}

const TRANSACTION_STATES = {
  committed: ['good', 'The transaction was committed.'],
  aborted: ['bad', 'The transaction was aborted. Consumers with read_committed skip this record.'],
  open: ['warn', 'This transaction or an earlier one in the partition is open. Consumers with read_committed wait for it.'],
};
const isUncommitted = ({ transaction_state: state }) => state === 'aborted' || state === 'open';

export function TransactionBadge({ state = 'transactional' }) {
  const [tone, title] = TRANSACTION_STATES[state] ?? ['accent'];
  return html`<span class=${state === 'aborted' ? state : undefined}><${Badge} tone=${tone} title=${title}>${state}<//></span>`;
}

const MEASURED = 100;
const WIDEST_PX = 360;
const marked = ({ headers, compression, transactional }) => headers.length > 0 || compression !== 'none' || transactional;

/** The width of the longest text in the first rows, in a monospace font. */
function fitting(rows, textOf, leastPx) {
  const longest = rows.slice(0, MEASURED).reduce((most, row) => Math.max(most, textOf(row).length), 0);
  return `${Math.min(WIDEST_PX, Math.max(leastPx, 26 + Math.ceil(longest * 7.3)))}px`;
}

/** Fewer columns fit next to an open message and on a phone. */
function columns({ at, phone, fields, chosen, choose, onFilter, matches }) {
  const short = at || phone;
  const value = { key: 'value', title: 'Value', least: 110, cell: ({ value: payload, meaning }) => (meaning ? html`<code>${meaning}</code>` : html`<${Cell} payload=${payload} none="tombstone" />`) };
  return [
    { key: 'choose', title: 'Select', hidden: true, spare: true, width: '38px', cell: (row) => html`<input type="checkbox" aria-label="Select ${placeOf(row)}"
      checked=${chosen.has(placeOf(row))} onChange=${(event) => choose(row, event.currentTarget.checked)} />` },
    { key: 'offset', title: 'Offset', width: phone ? '70px' : fitting(matches, ({ offset }) => String(offset), 82), number: true, cell: (row) => html`<${Link} href=${here({ at: placeOf(row) })}
      aria-current=${placeOf(row) === at ? 'true' : undefined}>${row.offset}<//>` },
    { key: 'partition', title: 'Part.', about: 'Partition', spare: true, width: '62px', number: true, cell: ({ partition }) => partition },
    { key: 'time', title: 'Time', width: phone ? '82px' : fitting(matches, ({ timestamp }) => (short ? time : shortTime)(timestamp), 78), cell: ({ timestamp }) => html`<span title=${exactTime(timestamp)}>${(short ? time : shortTime)(timestamp)}</span>` },
    { key: 'key', title: 'Key', width: phone ? '26%' : fitting(matches, ({ key }) => preview(key) || 'no key', 76), least: 76, cell: ({ key }) => html`<${Cell} payload=${key} none="no key" />` },
    ...(matches.some(isUncommitted) ? [{ key: 'transaction', title: 'Transaction', width: '110px', cell: (row) => isUncommitted(row) && html`<${TransactionBadge} state=${row.transaction_state} />` }] : []),
    ...fields.map((field, index) => ({ key: field, title: field.replace(/^value\./, ''), about: field, width: phone ? undefined : fitting(matches, (row) => row.fields?.[index] ?? '', Math.max(76, 34 + 7.5 * field.replace(/^value\./, '').length)), least: 120, cell: (row) => html`<${FieldCell} field=${field} raw=${row.fields?.[index]} onFilter=${onFilter} />` })),
    ...(at && fields.length ? [] : [value]),
    ...(short || fields.length || !matches.slice(0, MEASURED).some(marked) ? [] : [{ key: 'marks', title: 'Attributes', about: 'Header count (H), batch compression, and txn for transactional records', spare: true, width: '126px', cell: (row) => html`<${Marks} message=${row} />` }]),
  ];
}

/** The current URL with changed query parameters. */
function here(changes) {
  const parameters = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(changes)) parameters.set(name, value);
  return `${currentPath()}?${parameters}`;
}

function Cell({ payload, none }) {
  return payload.format === 'null' ? html`<span class="quiet">${none}</span>` : html`<code>${preview(payload)}</code>`;
}

/** A JSON value. If it is short enough for a filter, clicking it adds one. */
function FieldCell({ field, raw, onFilter }) {
  if (raw === null || raw === undefined) return html`<span class="quiet">–</span>`;
  const text = raw.startsWith('"') && !raw.endsWith(CUT) ? JSON.parse(raw) : raw;
  if (/^[[{]/.test(raw) || raw.endsWith(CUT) || raw.length > LONGEST_LITERAL) return html`<code>${text}</code>`;
  return html`<button type="button" class="pick" title="Click to filter by this value, or Shift-click to exclude it"
    onClick=${(event) => onFilter(`${field} ${event.shiftKey ? '!=' : '=='} ${literal(raw)}`)}>${text === '' ? html`<span class="quiet">empty</span>` : text}</button>`;
}

function Marks({ message }) {
  const { headers, header_count: headerCount, compression, transactional } = message;
  return html`<span class="marks">
    ${headers.length > 0 && html`<${Badge} title=${`Headers: ${headers.map(({ key }) => key).join(', ')}`}>${headerCount} H<//>`}
    ${compression !== 'none' && html`<${Badge} title="Batch compression">${compression}<//>`}
    ${transactional && html`<${Badge} tone="accent" title="Produced in a transaction">txn<//>`}
  </span>`;
}

function Nothing({ topic, ranged, status, progress, places, onProduce }) {
  // The start offsets of a live tail are fixed only once the broker has sent its first progress event.
  if (status === 'following' && progress) return html`<${Empty} title="Waiting for messages" icon="messages">New messages appear here as they are produced.<//>`;
  if (status !== 'end') return status === 'failed' ? null : html`<div class="table-box" />`;
  const offline = progress?.offline_partitions.length > 0;
  if (progress?.open_transaction_partitions?.length) return html`<${Empty} title="No matching committed messages" icon="search">The records after an open transaction were not scanned.<//>`;
  if (!offline && ranged) return html`<${Empty} title="No matching messages in this range" icon="search">Change or remove the range to search the rest of the topic.<//>`;
  if (!offline && [...places.values()].every(({ begin, end }) => begin === end)) {
    return html`<${Empty} title="No messages" icon="messages">${onProduce ? 'Produce a message, or select' : 'Select'} Live to see new messages as they arrive.
      ${onProduce && html`<br /><br /><${ChangeButton} needs=${{ topic: 'WRITE', of: topic }} onClick=${onProduce}><${Icon} name="plus" />Produce a message<//>`}<//>`;
  }
  return html`<${Empty} title="No matching messages" icon="search">${offline ? 'All available records were scanned, but some partitions are offline.' : 'All records in the selected range were scanned.'}<//>`;
}
