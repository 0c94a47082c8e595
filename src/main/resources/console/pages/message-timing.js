import { html } from '../lib/html.js';
import { duration } from '../lib/format.js';
import { fromField, zoneName } from '../lib/zone.js';
import { Field } from '../components/Field.js';

const REPEATS = [['', 'Never'], ['deliver-every', 'At an interval'], ['deliver-cron', 'By a cron expression']];
const RULES = {
  'deliver-every': { label: 'Interval', placeholder: '1h30m' },
  'deliver-cron': { label: 'Cron expression', placeholder: '0 9 * * MON-FRI' },
};

/** `repeat` is the name of the header that has the `rule`. */
export const NO_TIMING = { at: '', repeat: '', rule: '', id: '' };

/** The scheduling headers of a form, as input rows. */
export function timingHeaders({ at, repeat, rule, id }) {
  return [
    at && ['deliver-at', String(fromField(at))],
    repeat && [repeat, rule.trim()],
    repeat === 'deliver-cron' && ['deliver-zone', zoneName()],
    id && ['schedule-id', id],
  ].filter(Boolean).map(([name, text]) => ({ name, kind: 'text', text }));
}

function timeHint({ at, repeat }) {
  const left = fromField(at) - Date.now();
  if (Number.isNaN(left)) return repeat ? 'If empty, it starts now.' : '';
  return left > 0 ? `In ${duration(left)}.` : repeat ? 'This time has passed.' : 'This time has passed, so the record is delivered at once.';
}

/** When to deliver a record of a schedule topic. `byHeaders`: whether the record's own headers already give a time. */
export function Timing({ timing, byHeaders, onInput }) {
  const { at, repeat, rule, id } = timing;
  const set = (name) => (text) => onInput((before) => ({ ...before, [name]: text }));
  return html`<div class="fields timing">
    <${Field} label="${repeat ? 'Start at' : 'Deliver at'} (${zoneName()})" type="datetime-local" step="1" max="9999-12-31T23:59:59" name="deliver-at" value=${at} onInput=${set('at')}
      required=${!repeat && !byHeaders} hint=${timeHint(timing)} />
    <${Field} label="Repeat" kind="select" options=${REPEATS} name="repeat" value=${repeat} onInput=${set('repeat')} />
    ${repeat && html`<${Field} ...${RULES[repeat]} name="rule" required value=${rule} onInput=${set('rule')} />`}
    <${Field} label="Schedule ID" name="schedule-id" value=${id} onInput=${set('id')} required=${Boolean(repeat)} placeholder=${repeat ? '' : 'none'}
      hint="Replaces the pending record with this ID and key." />
  </div>`;
}
