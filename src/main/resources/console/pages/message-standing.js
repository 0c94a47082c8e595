import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { commonFields } from '../lib/json-fields.js';
import { KEPT } from '../lib/message-search.js';
import { Link } from '../lib/router.js';
import { bytes, count, duration, plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';
import { Menu } from '../components/Menu.js';
import { Badge } from '../components/parts.js';
import { Problem } from '../components/states.js';

const LOOKED_AT = 200;
const WORDS = { idle: '', searching: 'Searching', following: 'Tailing', end: 'Search complete', limit: 'Scroll for more', stopped: 'Stopped', failed: 'Failed' };

/** The progress and the controls of a search. Its height is constant. */
export function Standing({ onUncommitted, state, order, search, fields, onFields, chosen, onChosen }) {
  const { status, total, progress, places, error, matches } = state;
  const share = status === 'end' ? 1 : status === 'following' || !progress ? 0 : doneShare([...places.values()], order);
  const open = progress?.open_transaction_partitions ?? [];
  const hidden = total - matches.length;
  // Matches can arrive before the next progress event.
  const records = Math.max(progress?.records ?? 0, total);
  return html`<div class="standing" role="status">
    <div class="bar">
      <strong>${status === 'following' && !progress ? 'Connecting' : status === 'end' && open.length ? 'Search incomplete' : WORDS[status]}</strong>
      <span>${plural(total, 'match', 'matches')}</span>
      ${progress && html`<span class="quiet spare">${plural(records, 'record')} and ${bytes(progress.bytes)} scanned in ${duration(progress.elapsed_ms)}</span>`}
      ${hidden > 0 && html`<${Badge} tone="warn" title="The page lists at most ${count(KEPT)} matches. Narrow the search or export the results.">${count(hidden)} not listed<//>`}
      ${progress?.failed > 0 && html`<${Badge} tone="warn" title=${progress.first_failure}>filter failed on ${plural(progress.failed, 'record')}<//>`}
      ${progress?.offline_partitions.length > 0 && html`<${Link} class="badge bad" href="/console/partitions?state=leaderless" title="The results do not include these offline partitions: ${progress.offline_partitions.join(', ')}">${plural(progress.offline_partitions.length, 'partition')} offline<//>`}
      ${open.length > 0 && html`<${Badge} tone="warn" title="Later records are not listed until the transaction ends. Partitions: ${open.join(', ')}">open transaction in ${plural(open.length, 'partition')}<//>
        <button type="button" class="link" onClick=${onUncommitted}>Include uncommitted</button>`}
      ${progress?.unreadable_batches > 0 && html`<${Badge} tone="bad" title=${progress.notice}>${plural(progress.unreadable_batches, 'unreadable batch', 'unreadable batches')}<//>`}
      ${chosen.size > 0 && html`<span>${count(chosen.size)} selected</span><button type="button" class="link" onClick=${() => onChosen(new Map())}>Clear selection</button>`}
      <span class="push bar">
        ${(status === 'searching' || status === 'following') && html`<button type="button" onClick=${() => search.stop()}><${Icon} name="pause" />Stop</button>`}
        ${status === 'stopped' && html`<button type="button" onClick=${() => search.more(0)}><${Icon} name="play" />Resume</button>`}
        <${Menu} label="Columns" title="Show JSON fields as columns">${() => html`<${Columns} matches=${matches} fields=${fields} onFields=${onFields} />`}<//>
      </span>
    </div>
    <span class="meter" role="img" aria-label="Scanned: ${Math.round(share * 100)} %"><i style=${{ width: `${share * 100}%` }} /></span>
    ${error && html`<${Problem} error=${error} />`}
    ${!error && progress?.missing_field && html`<p class="loss"><${Icon} name="warning" /><span>${progress.missing_field}</span></p>`}
  </div>`;
}

function doneShare(places, order) {
  let all = 0;
  let done = 0;
  for (const { begin, end, position } of places) {
    all += end - begin;
    done += order === 'newest' ? end - position : Math.min(position, end) - begin;
  }
  return all ? done / all : 0;
}

const textsOf = (matches, name) => matches.slice(0, LOOKED_AT).map((each) => each[name]).filter(({ format }) => format === 'json').map(({ text }) => text);

/** Offers the fields of the first matches, most common first. Any other field can be entered by name. */
function Columns({ matches, fields, onFields }) {
  const [typed, setTyped] = useState('');
  const found = [...commonFields(textsOf(matches, 'value'), 'value'), ...commonFields(textsOf(matches, 'key'), 'key')];
  const all = [...fields, ...found.filter((field) => !fields.includes(field))];
  const add = (event) => {
    event.preventDefault();
    if (typed.trim()) onFields([...fields.filter((field) => field !== typed.trim()), typed.trim()]);
    setTyped('');
  };
  return html`
    ${all.length === 0 && html`<p class="quiet">The listed messages have no JSON fields.</p>`}
    <div class="choices">${all.map((field) => html`<label class="check" key=${field}><input type="checkbox" checked=${fields.includes(field)}
      onChange=${(event) => onFields(event.currentTarget.checked ? [...fields, field] : fields.filter((each) => each !== field))} /><code class="cut">${field}</code></label>`)}</div>
    <form class="bar" onSubmit=${add}><input type="text" aria-label="Field name" placeholder="value.customer.id" value=${typed} spellcheck=${false} autocomplete="off"
      onInput=${(event) => setTyped(event.currentTarget.value)} /><button type="submit">Add</button></form>`;
}
